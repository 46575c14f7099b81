import type { ProcessId } from '../../../../kit/index.ts'
import {
  add,
  between,
  type Box,
  boxAround,
  clamp,
  overlaps,
  distance,
  edgeOf,
  type Gap,
  type Layout,
  middleOf,
  type Placed,
  type Point,
  polar,
  type Room,
  type Route,
  type Spot,
  straight,
} from '../../../../ui/index.ts'
import { ahead, angleOf, CIRCLE } from '../arcs.ts'
import { spread } from '../circle/layout.ts'
import { type Frame, frameOf, type Parts, unfolded } from './frame.ts'
import { healsOf, scissorsOf, type Sector } from './gaps.ts'

/** What the layout depends on. */
export interface Cast extends Parts {
  /** Whether the servers stand in a row across the middle. */
  isInside: boolean
  /** Each server's place on the circle. */
  seats: readonly { id: ProcessId; place: number }[]
  /** Whether each server has one token, and stands at it. */
  isPlain: boolean
  sides: readonly (readonly ProcessId[])[]
}

export interface RingLayout extends Layout, Frame {
  centre: Point
  /** The radius of the band's middle, and its thickness. */
  radius: number
  band: number
  robot: number
  /** The size of a key, its distance from the centre, and the radius of the room that the keys leave free. */
  plate: number
  keyOrbit: number
  clearing: number
  hasClients: boolean
  /** Whether the table stands in place of the ring. */
  isUnfolded?: boolean
  sectors: readonly Sector[]
  gaps: readonly Gap[]
  powerAt(id: ProcessId): Point
  /** The gaps that are cut, where *Heal* stands. */
  heals: readonly Point[]
  /** The places where a cut crosses the ring. */
  cracks: readonly number[]
  /** The upper corners, if there are two sides and their verdicts have room there. */
  banners: readonly Box[]
}

/** With more borders between sides than this, only tints and letters tell the sides apart. */
const MOST_CRACKS = 4

/** The ring is as large as the plaza and the clients' bubbles allow. With virtual nodes, the robots stand outside it. */
function sizesOf({ plaza, speech: [bubble], kind }: Frame, { seats, isPlain, isInside, hasClients }: Cast) {
  const middle = middleOf(plaza)
  const corner = { x: bubble.x + bubble.width, y: Math.max(middle.y, bubble.y) }
  const side = Math.min(
    plaza.height,
    plaza.width - (kind === 'narrow' || plaza.width < 380 ? 40 : 90),
    hasClients && bubble.y < plaza.height ? 2 * distance(middle, corner) + (kind === 'roomy' ? 26 : 10) : Infinity,
  )
  const robot = clamp(Math.min(Math.max(side * 0.125, 40), (side * 1.6) / seats.length), 8, 76)
  const orbit = side / 2 - Math.max(robot * 0.62, 22) - 4
  const band = clamp(orbit * 0.075, 10, 18)
  const radius = isPlain || isInside ? orbit : orbit - robot * 0.55 - band
  const plate = clamp(radius * 0.17, 25, 44)
  const keyOrbit = radius - Math.max(isPlain ? robot * 0.56 : 0, band / 2 + 9) - plate / 2
  return {
    centre: { x: middle.x, y: middle.y + robot * 0.08 },
    robot,
    orbit,
    band,
    radius,
    plate,
    keyOrbit,
    clearing: keyOrbit - plate / 2 - 2,
  }
}

export function layoutOf(cast: Cast, room: Room, processes: readonly Placed[]): RingLayout {
  const { seats, sides, isInside, hasClients } = cast
  const frame = frameOf(room, cast)
  const { orbit, ...sizes } = sizesOf(frame, cast)
  const { centre, robot, band, radius } = sizes
  const apart = Math.min((robot * 1.1 + 22) / (2 * Math.PI * orbit), 1 / seats.length) * CIRCLE
  const at = (place: number, r: number) => polar(centre, angleOf(place), r)
  const seatAt = (place: number) => at(place, orbit + (radius < orbit ? clearance(angleOf(place), robot) : 0))
  const bubbles = hasClients ? frame.speech : []
  const cornerOf = (seat: Point, way: number) => outerCorner(seat, way, sizes, bubbles)
  const signAt = (place: number) => add(seatAt(place), cornerOf(seatAt(place), -1), 1)
  const isFree = (place: number) =>
    !bubbles.some((box) => overlaps(box, boxAround(seatAt(place), robot * 0.6, robot * 0.6)))
  const sectors = sectorsOf(spread(cast.isPlain ? seats : steppedAside(seats, isFree), apart), sides, signAt)
  const inRow = (i: number) => ({ x: centre.x + (i - (seats.length - 1) / 2) * robot * 1.1, y: centre.y })
  const spots = new Map<ProcessId, Spot>(
    sectors.map(({ id, place }, i) => [id, { ...(isInside ? inRow(i) : seatAt(place)), r: robot / 2 }]),
  )
  const hubs = new Map(isInside ? [] : sectors.map(({ id, place }) => [id, at(place, orbit - robot / 2)]))
  for (const [i, { id }] of processes.filter(({ beside }) => hasClients && beside !== null).entries())
    spots.set(id, frame.people[Math.min(i, 2)] as Spot)
  const route = (from: ProcessId, to: ProcessId) => {
    const [a, b, start, end] = [hubs.get(from), hubs.get(to), spots.get(from), spots.get(to)]
    if (from === to || !start || !end) return null
    return a && b ? through(a, b, centre) : straight(edgeOf(start, end, 8), edgeOf(end, start, 8))
  }
  const borders = sectors.filter((one, i) => one.side !== sectors.at(i - 1)?.side)
  const cracks = borders.length > MOST_CRACKS ? [] : borders.map(({ from }) => from)
  const placesOn = (border: number) =>
    [20, 46, 0]
      .map((out) => at(border, radius + out))
      .filter(({ x, y }) => Math.min(x - 28, y - 15, frame.plaza.width - x - 28, frame.plaza.height - y - 15) > 0)
  const figures = Array.from(spots.values(), (spot) =>
    'r' in spot ? boxAround(spot, spot.r + 16, spot.r + 6) : boxAround(spot, 48, spot.height / 2 + 44),
  )
  const heals = healsOf(sectors, sides, placesOn, [...figures, ...bubbles, boxAround(centre, 66, 44)])
  const order = ({ id }: Gap) => sectors.findIndex((one) => one.id === id)
  return {
    ...frame,
    spots,
    route,
    ...sizes,
    hasClients,
    sectors,
    area: frame.plaza,
    powerAt: (id) => cornerOf(spots.get(id) ?? centre, 1),
    gaps: [...scissorsOf(sectors, (place) => at(place, radius + band / 2 + 12)), ...heals].toSorted(
      (a, b) => order(a) - order(b),
    ),
    heals: heals.map((gap) => gap.at),
    banners:
      sides.length === 2 ? bannersOf(frame, sizes, [...figures, ...heals.map((gap) => boxAround(gap.at, 30, 16))]) : [],
    cracks,
    cutLines: cracks.map((from) => [
      centre,
      at(from, Math.min(orbit + robot, reachIn(frame.plaza, centre, angleOf(from)))),
    ]),
  }
}

