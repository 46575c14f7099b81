import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. A run keeps the version it was created with. */
export const since2 = {
  /** The state of time 0 is on the disks, so a process without a disk starts empty. */
  startsFromDisk: fromVersion(2),
  /** Leases and Eureka begin with a filled catalogue too. */
  startsWarmWithLeases: fromVersion(2),
  /** A caller's config file is on its disk. */
  keepsFile: fromVersion(2),
  /** The log's index goes on rising after a restore (hashicorp/raft, restoreUserSnapshot). */
  restoreKeepsIndex: fromVersion(2),
  /** A watcher forgets its index when its connection breaks (Consul `api/watch/plan.go`). */
  forgetsIndexOnError: fromVersion(2),
  /** A caller leaves a server that does not answer its question (Consul, NotifyFailedServer). */
  leavesSilentServer: fromVersion(2),
  /** An answer returns through the follower that forwarded the request (Consul, ForwardRPC). */
  relaysAnswers: fromVersion(2),
  /** A returning server makes the agents sync (Consul `agent/ae/ae.go`, serverUpIntv). */
  syncsWhenServerReturns: fromVersion(2),
  /** An agent ignores a registration or deregistration that a later one has overtaken. */
  ordersRegistrations: fromVersion(2),
  /** An instance renews its lease at one server until that falls silent (etcd `client/v3/lease.go`). */
  keepsLeaseServer: fromVersion(2),
  /** With leases, the log has etcd's heartbeat and election timeout. */
  usesEtcdTimes: fromVersion(2),
  /** Instances elect no leader with Eureka. */
  electsOnlyWithLeases: fromVersion(2),
  /** A new backend is up until its first failed check (HAProxy's default `init-state`). */
  backendsStartUp: fromVersion(2),
  /** The hosts of the demonstrations repeat or give up what is not answered (RFC 2131, section 3.1). */
  hostsRetry: fromVersion(2),
  /** The token, a cluster's members and the DNS zone are on disk. */
  hostsPersist: fromVersion(2),
  /** An instance whose address has reached 255 in its third number goes on in the next subnet. */
  keepsAddressesValid: fromVersion(2),
  /** A publisher cleans up only after the plan that the zone took from it. */
  cleansUpAppliedPlan: fromVersion(2),
}

/** Behaviour that version 3 introduced. */
export const since3 = {
  /** An agent repeats a lost report at the leader that has just probed it, not at the server after that one. */
  retriesAtProber: fromVersion(3),
}

/** Behaviour that version 4 introduced. */
export const since4 = {
  /** A restarted server answers no stale read before it has replayed its log. */
  replaysBeforeReads: fromVersion(4),
}

/** Behaviour that version 5 introduced. */
export const since5 = {
  /** The first leader's key has a revision of its own. Otherwise a watcher that began at a wiped server never gets it. */
  givesFirstKeyRevision: fromVersion(5),
}

/** Behaviour that version 6 introduced. */
export const since6 = {
  /** A machine that does not answer the leader is probed through others, and stays if they reach it (SWIM, section 3.1). */
  probesIndirectly: fromVersion(6),
}
