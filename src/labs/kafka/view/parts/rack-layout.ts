import type { ProcessId } from '../../../../kit/index.ts'
import {
  along,
  type Box,
  clamp,
  curved,
  type Layout,
  middleOf,
  type Point,
  type Room,
  type Route,
  type Spot,
  type Standing,
} from '../../../../ui/index.ts'

/** A log as a rack that fills from the bottom. */
export interface RackPlace {
  /** From the top of the sign to the ground. */
  box: Box
  sign: Box
  slots: readonly Box[]
  /** The middle of the broker that keeps it. */
  keeper: Point & { size: number }
}

/** Racks in a row, between the producers and the consumers. In a narrow room those are above and below. */
export interface RackLayout extends Layout, Room {
  /** The size of things, which is 1 in a room of 1400 by 630. */
  unit: number
  /** Where the wall ends, where everything stands, and where the lane is painted on the floor. */
  floor: number
  ground: number
  lane: number
  area: Box
  racks: readonly RackPlace[]
  /** Whether the brokers stand beside their racks. Otherwise they are below them. */
  isRoomy: boolean
  parties: ReadonlyMap<ProcessId, Box>
  /** For the controller, and the brokers that have no rack. */
  corner: Box
}

export const TABS_HEIGHT = 40

export const unitOf = ({ width, height }: Room): number => clamp(Math.min(width / 1400, height / 630), 0.5, 1.3)

export const spotOf = (box: Box): Spot => ({ ...middleOf(box), width: box.width, height: box.height })

export const idsOf = (processes: readonly Standing[], letter: string): ProcessId[] =>
  processes.map(({ id }) => id).filter((id) => id.startsWith(letter))

/** Divides a box evenly along an axis. */
export function divide(box: Box, count: number, axis: 'x' | 'y', gap: number): Box[] {
  const size = axis === 'x' ? 'width' : 'height'
  const step = (box[size] + gap) / count
  return Array.from({ length: count }, (_, i) => ({ ...box, [axis]: box[axis] + i * step, [size]: step - gap }))
}

/** `tabs` leaves room at the top, `headroom` above the racks and `side` for clients. The caller adds the spots of the servers. */
export function rackLayout(
  room: Room,
  all: readonly Standing[],
  count: number,
  tabs: number,
  { headroom, side }: { headroom: number; side: number },
): RackLayout {
  const { producers, consumers, ...rest } = room.narrow
    ? stacked(room, tabs)
    : sideBySide(room, tabs, count > 3 || room.width < 800 ? Math.max(headroom, 64 / unitOf(room)) : headroom, side)
  // A client with a high place has its name below that place.
  const gapOf = (box: Box, clients: number) => (!room.narrow && box.height / clients > 220 ? 64 * rest.unit : 8)
  const share = (box: Box, ids: readonly ProcessId[]) =>
    divide(box, ids.length, room.narrow ? 'x' : 'y', gapOf(box, ids.length)).map(
      (one, i) => [ids[i] ?? '', one] as const,
    )
  const parties = new Map([...share(producers, idsOf(all, 'w')), ...share(consumers, idsOf(all, 'c'))])
  const bays = divide(rest.area, count, 'x', room.narrow ? 8 : count > 3 ? 10 : 36 * rest.unit)
  const isRoomy = !room.narrow && (bays[0]?.width ?? 0) >= 150
  const racks = bays.map((bay) => rackIn(bay, rest.unit, isRoomy))
  const spots = new Map([...parties].map(([id, box]) => [id, spotOf(box)]))
  return { ...room, ...rest, racks, isRoomy, parties, spots }
}

