import { fromVersion } from '../../../kit/index.ts'

export const since2 = {
  /** Tentative replies are marked, and repeated in each view. Version 1 sends one that looks like a committed reply. */
  marksTentativeReplies: fromVersion(2),
  /** A new view's checkpoint raises the low water mark. Version 1 uses only the replica's own checkpoint. */
  adoptsCheckpointOfNewView: fromVersion(2),
  /** Ordering resumes when the water marks move. In version 1 it waits for the next request. */
  resumesWhenMarksMove: fromVersion(2),
}
