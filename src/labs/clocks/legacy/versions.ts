import { fromVersion } from '../../../kit/index.ts'

export const since2 = {
  /** A time request carries random bits that its reply must repeat. Version 1 compares only `t0`. */
  timeRequestsCarryNonce: fromVersion(2),
  /** A reply counts until the next request. Version 1 drops it after 1 s. */
  countsLateReplies: fromVersion(2),
  /** A server more than 1 s away is not selected. Version 1 has no limit. */
  limitsDistance: fromVersion(2),
  /** A negative round trip is raised to the clock's precision. Version 1 drops the sample. */
  clampsRoundTrip: fromVersion(2),
  /** The answer to a decision has the event's vector clock. In version 1 only the friend's recent events have it. */
  answersWithVectorClock: fromVersion(2),
}

export const since3 = {
  /** A decision in commit wait is shown to nobody. Version 2 lets clients read it and send it on. */
  locksDuringCommitWait: fromVersion(3),
}
