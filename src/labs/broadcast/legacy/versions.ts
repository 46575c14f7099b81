import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. A run keeps the version it was created with, so that it replays identically. */
export const since2 = {
  /** A starter skips the number of a snapshot that it has already recorded, because a crash lost its count. */
  skipsRecordedNumbers: fromVersion(2),
}
