import type { ProcessId } from '../../../../kit/index.ts'
import {
  bent,
  type Layout,
  type Point,
  reversed,
  type Room,
  type Route,
  type Spot,
  straight,
} from '../../../../ui/index.ts'
import { isBarista, type Service } from '../../protocol/shop/config.ts'

/** The height of a service's drawing and of a customer, at scale 1. */
const ART = 146
const PERSON = 138

interface Floor extends Room {
  /** The middle of the free room behind the counter's end, if there is any. */
  corner: number | null
  /** A size at 1400 × 630, scaled to this room but not below `least`. */
  size(full: number, least: number): number
  small: number
  desk: Point & { width: number; height: number }
  /** The scale of the drawings, and the point on which service `i` stands. */
  art: number
  foot(i: number): Point
  /** The distance between two services. */
  pitch: number
  /** The height of the counter's front, and of its part with the names. */
  front: number
  names: number
  isSaga: boolean
  /** The stamp of service `i` in row 0 or 1. On a phone the rows are columns. */
  cell(i: number, row: number): Point
  queue: { left: number; right: number; ground: number; scale: number }
}

export interface FloorLayout extends Floor, Layout {
  services: readonly Service[]
  aside: ProcessId | undefined
  /** The scale of a customer, and the distance between two. */
  person: { scale: number; pitch: number }
}

/** A saga's track lies on the floor. Two-phase commit has a higher counter instead, with a sign for each service. */
function wideFloor(room: Room, isSaga: boolean): Floor {
  const { width, height } = room
  const zoom = Math.min(1.25, width / 1380, height / 630)
  const size = (full: number, least: number): number => Math.max(least, Math.round(full * zoom))
  const span = Math.min(width, 1800)
  // A wide room has the counter in its middle.
  const [before, after] = span >= 1200 ? (isSaga ? [span * 0.185, 52] : [span * 0.15, span * 0.15]) : [span * 0.225, 28]
  const left = (width - span) / 2 + before
  const pitch = (span - before - after) / 4
  const rowHeight = size(66, 38)
  const names = size(84, 52)
  const deskHeight = size(isSaga ? 140 : 154, 82)
  const front = names + (isSaga ? size(6, 0) : size(88, 48))
  const spare = Math.max(0, height - 630 * Math.max(zoom, 0.56))
  const counter = height - spare * 0.2 - (isSaga ? 2 * rowHeight + size(28, 12) : size(34, 12)) - front
  const deskTop = size(16, 4) + spare * 0.3
  const art = Math.min(zoom * 1.1, pitch / 256, (counter - deskTop - deskHeight - size(isSaga ? 114 : 118, 48)) / ART)
  const foot = (i: number): Point => ({ x: left + pitch * (i + 0.5), y: counter })
  return {
    ...room,
    corner: after > 175 ? left + 4 * pitch + after / 2 : null,
    size,
    small: 14,
    art,
    foot,
    pitch,
    front,
    names,
    isSaga,
    desk: { x: left + 2 * pitch, y: deskTop + deskHeight / 2, width: 3 * pitch + size(130, 70), height: deskHeight },
    cell: (i, row) => ({
      x: foot(i).x,
      y: isSaga ? counter + front + size(50, 25) + row * rowHeight : counter + (names + front) / 2 - size(4, 1),
    }),
    queue: {
      left: (width - span) / 2 + size(24, 12),
      right: left - 16,
      ground: counter + front,
      scale: (ART * art * (isSaga ? 0.9 : 0.42) + front) / PERSON,
    },
  }
}

function narrowFloor(room: Room, isSaga: boolean): Floor {
  const { width, height } = room
  const top = 126
  const pitch = (height - top - 8) / 4
  const art = Math.min(0.52, (pitch - (isSaga ? 44 : 34)) / ART)
  const foot = (i: number): Point => ({ x: 62, y: top + pitch * (i + 1) - 28 })
  return {
    ...room,
    corner: null,
    size: (_full, least) => least,
    small: 13,
    art,
    foot,
    pitch,
    front: 26,
    names: 26,
    isSaga,
    desk: { x: (width + 176) / 2, y: 38, width: width - 192, height: 64 },
    cell: (i, row) => ({ x: row === 0 ? 184 : width - 28, y: foot(i).y - (ART * art) / 2 + 8 }),
    queue: { left: 4, right: 180, ground: 56, scale: 0.38 },
  }
}

