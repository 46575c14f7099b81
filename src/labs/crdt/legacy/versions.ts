import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. A run keeps the version it was created with, so that it replays identically. */
export const since2 = {
  /** Holding the whole network does not come between a person and their own laptop. */
  sparesOwnDevice: fromVersion(2),
}
