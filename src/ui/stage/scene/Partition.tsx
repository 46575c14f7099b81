import { least } from 'd3'
import { who } from '../../../base/names.ts'
import { useMemo } from 'react'
import { linkKey } from '../../../base/link-key.ts'
import { crossPath } from '../../../base/space-time/arrows.ts'
import { pathThrough } from '../../../base/space-time/plane.ts'
import { type CutPair, type Division, divide, linksToMend, pairsAcross, sidesOf } from '../../../base/sides.ts'
import type { Link, ProcessId } from '../../../kernel/types.ts'
import type { LabProps } from '../../lab-view.ts'
import type { StageGeometry } from '../stage-geometry.ts'
import { Mark } from '../Mark.tsx'
import { Gaps, Heal, HealCross, isGapCut, sideNames } from '../verbs/Gaps.tsx'
import { SideSign, sideTint } from '../verbs/Sides.tsx'
import { MOST_LINKS, MOST_WITH_LINKS, type Partition, partitionOf, arrowsOf } from './borders.ts'
import { useDrawing } from './drawn-faults.ts'
import { boxOf, inset, type Layout, pathOf, type Route, routeIn } from './layout.ts'
import { distance, type Point, steps } from '../geometry.ts'
import { useScene } from './scene-context.ts'
import { Wire } from './shapes.tsx'
import { Wall } from './Wall.tsx'

export type IslandColor = (group: readonly ProcessId[], index: number) => string | null

