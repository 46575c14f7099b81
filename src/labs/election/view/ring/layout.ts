import type { ProcessId } from '../../../../kit/index.ts'
import {
  add,
  type Box,
  clamp,
  inset,
  type Layout,
  middleOf,
  type Point,
  polar,
  type Room,
  type Route,
  row,
  straight,
  unit,
} from '../../../../ui/index.ts'
import { type Frame, frameOf, LEAST_STEP } from '../layout.ts'

interface Track extends Box {
  radius: number
}

/** A closed road: its servers in clockwise order, and its middle line. */
interface Loop {
  ids: readonly ProcessId[]
  track: Track
}

type Stop = Point & { along: number; loop: Loop }

export interface RingLayout extends Layout, Frame {
  area: Box
  loops: readonly Loop[]
  /** The place of the sign that counts the leaders. */
  alarm: Point
  /** The road's width. */
  road: number
  /** The height of a server, the distance between two, and the width of a tag. */
  size: number
  step: number
  tag: number
  /** The place on the road below each server. */
  stops: ReadonlyMap<ProcessId, Stop>
  /** The way between two servers, `offset` outside the road's middle, and its length. Between two loops, it meets the wall at `wallAt`. */
  lane(from: ProcessId, to: ProcessId, offset: number): { route: Route; length: number; wallAt?: number }
}

export const BUBBLE = 86

const lengthOf = ({ width, height, radius }: Track): number => 2 * (width + height) - (8 - 2 * Math.PI) * radius

/** The point at a distance along the track, clockwise from the start of its upper straight. */
function pointOn(track: Track, distance: number, offset: number): Point {
  const { x, y, width, height, radius } = track
  const left = x + radius
  const top = y + radius
  const right = x + width - radius
  const bottom = y + height - radius
  const centres = [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ] as const
  const bend = (Math.PI / 2) * radius
  let rest = distance % lengthOf(track)
  for (const [side, [cx, cy]] of centres.entries()) {
    const straight = side % 2 === 0 ? right - left : bottom - top
    const heading = (side * Math.PI) / 2
    if (rest <= straight + bend || side === 3) {
      const centre = add({ x: cx, y: cy }, polar({ x: 0, y: 0 }, heading, 1), Math.min(rest, straight))
      return polar(centre, heading - Math.PI / 2 + Math.max(0, rest - straight) / radius, radius + offset)
    }
    rest -= straight + bend
  }
  return track
}

/** A message that skips a server crosses the lawn, on which the servers of the near side stand. */
function shortcut(from: Point, to: Point, { road, size }: Pick<RingLayout, 'road' | 'size'>, offset: number) {
  const [far, near] = from.y < to.y ? [from, to] : [to, from]
  const kerb = { x: far.x + offset, y: far.y + road * 0.3 }
  const body = { x: near.x, y: near.y - (road + size) / 2 - offset }
  const length = Math.max(1, Math.hypot(body.x - kerb.x, body.y - kerb.y) - size * 0.66)
  const route: Route = (share) => add(kerb, unit(kerb, body), length * (far === from ? share : 1 - share))
  return { route, length }
}

/** Half of a loop's servers stand on its far side, and the others on its near side. */
const columnsOf = (ids: readonly ProcessId[]): number => Math.ceil(ids.length / 2)

function stopsOn(loop: Loop): [ProcessId, Stop][] {
  const { ids, track } = loop
  const { y, radius } = track
  const xs = (count: number) => row(inset(track, radius / 2, 0), count).map((cell) => middleOf(cell).x)
  const places = [
    ...xs(columnsOf(ids)).map((x) => ({ x, y, along: x - track.x - radius })),
    ...xs(ids.length - columnsOf(ids))
      .toReversed()
      .map((x) => ({ x, y: y + track.height, along: lengthOf(track) / 2 + track.x + track.width - radius - x })),
  ]
  return places.map((place, i) => [ids[i] as ProcessId, { ...place, loop }])
}

const uprightAt = (x: number, { y, height }: Box): [Point, Point] => [
  { x, y },
  { x, y: y + height },
]

/** The servers stand along a closed road. Two `sides` get a road each, if there is room. */
export function ringLayout(room: Room, ring: readonly ProcessId[], sides: string[][], hasCounter: boolean): RingLayout {
  const frame = frameOf(room, columnsOf(ring) * 64 + 130, hasCounter)
  const { area } = frame
  const road = room.narrow ? 34 : clamp(area.height * 0.125, 36, 60)
  const margin = road / 2 + (room.narrow ? 10 : 18)
  const radius = room.narrow ? 32 : road * 1.1
  const stepOf = (groups: readonly (readonly ProcessId[])[]) =>
    (area.width - groups.length * (2 * margin + radius)) / groups.reduce((sum, ids) => sum + columnsOf(ids), 0)
  const isSplit = sides.length === 2 && stepOf(sides) >= LEAST_STEP
  const rings = isSplit ? sides.map((side) => ring.filter((id) => side.includes(id))) : [ring]
  const step = stepOf(rings)
  // A wide step leaves room for a speech bubble beside each server.
  const size = Math.min(124, step > 148 ? step - BUBBLE : step * 0.78, (area.height - 2 * road - 30) / 2.5)
  const y = area.y + 8 + size * 1.24 + road / 2
  const height = area.y + area.height - 12 - road / 2 - y
  const wall = area.x + 2 * margin + radius + step * columnsOf(rings[0] ?? [])
  const loops = rings.map((ids, i) => ({
    ids,
    track: { x: (i === 0 ? area.x : wall) + margin, y, width: radius + step * columnsOf(ids), height, radius },
  }))
  const stops = new Map(loops.flatMap(stopsOn))
  const tag = Math.min(104, Math.max(step * 0.5, 44))
  const lane: RingLayout['lane'] = (from, to, offset) => {
    const p = stops.get(from) as Stop
    const q = stops.get(to) as Stop
    const { ids, track } = p.loop
    if (p.loop !== q.loop)
      return { route: straight(p, q), length: Math.abs(q.x - p.x), wallAt: (wall - p.x) / (q.x - p.x) }
    if (p.y !== q.y && ids.at(ids.indexOf(to) - 1) !== from) return shortcut(p, q, { road, size }, offset)
    const gap = Math.min(Math.max(size * 0.42, tag / 2 + 2), step * 0.3)
    const length = (q.along - p.along - 2 * gap + lengthOf(track)) % lengthOf(track)
    return { length, route: (share) => pointOn(track, p.along + gap + share * length, offset) }
  }
  const spots = new Map(
    [...stops].map(([id, at]) => [id, { x: at.x, y: at.y - road / 2 - size / 2 + 3, width: size, height: size }]),
  )
  const route = (from: ProcessId, to: ProcessId) => (stops.has(from) && stops.has(to) ? lane(from, to, 0).route : null)
  const labels = [...stops.values()].map(({ x, y }) => ({ x, y, width: tag, height: 28 }))
  const alarm = { x: isSplit ? wall : middleOf(area).x, y: y + road / 2 + 16 }
  const cuts = { labels, ...(isSplit && { cutLines: [uprightAt(wall, area)] }) }
  return { ...frame, ...cuts, spots, route, loops, alarm, road, size, step, tag, stops, lane }
}
