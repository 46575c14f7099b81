import { add, type Box, distance, dot, type Point, polar } from '../geometry.ts'
import type { Layout, Spot } from './layout.ts'

/** The straight line of a cut. */
export type Line = readonly [Point, Point]

const DIRECTIONS = 120
const ORIGIN = { x: 0, y: 0 }

/** How far a mark extends from its centre in a direction. */
const reachOf = (spot: Spot, way: Point): number =>
  'r' in spot ? spot.r : (Math.abs(way.x) * spot.width + Math.abs(way.y) * spot.height) / 2

/** An upright or level wall is chosen unless a slanted one has this many times its room. */
const SQUARE_BONUS = 6
/** Marks in a tight row may overlap this much, and still have a wall between them. */
const OVERLAP = 6

/** The wall between two sets of marks, and the gap that it stands in. Null if no straight line separates them. */
export function separate(
  these: readonly Spot[],
  those: readonly Spot[],
  area: Box,
  { cutsAcross = false, gaps = [] }: Pick<Layout, 'cutsAcross' | 'gaps'> = {},
): { line: Line; gap: number } | null {
  let best = { score: 0, gap: 0, way: ORIGIN, offset: 0, isSquare: false }
  for (let i = 0; i < DIRECTIONS; i++) {
    const way = polar(ORIGIN, (2 * Math.PI * i) / DIRECTIONS, 1)
    const near = Math.max(...these.map((spot) => dot(spot, way) + reachOf(spot, way)))
    const far = Math.min(...those.map((spot) => dot(spot, way) - reachOf(spot, way)))
    const gap = far - near
    const isSquare = i % (DIRECTIONS / 4) === 0
    const score = isSquare ? (gap + OVERLAP) * SQUARE_BONUS : gap
    if (score <= best.score) continue
    const scissors = gaps.map(({ at }) => dot(at, way)).find((offset) => offset > near && offset < far)
    best = { score, gap, way, offset: scissors ?? (near + far) / 2, isSquare }
  }
  if (best.score === 0) return null
  const across = cutsAcross || best.isSquare
  const along = { x: -best.way.y, y: best.way.x }
  const base = add(ORIGIN, best.way, best.offset)
  const all = [...these, ...those]
  // A ring's line ends before the labels around it.
  const overhang = (spot: Spot) => (across ? Infinity : 'r' in spot && all.length > 3 ? 0 : reachOf(spot, along) + 12)
  let from = Math.min(...all.map((spot) => dot(spot, along) - overhang(spot)))
  let to = Math.max(...all.map((spot) => dot(spot, along) + overhang(spot)))
  for (const [axis, size] of [['x', area.width] as const, ['y', area.height] as const]) {
    if (Math.abs(along[axis]) < 1e-6) continue
    const ends = [area[axis], area[axis] + size].map((edge) => (edge - base[axis]) / along[axis])
    from = Math.max(from, Math.min(...ends))
    to = Math.min(to, Math.max(...ends))
  }
  return { line: [add(base, along, from), add(base, along, to)], gap: best.gap }
}

/** The distance from a point to the nearest mark's edge. */
export const clearance = (at: Point, spots: readonly Spot[]): number =>
  Math.min(
    ...spots.map((spot) =>
      'r' in spot
        ? distance(at, spot) - spot.r
        : Math.max(Math.abs(at.x - spot.x) - spot.width / 2, Math.abs(at.y - spot.y) - spot.height / 2),
    ),
  )

/** The share of the way from `a` to `b` at which the first line crosses it. Null if none does. */
export function crossingShare(a: Point, b: Point, lines: readonly Line[]): number | null {
  const shares = lines.flatMap(([c, d]) => {
    const across = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x)
    const share = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / across
    return share >= 0 && share <= 1 ? [share] : []
  })
  return shares.length === 0 ? null : Math.min(...shares)
}
