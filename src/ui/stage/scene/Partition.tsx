import { least, polygonHull } from 'd3'
import { useMemo } from 'react'
import { linkKey } from '../../../base/link-key.ts'
import { type CutPair, type Division, divide, linksToMend, pairsAcross, sidesOf } from '../../../base/sides.ts'
import { who } from '../../../base/names.ts'
import type { Link, ProcessId } from '../../../kernel/types.ts'
import type { LabProps } from '../../lab-view.ts'
import { between, type Box, clamp, type Point, unit } from '../geometry.ts'
import type { StageGeometry } from '../stage-geometry.ts'
import { Mark } from '../Mark.tsx'
import { Gaps, Heal, isGapCut, sideNames } from '../verbs/Gaps.tsx'
import { clearance, type Line, separate } from './cut-lines.ts'
import { boxOf, pathOf, type Layout, routeIn, type Spot } from './layout.ts'
import { useScene } from './scene-context.ts'
import { Wire } from './shapes.tsx'

export type IslandColor = (group: readonly ProcessId[], index: number) => string | null

/** The cuts, as they are drawn. */
interface Partition extends Division {
  lines: readonly Line[]
  /** The marks of groups that no straight line separates from the rest. Each is fenced in. */
  fenced: readonly Spot[]
  /** The outline of each group, and how far its area extends beyond that. */
  islands: readonly { d: string; pad: number }[]
  /** For each group but one: the place of its label, and the nearest other group, which healing joins it to. */
  labels: readonly { at: Point; sides: readonly (readonly ProcessId[])[] }[]
}

/** With more servers than this, links are too dense to draw. */
export const MOST_WITH_LINKS = 12
const MOST_LINKS = 60
const LABEL = { width: 108, height: 28 }

export function usePartition(layout: Layout, geometry: StageGeometry, cuts: readonly Link[]): Partition {
  // The list is new in every frame.
  const links = JSON.stringify(cuts)
  return useMemo(() => {
    return partitionOf(divide(geometry.servers, JSON.parse(links) as Link[], geometry.loose), layout, geometry)
  }, [layout, geometry, links])
}

type Groups = Division['groups']

const areaOf = (layout: Layout, { width, height }: StageGeometry): Box => layout.area ?? { x: 0, y: 0, width, height }

/** Each group's marks, and the line that separates them from all others. */
function partsOf(groups: Groups, layout: Layout, area: Box) {
  const spotsOf = (ids: readonly ProcessId[]) => ids.flatMap((id) => layout.spots.get(id) ?? [])
  return groups.map((ids) => {
    const [spots, others] = [spotsOf(ids), spotsOf(groups.filter((other) => other !== ids).flat())]
    const parted = separate(spots, others, area, layout.cutsAcross)
    return { ids, spots, line: parted?.line, island: islandOf(spots, parted?.gap ?? null) }
  })
}

export const islandsOf = (groups: Groups, layout: Layout, geometry: StageGeometry): Partition['islands'] =>
  partsOf(groups, layout, areaOf(layout, geometry)).map(({ island }) => island)

function partitionOf(division: Division, layout: Layout, geometry: StageGeometry): Partition {
  if (division.groups.length < 2) return { ...division, lines: [], fenced: [], islands: [], labels: [] }
  const area = areaOf(layout, geometry)
  const parts = partsOf(division.groups, layout, area)
  // One group needs no line of its own: the one between all others, or else the largest.
  const inner = parts.filter(({ line }) => line === undefined)
  const main = (inner.length > 0 ? inner : parts).reduce((a, b) => (b.ids.length > a.ids.length ? b : a))
  const smaller = parts.filter((part) => part !== main)
  const taken = [...(layout.labels ?? [])]
  const labels = smaller.map((part) => {
    const { line, spots } = part
    const places = (
      line ? [...besideEnd(...line), ...besideEnd(line[1], line[0]), between(...line, 0.5)] : spots.flatMap(besideFence)
    ).map(({ x, y }) => ({
      x: clamp(x, area.x + LABEL.width / 2, area.x + area.width - LABEL.width / 2),
      y: clamp(y, area.y + LABEL.height / 2, area.y + area.height - LABEL.height / 2),
    }))
    const scores = places.map(
      roomForLabel(
        layout,
        parts.flatMap((one) => one.spots),
        taken,
      ),
    )
    const at = places[scores.indexOf(Math.max(...scores))] ?? area
    taken.push({ x: at.x, y: at.y, ...LABEL })
    const nearest = least(parts, (other) =>
      other === part ? Infinity : Math.min(...spots.map((spot) => clearance(spot, other.spots))),
    )
    return { at, sides: parts.filter((one) => one === part || one === nearest).map(({ ids }) => ids) }
  })
  return {
    ...division,
    lines: layout.cutLines ?? smaller.flatMap(({ line }) => (line ? [line] : [])),
    fenced: smaller.flatMap(({ line, spots }) => (line || layout.cutLines ? [] : spots)),
    islands: parts.map(({ island }) => island),
    labels,
  }
}

function besideFence(spot: Spot): Point[] {
  const { y, height } = boxOf(spot)
  return [y - 34, y + height + 34].map((at) => ({ x: spot.x, y: at }))
}

