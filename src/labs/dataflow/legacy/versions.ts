import { fromVersion } from '../../../kit/index.ts'

/** What version 2 does differently. */
export const since2 = {
  /** What exists before the run is on the disks, so that only a wipe removes it. */
  startsFromDisk: fromVersion(2),
  /** Durations and request numbers come from the monotonic clock. */
  ignoresWallClock: fromVersion(2),
  /** An attempt that cannot get its input, or never starts, fails and runs elsewhere. */
  givesUp: fromVersion(2),
  /** A write leaves out the data nodes that failed it. */
  excludesFailedNodes: fromVersion(2),
  /** The name node picks the source and the target of a copy at random. */
  copiesAtRandom: fromVersion(2),
  /** A finished MapReduce job and its output outlive the master's restart. */
  keepsOutput: fromVersion(2),
  /** A task fetches a partition from another worker's cache. */
  fetchesCached: fromVersion(2),
  /** Switching the cache off empties it. */
  unpersists: fromVersion(2),
  /** Several rows of one word add up. */
  addsRows: fromVersion(2),
  /** A stream's answer comes from where the counts are, and says which part is exact. */
  qualifiesAnswers: fromVersion(2),
  /** A word begins with a letter, runs across invisible characters, and has a final sigma. */
  segmentsWords: fromVersion(2),
  /** A short text has smaller blocks, so that all workers get a part of it. */
  spreadsText: fromVersion(2),
}

/** What version 3 does differently. */
export const since3 = {
  /** Lambda's spout reads a backlog as fast as its lines are acked, and not only at the pace of the log. */
  catchesUp: fromVersion(3),
}

/** What version 4 does differently. */
export const since4 = {
  /** A job fails when the name node knows no replica of a block that it needs. */
  failsWithoutBlock: fromVersion(4),
  /** A task's failed fetches add up over its attempts, so two workers behind a cut cannot undo each other's work for ever. */
  addsUpFailedFetches: fromVersion(4),
}
