import { who } from '../../../../kit/index.ts'
import {
  Arrow,
  type Box,
  boxAround,
  distance,
  overlaps,
  pathOf,
  type Route as Way,
  routeIn,
  steps,
  Tag,
  tagWidth,
} from '../../../../ui/index.ts'
import { standingOf } from '../../view-model/standing.ts'
import type { Leg, RequestRoute } from '../../view-model/view-types.ts'
import { serverOf } from '../describe.ts'
import { lookOf, READ, WRITE } from '../stage/messages.ts'
import { type Stack, takenInside } from './cards.ts'
import { sideAt } from './gaps.ts'
import type { RingLayout } from './layout.ts'
import type { Drawn, Subject } from './subject.ts'

/** The messages of the latest request, and of a write that a read's owners have missed. A blocked one ends in a cross. */
export function Route({ layout, subject, route, stacks }: Drawn & { route: RequestRoute; stacks: readonly Stack[] }) {
  const lines = [...missedWrite(route, subject), route]
    .flatMap((one) =>
      one.legs.flatMap((leg) => {
        const way = wayOf(leg, layout, stacks)
        const id = `${one.operation} ${leg.from} ${leg.to}`
        return way
          ? { id, leg, way, isRead: one.isRead, color: one.isRead ? READ : WRITE, ...fateOf(leg, one, subject) }
          : []
      }),
    )
    .filter(({ leg, isRead, text }) => !(isRead && leg.isLate && text === null))
  const taken = [
    ...stacks.map(({ box }) => box),
    ...takenInside({ layout, subject }),
    ...Array.from(layout.spots.values(), (spot) => boxAround(spot, layout.robot * 0.6, layout.robot * 0.6)),
    ...layout.heals.map((at) => boxAround(at, 30, 16)),
    ...lines.map(({ way, leg }) => boxAround(way(leg.blocker ? 1 : 0), 9, 9)),
  ]
  const said = new Set<string>()
  const tags = (isTravelled(route, subject) ? [] : lines).flatMap(({ id, way, text, color }) => {
    // A tag on another arrow would seem to be about that one.
    const others = lines.flatMap((one) =>
      one.text === text ? [] : steps(0, 1, 0.1).map((share) => boxAround(one.way(share), 3, 3)),
    )
    const at = text && !said.has(text) && placeTag(text, way, layout, [...taken, ...others])
    if (!at) return []
    said.add(text)
    taken.push(boxAround(at, tagWidth(text) / 2, 13))
    return <Tag key={id} {...at} {...{ text, color }} hollow />
  })
  return (
    <g className="ring-route" pointerEvents="none">
      {lines.map(({ id, leg, way, color, isFaint, isRead }) =>
        leg.blocker ? (
          <Blocked key={id} {...{ way, color }} />
        ) : (
          <g key={id} opacity={isFaint ? 0.45 : 1}>
            <Arrow
              route={isRead && leg.answer !== null ? (share) => way(1 - share) : way}
              color={color}
              width={isFaint ? 1.5 : 2.5}
              dashed={isFaint}
            />
          </g>
        ),
      )}
      {tags}
    </g>
  )
}

/** Whether a message with words is on its way between the request's servers. It would cover a tag. */
const isTravelled = ({ legs }: RequestRoute, { flights }: Subject): boolean =>
  flights.some((one) => [one.from, one.to].every((id) => legs.some(({ to }) => to === id)) && lookOf(one)?.text)

/** The way of the key's latest write, as far as it explains why an owner lacks it. */
function missedWrite({ isRead }: RequestRoute, { view, chosen }: Subject): RequestRoute[] {
  const write = view.writeRoute
  if (!isRead || chosen === null || write?.key !== chosen.key) return []
  const isMissed = ({ to, blocker, request }: Leg) =>
    blocker !== null && request !== null && standingOf(chosen, to, view) !== 'current'
  const legs = write.legs.filter((leg) => isMissed(leg) || (leg.request === null && leg.blocker === null))
  return legs.some(isMissed) ? [{ ...write, legs }] : []
}

/** Whether a message did not count, and the words for what the copies do not show. */
function fateOf(leg: Leg, { isDone, isRead }: RequestRoute, { flights, quorums, route, view }: Subject) {
  const { from, to, request, answer, blocker, isLate } = leg
  if (blocker && isRead !== route?.isRead) return { isFaint: true, text: 'missed write' }
  if (blocker === 'cut') return { isFaint: true, text: 'link cut' }
  if (blocker) return { isFaint: true, text: `${who(to)} ${serverOf(view, to)?.status === 'down' ? 'is' : 'was'} down` }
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
function wayOf(leg: Leg, layout: RingLayout, stacks: readonly Stack[]): Way | null {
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

function Blocked({ way, color }: { way: Way; color: string }) {
  const { x, y } = way(1)
  return (
    <g className="ring-line" data-blocked>
      <path d={pathOf(way)} strokeWidth={2.5} strokeDasharray="5 6" style={{ stroke: color }} />
      <path d={`M${x - 6} ${y - 6}l12 12m0 -12l-12 12`} strokeWidth={3.5} style={{ stroke: 'var(--bad)' }} />
    </g>
  )
}
