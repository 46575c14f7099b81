import {
  type Box,
  boxAround,
  clamp,
  distance,
  middleOf,
  overlaps,
  type Point,
  polar,
  steps,
} from '../../../../ui/index.ts'
import type { ProcessId } from '../../../../kit/index.ts'
import { angleOf, CIRCLE, placesIn } from '../arcs.ts'
import { spread } from '../circle/layout.ts'
import type { Frame, Parts } from './frame.ts'

/** Each server's place on the circle. */
export type Seats = readonly { id: ProcessId; place: number }[]

export interface Seating extends Parts {
  seats: Seats
  /** Whether the servers stand in a row across the middle. */
  isInside: boolean
  /** Whether a few copies are the subject, so that their servers, values and table are large. */
  isCloseUp: boolean
}

const CLOSE_UP = 1.35

/** The ring is as large as the plaza and the clients' bubbles allow. */
function sizesOf({ plaza, speech: [bubble], kind }: Frame, { seats, hasClients, isCloseUp }: Seating) {
  const middle = middleOf(plaza)
  const corner = { x: bubble.x + bubble.width, y: Math.max(middle.y, bubble.y) }
  const side = Math.min(
    plaza.height,
    plaza.width - (kind === 'narrow' ? 64 : plaza.width < 380 ? 40 : 90),
    hasClients && bubble.y < plaza.height ? 2 * distance(middle, corner) + (kind === 'roomy' ? 26 : 10) : Infinity,
  )
  const zoom = isCloseUp && kind !== 'tight' ? CLOSE_UP : 1
  const robot = zoom * clamp(Math.min(Math.max(side * 0.125, 40), (side * 1.6) / seats.length), 8, 76)
  const radius = side / 2 - Math.max(robot * 0.62, 22) - 4
  const centre = { x: middle.x, y: middle.y + robot * 0.08 }
  return { centre, zoom, robot, radius, band: clamp(radius * 0.075, 10, 18) }
}

/** Servers stand on the ring, or with virtual nodes in the free room around it. The ring shrinks only if that is too little. */
export function seated(frame: Frame, cast: Seating) {
  const sizes = sizesOf(frame, cast)
  const { centre, robot, radius, band } = sizes
  if (cast.isPlain || cast.isInside) {
    const apart = Math.min(placesIn(robot * 1.1 + 22, radius), CIRCLE / cast.seats.length)
    const seatAt = (place: number) => polar(centre, angleOf(place), radius)
    return { ...sizes, seats: spread(cast.seats, apart), seatAt }
  }
  const clients = [
    ...frame.speech,
    ...frame.people.map((spot) => ({ x: spot.x - 36, y: spot.y - 26, width: 72, height: 120 })),
  ]
  const taken = [...frame.corners, ...(cast.hasClients ? clients : [])]
  const shrunk = (share: number) => {
    const edge = radius + band / 2 - share * (robot * 0.55 + band)
    // A robot is square, so it stands further out on the diagonals.
    const seatAt = (place: number) =>
      polar(centre, angleOf(place), edge + 9 + robot * (0.5 + 0.14 * Math.abs(Math.sin(2 * angleOf(place)))))
    return { ...sizes, band: band * 1.6, radius: edge - band * 0.8, seatAt }
  }
  for (const ring of [0, 0.25, 0.5, 0.75, 1].map(shrunk)) {
    const seats = freeSeats(cast.seats, ring, frame.plaza, taken)
    if (seats !== null) return { ...ring, seats }
  }
  return { ...shrunk(1), seats: cast.seats }
}

/** Steps aside from a place, in distances between neighbours, the shortest first. */
const ASIDE = steps(0, 0.9, 0.02).flatMap((step) => [step, -step])

/** The nearest free places in the same order, or null if a server finds none. */
function freeSeats(
  wanted: Seats,
  { robot, seatAt }: { robot: number; seatAt(place: number): Point },
  plaza: Box,
  obstacles: readonly Box[],
): Seats | null {
  const seats = [] as Seats[number][]
  const taken = [...obstacles]
  const isFree = (place: number) => {
    const box = boxAround(seatAt(place), robot * 0.5 + 3, robot * 0.58)
    const isInOrder = place > (seats.at(-1)?.place ?? -Infinity) && place < (seats[0]?.place ?? Infinity) + CIRCLE
    const isWithin = Math.min(box.x, box.y - 4, plaza.width - box.x - box.width, plaza.height - box.y - box.height) > 0
    return isInOrder && isWithin && !taken.some((other) => overlaps(box, other))
  }
  for (const one of wanted) {
    const place = ASIDE.map((step) => one.place + (step * CIRCLE) / wanted.length).find(isFree)
    if (place === undefined) return null
    seats.push({ id: one.id, place })
    taken.push(boxAround(seatAt(place), robot * 0.5 + 20, robot * 0.6 + 8))
  }
  return seats
}
