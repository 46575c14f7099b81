import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. */
export const since2 = {
  // Controller
  /** Eligible leader replicas are cleared when `min.insync.replicas` changes. */
  clearsElr: fromVersion(2),
  /** The controller checks periodically for preferred and unclean elections. */
  electsPeriodically: fromVersion(2),
  /** A broker is fenced as soon as its shutdown is granted. */
  fencesOnShutdown: fromVersion(2),
  /** A new partition starts on the active brokers. */
  placesOnActiveBrokers: fromVersion(2),

  // Broker
  /** A broker closes its connections when it stops or refuses a write with acks=0. */
  closesConnections: fromVersion(2),
  /** A follower checks the leader epoch in a consumer's fetch. */
  checksNearFetches: fromVersion(2),
  /** With the mistake `noMaximalIsr`, a leader does not wait for a follower that it has proposed to add. */
  ignoresJoiningFollower: fromVersion(2),
  /** Coordinators refuse to log offsets and transactions while too few replicas are in sync. */
  refusesBelowMinIsr: fromVersion(2),
  /** Requests to coordinators, and markers, are repeated as soon as the metadata names another leader. */
  resendsToNewLeader: fromVersion(2),

  // Clients
  /** A client fetches metadata after a restart, and before it writes to an unknown partition. */
  fetchesMissingMetadata: fromVersion(2),
  /** `delivery.timeout.ms` is an upper bound. */
  expiresOnTime: fromVersion(2),
  /** A full batch does not wait for `linger.ms`. */
  sendsFullBatch: fromVersion(2),
  /** A fenced producer stays fenced until it restarts. */
  staysFenced: fromVersion(2),
  /** A transactional request fails if every attempt was refused. */
  knowsRefusedRequests: fromVersion(2),

  // Groups
  /** A consumer leaves the group after `max.poll.interval.ms` without a poll. */
  leavesAfterSlowPoll: fromVersion(2),
  /** A consumer that loses its membership finishes the records it has polled, and reports a failed save. */
  finishesPolledRecords: fromVersion(2),
  /** Automatic saves send every position. */
  savesAllPositions: fromVersion(2),
  /** A saved position carries its leader epoch. */
  savesEpoch: fromVersion(2),
  /** The coordinator recognises a restarted consumer, as a static or a new member. */
  recognisesRestarts: fromVersion(2),
  /** A newcomer extends the first rebalance. */
  extendsFirstRebalance: fromVersion(2),
  /** A rebalance ends at its deadline, whatever the heartbeat interval. */
  endsJoinOnTime: fromVersion(2),
  /** A JoinGroup that is repeated while the group syncs starts no further rebalance. */
  repeatsJoinReply: fromVersion(2),
  /** The rebalance timeout also removes members of the protocol `consumer`, and the note names it. */
  expelsAfterRebalanceTimeout: fromVersion(2),
}

/** Behaviour that version 3 introduced. */
export const since3 = {
  /** A batch without a reply keeps the later ones in the window of requests in flight, even if they have replies. */
  keepsWindow: fromVersion(3),
}

/** Behaviour that version 4 introduced. */
export const since4 = {
  /** A proposal ends only with its partition epoch, which the controller also ends when it refuses the proposal. */
  endsProposalWithEpoch: fromVersion(4),
  /** A leader repeats a proposal with the broker epochs that its members had at first. */
  repeatsSameProposal: fromVersion(4),
}
