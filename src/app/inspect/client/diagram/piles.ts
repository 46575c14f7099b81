import type { Interval } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import type { Bar, Track } from './track.ts'
import { percent } from './use-span.ts'

/** One mark on a track: an operation, or a group of operations too close together to draw separately. */
export interface Pile {
  row: number
  first: Bar
  last: Bar
  count: number
  /** In per cent of the view. */
  left: number
  right: number
  /** One that must be seen, such as the operation that cannot be placed. */
  marked: Bar | null
}

/** Up to this many visible operations per client are always drawn individually. */
export const FEW = 40
/** The minimum width of a mark, in per cent of the view. */
const NARROWEST = 1.5

/** The visible marks of a track: at most a few dozen per row. */
export function pilesOf({ bars }: Track, span: Interval, at: Micros | null, isMarked: (bar: Bar) => boolean): Pile[] {
  const seen = bars.filter(({ bar }) => bar.call <= span.to && (bar.end ?? Number.POSITIVE_INFINITY) >= span.from)
  const piles: Pile[] = []
  const last = new Map<number, Pile>()
  for (const { bar, row } of seen) {
    const left = percent(bar.call, span)
    const right = rightOf(bar, span, at)
    const pile = last.get(row)
    const marked = isMarked(bar) ? bar : null
    if (seen.length > FEW && pile !== undefined && left < Math.max(pile.right, pile.left + NARROWEST)) {
      pile.last = bar
      pile.count++
      pile.right = Math.max(pile.right, right)
      pile.marked ??= marked
    } else {
      const next = { row, first: bar, last: bar, count: 1, left, right, marked }
      last.set(row, next)
      piles.push(next)
    }
  }
  return piles
}

/** A pending operation extends to the current moment or to the end of the view. */
function rightOf({ end, verdict }: Bar, span: Interval, at: Micros | null): number {
  if (end !== null) return percent(end, span)
  return verdict === 'waiting' && at !== null ? percent(at, span) : 100
}