/** Scores a place for the label. Above all it must be clear of servers and labels, then of clients and links. */
function roomForLabel(layout: Layout, servers: readonly Spot[], labels: readonly Spot[]): (at: Point) => number {
  const links = (servers.length > MOST_WITH_LINKS ? [] : servers).flatMap((a, i) =>
    servers.slice(i + 1).flatMap((b) => [0.3, 0.4, 0.5, 0.6, 0.7].map((share) => ({ ...between(a, b, share), r: 4 }))),
  )
  const room = ({ x, y }: Point, spots: readonly Spot[]) =>
    Math.min(20, ...[-40, -20, 0, 20, 40].map((dx) => clearance({ x: x + dx, y }, spots)))
  return (at) => 6 * room(at, [...servers, ...labels]) + room(at, [...layout.spots.values()]) + room(at, links)
}

/** Places for the label at one end of a line: past it, on it, above it and below it. */
const besideEnd = (end: Point, other: Point): Point[] => {
  const way = unit(other, end)
  const past = { x: end.x + way.x * 56, y: end.y + way.y * 18 }
  return [
    past,
    end,
    { ...end, y: end.y - 20 },
    { ...end, y: end.y + 20 },
    { ...past, y: past.y - 28 },
    { ...past, y: past.y + 28 },
  ]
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

/** A soft area behind each side of a cut. */
export function Islands({ partition, color }: { partition: Partition; color: IslandColor | undefined }) {
  return partition.islands.map(({ d, pad }, i) => {
    const group = partition.groups[i] ?? []
    const tone = color === undefined ? 'var(--dim)' : color(group, i)
    const name = group.join(' ')
    return (
      tone && (
        <path key={name} className="island" data-group={name} d={d} strokeWidth={2 * pad} style={{ color: tone }} />
      )
    )
  })
}

/** The lines of the cuts and the cut links. */
export function CutLines({ partition }: { partition: Partition }) {
  const { pairs, within, lines, fenced } = partition
  if (pairs.length === 0) return null
  const oneWay = partition.between.filter(({ ab, ba }) => ab !== ba)
  return (
    <g>
      {lines.map(([a, b]) => (
        <path key={`${a.x} ${a.y} ${b.x} ${b.y}`} className="cut-dots" d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
      ))}
      {fenced.map((spot) => {
        const { x, y, width, height } = boxOf(spot)
        const box = { x: x - 12, y: y - 12, width: width + 24, height: height + 24 }
        return <rect key={`${x} ${y}`} className="cut-dots" {...box} rx={'r' in spot ? spot.r + 12 : 24} />
      })}
      {oneWay.length <= 2 * MOST_WITH_LINKS &&
        oneWay.map((pair) => <CutLink key={linkKey(pair.a, pair.b)} pair={pair} />)}
      {within.slice(0, MOST_LINKS).map((pair) => (
        <CutLink key={linkKey(pair.a, pair.b)} pair={pair} />
      ))}
    </g>
  )
}

/** The scissors, and a button for each cut and each cut link that heals it. */
export function CutButtons({
  partition,
  world,
  dispatch,
}: { partition: Partition } & Pick<LabProps<unknown>, 'world' | 'dispatch'>) {
  const { layout } = useScene()
  const { gaps = [] } = layout
  const sides = gaps.length === 0 ? [] : sidesOf(world)
  const areGapsEnough = gaps.length > 0 && gaps.filter((gap) => isGapCut(gap, sides)).length >= sides.length - 1
  const mend = (groups: Groups) => dispatch({ type: 'mend', links: linksToMend(world, pairsAcross(groups)) })
  const isOneWay = partition.between.every(({ ab, ba }) => ab !== ba)
  return (
    <>
      {gaps.length > 0 && <Gaps {...{ gaps, sides, world, dispatch }} />}
      {partition.within.slice(0, MOST_LINKS).map(({ a, b }) => {
        const [name, at] = [`Heal the link between ${who(a)} and ${who(b)}`, routeIn(layout, a, b)?.(0.5)]
        return (
          at && (
            <Mark
              key={linkKey(a, b)}
              id={name}
              className="cut-label"
              label={name}
              at={at}
              onPress={() => mend([[a], [b]])}
            >
              <title>{name}</title>
              <circle className="verb-hit" r={12} />
              <circle r={12} />
              <path d="M-4 -4 4 4M4 -4 -4 4" />
            </Mark>
          )
        )
      })}
      {!areGapsEnough &&
        partition.labels.map(({ at, sides: joined }) => (
          <Heal
            key={`${at.x} ${at.y}`}
            {...{ at, isOneWay }}
            name={`Heal the cut between ${joined.map(sideNames).join(' and ')}`}
            onHeal={() => mend(joined)}
          />
        ))}
    </>
  )
}

/** One cut link. If only one direction is cut, an arrowhead runs that way into the cut. */
function CutLink({ pair: { a, b, ab, ba } }: { pair: CutPair }) {
  const { layout } = useScene()
  const route = ba ? routeIn(layout, b, a) : routeIn(layout, a, b)
  if (route === null) return null
  const [tail, tip] = [route(0.3), route(0.35)]
  const angle = (Math.atan2(tip.y - tail.y, tip.x - tail.x) * 180) / Math.PI
  return (
    <g className="cut-link" data-link={linkKey(a, b)} data-cut={ab && ba ? 'both' : ab ? linkKey(a, b) : linkKey(b, a)}>
      <path d={pathOf(route)} />
      {ab !== ba && (
        <path className="cut-way" d="M-6 -6 3 0 -6 6" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
      )}
    </g>
  )
}

/** Every link, shown while the user draws a cut. */
export function AllLinks({ servers }: { servers: readonly ProcessId[] }) {
  if (servers.length > MOST_WITH_LINKS) return null
  return servers.flatMap((a, i) => servers.slice(i + 1).map((b) => <Wire key={linkKey(a, b)} from={a} to={b} />))
}
