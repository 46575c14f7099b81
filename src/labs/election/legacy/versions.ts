import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. A run keeps the version it was created with, so that it replays identically. */
export const since2 = {
  /** A bully starts an election after every restart, even if its disk has not kept that it ran before. */
  electsAfterEveryRestart: fromVersion(2),
}
