import { least, range } from 'd3'
import { useState } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { distance, type Point, polar } from '../../../../ui/stage/geometry.ts'
import type { GossipView, ServerView } from '../../view-model/view-types.ts'

/*
 * A server's seat means nothing, and servers that have not heard the rumour look alike. So one that is about to hear it
 * swaps seats with a look-alike near its teller. Nothing moves on the stage, and the branches rarely cross.
 */

/** Up to this many servers stand on one ring, keep their seats, and all show their names. */
export const MOST_ON_RING = 12

/** One seat in the middle, three around it, and the others on wider and wider ellipses. */
export function seatsAround(centre: Point, rx: number, ry: number, count: number): Point[] {
  const rings = Math.max(2, Math.round(Math.sqrt((count - 1) / 3.2)))
  const within = (ring: number) => Math.floor(((count - 1) * ring ** 2) / rings ** 2)
  const round = Math.min(rx, ry)
  const outer = range(1, rings + 1).flatMap((ring) => {
    const seats = within(ring) - within(ring - 1)
    const radius = round * (ring / rings) ** 0.76
    const stretch = (0.2 + ring - 1) / (0.2 + rings - 1)
    const [x, y] = [radius + (rx - round) * stretch, radius + (ry - round) * stretch]
    return range(seats).map((i) => polar(centre, (2 * Math.PI * (i + (ring > 2 ? ring / 2 : 0))) / seats, x, y))
  })
  return [centre, ...outer]
}

export type Telling = readonly [from: ProcessId, to: ProcessId]

export interface Seating {
  rumour: string | undefined
  /** The server in each seat. */
  order: readonly ProcessId[]
  /** The tellings that have been given seats. */
  placed: readonly Telling[]
}

/** Who told whom the latest rumour, in the order of hearing. */
export const tellingsOf = (servers: readonly ServerView[]): Telling[] =>
  servers
    .flatMap(({ id, heard }) => (heard === null || heard.from === id ? [] : [{ id, ...heard }]))
    .toSorted((a, b) => a.at - b.at)
    .map(({ from, id }) => [from, id])

const side = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)

const crosses = (a: Point, b: Point, c: Point, d: Point): boolean =>
  side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0

/** Seats each new hearer near its teller. Servers in `marked` can be told apart, and stay. */
export function reseat(seating: Seating, tellings: readonly Telling[], marked: readonly ProcessId[]): Seating {
  const fresh = tellings.filter(
    ([, to], i) => tellings.findIndex((one) => one[1] === to) === i && !seating.placed.some((one) => one.includes(to)),
  )
  if (fresh.length === 0) return seating
  const [order, placed] = [[...seating.order], [...seating.placed]]
  const seats = seatsAround({ x: 0, y: 0 }, 1.7, 1, order.length)
  const at = (id: ProcessId) => seats[order.indexOf(id)] as Point
  const fixed = new Set([...marked, ...placed.flat()])
  for (const [from, to] of fresh) {
    fixed.add(from)
    const cost = (id: ProcessId) =>
      distance(at(from), at(id)) + 0.4 * placed.filter(([a, b]) => crosses(at(a), at(b), at(from), at(id))).length
    const free = order.filter((id) => !fixed.has(id))
    const [own, best] = [order.indexOf(to), order.indexOf(fixed.has(to) ? to : (least(free, cost) ?? to))]
    order[own] = order[best] as ProcessId
    order[best] = to
    fixed.add(to)
    placed.push([from, to])
  }
  return { ...seating, order, placed }
}

const looksPlain = ({ status, phase, believed, suspectedBy, deadTo }: ServerView): boolean =>
  status === 'up' && phase === 'member' && believed === 'alive' && suspectedBy + deadTo === 0

/** The server in each seat. */
export function useSeating(view: GossipView, world: WorldView, selected: ProcessId | null): readonly ProcessId[] {
  const { servers } = view
  const rumour = view.rumours[0]?.text
  const ids = servers.map(({ id }) => id)
  const [known, setKnown] = useState<Seating>({ rumour, order: ids, placed: [] })
  let seating = known
  if (known.order.length !== ids.length) seating = { rumour, order: ids, placed: [] }
  else if (known.rumour !== rumour) seating = { ...known, rumour, placed: [] }
  if (rumour !== undefined && ids.length > MOST_ON_RING && world.cuts.length === 0) {
    const unaware = new Set(servers.filter(({ knows }) => !knows).map(({ id }) => id))
    const underWay = world.flights
      .filter(({ payload, to }) => payload === rumour && unaware.has(to))
      .toSorted((a, b) => a.arrivesAt - b.arrivesAt)
      .map(({ from, to }): Telling => [from, to])
    const marked = servers.filter((one) => !looksPlain(one) || one.id === selected).map(({ id }) => id)
    seating = reseat(seating, [...tellingsOf(servers), ...underWay], marked)
  }
  if (seating !== known) setKnown(seating)
  return seating.order
}
