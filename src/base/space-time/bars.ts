import type { Box } from './plane.ts'
import type { Micros } from '../units.ts'

/** Gives each bar the first row of its lane that is free. Bars must come in the order of their start; null is no end. */
export function rowPacker(): (from: Micros, to: Micros | null, lane?: string) => number {
  const lanes = new Map<string, Micros[]>()
  return (from, to, lane = '') => {
    const ends = lanes.get(lane) ?? []
    const free = ends.findIndex((end) => end <= from)
    const row = free < 0 ? ends.length : free
    ends[row] = to ?? Infinity
    lanes.set(lane, ends)
    return row
  }
}

/** The part of a bar that lies between `low` and `high`. It keeps a `least` width, so that it can be seen. */
export function clipBar(left: number, right: number, least: number, low = -Infinity, high = Infinity) {
  const x = Math.max(low, left)
  return { x, width: Math.max(least, Math.min(high, right) - x) }
}

/** The box of a bar whose middle lies on the lane at `y`. */
export const barOn = (left: number, right: number, y: number, height: number, least = 0): Box => ({
  ...clipBar(left, right, least),
  y: y - height / 2,
  height,
})

/** A bar that has not ended: a box with a point of length `tip` after it. */
export const pointedPath = ({ x, y, width, height }: Box, tip: number): string =>
  `M${x} ${y}h${width}l${tip} ${height / 2}l${-tip} ${height / 2}H${x}z`
