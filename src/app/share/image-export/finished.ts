import { loads } from '../../../ui/unsettled.ts'
import { painted } from '../../core/worker/wait-for-frame.ts'

/** A table whose runs have not all ended. */
export const BUSY_TABLE = 'table[aria-busy="true"], td > [aria-busy="true"]'
const UNFINISHED = `${BUSY_TABLE}, .loading, .awaited[aria-busy="true"], :is(.tool-card, .server-place) [aria-busy="true"]`
const PATIENCE_MS = 60_000

/** Waits until the element is there, and all of it is loaded and computed. Rejects with a sentence for the user. */
export async function finished(find: () => Element | null, still?: () => Promise<unknown>): Promise<Element> {
  for (const end = performance.now() + PATIENCE_MS; performance.now() < end;) {
    await still?.()
    // A picture that has just loaded needs a paint to lay itself out.
    const wasLoading = loads.size > 0
    await painted()
    const root = wasLoading || loads.size > 0 ? null : find()
    if (root?.querySelector(UNFINISHED) === null && !root.matches(UNFINISHED)) return root
  }
  throw new Error('A part of the picture is still loading or being computed. Check the connection, and try again')
}
