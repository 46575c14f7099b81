import type { Interval } from '../../base/space-time/time-scale.ts'
import { type Box, overlaps } from '../stage/geometry.ts'
import { HALF, type Sheet } from './sheet.ts'

/** A time that is not drawn to scale. Its sign stands at `along`, on each lane on which nothing else is in the way. */
export interface Break extends Interval {
  along: number
  signs: readonly Box[]
}

const SIGN = 20
/** From the middle outwards. */
const SHARES = [0.5, 0.65, 0.35, 0.8, 0.2, 0.9, 0.1, 1, 0]

/** Puts the sign of a broken gap where the most lanes can show it. If labels cover them all, it stands beside them. */
export function breakOf(sheet: Sheet, gap: number, taken: readonly Box[]): Break {
  const { axis, columns, lanes } = sheet.grid
  const start = (columns[gap] ?? 0) + HALF
  const spare = (columns[gap + 1] ?? 0) - HALF - SIGN - start
  const bestOn = (lines: readonly number[], half: number) =>
    SHARES.map((share) => {
      const from = start + share * spare
      const signs = lines.map((across) => sheet.box(from, from + SIGN, across - half, across + half))
      return { along: from + SIGN / 2, signs: signs.filter((sign) => !taken.some((box) => overlaps(box, sign))) }
    }).reduce((a, b) => (b.signs.length > a.signs.length ? b : a))
  const onLanes = bestOn(lanes, HALF)
  const best = onLanes.signs.length > 0 ? onLanes : bestOn([4, ...lanes.slice(1).map((_, i) => sheet.gap(i))], 3)
  return { from: axis.timeOf(gap), to: axis.timeOf(gap + 1), ...best }
}
