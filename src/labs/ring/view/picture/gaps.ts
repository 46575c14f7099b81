import { greatest } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import type { Box, Gap, Point } from '../../../../ui/index.ts'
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

/** Each sector ends halfway to the next server, but at most `reach` after its own. */
export function sectorsOf(
  seats: readonly { id: ProcessId; place: number }[],
  sides: readonly (readonly ProcessId[])[],
  reach: number,
  signAt: (place: number) => Point,
): Sector[] {
  const border = (i: number) => {
    const [a, b] = [seats.at(i - 1)?.place ?? 0, seats[i % seats.length]?.place ?? 0]
    return ahead(0, a + Math.min(reach, (ahead(a, b) || CIRCLE) / 2))
  }
  return seats.map(({ id, place }, i) => ({
    id,
    place: ahead(0, place),
    sign: signAt(place),
    from: border(i),
    to: border(i + 1),
    side: sides.findIndex((side) => side.includes(id)),
  }))
}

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
    const [around, half] = [[...ids.slice(i), ...ids.slice(0, i)], Math.floor(ids.length / 2)]
    return side === sectors.at(i - 1)?.side
      ? { id, at: at(between), left: around.slice(0, half), right: around.slice(half) }
      : []
  })
}

/** The room between a *Heal* button and the nearest box, as far as more would help. */
const roomAt = ({ x, y }: Point, boxes: readonly Box[]): number =>
  Math.min(
    8,
    ...boxes.map((box) =>
      Math.max(box.x - x - 27, x - 27 - box.x - box.width, box.y - y - 14, y - 14 - box.y - box.height),
    ),
  )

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
  const [joined, taken] = [new Set([0]), [...obstacles]]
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
