import { who, type WorldView } from '../../../../kit/index.ts'
import {
  Arrow,
  type Box,
  boxAround,
  Cross,
  distance,
  overlaps,
  pathOf,
  type Route as Way,
  routeIn,
  steps,
  Stroke,
  Tag,
  tagWidth,
  useRemarks,
} from '../../../../ui/index.ts'
import { type RingConfig, watchesSilence } from '../../protocol/config.ts'
import { legsOnStage } from '../../view-model/sides.ts'
import { cellOf } from '../../view-model/table/cells.ts'
import type { Leg, Repair, RequestRoute } from '../../view-model/view-types.ts'
import { lookOf, READ, REPAIR, WRITE } from '../stage/messages.ts'
import { type Stack, takenInside } from './cards.ts'
import { sideAt } from './gaps.ts'
import type { RingLayout } from './layout.ts'
import { type Drawn, hasMiddle, type Subject } from './subject.ts'

/** The messages of the latest request, and the repairs of its key. A blocked message ends in a cross. */
export function Route({ layout, subject, world, stacks }: Drawn & { world: WorldView; stacks: readonly Stack[] }) {
  const lines = [...repairLines(subject, world), ...requestLines(subject, world)].flatMap((line) => {
    const way = wayOf(line, layout, stacks)
    return way ? { ...line, way, id: `${line.color} ${line.from} ${line.to} ${line.text}` } : []
  })
  const [said] = useRemarks(
    lines.flatMap(({ text, ...line }) => (text ? { ...line, text, rank: 'subject' as const } : [])),
  )
  const taken = [
    ...stacks.map(({ box }) => box),
    ...takenInside({ layout, subject }),
    ...Array.from(layout.spots.values(), (spot) => boxAround(spot, layout.robot * 0.6, layout.robot * 0.6)),
    ...layout.heals.map((at) => boxAround(at, 30, 16)),
    ...lines.map(({ way, blocker }) => boxAround(way(blocker ? 1 : 0), 9, 9)),
    // A tag on another arrow would seem to be about that one.
    ...lines.flatMap(({ text, way }) =>
      text === said?.text ? [] : steps(0, 1, 0.1).map((share) => boxAround(way(share), 3, 3)),
    ),
  ]
  const at = said && !isTravelled(subject) && !hasMiddle(subject) && placeTag(said.text, said.way, layout, taken)
  return (
    <g className="ring-route" pointerEvents="none">
      {lines.map((line) => (
        <Message key={line.id} {...line} />
      ))}
      {at && <Tag {...at} text={said.text} color={said.color} hollow />}
    </g>
  )
}

/** Whether a message with words is on its way between the request's servers. It would cover a tag. */
const isTravelled = ({ route, flights }: Subject): boolean =>
  flights.some((one) => [one.from, one.to].every((id) => route?.legs.some(({ to }) => to === id)) && lookOf(one)?.text)

/** Anti-entropy is noted only if it has changed a copy, so another repair of the same server came too late. */
function repairLines(subject: Subject, world: WorldView) {
  const config = world.config as RingConfig
  // In Cassandra, only an operator's repair compares copies.
  const compared = watchesSilence(config) && config.antiEntropyInterval === 0 ? 'repair' : 'anti-entropy'
  const { view, chosen, flights } = subject
  if (chosen === null || hasMiddle(subject)) return []
  // A read repair is noted when it is sent, and may never arrive.
  const hasArrived = ({ by, to }: Repair) =>
    by !== 'read' || ['fresh', 'siblings', 'deleted'].includes(cellOf(chosen, to, view, flights).kind)
  const own = view.repairs.filter((one) => one.keys.includes(chosen.key) && hasArrived(one))
  const names = { hint: 'hint handed over', 'anti-entropy': compared, read: 'read repair' }
  return [...new Map(own.map((one) => [`${one.from} ${one.to} ${one.by}`, one])).values()].map(({ from, to, by }) => {
    const isFaint = by !== 'anti-entropy' && own.some((other) => other.to === to && other.by === 'anti-entropy')
    return { from, to, text: isFaint ? null : names[by], isFaint, color: REPAIR, blocker: null, isAnswer: false }
  })
}

