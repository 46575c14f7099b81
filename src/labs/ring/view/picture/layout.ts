import type { ProcessId, WorldView } from '../../../../kit/index.ts'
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
  type Placed,
  type Point,
  polar,
  type Room,
  type Route,
  type Spot,
  straight,
  roomForNames,
} from '../../../../ui/index.ts'
import { angleOf, placesIn } from '../arcs.ts'
import { type Frame, frameOf, unfolded } from './frame.ts'
import { bordersOf, hasWalls, healsOf, scissorsOf, type Sector, sectorsOf, sideAt } from './gaps.ts'
import { seated, type Seating } from './seats.ts'
import { standOnOwnSides } from './stands.ts'

/** What the layout depends on. */
export interface Cast extends Seating {
  /** No scenario or lesson began the run. */
  isFree?: boolean
  /** With few copies, a wall stands right after a server, so that each arc lies on its owner's side. */
  hasFewCopies: boolean
  sides: readonly (readonly ProcessId[])[]
  /** The cut links that no wall shows. Each has a mark of its own. */
  cutLinks: WorldView['cuts']
}

export interface RingLayout extends Layout, Frame {
  centre: Point
  /** The radius of the band's middle, and its thickness. */
  radius: number
  band: number
  robot: number
  /** How much larger than usual the servers and their values are. */
  zoom: number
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
  /** The places of *Heal* on the walls, and of the marks on cut links. Labels keep clear of them. */
  heals: readonly Point[]
  /** The places where a cut crosses the ring. */
  cracks: readonly number[]
  /** The servers and clients that carry their side's letter, because no wall shows their side. */
  lettered: ReadonlySet<ProcessId>
}

export function layoutOf(cast: Cast, room: Room, processes: readonly Placed[]): RingLayout {
  const { sides, isPlain, isInside, hasClients } = cast
  const usual = frameOf(room, cast)
  const { seats, seatAt, ...sizes } = seated(usual, cast)
  const { centre, robot, band, radius } = sizes
  const plate = clamp(radius * 0.17, 25, 44)
  const keyOrbit = radius - Math.max(isPlain ? robot * 0.56 : 0, band / 2 + 9) - plate / 2
  const beyond = [-20, usual.plaza.width - 4].map((x) => ({ ...usual.plaza, x, width: 24 }))
  const takenIn = ({ speech, corners }: Frame) => [...(hasClients ? speech : []), ...corners]
  const cornerOf = (seat: Point, way: number) => outerCorner(seat, way, sizes, [...takenIn(usual), ...beyond])
  const signAt = (place: number) => add(seatAt(place), cornerOf(seatAt(place), -1), 1)
  const walls = { margin: placesIn(robot * 0.6 + 8, radius), isTight: isPlain && cast.hasFewCopies }
  const clients = processes.filter(({ beside }) => hasClients && beside !== null)
  const { sectors, ...stands } = standOnOwnSides(
    usual,
    { centre, robots: seats.map(({ place }) => boxAround(seatAt(place), robot * 0.7, robot * 0.7)) },
    clients.slice(0, 2).map(({ beside }) => sides.findIndex((side) => side.includes(beside ?? ''))),
    (visitors) => sectorsOf(seats, sides, { ...walls, visitors }, signAt),
  )
  const frame = { ...usual, ...stands }
  const inRow = (i: number) => ({ x: centre.x + (i - (seats.length - 1) / 2) * robot * 1.1, y: centre.y })
  const spots = new Map<ProcessId, Spot>(
    sectors.map(({ id, place }, i) => [id, { ...(isInside ? inRow(i) : seatAt(place)), r: robot / 2 }]),
  )
  const hubs = new Map(isInside ? [] : Array.from(spots, ([id, spot]) => [id, edgeOf(spot, centre)]))
  for (const [i, { id }] of clients.entries()) spots.set(id, frame.people[Math.min(i, 2)] as Spot)
  const route = (from: ProcessId, to: ProcessId) => {
    const a = hubs.get(from)
    const b = hubs.get(to)
    const start = spots.get(from)
    const end = spots.get(to)
    if (from === to || !start || !end) return null
    return a && b ? through(a, b, centre) : straight(edgeOf(start, end, 8), edgeOf(end, start, 8))
  }
  const ring = { ...frame, ...sizes, spots, sectors, plate, keyOrbit, clearing: keyOrbit - plate / 2 - 2 }
  const cuts = cutsOf(ring, sides, clients, takenIn(frame))
  // A link that is cut both ways has one button. Otherwise it is on the sender's side, so that the arrow ends there.
  const healAt = (a: ProcessId, b: ProcessId) => {
    const isReversed = b < a && cast.cutLinks.some(({ from, to }) => from === b && to === a)
    return clearOfMiddle(isReversed ? route(b, a) : route(a, b), ring)
  }
  return {
    ...ring,
    ...cuts,
    heals: [...cuts.heals, ...cast.cutLinks.flatMap(({ from, to }) => healAt(from, to) ?? [])],
    route,
    healAt,
    hasClients,
    area: frame.plaza,
    powerAt: (id) => cornerOf(spots.get(id) ?? centre, 1),
  }
}

