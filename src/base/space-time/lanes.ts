import type { Box, Point } from './plane.ts'

/** Turns positions `along` time and `across` the lanes into places on the screen. */
export interface Orientation {
  /** Time runs down, and not to the right. */
  isUpright: boolean
  point(along: number, across: number): Point
  box(from: number, to: number, low: number, high: number): Box
}

export function oriented(isUpright: boolean): Orientation {
  const point = (along: number, across: number) => (isUpright ? { x: across, y: along } : { x: along, y: across })
  const box = (from: number, to: number, low: number, high: number) => {
    const size = point(to - from, high - low)
    return { ...point(from, low), width: size.x, height: size.y }
  }
  return { isUpright, point, box }
}

/** Lanes of equal breadth, side by side from `start` to `end`. */
export interface LanePlaces {
  start: number
  end: number
  pitch: number
  /** The middle of a lane. A fraction lies between two. */
  across(lane: number): number
}

export const stackLanes = (count: number, start: number, pitch: number): LanePlaces => ({
  start,
  end: start + count * pitch,
  pitch,
  across: (lane) => start + (lane + 0.5) * pitch,
})

/** Shares the room between `from` and `to`. Lanes that would be broader than `most` keep to its middle. */
export function spreadLanes(count: number, from: number, to: number, most = Infinity): LanePlaces {
  const pitch = Math.min(most, (to - from) / count)
  return stackLanes(count, (from + to - count * pitch) / 2, pitch)
}

/** As `spreadLanes`, but `first` and `last` are the middles of the outer lanes. */
export function spreadLines(count: number, first: number, last: number, most = Infinity): LanePlaces {
  const pitch = Math.min(most, (last - first) / Math.max(1, count - 1))
  return stackLanes(count, (first + last - count * pitch) / 2, pitch)
}
