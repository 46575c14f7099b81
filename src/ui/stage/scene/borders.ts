import { least, polygonHull, sort } from 'd3'
import { type Division, mainSide } from '../../../base/sides.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { add, between, type Box, clamp, type Point, steps, unit } from '../geometry.ts'
import type { StageGeometry } from '../stage-geometry.ts'
import { clearance, crossingShare, type Line, separate } from './cut-lines.ts'
import { boxOf, type Layout, routeIn, type Spot } from './layout.ts'

/** The cuts, as they are drawn. */
export interface Partition extends Division {
  lines: readonly Line[]
  /** Set if walls cannot part the groups. */
  hasLetters: boolean
  /** The outline of each group, and how far its area extends beyond that. */
  islands: readonly { d: string; pad: number }[]
  /** For each group but one: the place of its label, and the nearest other group, which healing joins it to. */
  labels: readonly { at: Point; sides: readonly (readonly ProcessId[])[] }[]
}

/** With more servers than this, links are too dense to draw. */
export const MOST_WITH_LINKS = 12
/** The most cut links that are drawn within the sides. */
export const MOST_LINKS = 60
const LABEL = { width: 108, height: 28 }

type Groups = Division['groups']

const areaOf = (layout: Layout, { width, height }: StageGeometry): Box => layout.area ?? { x: 0, y: 0, width, height }

const spotsOf = (ids: readonly ProcessId[], { spots }: Layout) => ids.flatMap((id) => spots.get(id) ?? [])

export const islandsOf = (groups: Groups, layout: Layout, geometry: StageGeometry): Partition['islands'] =>
  groups.map((ids) => {
    const spots = spotsOf(ids, layout)
    const others = spotsOf(groups.filter((other) => other !== ids).flat(), layout)
    return islandOf(spots, separate(spots, others, areaOf(layout, geometry))?.gap ?? null)
  })

/** Walls off one group after another from those that remain. Null if that fails, or if a wall would split a group. */
function wallsOf(groups: Groups, layout: Layout, geometry: StageGeometry): Map<Groups[number], Line> | null {
  const area = areaOf(layout, geometry)
  const withClients = (ids: readonly ProcessId[]) => [
    ...ids,
    ...geometry.clients.flatMap(({ id, beside }) => (beside && ids.includes(beside) ? id : [])),
  ]
  const wallBetween = (these: readonly ProcessId[], those: readonly ProcessId[]) =>
    separate(spotsOf(these, layout), spotsOf(those, layout), area, layout)?.line
  const walls = new Map<Groups[number], Line>()
  for (const ids of groups.flatMap(() => groups)) {
    const others = groups.filter((other) => other !== ids && !walls.has(other)).flat()
    if (walls.has(ids) || others.length === 0) continue
    // Clients stay on their server's side of the wall, unless it would have to lean for that.
    const lines = [wallBetween(withClients(ids), withClients(others)), wallBetween(ids, others)]
      .filter((line) => line !== undefined)
      .filter((line) => ![...walls.keys()].some((done) => splits(line, spotsOf(done, layout))))
    const line = lines.find(isSquare) ?? lines[0]
    if (line !== undefined) walls.set(ids, line)
  }
  return walls.size === groups.length - 1 ? walls : null
}

const isSquare = ([a, b]: Line): boolean => Math.min(Math.abs(a.x - b.x), Math.abs(a.y - b.y)) < 1

const splits = (line: Line, spots: readonly Spot[]): boolean =>
  spots.some((spot) => crossingShare(spots[0] ?? spot, spot, [line]) !== null)

/** The links between the sides that are cut one way. If they are too many to draw, each server has at most one. */
export function arrowsOf(division: Division): Division['between'] {
  const oneWay = division.between.filter(({ ab, ba }) => ab !== ba)
  if (oneWay.length <= 2 * MOST_WITH_LINKS) return oneWay
  const used = new Set<ProcessId>()
  const ids = division.groups.flat()
  // Pairing the nearest first keeps the arrows from crossing.
  return sort(oneWay, ({ a, b }) => Math.abs(ids.indexOf(a) - ids.indexOf(b)))
    .filter(({ a, b }) => !used.has(a) && !used.has(b) && used.add(a).add(b))
    .slice(0, MOST_WITH_LINKS)
}

