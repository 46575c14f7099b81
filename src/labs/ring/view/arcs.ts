import { arc } from 'd3'
import type { CircleView } from '../view-model/view-types.ts'
import { ownerAt } from '../view-model/circle-view.ts'
import { positionOf } from '../protocol/store/positions.ts'

/** Converts the 2^32 circle to radians, clockwise from the top. */
export const CIRCLE = 4294967296
const TURN = 2 * Math.PI

export const angleOf = (place: number): number => (place / CIRCLE) * TURN - TURN / 4

/** The place that an angle points at: a whole number below 2^32. */
export function placeAt(angle: number): number {
  const share = angle / TURN + 0.25
  return Math.floor((share - Math.floor(share)) * CIRCLE) % CIRCLE
}

/** The range (from, to] on the circle. In the range that wraps around, `from` is greater than `to`. */
export interface TokenRange {
  from: number
  to: number
  /** An index into the servers. */
  owner: number
}

/** The circle's ranges in order, one per token. Adjacent ranges of the same owner are not merged. */
export function stretches({ at, owner }: CircleView): TokenRange[] {
  return Array.from(at, (to, i) => ({
    from: at[i === 0 ? at.length - 1 : i - 1] as number,
    to,
    owner: owner[i] as number,
  })).filter(({ from, to }, i) => i === 0 || from !== to)
}

/** More ranges than this are narrower than a pixel, so the band shows the owner at the middle of each slice. */
export const MAX_SLICES = 1440

/** The ranges to draw. */
export function slices(circle: CircleView): TokenRange[] {
  if (circle.at.length <= MAX_SLICES) return stretches(circle)
  const width = CIRCLE / MAX_SLICES
  return Array.from({ length: MAX_SLICES }, (_, i) => ({
    from: i * width,
    to: (i + 1) * width,
    owner: ownerAt(circle, (i + 0.5) * width),
  }))
}

/** The distance clockwise from one place to another. */
export const ahead = (from: number, to: number): number => (((to - from) % CIRCLE) + CIRCLE) % CIRCLE

/** The shorter way from one place to another. It is negative against the clock. */
export const turnBetween = (from: number, to: number): number => ahead(from, to + CIRCLE / 2) - CIRCLE / 2

/** The places that a length takes on a circle of this radius. */
export const placesIn = (length: number, radius: number): number => (length / (TURN * radius)) * CIRCLE

const sector = arc()

/** The outline of a range between two radii, around the origin. A range that ends where it starts is the whole band. */
export function bandPath({ from, to }: { from: number; to: number }, innerRadius: number, outerRadius: number): string {
  const startAngle = (from / CIRCLE) * TURN
  const endAngle = startAngle + ((ahead(from, to) || CIRCLE) / CIRCLE) * TURN
  return sector({ startAngle, endAngle, innerRadius, outerRadius }) ?? ''
}

/** A place's position. It gets decimals where a whole number would not tell it from one of `others`. */
export function positionText(place: number, size: number, others: Iterable<number>): string {
  const rivals = [...others].filter((other) => other !== place)
  const parts =
    [1, 10].find((per) => rivals.every((other) => positionOf(other, size * per) !== positionOf(place, size * per))) ??
    100
  return `${positionOf(place, size * parts) / parts}`
}

/** The whole position nearest to the direction of a point from the origin. */
export const positionAt = ({ x, y }: { x: number; y: number }, size: number): number =>
  Math.round((placeAt(Math.atan2(y, x)) / CIRCLE) * size) % size

/** A place that is closer than `room` to one of the marks steps back from it, on its own side. */
export const clearOf = (marks: readonly number[], place: number, room: number): number =>
  marks.reduce(
    (at, mark) => (ahead(mark, at) < room ? ahead(0, mark + room) : ahead(at, mark) < room ? ahead(room, mark) : at),
    place,
  )
