import { between, distance, type Point } from '../geometry.ts'
import type { Route } from './layout.ts'

/** The points of a path whose corners are rounded. */
export const rounded = (corners: readonly Point[], radius: number): Point[] =>
  corners.flatMap((corner, i) => {
    const before = corners[i - 1]
    const after = corners[i + 1]
    if (before === undefined || after === undefined) return [corner]
    const reach = Math.min(radius, distance(corner, before) * 0.7, distance(corner, after) * 0.7)
    const towards = (to: Point) => between(corner, to, reach / Math.max(1, distance(corner, to)))
    return Array.from({ length: 11 }, (_, step) =>
      between(between(towards(before), corner, step / 10), between(corner, towards(after), step / 10), step / 10),
    )
  })

/** A path of straight pieces at a constant speed. A `radius` rounds its corners. */
export function along(corners: readonly Point[], radius = 0): Route {
  const points = radius > 0 ? rounded(corners, radius) : corners
  const pieces = points.slice(1).map((to, i) => ({ from: points[i] as Point, to }))
  const length = pieces.reduce((sum, { from, to }) => sum + distance(from, to), 0)
  return (share) => {
    let left = share * length
    for (const { from, to } of pieces) {
      if (left < distance(from, to)) return between(from, to, left / distance(from, to))
      left -= distance(from, to)
    }
    return points.at(-1) as Point
  }
}

export const reversed =
  (route: Route): Route =>
  (share) =>
    route(1 - share)
