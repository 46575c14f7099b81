import { type Micros, ms } from '../../../kit/index.ts'
import type { Format } from '../../../kit/wire.ts'
import type { Backtracking } from './log/backtracking.ts'
import type { ReadMode } from './messages.ts'

/** All times are microseconds of a server's own clock. */
export interface RaftConfig {
  /** A follower waits for a time drawn uniformly from [min, max) before it campaigns. */
  electionTimeoutMin: Micros
  electionTimeoutMax: Micros
  heartbeatInterval: Micros
  /** Maximum entries per AppendEntries. */
  maxEntriesPerMessage: number
  /** Maximum bytes of entries per AppendEntries. A single entry may exceed it. */
  maxBytesPerMessage: number
  /** Maximum unacknowledged messages with entries per follower. */
  maxInFlight: number
  /** How the leader finds the point where a follower's log matches. */
  backtracking: Backtracking
  /** A server takes a snapshot after this many applied entries. 0: never. */
  snapshotThreshold: number
  /** This many entries before a snapshot stay in the log, for followers that are a little behind. */
  trailingEntries: number
  /** Maximum snapshot bytes per InstallSnapshot. */
  snapshotChunkBytes: number
  /** How many of the first servers form the first configuration; the rest wait to join. 0 for all. */
  initialVoters: number
  /** When a configuration entry takes effect. */
  configTakesEffect: 'append' | 'apply'
  /** A new voter stays a learner until it has all committed entries. */
  catchUpFirst: boolean
  /** The leader refuses a change of members that endangers the majority, as etcd does. */
  strictReconfigCheck: boolean
  /** As in etcd, a learner serves only dirty reads and cannot found a cluster, and a member with a wiped disk exits. */
  strictMembers: boolean
  /** The leader sends before its own sync is done, and counts itself only after it (thesis §10.2.1). */
  leaderSendsBeforeSync: boolean
  /** The leader sends a new entry at once, but nothing else until that entry is on its disk, as etcd does. */
  leaderWaitsForDisk: boolean
  /** A server asks whether it could win before it raises its term (thesis §9.6). */
  preVote: boolean
  /** A leader that hears from no quorum steps down, and servers that hear a leader vote for no other (thesis §6.2, §4.2.3). */
  checkQuorum: boolean
  /** With check-quorum, the leader checks once per minimum election timeout, as etcd does. */
  periodicQuorumCheck: boolean
  /** The default read mode. */
  readMode: ReadMode
  /** The maximum drift between two clocks, in per cent. Leases are shortened accordingly. */
  clockDriftBound: number
  /** How a non-leader handles a client request. */
  notLeader: 'redirect' | 'forward'
  /** A server that knows no leader keeps a request until it knows one, instead of refusing it. */
  waitForLeader: boolean
  /** A client asks again after this long without an answer. */
  clientRetry: Micros
  /** A client gives up after this long. The operation's outcome is then unknown. */
  clientTimeout: Micros
  /** The edits that define the later versions of the message schema; empty for none. */
  schemaChange: string
  /** The encoding between different versions. */
  wireFormat: Format
  wireReader: 'tolerant' | 'strict'
  /** Whether a server passes on the unknown fields of a request that it forwards. */
  unknownFields: 'keep' | 'drop'
  /** The edits of this server's version, and the simulated time of its installation. An upgrade sets both. */
  installed: string
  installedAt: Micros
  /** The given state from which the run starts; empty for none. */
  start: string
  mistakes: Readonly<Record<MistakeName, boolean>>
}

/** Whether any server takes any request. A client then uses one at its site, and the next after a request has failed. */
export const keepsToItsSite = ({ waitForLeader, notLeader }: RaftConfig): boolean =>
  waitForLeader && notLeader === 'forward'

/** Deliberate bugs. `checks/mistakes.ts` describes each one and names the monitor that catches it. */
export const MISTAKES = [
  'voteTwice',
  'leaderOverwrites',
  'skipConsistencyCheck',
  'ignoreUpToDate',
  'applyUncommitted',
  'voteBeforeSync',
  'acknowledgeBeforeSync',
  'countBeforeSync',
  'commitEarlierTerms',
  'halfQuorum',
  'emptyDisk',
  'adoptOlderTerm',
  'answerBeforeCommit',
  'leaseIgnoresDrift',
  'readIndexTooEarly',
  'noDeduplication',
  'readLocalClock',
  'identicalTimeouts',
  'skipPreVote',
  'changeBeforeOwnTerm',
  'overlappingChanges',
  'installOldSnapshot',
] as const
export type MistakeName = (typeof MISTAKES)[number]

export const noMistakes = Object.fromEntries(MISTAKES.map((name) => [name, false])) as Record<MistakeName, boolean>

export const DEFAULT_CONFIG: RaftConfig = {
  electionTimeoutMin: ms(150),
  electionTimeoutMax: ms(300),
  heartbeatInterval: ms(60),
  maxEntriesPerMessage: 64,
  maxBytesPerMessage: 1_048_576,
  maxInFlight: 256,
  backtracking: 'conflict-term',
  snapshotThreshold: 0,
  trailingEntries: 0,
  snapshotChunkBytes: 4_096,
  initialVoters: 0,
  configTakesEffect: 'append',
  catchUpFirst: true,
  strictReconfigCheck: false,
  strictMembers: false,
  leaderSendsBeforeSync: true,
  leaderWaitsForDisk: false,
  preVote: false,
  checkQuorum: false,
  periodicQuorumCheck: false,
  readMode: 'log',
  clockDriftBound: 10,
  notLeader: 'redirect',
  waitForLeader: false,
  clientRetry: ms(250),
  clientTimeout: ms(600),
  schemaChange: '',
  wireFormat: 'protobuf',
  wireReader: 'tolerant',
  unknownFields: 'keep',
  installed: '',
  installedAt: 0,
  start: '',
  mistakes: noMistakes,
}
