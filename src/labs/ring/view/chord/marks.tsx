import {
  Arrow,
  distance,
  Label,
  Machine,
  Mark,
  pathOf,
  pathThrough,
  type Point,
  type Route,
  Server,
  steps,
  Stroke,
  Tag,
  useShows,
} from '../../../../ui/index.ts'
import type { ChordView, NodeView } from '../../view-model/chord/view-types.ts'
import { NAMED } from '../stage/Robot.tsx'
import type { ChordLayout } from './layout.ts'
import { arcColor, FINGER, LOOKUP, PREDECESSOR } from './tables.ts'
import { describeNode } from './words.ts'

interface Drawn {
  layout: ChordLayout
  view: ChordView
}

/** The circle of ids, with a tick for each of up to 64. */
export function Dial({ layout: { centre, radius, pointOf }, view: { size } }: Drawn) {
  const ticks = steps(0, size, Math.max(1, size / 64)).map((id) =>
    pathThrough([pointOf(id), pointOf(id, id === 0 ? 12 : 6)]),
  )
  return (
    <g style={{ stroke: 'var(--line-strong)' }} strokeWidth={1.5}>
      <circle cx={centre.x} cy={centre.y} r={radius} style={{ fill: 'var(--panel)' }} />
      <path d={ticks.join('')} />
    </g>
  )
}

/** An outdated pointer is dashed and amber. */
const lookOf = (isOutdated: boolean | undefined, color: string) => ({
  dashed: isOutdated,
  color: isOutdated ? 'var(--warn)' : color,
})

/** A right successor is the next node along the circle. An arrow to any other runs just inside it. */
export const Successors = ({ layout, view: { nodes } }: Drawn) =>
  nodes.map(({ id, fingers: [successor] }, i) => {
    const to = successor?.to ?? id
    if (to === id) return null
    const isNext = nodes[(i + 1) % nodes.length]?.id === to
    const route = layout.arc(id, to, isNext ? 0 : 12)
    const tip = distance(route(0), route(0.5)) > 10 ? { gap: 6, head: 12 } : { head: 1 }
    return <Arrow key={id} route={route} width={3} {...tip} {...lookOf(successor?.isOutdated, 'var(--teal)')} />
  })

export const Predecessors = ({ layout, view }: Drawn) =>
  view.nodes.map(({ id, predecessor: { to, isOutdated } }) => {
    if (to === null || to === id || distance(layout.pointOf(id), layout.pointOf(to)) < 40) return null
    const route = layout.arc(to, id, 25)
    return <Arrow key={id} route={(t) => route(1 - t)} gap={7} {...lookOf(isOutdated, PREDECESSOR)} />
  })

const Glow = ({ route, color }: { route: Route; color: string }) => (
  <Stroke d={pathOf(route, 0, 1, 48)} width={18} opacity={0.25} color={color} />
)

/** The ids that each node owns. */
export const Arcs = ({ layout, view }: Drawn) =>
  view.nodes
    .filter(({ status }) => status !== 'down')
    .map(({ id }, i, all) => (
      <Glow key={id} route={layout.arc((all.at(i - 1)?.id ?? id) + 0.99, id)} color={arcColor(i)} />
    ))

/** The names of a lookup's nodes, where the robots are too small to carry them. */
export function PathNames({ layout: { robot, pointOf }, view: { lookup } }: Drawn) {
  if (robot >= NAMED || lookup === null) return null
  const places = lookup.query.path.map((id) => ({ id, at: pointOf(id, 6) }))
  return places
    .filter(({ at }, i) => places.slice(0, i).every((other) => distance(at, other.at) > 46))
    .map(({ id, at }) => <Tag key={id} {...at} text={`n${id}`} color={LOOKUP} />)
}

/** The ids of each crashed node at which a finger still points. */
export const Orphans = ({ layout, view: { nodes } }: Drawn) =>
  nodes.map(({ id, status }, i) => {
    if (status !== 'down' || !nodes.some(({ fingers }) => fingers.some(({ to }) => to === id))) return null
    return <Glow key={id} route={layout.arc((nodes.at(i - 1)?.id ?? id) + 0.8, id)} color="var(--warn)" />
  })

/** The ids that a node's fingers aim at, as far as they have room. */
export function Aims({ layout: { pointOf }, node: { fingers } }: { layout: ChordLayout; node: NodeView }) {
  return fingers.map(({ start }, i) => {
    const at = pointOf(start, -27)
    if (distance(at, pointOf(fingers[i - 1]?.start ?? start, -27)) < 34) return null
    return (
      <g key={start}>
        <path d={pathThrough([at, pointOf(start)])} strokeWidth={2.5} style={{ stroke: FINGER }} />
        <Tag {...at} text={`${start}`} size={15} color={FINGER} />
      </g>
    )
  })
}