type Ring = Pick<RingLayout, 'centre' | 'radius' | 'band' | 'robot' | 'clearing' | 'plaza' | 'spots' | 'sectors'>

/** The scissors, and a wall with *Heal* if each side's servers stand next to each other. */
function cutsOf(ring: Ring, sides: Cast['sides'], clients: readonly Placed[], taken: readonly Box[]) {
  const { centre, radius, band, robot, clearing, plaza, spots, sectors } = ring
  const at = (place: number, r: number) => polar(centre, angleOf(place), r)
  const cracks = hasWalls(sectors) ? bordersOf(sectors).map(({ from }) => from) : []
  const placesOn = (border: number) =>
    [radius + 20, radius + 46, radius, clearing - 26]
      .map((r) => at(border, r))
      .filter(({ x, y }) => Math.min(x - 28, y - 15, plaza.width - x - 28, plaza.height - y - 15) > 0)
  const figures = Array.from(spots.values(), (spot) =>
    'r' in spot ? boxAround(spot, spot.r + 16, spot.r + 6) : boxAround(spot, 48, spot.height / 2 + 44),
  )
  const heals = healsOf(sectors, sides, placesOn, [...figures, ...taken])
  const order = ({ id }: Gap) => sectors.findIndex((one) => one.id === id)
  const astray = clients.filter(
    ({ id, beside }) => !sides[sideAt(ring, spots.get(id) ?? centre)]?.includes(beside ?? ''),
  )
  // The third client is seldom on the stage, so it gives its server no letter.
  const pairs = astray.flatMap((one) => (one === clients[2] ? [] : [one.id, one.beside ?? '']))
  return {
    gaps: [...scissorsOf(sectors, (place) => at(place, radius + band / 2 + 12)), ...heals].toSorted(
      (a, b) => order(a) - order(b),
    ),
    heals: heals.map((gap) => gap.at),
    lettered: new Set(sides.length < 2 ? [] : cracks.length === 0 ? spots.keys() : pairs),
    cracks,
    cutLines: cracks.map(
      (from) => [centre, at(from, Math.min(radius + robot * 1.3, reachIn(plaza, centre, angleOf(from))))] as const,
    ),
  }
}

/** A point of a link, as near to half way as the words in the middle allow. */
function clearOfMiddle(route: Route | null, { centre, clearing }: Ring): Point | null {
  const points = route ? [0.5, 0.4, 0.3, 0.25, 0.2, 0.15, 0.1].map(route) : []
  const words = boxAround(centre, clearing - 8, Math.min(48, clearing * 0.6))
  return points.find((one) => !overlaps(words, boxAround(one, 13, 13))) ?? points.at(-1) ?? null
}

const NO_RING = { spots: new Map<ProcessId, Spot>(), route: () => null, healAt: () => null, gaps: [], cutLines: [] }

/** A narrow stage has room for the whole table only without the ring, its cuts and its messages. */
export const withWholeTable = (layout: RingLayout): RingLayout =>
  layout.kind === 'narrow' ? { ...layout, ...unfolded(layout), isUnfolded: true, ...NO_RING } : layout

/** The robot's corner that points away from the middle, or with −1 the other on that flank. A bubble turns it inwards. */
function outerCorner(
  seat: Point,
  way: number,
  { centre, robot }: { centre: Point; robot: number },
  bubbles: readonly Box[],
): Point {
  const corner = {
    x: Math.sign(seat.x - centre.x || 1) * (robot * 0.42 + 8),
    // A plate with a long name takes the lower corners.
    y:
      roomForNames(14) > 16
        ? -way * (robot * 0.38 + (way > 0 ? 2 : 16))
        : Math.sign(seat.y - centre.y || 1) * way * robot * 0.38,
  }
  const isCovered = bubbles.some((box) => overlaps(box, boxAround(add(seat, besideBadge(corner), 1), 8, 8)))
  return besideBadge(isCovered ? { ...corner, x: -corner.x } : corner)
}

/** A robot's upper right corner has the badge that says “down” or “paused”. */
function besideBadge({ x, y }: Point): Point {
  return x > 0 && y < 0 ? { x: x + 10, y: y + 10 } : { x, y }
}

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