/** A narrow stage has room for the whole table only without the ring, its cuts and its messages. */
export const withWholeTable = (layout: RingLayout): RingLayout =>
  layout.kind === 'narrow'
    ? { ...layout, ...unfolded(layout), isUnfolded: true, spots: new Map(), route: () => null, gaps: [], cutLines: [] }
    : layout

/** A server with virtual nodes may stand anywhere, so it takes a free place nearby. */
const steppedAside = (seats: Cast['seats'], isFree: (place: number) => boolean): Cast['seats'] =>
  seats.map(({ id, place }) => ({
    id,
    place:
      [0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3].map((step) => place + (step * CIRCLE) / seats.length).find(isFree) ?? place,
  }))

function bannersOf(
  { plaza, kind }: Frame,
  { centre, radius }: { centre: Point; radius: number },
  taken: readonly Box[],
): Box[] {
  const [width, height, margin] = [196, 46, 4]
  const boxes = [margin, plaza.width - width - margin].map((x) => ({ x, y: margin, width, height }))
  const isClear = kind === 'roomy' && distance({ x: margin + width, y: margin + height }, centre) > radius + 36
  return isClear && !boxes.some((box) => taken.some((other) => overlaps(box, other))) ? boxes : []
}

/** The robot's corner that points away from the middle, or with −1 the other on that flank. A bubble turns it inwards. */
function outerCorner(
  seat: Point,
  way: number,
  { centre, robot }: { centre: Point; robot: number },
  bubbles: readonly Box[],
): Point {
  const corner = {
    x: Math.sign(seat.x - centre.x || 1) * (robot * 0.42 + 8),
    y: Math.sign(seat.y - centre.y || 1) * way * robot * 0.38,
  }
  return bubbles.some((box) => overlaps(box, boxAround(add(seat, corner, 1), 8, 8)))
    ? { ...corner, x: -corner.x }
    : corner
}

/** A robot is square, so it stands further out on the diagonals and at the sides. */
const clearance = (angle: number, robot: number): number =>
  Math.abs(Math.sin(2 * angle)) * robot * 0.2 + Math.abs(Math.cos(angle)) * 6

/** The distance from a point in a box to its edge, in this direction. */
function reachIn({ y, width, height }: Box, centre: Point, angle: number): number {
  const rise = Math.sin(angle) < 0 ? centre.y - y : y + height - centre.y
  return Math.min((width / 2 - 8) / Math.abs(Math.cos(angle)), rise / Math.abs(Math.sin(angle)))
}

/** A curve that is drawn towards the middle, so that messages between neighbours leave the band too. */
function through(a: Point, b: Point, centre: Point): Route {
  const pull = between(between(a, b, 0.5), centre, 1.15 - distance(a, b) / distance(a, centre) / 4)
  return (share) => between(between(a, pull, share), between(pull, b, share), share)
}

function sectorsOf(seats: Cast['seats'], sides: Cast['sides'], signAt: (place: number) => Point): Sector[] {
  const halfway = (i: number) => {
    const [a, b] = [seats.at(i - 1)?.place ?? 0, seats[i % seats.length]?.place ?? 0]
    return ahead(0, a + (ahead(a, b) || CIRCLE) / 2)
  }
  return seats.map(({ id, place }, i) => ({
    id,
    place: ahead(0, place),
    sign: signAt(place),
    from: halfway(i),
    to: halfway(i + 1),
    side: sides.findIndex((side) => side.includes(id)),
  }))
}
