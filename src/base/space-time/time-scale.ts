import type { Micros } from '../units.ts'

/** A stretch of simulated time. */
export interface Interval {
  from: Micros
  to: Micros
}

/** A time, and its position along the axis. The position is called `x` also where time runs down. */
export interface Stop {
  at: Micros
  x: number
}

/** Maps times to positions along an axis. It never runs backwards, and continues beyond both ends. */
export interface TimeScale extends Interval {
  /** Pixels for a microsecond, up to the first bend. */
  k: number
  /** The position of `from`, 0 by default. */
  start?: number
  /** From each of these on, another `k` holds. */
  bends?: readonly (Stop & { k: number })[]
}

/** The scale that puts the two ends of an interval at these positions. */
export const linearScale = ({ from, to }: Interval, start: number, end: number): TimeScale => ({
  from,
  to,
  start,
  k: to > from ? (end - start) / (to - from) : 0,
})

/** The scale that is linear between each two stops. A time that has several stops maps to the first. */
export function scaleThrough(stops: readonly Stop[]): TimeScale {
  const pieces = stops.flatMap((stop, i) => {
    const next = stops[i + 1]
    return next !== undefined && next.at > stop.at ? { ...stop, k: (next.x - stop.x) / (next.at - stop.at) } : []
  })
  const { at: from, x: start } = stops[0] ?? { at: 0, x: 0 }
  return { from, to: stops.at(-1)?.at ?? from, start, k: pieces[0]?.k ?? 0, bends: pieces }
}

export function xOf({ from, k, start = 0, bends }: TimeScale, at: Micros): number {
  const bend = bends?.findLast((one) => one.at < at)
  return bend === undefined ? start + (at - from) * k : bend.x + (at - bend.at) * bend.k
}

/** The inverse of `xOf`. It is not rounded. */
export function timeAt({ from, k, start = 0, bends = [] }: TimeScale, x: number): Micros {
  const index = bends.findLastIndex((one) => one.x <= x)
  const piece = bends[index] ?? { at: from, x: start, k }
  const time = piece.k === 0 ? piece.at : piece.at + (x - piece.x) / piece.k
  return Math.min(time, bends[index + 1]?.at ?? Infinity)
}

/** The time under a pointer, which may lie beyond the ends of the scale. */
export const nearestTime = (scale: TimeScale, x: number): Micros =>
  Math.min(scale.to, Math.max(scale.from, timeAt(scale, x)))

/** The interval of another length, in which one time keeps its place. It does not begin before 0. */
export function zoomed({ from, to }: Interval, length: Micros, at: Micros): Interval {
  const share = Math.min(1, Math.max(0, (at - from) / (to - from)))
  const start = Math.max(0, Math.round(at - share * length))
  return { from: start, to: start + length }
}