function sideBySide(room: Room, tabs: number, headroom: number, wide: number) {
  const { width, height } = room
  const unit = unitOf(room)
  const margin = 30 * unit
  const side = width < 800 ? 100 : Math.max(136, wide * unit)
  const ground = height - 92 * unit
  const top = tabs + headroom * unit
  const inner = Math.min(width - 2 * (margin + side + 26 * unit), 1100 * unit)
  const area = { x: (width - inner) / 2, y: top, width: inner, height: ground - top }
  const party = { y: tabs + 44 * unit, width: side, height: ground - tabs - 44 * unit }
  return {
    unit,
    floor: ground - 34 * unit,
    ground,
    lane: height - 52 * unit,
    area,
    producers: { ...party, x: area.x - 26 * unit - side },
    consumers: { ...party, x: area.x + inner + 26 * unit },
    corner: { x: area.x, y: tabs + 4, width: 84, height: Math.max(48, top - tabs - 10) },
  }
}

function stacked({ width, height }: Room, tabs: number) {
  const party = { x: 10, width: width - 20, height: 76 }
  const top = tabs + 98
  const ground = height - 102
  return {
    unit: 0.6,
    floor: ground - 16,
    ground,
    lane: ground + 8,
    area: { x: 10, y: top, width: width - 20, height: ground - top },
    producers: { ...party, y: tabs + 10, width: width - 102 },
    consumers: { ...party, y: height - 88 },
    corner: { x: width - 86, y: tabs + 14, width: 78, height: 68 },
  }
}

function rackIn(bay: Box, unit: number, isRoomy: boolean): RackPlace {
  const width = isRoomy ? Math.min(180 * unit, bay.width * (unit < 0.8 ? 0.6 : 0.56)) : Math.min(150, bay.width)
  const size = isRoomy ? Math.min(106 * unit, bay.width * 0.36) : clamp(bay.height * 0.15, 36, width * 0.62)
  const x = middleOf(bay).x - width / 2 + (isRoomy ? size * (unit > 0.85 ? 0.36 : 0.56) : 0)
  const ground = bay.y + bay.height
  const sign = { x, y: bay.y, width, height: Math.max(40, 56 * unit) }
  const post = Math.max(6, 13 * unit)
  const plank = Math.max(9, 15 * unit)
  const top = sign.y + sign.height + 4
  const height = Math.max(5 * plank, ground - (isRoomy ? 12 * unit : size * 1.26) - top)
  const count = clamp(Math.floor(height / Math.max(38, 58 * unit)), 3, height < 420 ? 5 : 8)
  const inside = { x: x + post, y: top + 3, width: width - 2 * post, height: height - plank + 2 }
  const slots = divide(inside, count, 'y', plank)
  const keeper = { x: isRoomy ? x - size * 0.62 : x + width / 2, y: ground - size * 0.48, size }
  return { box: { ...bay, x, width }, sign, slots: slots.toReversed(), keeper }
}

/** A client stands a little to the outer side of its place. */
export const footOf = ({ x, width }: Box, client: ProcessId): number =>
  x + width * (client.startsWith('w') ? 0.36 : 0.64)

/** The path between a client and a point on the ground: along the lane or `drop` below it, or direct where a room has none. */
export function laneRoute(layout: RackLayout, client: ProcessId, x: number, drop = 0): Route | undefined {
  const { parties, narrow, ground, area, unit } = layout
  const lane = layout.lane + drop
  const box = parties.get(client)
  if (box === undefined) return undefined
  const isProducer = client.startsWith('w')
  if (narrow) {
    const from = { x: middleOf(box).x, y: box.y + (isProducer ? box.height : 0) }
    return curved(from, { x, y: isProducer ? area.y : ground }, 'y')
  }
  const isLowest = box.y + box.height > ground - 1
  const isLeft = box.x < area.x
  const edge = isLeft ? box.x + box.width + 8 : box.x - 8
  const start = isLowest
    ? [{ x: footOf(box, client) + (isProducer ? 1 : -1) * Math.max(54, 76 * unit), y: lane }]
    : [middleOf(box).y, lane].map((y) => ({ x: edge, y }))
  return along([...start, { x, y: lane }, { x, y: ground + 10 * unit }], 18 * unit)
}