function requestLines(subject: Subject, world: WorldView) {
  const { route } = subject
  if (route === null) return []
  const color = route.isRead ? READ : WRITE
  return legsOnStage(route, world)
    .map((leg) => ({ ...leg, ...fateOf(leg, route, subject), color, isAnswer: route.isRead && leg.answer !== null }))
    .filter(({ isLate, text }) => !(route.isRead && isLate && text === null))
}

/** Whether a message did not count, and the words for what the copies do not show. */
function fateOf(leg: Leg, { isDone, isRead }: RequestRoute, { flights, quorums, sides }: Subject) {
  const { from, to, request, answer, blocker, isLate } = leg
  if (blocker === 'cut') return { isFaint: true, text: sides.length > 1 ? null : 'link cut' }
  if (blocker) return { isFaint: true, text: `${who(to)} is down` }
  const isUnderWay = flights.some(
    (one) => one.type.includes('Replica') && [from, to].includes(one.from) && [from, to].includes(one.to),
  )
  if (isDone && request !== null && answer === null && !isUnderWay)
    return { isFaint: true, text: `${who(to)}: no answer` }
  const got = quorums.find(({ type }) => type === 'read')?.values
  if (!isRead || answer === null || got === undefined || answer === (got.join(' | ') || 'no value'))
    return { isFaint: isLate, text: null }
  return { isFaint: isLate, text: `${who(to)}: ${isLate ? 'too late' : answer.length > 9 ? 'differs' : answer}` }
}

const SHARES = [...steps(0, 1, 0.02), 1]

/** The part of a message's way between the cards at its ends. A wall ends it early. */
function wayOf(leg: Pick<Leg, 'from' | 'to' | 'blocker'>, layout: RingLayout, stacks: readonly Stack[]): Way | null {
  const way = routeIn(layout, leg.from, leg.to)
  if (way === null) return null
  const isOn = (id: string) => (share: number) =>
    stacks.some((one) => one.id === id && overlaps(one.box, boxAround(way(share), 6, 6))) ||
    distance(way(share), layout.spots.get(id) ?? layout.centre) < layout.robot / 2 + 8
  const wall = leg.blocker === 'cut' ? shareAtWall(layout, way) : undefined
  const end = wall ?? SHARES.filter((share) => share > 0.55).find(isOn(leg.to)) ?? 1
  const start = SHARES.filter((share) => share < Math.min(0.45, end)).findLast(isOn(leg.from)) ?? 0
  return (share) => way(start + share * (end - start))
}

/** Just before a way leaves its sender's side, or else its middle. */
function shareAtWall(layout: RingLayout, way: Way): number {
  const across = SHARES.find((share) => sideAt(layout, way(share)) !== sideAt(layout, way(0)))
  if (across === undefined || layout.cracks.length === 0) return 0.5
  return SHARES.findLast((share) => share < across && distance(way(share), way(across)) > 17) ?? 0
}

/** A free place on or beside a way, inside the ring and clear of the walls. */
function placeTag(text: string, way: Way, layout: RingLayout, taken: readonly Box[]) {
  const half = tagWidth(text) / 2
  const places = [-24, 24, 0, -44, -64].flatMap((dy) =>
    [0, -0.25, 0.25, -0.5, 0.5, -0.75, 0.75, -1, 1].flatMap((dx) =>
      [0.5, 0.7, 0.3, 1].map(way).map(({ x, y }) => ({ x: x + dx * half, y: y + dy })),
    ),
  )
  return places.find(
    ({ x, y }) =>
      [x - half - 6, x + half + 6].every(
        (end) =>
          distance({ x: end, y }, layout.centre) < layout.radius &&
          (layout.cracks.length === 0 || sideAt(layout, { x: end, y }) === sideAt(layout, way(0))),
      ) && !taken.some((box) => overlaps(box, boxAround({ x, y }, half, 13))),
  )
}

type MessageProps = Pick<Leg, 'blocker'> & Record<'isFaint' | 'isAnswer', boolean> & { way: Way; color: string }

function Message({ way, color, blocker, isFaint, isAnswer }: MessageProps) {
  const route: Way = isAnswer ? (share) => way(1 - share) : way
  return blocker ? (
    <g data-blocked>
      <Stroke d={pathOf(way)} width={2.5} dash="5 6" color={color} />
      <Cross {...way(1)} width={3.5} />
    </g>
  ) : (
    <g opacity={isFaint ? 0.45 : 1}>
      <Arrow {...{ route, color }} width={isFaint ? 1.5 : 2.5} dashed={isFaint} />
    </g>
  )
}