/** The cuts as the scene draws them. The frame learns of them too, and tags the others. */
export function usePartition(
  layout: Layout,
  geometry: StageGeometry,
  cuts: readonly Link[],
  hasOwnCuts: boolean,
): Partition {
  // The list is new in every frame.
  const links = JSON.stringify(cuts)
  const partition = useMemo(() => {
    return partitionOf(divide(geometry.servers, JSON.parse(links) as Link[], geometry.loose), layout, geometry)
  }, [layout, geometry, links])
  useDrawing(layout, partition, hasOwnCuts)
  return partition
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

type BorderProps = { partition: Partition } & Pick<LabProps<unknown>, 'world'>

/** The marks that get a tint and a letter. A client is on its server's side, unless it is cut off from that too. */
function useLettered({ partition: { groups, hasLetters }, world }: BorderProps) {
  const { spots } = useScene().layout
  const marks = (hasLetters ? world.processes : []).flatMap(({ id, beside }) => {
    const spot = spots.get(id)
    const side = groups.findIndex((ids) => ids.includes(beside ?? id))
    if (spot === undefined || side < 0 || (beside && world.cuts.some(({ from, to }) => from === id && to === beside)))
      return []
    return { id, side, box: inset(boxOf(spot), -7) }
  })
  // Processes that share a spot share its letter.
  return marks.filter((mark) => mark === marks.find(({ box }) => box.x === mark.box.x && box.y === mark.box.y))
}

export function Tints(props: BorderProps) {
  return useLettered(props).map(({ id, side, box }) => (
    <rect key={id} className="side-tint" {...box} rx={18} style={{ color: sideTint(side) }} />
  ))
}

/** The walls, or else each mark's letter. */
export function Borders(props: BorderProps) {
  const walls = new Map(props.partition.lines.map((line) => [pathThrough(line), line]))
  const lettered = useLettered(props)
  return (
    <>
      {[...walls].map(([key, line]) => (
        <Wall key={key} line={line} />
      ))}
      {lettered.map(({ id, side, box }) => (
        <g key={id} className="side-mark">
          <SideSign side={side} of={who(id)} x={box.x + box.width - 7} y={box.y + box.height - 7} />
        </g>
      ))}
    </>
  )
}

/** The links that are cut one way, or within a side. */
export function CutLinks({ partition }: { partition: Partition }) {
  const pairs = [...arrowsOf(partition), ...partition.within.slice(0, MOST_LINKS)]
  return (
    <g>
      {pairs.map((pair) => (
        <CutLink key={linkKey(pair.a, pair.b)} pair={pair} />
      ))}
    </g>
  )
}

/** The scissors, and a button for each cut and each cut link that heals it. */
export function CutButtons({ partition, world, dispatch }: BorderProps & Pick<LabProps<unknown>, 'dispatch'>) {
  const { layout } = useScene()
  const { gaps = [] } = layout
  const sides = gaps.length === 0 ? [] : sidesOf(world)
  const areGapsEnough = gaps.length > 0 && gaps.filter((gap) => isGapCut(gap, sides)).length >= sides.length - 1
  const mend = (groups: Division['groups']) =>
    dispatch({ type: 'mend', links: linksToMend(world, pairsAcross(groups)) })
  const isOneWay = partition.between.every(({ ab, ba }) => ab !== ba)
  return (
    <>
      {gaps.length > 0 && <Gaps {...{ gaps, sides, world, dispatch }} />}
      {partition.within.slice(0, MOST_LINKS).map((pair) => {
        const { a, b } = pair
        const name = `Heal the link between ${who(a)} and ${who(b)}`
        const at = healPoint(layout, pair)
        if (at === null) return null
        return (
          <Mark key={name} id={name} className="cut-label" label={name} at={at} onPress={() => mend([[a], [b]])}>
            <title>{name}</title>
            <HealCross />
          </Mark>
        )
      })}
      {!areGapsEnough &&
        partition.labels.map(({ at, sides: joined }) => (
          <Heal
            key={`${joined.join(' ')} ${at.x} ${at.y}`}
            {...{ at, isOneWay }}
            name={`Heal the cut between ${joined.map(sideNames).join(' and ')}`}
            onHeal={() => mend(joined)}
          />
        ))}
    </>
  )
}

/** A link that is cut one way starts at the sender. */
const endsOf = ({ a, b, ab }: CutPair) => (ab ? ([a, b] as const) : ([b, a] as const))

function healPoint(layout: Layout, pair: CutPair): Point | null {
  const [from, to] = endsOf(pair)
  return layout.healAt ? layout.healAt(from, to) : (routeIn(layout, from, to)?.(0.5) ?? null)
}

/** One cut link. If only one direction is cut, an arrow runs that way and ends at a cross. */
function CutLink({ pair }: { pair: CutPair }) {
  const { a, b, ab, ba } = pair
  const { layout } = useScene()
  const route = routeIn(layout, ...endsOf(pair))
  if (route === null) return null
  return (
    <g className="cut-link" data-link={linkKey(a, b)} data-cut={ab && ba ? 'both' : ab ? linkKey(a, b) : linkKey(b, a)}>
      <path d={pathOf(route)} />
      {ab !== ba && <BlockedWay route={route} near={healPoint(layout, pair) ?? route(0.5)} />}
    </g>
  )
}

/** The cross lies under the button that heals the link, for which the layout has found a free place. */
function BlockedWay({ route, near }: { route: Route; near: Point }) {
  const share = least(steps(0.05, 1, 0.01), (one) => distance(route(one), near)) ?? 0.5
  const cross = route(share)
  const end = Math.max(0.02, share - 0.15 / distance(route(share - 0.01), cross))
  const tip = route(end)
  const angle = (Math.atan2(cross.y - tip.y, cross.x - tip.x) * 180) / Math.PI
  return (
    <g className="cut-way">
      <path d={pathOf(route, 0, end)} />
      <path d="M-11 -6 0 0 -11 6z" fill="var(--fault)" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
      <path d={crossPath(cross, 6)} />
    </g>
  )
}

/** Every link, shown while the user draws a cut. */
export function AllLinks({ servers }: { servers: readonly ProcessId[] }) {
  if (servers.length > MOST_WITH_LINKS) return null
  return servers.flatMap((a, i) => servers.slice(i + 1).map((b) => <Wire key={linkKey(a, b)} from={a} to={b} />))
}
