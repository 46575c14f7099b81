import { SECOND } from '../../../../base/units.ts'
import type { Handle } from '../../../../features/move/handle.ts'
import { actions } from '../../../core/actions.ts'
import { useDiagramView } from './diagram-view.ts'

/** The drawn time on each side of the action, in real seconds of playback. */
const REACH = { least: 3, most: 40 }

/** Opens *Timeline* on the last action and the one before it, and chooses the last one's handle. */
export function showLastHandle(handles: readonly Handle[], speed: number): void {
  const last = handles.at(-1)
  if (last === undefined) return
  const gap = last.at - (handles.findLast(({ at }) => at < last.at) ?? last).at
  const second = Math.min(speed, 1) * SECOND
  const reach = Math.round(Math.min(REACH.most * second, Math.max(REACH.least * second, 1.3 * gap)))
  const from = Math.max(0, last.at - reach)
  useDiagramView.setState({ wanted: { window: { from, to: from + 2 * reach }, handle: last.key, isShown: false } })
  actions.keepOpen('timeline', true)
}
