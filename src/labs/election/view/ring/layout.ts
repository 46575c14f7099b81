import type { ProcessId } from '../../../../kit/index.ts'
import {
  add,
  type Box,
  clamp,
  middleOf,
  type Layout,
  type Point,
  polar,
  type Room,
  type Route,
  row,
  unit,
} from '../../../../ui/index.ts'
import { type Frame, frameOf } from '../layout.ts'

interface Track extends Box {
  radius: number
}

export interface RingLayout extends Layout, Frame {
  area: Box
  /** The middle line of the road, and the road's width. */
  track: Track
  road: number
  /** The height of a server, the distance between two, and the width of a tag. */
  size: number
  step: number
  tag: number
  /** The place on the road below each server. */
  stops: ReadonlyMap<ProcessId, Point & { along: number }>
  /** The way between two servers, `offset` outside the road's middle, and its length. */
  lane(from: ProcessId, to: ProcessId, offset: number): { route: Route; length: number }
}

export const BUBBLE = 86

const lengthOf = ({ width, height, radius }: Track): number => 2 * (width + height) - (8 - 2 * Math.PI) * radius

/** The point at a distance along the track, clockwise from the start of its upper straight. */
function pointOn(track: Track, distance: number, offset: number): Point {
  const { x, y, width, height, radius } = track
  const [left, top, right, bottom] = [x + radius, y + radius, x + width - radius, y + height - radius]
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
  const [kerb, body] = [
    { x: far.x + offset, y: far.y + road * 0.3 },
    { x: near.x, y: near.y - (road + size) / 2 - offset },
  ]
  const length = Math.max(1, Math.hypot(body.x - kerb.x, body.y - kerb.y) - size * 0.66)
  const route: Route = (share) => add(kerb, unit(kerb, body), length * (far === from ? share : 1 - share))
  return { route, length }
}

/** The servers stand along a closed road: half of them on its far side, and the others on its near side. */
export function ringLayout(room: Room, ring: readonly ProcessId[], hasCounter: boolean): RingLayout {
  const far = Math.ceil(ring.length / 2)
  const frame = frameOf(room, far * 64 + 130, hasCounter)
  const { area } = frame
  const road = room.narrow ? 34 : clamp(area.height * 0.125, 36, 60)
  const margin = road / 2 + (room.narrow ? 10 : 18)
  const radius = room.narrow ? 32 : road * 1.1
  const straight = { x: area.x + margin + radius / 2, width: area.width - 2 * margin - radius }
  const step = straight.width / far
  // A wide step leaves room for a speech bubble beside each server.
  const size = Math.min(124, step > 148 ? step - BUBBLE : step * 0.78, (area.height - 2 * road - 30) / 2.5)
  const y = area.y + 8 + size * 1.24 + road / 2
  const track = {
    x: area.x + margin,
    y,
    width: area.width - 2 * margin,
    height: area.y + area.height - 12 - road / 2 - y,
    radius,
  }
  const xs = (count: number) => row({ ...area, ...straight }, count).map((cell) => middleOf(cell).x)
  const places = [
    ...xs(far).map((x) => ({ x, y, along: x - track.x - radius })),
    ...xs(ring.length - far)
      .toReversed()
      .map((x) => ({ x, y: y + track.height, along: lengthOf(track) / 2 + track.x + track.width - radius - x })),
  ]
  const stops = new Map(ring.map((id, i) => [id, places[i] as (typeof places)[number]]))
  const tag = Math.min(104, Math.max(step * 0.5, 44))
  const lane: RingLayout['lane'] = (from, to, offset) => {
    const [p, q] = [stops.get(from), stops.get(to)]
    if (p && q && p.y !== q.y && ring.at(ring.indexOf(to) - 1) !== from) return shortcut(p, q, { road, size }, offset)
    const gap = Math.min(size * 0.42, step * 0.3)
    const start = (stops.get(from)?.along ?? 0) + gap
    const length = ((stops.get(to)?.along ?? 0) - gap - start + lengthOf(track)) % lengthOf(track)
    return { length, route: (share) => pointOn(track, start + share * length, offset) }
  }
  const spots = new Map(
    [...stops].map(([id, at]) => [id, { x: at.x, y: at.y - road / 2 - size / 2 + 3, width: size, height: size }]),
  )
  const route = (from: ProcessId, to: ProcessId) => lane(from, to, 0).route
  const labels = [...stops.values()].map(({ x, y }) => ({ x, y, width: tag, height: 28 }))
  return { ...frame, spots, route, labels, track, road, size, step, tag, stops, lane }
}
