import { type Micros, ms, type Workload } from '../../../kit/index.ts'
import type { RaftConfig } from '../protocol/config.ts'

/** How the runs for one mistake differ from the usual ones. */
export interface MistakePlan {
  /** Configuration fields that are fixed instead of random. */
  config?: Partial<RaftConfig>
  servers?: number
  /** No faults at all. */
  quiet?: boolean
  /** Maximum clock drift in ppm. Defaults to 4 %, which stays within the 10 % bound. */
  driftPpm?: number
  /** Occasionally slows the leader's clock by this many ppm, and later restores it. */
  slowLeaderPpm?: number
  /** The time between faults. */
  gap?: { min: Micros; max: Micros }
  /** The probability of a configuration change with each fault. Defaults to 0.4 in half of the runs, otherwise 0. */
  changes?: number
  /** A fixed maximum latency instead of a random one. */
  latency?: Micros
  /** Instead of the usual faults: leaders crash soon after they have won, and come back soon. */
  churn?: boolean
  /** Instead of the usual faults: a new leader is cut off with a few others and changes the configuration. */
  hasty?: boolean
  workload?: Partial<Workload>
}

/** Plans that make particular mistakes likely to cause harm. */
export const MISTAKE_PLANS: Readonly<Record<string, MistakePlan>> = {
  halfQuorum: { servers: 4 },
  // Elections one after the other, so that a crash hits a vote that is not on disk yet.
  voteBeforeSync: {
    servers: 5,
    config: {
      preVote: false,
      checkQuorum: false,
      electionTimeoutMin: ms(40),
      electionTimeoutMax: ms(60),
      heartbeatInterval: ms(30),
    },
  },
  identicalTimeouts: { quiet: true, driftPpm: 0, config: { preVote: false } },
  installOldSnapshot: {
    config: { snapshotThreshold: 1, trailingEntries: 0, snapshotChunkBytes: 4096, heartbeatInterval: ms(10) },
    latency: ms(60),
    workload: { rate: 200, readShare: 0 },
  },
  shortTimeouts: { quiet: true },
  readIndexTooEarly: { config: { readMode: 'readIndex' }, workload: { rate: 200, readShare: 0.6, keys: 1 } },
  // Short-lived leaders and one entry per message produce Figure 8 in about one run in twenty.
  commitEarlierTerms: {
    servers: 3,
    churn: true,
    changes: 0,
    gap: { min: ms(5), max: ms(40) },
    latency: ms(10),
    config: {
      preVote: false,
      checkQuorum: false,
      maxEntriesPerMessage: 1,
      maxInFlight: 1,
      snapshotThreshold: 0,
      initialVoters: 0,
      electionTimeoutMin: ms(30),
      electionTimeoutMax: ms(60),
      heartbeatInterval: ms(10),
      clientTimeout: ms(60),
      clientRetry: ms(30),
    },
    workload: { rate: 300, readShare: 0, keys: 1 },
  },
  // Two partitioned leaders change a four-server configuration differently, in about one run in thirty.
  changeBeforeOwnTerm: {
    servers: 4,
    hasty: true,
    changes: 0,
    gap: { min: ms(5), max: ms(30) },
    latency: ms(10),
    config: {
      initialVoters: 0,
      catchUpFirst: false,
      preVote: false,
      checkQuorum: false,
      snapshotThreshold: 0,
      configTakesEffect: 'append',
    },
    workload: { rate: 5 },
  },
  // The leader's clock runs at a fifth of its speed, which a correct cluster with this bound survives.
  leaseIgnoresDrift: {
    driftPpm: 0,
    slowLeaderPpm: 800_000,
    gap: { min: ms(200), max: ms(600) },
    latency: ms(5),
    config: {
      readMode: 'lease',
      checkQuorum: true,
      preVote: false,
      clockDriftBound: 500,
      heartbeatInterval: ms(20),
    },
    workload: { rate: 60, readShare: 0.9, keys: 1 },
  },
}
