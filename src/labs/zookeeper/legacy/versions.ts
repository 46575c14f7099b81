import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 2 introduced. A run keeps the version it was created with. */
export const since2 = {
  /** A looking server sends its vote as soon as a peer connects (`QuorumCnxManager.SendWorker.run`). */
  votesOnConnect: fromVersion(2),
  /** The console has `help`, and tells a mistyped command from one that is not modelled. */
  consoleHelps: fromVersion(2),
}
