import { fromVersion } from '../../../kit/index.ts'

export const since2 = {
  /** Keys: one refusal ends a phase. Version 1 waits until a quorum is impossible. */
  retriesAfterFirstRefusal: fromVersion(2),
  /** Keys: `acceptQuorum` sets the quorums. Version 1 always uses majorities. */
  keysUseQuorumSetting: fromVersion(2),
  /** A server ignores messages and timers of another mode. In version 1, `value` and `log` handle each other's. */
  ignoresOtherModes: fromVersion(2),
}

export const since3 = {
  /** Log: the leader answers before its own sync. Otherwise its Accepts keep it in office while its answers wait. */
  answersBeforeSync: fromVersion(3),
}