/** Customers on the left, the desk on top, and the services along the counter. On a phone the counter runs downwards. */
export function floorLayout(
  room: Room,
  services: readonly Service[],
  all: readonly ProcessId[],
  served: ProcessId | undefined,
  isSaga: boolean,
): FloorLayout {
  const floor = room.narrow ? narrowFloor(room, isSaga) : wideFloor(room, isSaga)
  const { desk, art, foot, front, queue } = floor
  const spots = new Map<ProcessId, Spot>([['desk', desk]])
  const width = room.narrow ? 108 : floor.pitch - 40
  for (const [i, id] of services.entries()) {
    const { x, y } = foot(i)
    // The machines above the bar are processes of their own.
    const height = (id === 'bar' ? -12 : ART * art) + front
    spots.set(id, { x, y: y + front - 4 - height / 2, width, height: height - 4 })
    if (id !== 'bar') continue
    for (const [n, barista] of ['b1', 'b2'].entries())
      spots.set(barista, { x: x + (n - 0.5) * 112 * art, y: y - 70 * art, width: 96 * art, height: 136 * art })
  }
  // A customer who has been served steps to the far end of the counter, if there is room.
  const aside = floor.corner === null ? undefined : served
  const ids = all.filter((id) => id !== aside)
  const customers = ids.length
  const pitch = Math.min((queue.right - queue.left) / customers, 100 * queue.scale + 14)
  const scale = Math.min(queue.scale, pitch / 78)
  for (const [i, id] of ids.entries()) {
    const x = (queue.left + queue.right) / 2 + ((customers - 1) / 2 - i) * pitch
    spots.set(id, { x, y: queue.ground - (PERSON * scale) / 2, width: 64 * scale, height: PERSON * scale })
  }
  const first = spots.get(ids[0] ?? '')
  if (aside !== undefined && first !== undefined) spots.set(aside, { ...first, x: floor.corner ?? 0 })
  const layout = { ...floor, aside, services, spots, person: { scale, pitch } }
  return {
    ...layout,
    route(from, to) {
      const back = routeOf(layout, to, from)
      return routeOf(layout, from, to) ?? (back && reversed(back))
    },
    powerAt: (id) => (room.narrow ? undefined : powerOf(layout, id)),
  }
}

/**
 * The desk's power button is beside its robot, or on its beam where two-phase commit needs that room for a bubble. That
 * of a service is on the counter beside its name.
 */
function powerOf(layout: FloorLayout, id: ProcessId): Point | undefined {
  const { desk, spots, foot, pitch, names, services, size, isSaga } = layout
  if (id === 'desk' && isSaga) return { x: -desk.height * 0.32 - 16, y: -desk.height * 0.2 }
  if (id === 'desk') return { x: 22 - desk.width / 2 + size(30, 20), y: desk.height / 2 - size(19, 12) }
  if (isBarista(id)) return undefined
  const { y } = foot(services.indexOf(id as Service))
  return { x: 22 - pitch / 2, y: y + names * 0.36 - (spots.get(id)?.y ?? 0) }
}

/** A curve from `a` to `b` around the corner `c`. */
const around =
  (a: Point, c: Point, b: Point): Route =>
  (t) => {
    const ofA = (1 - t) * (1 - t) * (1 - 0.6 * t)
    const ofB = t * t * (0.4 + 0.6 * t)
    const ofC = 1 - ofA - ofB
    return { x: a.x * ofA + c.x * ofC + b.x * ofB, y: a.y * ofA + c.y * ofC + b.y * ofB }
  }

/** The path in one direction only. */
function routeOf(layout: FloorLayout, from: ProcessId, to: ProcessId): Route | undefined {
  const { narrow, desk, services, spots, foot, art, queue, person } = layout
  const [i, j] = [from, to].map((id) => services.indexOf(id as Service)) as [number, number]
  const door = (n: number): Point => ({
    x: foot(n).x + (narrow ? 62 : 0),
    y: foot(n).y - ART * art * (narrow ? 0.6 : 1) - 6,
  })
  const spot = spots.get(to)
  if (spot === undefined) return undefined
  if (from === 'desk' && j >= 0) return deskRoute(layout, j, door(j))
  if (i >= 0 && j > i) return bent(door(i), door(j), narrow ? 0.1 : 0.22 / (j - i))
  if (from === 'bar' && isBarista(to)) return straight({ x: foot(i).x, y: foot(i).y + 6 }, spot)
  if (to[0] !== 'c') return undefined
  if (from === 'shelf')
    return narrow
      ? bent(door(i), spot, -0.08)
      : straight(foot(i), { x: spot.x + Math.sign(foot(i).x - spot.x) * 48 * person.scale, y: foot(i).y })
  if (from !== 'desk') return undefined
  if (narrow)
    return bent({ x: desk.x - desk.width / 4, y: desk.y + desk.height / 2 }, { x: spot.x, y: queue.ground + 24 }, 0.14)
  const side = Math.sign(spot.x - desk.x)
  const start = { x: desk.x + side * (desk.width / 2 + 8), y: desk.y + desk.height / 2 - layout.size(16, 10) }
  const x = desk.x + side * (2 * layout.pitch + 4)
  return around(start, { x, y: start.y }, { x, y: foot(0).y - ART * art * 0.75 })
}

function deskRoute({ narrow, isSaga, desk, foot, art }: FloorLayout, i: number, door: Point): Route {
  const bottom = desk.y + desk.height / 2
  if (narrow) {
    const start = { x: desk.x - desk.width / 2 + 16, y: bottom }
    const end = i === 0 ? { x: foot(0).x, y: foot(0).y - ART * art - 2 } : { x: 142, y: door.y }
    const route = i === 0 ? bent(start, end, 0.04) : around(start, { x: 142, y: bottom + 40 }, end)
    // The paths share their start, so a message spends most of its time near its own service.
    return i === 0 ? route : (share) => route(1 - (1 - share) ** 3)
  }
  // A saga's receipt rises above the till.
  return straight({ x: door.x, y: bottom + 8 }, { x: door.x, y: door.y - (isSaga && i === 0 ? 15 : 4) })
}
