import type { CircleView } from '../../view-model/view-types.ts'
import { ownerAt } from '../../view-model/circle-view.ts'
import { type TokenRange } from '../arcs.ts'

/** The ranges that change owner between two circles, with their future owner. Merges adjacent ranges of one owner. */
export function changes(now: CircleView, then: CircleView): TokenRange[] {
  const ends = [...new Set([...now.at, ...then.at])].toSorted((a, b) => a - b)
  const changed: TokenRange[] = []
  for (const [i, to] of ends.entries()) {
    const from = ends[i === 0 ? ends.length - 1 : i - 1] as number
    const owner = ownerAt(then, to)
    if (ownerAt(now, to) === owner) continue
    const last = changed.at(-1)
    if (last !== undefined && last.to === from && last.owner === owner && i > 0) last.to = to
    else changed.push({ from, to, owner })
  }
  return changed
}
