import { fromVersion, type Versioned } from '../../../kit/index.ts'

/** Behaviour that version 4 introduced. A run keeps the version it was created with, so that it replays identically. */
export const since4 = {
  /** The leader commits the highest index that a quorum holds, not only the index just acknowledged (Figure 2). */
  commitsQuorumIndex: fromVersion(4),
  /** Check-quorum has its own timer, which broadcasts do not postpone (thesis §6.2). */
  hasQuorumTimer: fromVersion(4),
  /** Leaving a joint configuration automatically passes the same checks as a change that a user requests. */
  checksAutomaticChanges: fromVersion(4),
  /** A leadership transfer needs a target that stays a voter. Other servers ignore TimeoutNow. */
  transfersToVotersOnly: fromVersion(4),
  /** A configuration that took effect on apply is still in effect after a restart (etcd raft). */
  persistsAppliedConfig: fromVersion(4),
  /** Removing a learner, or adding it again as a learner, cancels its pending promotion. */
  cancelsPromotions: fromVersion(4),
  /** A learner that asks to become a voter must catch up first, even if an earlier leader added it. */
  resumesPromotions: fromVersion(4),
  /** A joining server asks any other server, not only the voters it knows. */
  joinsViaAnyServer: fromVersion(4),
  /** A joining server retries until a leader contacts it, because its own log may not show that it was removed. */
  retriesJoinUntilHeard: fromVersion(4),
  /** A server clears `leaderId` when it steps down, or when its election timer expires and it cannot campaign. */
  clearsLeaderId: fromVersion(4),
  /** A leader detects that a follower has lost acknowledged entries, and sends them again. */
  detectsLostEntries: fromVersion(4),
  /** A reply to InstallSnapshot can complete reads and transfers, like a reply to AppendEntries. */
  countsSnapshotReplies: fromVersion(4),
  /** Reads that waited for the first commit of a term need one round of heartbeats, not two. */
  confirmsReadsInOneRound: fromVersion(4),
}

/** Behaviour that version 5 introduced. */
export const since5 = {
  /** A leader that replicates before its own sync also answers before it (thesis §10.2.1). */
  answersBeforeSync: fromVersion(5),
}

/** Behaviour that version 6 introduced. */
export const since6 = {
  /** A joining server that is elected stops asking to join. No other leader contacts it, so it would ask for ever. */
  electionEndsJoin: fromVersion(6),
  /** A learner whose removal is logged, but not in effect yet, is not promoted. That would block its next join. */
  promotesLoggedLearners: fromVersion(6),
}

/** Behaviour that version 7 introduced. The preset `etcd` turns both settings on, also in a file of an earlier version. */
export const since7 = {
  waitsForDisk: (run: Configured): boolean => run.labVersion >= 7 && run.config.leaderWaitsForDisk,
  hasStrictMembers: (run: Configured): boolean => run.labVersion >= 7 && run.config.strictMembers,
  /** In a file with the preset `etcd`, the other timeouts follow a given election timeout. */
  derivesTimeouts: fromVersion(7),
}

/** Behaviour that version 8 introduced. */
export const since8 = {
  /** A removed server that restarts with an empty log is a new member, which knows no configuration. */
  replacesMembers: fromVersion(8),
  /** With `strictMembers`, a wiped first member asks its peers before it starts Raft, and not by way of Raft's messages. */
  asksBeforeBootstrap: fromVersion(8),
  /** Every server begins with a data directory, so that a wipe can be told from a crash before the first write. */
  beginsWithDisk: fromVersion(8),
  /** A crash does not make a server forget which entries a forced recovery may keep. */
  flushesCommit: fromVersion(8),
}

/** Behaviour that version 9 introduced. */
export const since9 = {
  /** A server that has forgotten its leader is free to vote, unless it has promised a lease (etcd raft's `inLease`). */
  forgetsLeader: fromVersion(9),
  /** Where a read may use a lease, a promise also holds against a candidate whose term came with a reply. */
  keepsPromiseInTerm: fromVersion(9),
}

type Configured = Versioned & { readonly config: Readonly<Record<'leaderWaitsForDisk' | 'strictMembers', boolean>> }