/** A finger as it is worked out: across to the id that it aims at, and on along the circle to the next node. */
function AimedFinger({ layout, id, start, to }: { layout: ChordLayout } & Record<'id' | 'start' | 'to', number>) {
  const across = layout.chord(id, start)
  if (start === to) return <Arrow route={across} width={2.5} gap={6} color={FINGER} />
  return (
    <>
      <Stroke d={pathOf(across)} color={FINGER} />
      <Arrow route={layout.arc(start, to)} width={4} gap={5} color={FINGER} />
    </>
  )
}

/** A dot on each id that a finger aims at, and an arrow to its node. */
export function Fingers({ layout, node: { id, fingers } }: { layout: ChordLayout; node: NodeView }) {
  const hasAims = useShows('aims', false)
  return fingers.map(({ start, to, isOutdated }, i) => {
    const { x, y } = layout.pointOf(start)
    return (
      <g key={start}>
        {hasAims && to !== null && <AimedFinger {...{ layout, id, start, to }} />}
        {!hasAims && to !== null && to !== id && fingers[i + 1]?.to !== to && (
          <Arrow route={layout.chord(id, to)} width={2.5} gap={6} {...lookOf(isOutdated, FINGER)} />
        )}
        <circle cx={x} cy={y} r={4.5} fill="var(--panel)" stroke={FINGER} strokeWidth={2.5} />
      </g>
    )
  })
}

/** The hops so far. The arc that holds the key glows once a node has found it. */
export function Hops({ layout, view: { lookup } }: Drawn) {
  if (lookup === null) return null
  const { successor } = lookup
  const { path } = lookup.query
  const last = path.at(-1) ?? 0
  return (
    <>
      {successor !== null && <Glow route={layout.arc(last, successor)} color={LOOKUP} />}
      {path.slice(1).map((to, i) => {
        const route = layout.chord(path[i] ?? 0, to)
        const look = distance(route(0), route(1)) < 45 ? { width: 2.5, head: 8 } : { width: 4 }
        return <Arrow key={to} route={route} {...look} gap={6} color={LOOKUP} />
      })}
    </>
  )
}

type KeysProps = { layout: ChordLayout; ids: readonly number[]; sought: number | undefined; onPress(id: number): void }

/** Keys lie inside the circle. One that would touch another moves further in, or is left out. */
export function Keys({ layout, ids, sought, onPress }: KeysProps) {
  const used: Point[] = []
  return ids.map((id) => {
    const r = Math.max(15, `${id}`.length * 5 + 3)
    const at = [1, 3]
      .map((rings) => layout.pointOf(id, -rings * r - 14))
      .find((one) => used.every((other) => distance(one, other) >= 2 * r - 1))
    if (at === undefined) return null
    used.push(at)
    const stroke = id === sought ? LOOKUP : 'var(--gold)'
    return (
      <g key={id}>
        <path d={pathThrough([at, layout.pointOf(id)])} strokeWidth={2.5} style={{ stroke }} />
        <Mark id={`key ${id}`} label={`Look up key ${id}`} at={at} onPress={() => onPress(id)}>
          <circle r={r} fill="#fffaf0" strokeWidth={3} style={{ stroke }} />
          <Label text={`${id}`} weight={700} color="#3c2d1c" />
        </Mark>
      </g>
    )
  })
}

/** @param shown The node whose fingers are drawn. */
export const Nodes = ({ layout, view, shown }: Drawn & { shown: NodeView | undefined }) =>
  view.nodes.map(({ name, id, status, fingers }) => {
    const at = layout.pointOf(id)
    const isFound = view.lookup?.successor === id
    const dot = status === 'down' ? 'var(--line-strong)' : 'var(--ink)'
    const text = layout.robot < NAMED ? '' : name.length > 4 ? `${id}` : name
    const color = isFound ? LOOKUP : id === shown?.id ? FINGER : 'var(--teal)'
    return (
      <g key={name}>
        <path d={pathThrough([at, layout.spots.get(name) ?? at])} strokeWidth={2} style={{ stroke: 'var(--dim)' }} />
        <circle cx={at.x} cy={at.y} r={Math.min(5.5, layout.robot / 4)} fill={dot} />
        <Server id={name} label={describeNode(view, name)}>
          <Machine size={layout.robot} face={fingers[0]?.isOutdated ? 'worried' : 'calm'} {...{ text, color }} />
        </Server>
      </g>
    )
  })
