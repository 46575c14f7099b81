import { greatest } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, clamp, type Gap, type Point } from '../../../../ui/index.ts'
import { ahead, CIRCLE, placeAt } from '../arcs.ts'

/** A server's part of the ring, which ends where a wall would stand. */
export interface Sector {
  id: ProcessId
  place: number
  from: number
  to: number
  side: number
  /** The place of its side's sign. */
  sign: Point
}

/** A client outside the ring, and the side that it belongs on. */
export interface Visitor {
  place: number
  side: number
}

/** How far a wall keeps from a client. */
const BERTH = CIRCLE / 20

/**
 * Each sector ends halfway to the next server, and a wall steps aside to leave a visitor on its own side. It keeps
 * `margin` from the servers. With `isTight`, it stands at just that distance after a server.
 */
export function sectorsOf(
  seats: readonly { id: ProcessId; place: number }[],
  sides: readonly (readonly ProcessId[])[],
  { margin, isTight, visitors }: { margin: number; isTight: boolean; visitors: readonly Visitor[] },
  signAt: (place: number) => Point,
): Sector[] {
  const sideOf = (id = '') => sides.findIndex((side) => side.includes(id))
  const border = (i: number) => {
    const a = seats.at(i - 1)
    const b = seats[i % seats.length]
    const start = a?.place ?? 0
    const before = sideOf(a?.id)
    const after = sideOf(b?.id)
    const gap = ahead(start, b?.place ?? 0) || CIRCLE
    const wanted = visitors.reduce((at, { place, side }) => {
      const offset = ahead(start, place)
      if (offset >= gap || before === after) return at
      return side === before ? Math.max(at, offset + BERTH) : side === after ? Math.min(at, offset - BERTH) : at
    }, gap / 2)
    const nearest = Math.min(margin, gap / 2)
    return ahead(0, start + (isTight ? nearest : clamp(wanted, nearest, gap - nearest)))
  }
  return seats.map(({ id, place }, i) => ({
    id,
    place: ahead(0, place),
    sign: signAt(place),
    from: border(i),
    to: border(i + 1),
    side: sideOf(id),
  }))
}

/** The sectors at whose start another side begins. */
export const bordersOf = (sectors: readonly Sector[]): Sector[] =>
  sectors.filter((one, i) => one.side !== sectors.at(i - 1)?.side)

/** Whether there is a cut, and each side's servers stand next to each other. */
export const hasWalls = (sectors: readonly Sector[]): boolean =>
  bordersOf(sectors).length === new Set(sectors.map(({ side }) => side)).size

/** The side of the cut on which a point lies. */
export function sideAt({ centre, sectors }: { centre: Point; sectors: readonly Sector[] }, { x, y }: Point): number {
  const place = placeAt(Math.atan2(y - centre.y, x - centre.x))
  return sectors.find(({ from, to }) => ahead(from, place) < ahead(from, to))?.side ?? 0
}

/** With more servers than this, there is no room for scissors between them. */
const MOST_WITH_SCISSORS = 9

/** Scissors between two neighbours of one side. They cut from their gap to the opposite one. */
export function scissorsOf(sectors: readonly Sector[], at: (place: number) => Point): Gap[] {
  if (sectors.length < 2 || sectors.length > MOST_WITH_SCISSORS) return []
  const ids = sectors.map(({ id }) => id)
  return sectors.flatMap(({ id, place, side }, i) => {
    const between = place - ahead(sectors.at(i - 1)?.place ?? 0, place) / 2
    const around = [...ids.slice(i), ...ids.slice(0, i)]
    const half = Math.floor(ids.length / 2)
    return side === sectors.at(i - 1)?.side
      ? { id, at: at(between), left: around.slice(0, half), right: around.slice(half) }
      : []
  })
}

/** The room between a *Heal* button and the nearest box, as far as more would help. */
function roomAt({ x, y }: Point, boxes: readonly Box[]): number {
  const gapTo = (box: Box) =>
    Math.max(box.x - x - 27, x - 27 - box.x - box.width, box.y - y - 14, y - 14 - box.y - box.height)
  return Math.min(8, ...boxes.map(gapTo))
}

/** Just enough *Heal* buttons to join all sides, on the borders that have the most room. */
export function healsOf(
  sectors: readonly Sector[],
  sides: readonly (readonly ProcessId[])[],
  placesOn: (border: number) => Point[],
  obstacles: readonly Box[],
): Gap[] {
  const choices = sectors.flatMap(({ id, from, side }, i) =>
    placesOn(from).map((at) => ({ id, at, side, before: sectors.at(i - 1)?.side ?? side })),
  )
  const joined = new Set([0])
  const taken = [...obstacles]
  return sides.slice(1).flatMap(() => {
    const open = choices.filter(({ side, before }) => joined.has(side) !== joined.has(before))
    const best = greatest(open, ({ at }) => roomAt(at, taken))
    if (best === undefined) return []
    const { id, at, side, before } = best
    joined.add(side).add(before)
    taken.push({ x: at.x - 27, y: at.y - 14, width: 54, height: 28 })
    return { id, at, left: sides[before] ?? [], right: sides[side] ?? [] }
  })
}