export function partitionOf(division: Division, layout: Layout, geometry: StageGeometry): Partition {
  const { groups } = division
  if (groups.length < 2) return { ...division, lines: [], hasLetters: false, islands: [], labels: [] }
  const area = areaOf(layout, geometry)
  const [inMain = ''] = mainSide(groups.map((ids) => ids.filter((id) => !geometry.loose.includes(id)))) ?? []
  const mainLast = groups.toSorted((a, b) => Number(a.includes(inMain)) - Number(b.includes(inMain)))
  const walls = layout.hasSideLetters || groups.length > MOST_WITH_LINKS ? null : wallsOf(mainLast, layout, geometry)
  const taken = [...(layout.labels ?? [])]
  const apart = walls === null ? mainLast.slice(0, -1) : [...walls.keys()]
  const labels = apart.map((ids, i) => {
    const spots = spotsOf(ids, layout)
    const line = groups.length === 2 ? (layout.cutLines?.[0] ?? walls?.get(ids)) : walls?.get(ids)
    const places = (line ? placesOn(line) : spots.flatMap(placesBeside)).map(({ x, y }) => ({
      x: clamp(x, area.x + LABEL.width / 2, area.x + area.width - LABEL.width / 2),
      y: clamp(y, area.y + LABEL.height / 2, area.y + area.height - LABEL.height / 2),
    }))
    const scores = places.map(roomForLabel(layout, groups.flat(), taken))
    const at = places[scores.indexOf(Math.max(...scores))] ?? area
    taken.push({ x: at.x, y: at.y, ...LABEL })
    const nearest = least(
      groups.filter((other) => !apart.slice(0, i + 1).includes(other)),
      (other) => Math.min(...spots.map((spot) => clearance(spot, spotsOf(other, layout)))),
    )
    return { at, sides: groups.filter((one) => one === ids || one === nearest) }
  })
  const hasLetters = layout.hasSideLetters === true || (walls === null && layout.cutLines === undefined)
  const islands = hasLetters ? [] : islandsOf(groups, layout, geometry)
  // A wall would say that nothing passes.
  const isOneWay = division.between.length > 0 && division.between.every(({ ab, ba }) => ab !== ba)
  const lines = isOneWay ? [] : (layout.cutLines ?? [...(walls?.values() ?? [])])
  return { ...division, lines, hasLetters, islands, labels }
}

function placesBeside(spot: Spot): Point[] {
  const { y, height } = boxOf(spot)
  return [y - 34, y + height + 34].map((at) => ({ x: spot.x, y: at }))
}

/** Scores a place for the label. Above all it must be clear of servers and labels, then of clients and links. */
function roomForLabel(layout: Layout, ids: readonly ProcessId[], labels: readonly Spot[]): (at: Point) => number {
  const servers = spotsOf(ids, layout)
  const links = (ids.length > MOST_WITH_LINKS ? [] : ids)
    .flatMap((a, i) => ids.slice(i + 1).flatMap((b) => routeIn(layout, a, b) ?? []))
    .flatMap((route) => steps(0.1, 1, 0.1).map((share) => ({ ...route(share), r: 4 })))
  const room = ({ x, y }: Point, spots: readonly Spot[]) =>
    Math.min(20, ...[-40, -20, 0, 20, 40].map((dx) => clearance({ x: x + dx, y }, spots)))
  return (at) => 6 * room(at, [...servers, ...labels]) + room(at, [...layout.spots.values()]) + room(at, links)
}

/** Places for the label on a wall, from its ends inwards. */
function placesOn([a, b]: Line): Point[] {
  const [top, foot] = a.y <= b.y ? [a, b] : [b, a]
  const ends = [add(top, unit(top, foot), 20), add(foot, unit(foot, top), 20)]
  return [...ends, top, foot, ...[0.2, 0.8, 0.35, 0.65, 0.5].map((share) => between(top, foot, share))]
}

/** One area around the whole group if a gap separates it from the others, else one around each mark. */
function islandOf(group: readonly Spot[], gap: number | null): { d: string; pad: number } {
  const r = Math.max(0, ...group.map((spot) => ('r' in spot ? spot.r : 0)))
  const corners = group.map((spot): [number, number][] => {
    if ('r' in spot) return [[spot.x, spot.y]]
    const { x, y, width, height } = boxOf(spot)
    return [
      [x, y],
      [x + width, y],
      [x + width, y + height],
      [x, y + height],
    ]
  })
  const outlines = gap === null ? corners : [polygonHull(corners.flat()) ?? corners.flat()]
  const margin = gap === null ? 10 : clamp(gap / 2 - 10, 4, Math.max(14, r * 0.8))
  return { d: outlines.map((points) => `M${points.join('L')}Z`).join(''), pad: r + margin }
}
