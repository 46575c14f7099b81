import { pairsAcross } from '../../../base/sides.ts'
import type { Link, ProcessId } from '../../../kernel/types.ts'
import { add, distance, type Point, unit } from '../geometry.ts'
import type { StageGeometry } from '../stage-geometry.ts'

/**
 * The links between servers that a stroke crosses, in both directions. A closed loop cuts exactly the links between the
 * servers inside and outside it, even if it has a gap or passes over other links. A stroke that passes between no
 * two servers, and any among cables, cuts the drawn links that it crosses.
 */
export function crossings(
  stroke: readonly Point[],
  servers: readonly ProcessId[],
  places: ReadonlyMap<ProcessId, Point>,
  wayOf: StageGeometry['wayOf'] = () => [],
  hasCables = false,
): Link[] {
  const inside = isClosed(stroke) ? servers.filter((id) => isInside(stroke, places.get(id))) : []
  if (inside.length > 0 && inside.length < servers.length)
    return pairsAcross([inside, servers.filter((id) => !inside.includes(id))])
  const across = (pointsOf: typeof wayOf) =>
    servers.flatMap((a, i) =>
      servers.slice(i + 1).flatMap((b) => {
        const isCrossed = pointsOf(a, b).some((to, j, way) => crosses(stroke, way[j - 1] ?? to, to))
        return isCrossed ? pairsAcross([[a], [b]]) : []
      }),
    )
  const between = hasCables ? [] : across((a, b) => [a, b].flatMap((id) => places.get(id) ?? []))
  return between.length > 0 ? between : across(wayOf)
}

/** Farther than any stage is wide. */
const FAR = 6_000

/** An open stroke, continued straight on at both ends and closed outside the stage. */
export function extended(stroke: readonly Point[]): readonly Point[] {
  const first = stroke[0]
  const last = stroke.at(-1)
  if (first === undefined || last === undefined || distance(first, last) < LEAST_GAP || isClosed(stroke)) return stroke
  const way = unit(first, last)
  const from = add(first, way, -FAR)
  const to = add(last, way, FAR)
  const aside = { x: -way.y, y: way.x }
  return [from, ...stroke, to, add(to, aside, FAR), add(from, aside, FAR), from]
}

/** Whether a stroke ends about where it began, for its length. */
function isClosed(stroke: readonly Point[]): boolean {
  const [first] = stroke
  const last = stroke.at(-1)
  if (first === undefined || last === undefined) return false
  const length = stroke.reduce((sum, point, i) => sum + distance(point, stroke[i - 1] ?? point), 0)
  return distance(first, last) <= Math.max(LEAST_GAP, GAP * length) && length > 4 * LEAST_GAP
}
/** How far a loop may miss its start and still count as closed: in stage units, or as a share of its length. */
const LEAST_GAP = 24
const GAP = 0.12

/** By how often a ray to the right leaves or enters the loop, which is taken as closed. */
function isInside(loop: readonly Point[], at: Point | undefined): boolean {
  if (at === undefined) return false
  const met = loop.filter((a, i) => {
    const b = loop[(i + 1) % loop.length] as Point
    return a.y > at.y !== b.y > at.y && at.x < a.x + ((at.y - a.y) / (b.y - a.y)) * (b.x - a.x)
  })
  return met.length % 2 === 1
}

/** Whether two segments meet. */
export function segmentsCross(a: Point, b: Point, c: Point, d: Point): boolean {
  return turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0
}

/** Smooths the stroke. */
export function steady(stroke: readonly Point[], grain = 5): Point[] {
  const kept: Point[] = []
  for (const point of stroke) {
    const last = kept.at(-1)
    if (last === undefined || distance(last, point) >= grain) kept.push(point)
  }
  return kept
}

const crosses = (stroke: readonly Point[], from: Point, to: Point): boolean =>
  stroke.some((point, i) => segmentsCross(stroke[i - 1] ?? point, point, from, to))

const turn = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
