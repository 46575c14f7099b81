import type { Flying, WorldView } from '../../../kit/index.ts'
import { add, type Look, type Layout, type Point, routeIn, straight } from '../../../ui/index.ts'
import { colorOf } from './colors.ts'

const ANSWERS = new Set(['Reply', 'Connected', 'ACK', 'ACKEPOCH'])
const WORDS: Readonly<Record<string, string>> = { ACK: 'ack', COMMIT: 'commit', SYNC: 'sync' }

/** Where the held messages of a link wait, as shares of the way to the first one. */
const WAITING_PLACES = [1, 0.6, 0.24]

const DOWN = { x: 0, y: 1 }

export const clientOf = ({ from, to }: Flying): string | undefined => [from, to].find((id) => id.startsWith('c'))

/** A client's messages have its colour, and the servers' have their epoch's. A held one stands still on its way, or in the plan's tray. */
export function lookOf(flight: Flying, layout: Layout & { tray?: Point | null }, first = 0.66): Look {
  const client = clientOf(flight)
  const share = flight.held ? WAITING_PLACES[Number(flight.label)] : undefined
  const inTray = layout.tray && add(layout.tray, DOWN, Number(flight.label) * 31)
  const at = share === undefined ? undefined : (inTray ?? routeIn(layout, flight.from, flight.to)?.(share * first))
  return {
    text: flight.held && at === undefined ? undefined : (WORDS[flight.type] ?? flight.payload ?? undefined),
    color: client === undefined ? undefined : colorOf(client),
    hollow: ANSWERS.has(flight.type),
    route: at && straight(at, add(at, { x: 1, y: 0 }, 0.5)),
  }
}

/**
 * Labels each held message that carries something with its place in its link's queue. The new label also makes the
 * stage ask `lookOf` again.
 */
export function withWaitingPlaces(world: WorldView): WorldView {
  const waiting = world.flights
    .filter(({ held, payload, type }) => held && payload && type !== 'COMMIT')
    .toSorted((a, b) => (a.turn ?? 0) - (b.turn ?? 0))
  if (waiting.length === 0) return world
  const placeOf = (flight: Flying) =>
    waiting.filter(({ from, to }) => from === flight.from && to === flight.to).indexOf(flight)
  return { ...world, flights: world.flights.map((one) => (one.held ? { ...one, label: String(placeOf(one)) } : one)) }
}
