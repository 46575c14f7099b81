import type { ReactNode } from 'react'
import type { Micros, WorldView } from '../../../../kit/index.ts'
import { Arrow, behindTip, between, crossPath, pathThrough, Pill, type Point, Stroke } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { idOf } from '../../view-model/order.ts'
import { isNote, planColor, shortPlan } from '../../view-model/words.ts'
import type { DiagramSheet, Sheet } from './sheet.ts'

/** The events with their distances along the lanes. */
export interface Placed<S extends Sheet = Sheet> {
  sheet: S
  events: readonly EventView[]
  along(event: Pick<EventView, 'friend' | 'number'>): number
  now: number
  zoom: number
}

export const pointOf = ({ sheet, along }: Placed, event: Pick<EventView, 'friend' | 'number'>): Point =>
  sheet.at(along(event), sheet.friends.indexOf(event.friend))

/** A lane has the colour of its friend's plan, and one stripe for each of several plans. */
export function Lanes({ placed: { sheet, events, along, now } }: { placed: Placed<DiagramSheet> }) {
  const thick = sheet.look.lane
  return sheet.friends.map((friend, lane) => {
    const own = events.filter((event) => event.friend === friend)
    return (
      <g key={friend} strokeLinecap="round">
        <Stroke d={pathThrough([sheet.at(16, lane), sheet.at(sheet.length - 16, lane)])} color="var(--line-strong)" />
        {own.flatMap((event, i) => {
          const next = own[i + 1]
          const end = next === undefined ? now : along(next)
          return (end < 0 ? [] : event.holds).map((plan, k) => {
            const stripe = lane + ((k - (event.holds.length - 1) / 2) * (thick + 1)) / sheet.pitch
            const d = pathThrough([sheet.at(along(event), stripe), sheet.at(end, stripe)])
            return <path key={`${event.number} ${k.toString()}`} d={d} stroke={planColor(plan)} strokeWidth={thick} />
          })
        })}
      </g>
    )
  })
}

export function Arrows({ placed }: { placed: Placed<DiagramSheet> }) {
  return placed.events.map((event) => {
    if (event.kind !== 'heard' || event.other === null || placed.along(event) < 0) return null
    const from = pointOf(placed, event.other)
    const to = pointOf(placed, event)
    return (
      <Arrow key={idOf(event)} from={from} to={to} color={planColor(event.values[0])} {...placed.sheet.look.arrow} />
    )
  })
}

/** After this time, a message that is neither in flight nor received is lost. Before, it may be waiting for the disk. */
const LOST_AFTER: Micros = 60_000

export function unreadIn(events: readonly EventView[]): EventView[] {
  const heard = new Set(events.flatMap(({ kind, other }) => (kind === 'heard' && other !== null ? [idOf(other)] : [])))
  return events.filter((event) => event.kind === 'told' && !heard.has(idOf(event)))
}

interface UnderWayProps {
  placed: Placed
  world: WorldView
  at: Micros
  /** Draws a message in flight, in place of a pill. */
  draw?(sent: EventView, start: Point, head: Point): ReactNode
  /** The share of its way that a lost message covers. */
  lostAt?(sent: EventView): number
  /** Drawn in place of the cross. */
  lostMark?: ReactNode
}

/** Messages that have not arrived: pills in flight, and crosses for the lost ones. */
export function UnderWay(props: UnderWayProps) {
  const { placed, world, at, draw, lostAt = () => 0.45, lostMark } = props
  const { events, sheet, along } = placed
  const open = unreadIn(events)
  const targetOf = (event: EventView): Point => {
    const last = events.findLast(({ friend }) => friend === event.other?.friend)
    const reach = Math.max(along(event), last === undefined ? 0 : along(last) - 20) + 66 * placed.zoom
    return sheet.at(reach, sheet.friends.indexOf(event.other?.friend ?? ''))
  }
  const lossOf = (event: EventView): Point => {
    const across = sheet.at(along(event) + (lostMark ? 0 : 50), sheet.friends.indexOf(event.other?.friend ?? ''))
    return between(pointOf(placed, event), across, lostAt(event))
  }
  const flying = world.flights.filter(isNote).map(({ id, from, to, sentAt, arrivesAt, endsAt }) => {
    const index = open.findLastIndex(
      (one) => one.friend === from && one.other?.friend === to && one.trueAt <= sentAt + 1,
    )
    const [event] = index < 0 ? [] : open.splice(index, 1)
    if (event === undefined) return null
    const start = pointOf(placed, event)
    const [end, until] = endsAt < arrivesAt ? [lossOf(event), endsAt] : [targetOf(event), arrivesAt]
    const head = between(start, end, Math.min(1, (at - sentAt) / Math.max(1, until - sentAt)))
    if (draw !== undefined) return <g key={id}>{draw(event, start, head)}</g>
    const color = planColor(event.values[0])
    return (
      <g key={id}>
        <path d={pathThrough([start, head])} stroke={color} strokeWidth={5} strokeLinecap="round" opacity={0.35} />
        <Pill {...head} color={color} text={event.values.map(shortPlan).join(' ') || '–'} />
      </g>
    )
  })
  const lost = open.map((event) => {
    const oldest = events.find(({ friend }) => friend === event.other?.friend)
    const isForgotten = oldest !== undefined && oldest.number > 1 && oldest.trueAt > event.trueAt
    const waits = world.processes.some(({ id, status }) => id === event.other?.friend && status === 'paused')
    if (at - event.trueAt < LOST_AFTER || isForgotten || waits || along(event) < 0) return null
    const start = pointOf(placed, event)
    const end = lossOf(event)
    return (
      <g key={idOf(event)} stroke="var(--fault)" strokeWidth={2.5}>
        <path d={pathThrough([behindTip(end, start, draw ? sheet.radius + 6 : 0), end])} strokeDasharray="4 5" />
        {lostMark ? <g transform={`translate(${end.x} ${end.y})`}>{lostMark}</g> : <path d={crossPath(end, 9)} />}
      </g>
    )
  })
  return (
    <>
      {lost}
      {flying}
    </>
  )
}
