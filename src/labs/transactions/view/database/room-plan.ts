import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import { type Plan, type Room, type Spot, straight } from '../../../../ui/stage/scene/plan.ts'

const HUES = [1, 2, 4, 7]
const TONES = ['blue', 'orange', 'pink', 'violet']

/** The colour of a session, and of its transactions. */
export const toneOf = (id: string): string => TONES[Number(id[1]) - 1] ?? 'grey'
export const hueOf = (id: string): number | null => HUES[Number(id[1]) - 1] ?? null

/** Odd sessions stand on the left. */
export const sideOf = (session: string): number => (Number(session[1]) + 1) % 2

/** The place of one session. */
export interface Seat {
  id: ProcessId
  /** The figure's feet, and its height. */
  x: number
  y: number
  tall: number
  /** 1 if the database is to its right, else -1. */
  inward: number
  /** The room for its bubble. */
  area: Box
  /** Where its copy of the rows goes; null if it shares its side with another session. */
  copy: Box | null
}

export interface RoomPlan extends Plan {
  width: number
  height: number
  narrow: boolean
  /** A size at 1440 × 640, scaled to this room but not below `least`. */
  size(full: number, least: number): number
  small: number
  ground: number
  /** The database, with its building if it has one. */
  house: Box
  seats: readonly Seat[]
  /** The statements of each side, and the room for the dependencies. */
  logs: readonly Box[]
  arrows: Box
}

/** The sessions stand on both sides of the database, and their statements are listed below them. */
export function roomPlan(room: Room, sessions: readonly ProcessId[]): RoomPlan {
  const { width, height, narrow } = room
  const zoom = clamp(Math.min(width / 1440, height / 640), 0.4, 1.25)
  const size = (full: number, least: number): number => (narrow ? least : Math.max(least, Math.round(full * zoom)))
  const parts = (narrow ? stacked : abreast)(room, size)
  const { house, sides, ground } = parts
  const seats = sessions.map((id) => {
    const mates = sessions.filter((other) => sideOf(other) === sideOf(id))
    return seatIn(sides[sideOf(id)] as Box, id, mates, narrow, size)
  })
  const spots = new Map<ProcessId, Spot>([
    ['db', { x: width / 2, y: house.y + house.height / 2, width: house.width, height: house.height }],
    ...seats.map(({ id, x, y, tall }) => [id, { x, y: y - tall / 2, width: tall / 2, height: tall }] as const),
  ])
  const route = (from: ProcessId, to: ProcessId) => {
    const seat = seats.find(({ id }) => id === from || id === to)
    if (seat === undefined) return null
    const hand = { x: seat.x + seat.inward * seat.tall * 0.25, y: seat.y - size(22, 16) }
    const door = narrow
      ? { x: hand.x, y: house.y + house.height }
      : { x: width / 2 - (seat.inward * house.width) / 2, y: clamp(hand.y, house.y, ground) }
    return from === 'db' ? straight(door, hand) : straight(hand, door)
  }
  return { ...parts, width, height, narrow, size, small: narrow ? 13 : 14, seats, spots, route }
}

type Size = RoomPlan['size']

function abreast({ width, height }: Room, size: Size) {
  const edge = Math.max(size(24, 10), (width - 1800) / 2)
  const log = { height: size(138, 100), width: (width - size(212, 190)) / 2 - edge }
  const top = height - log.height - size(22, 4)
  const ground = top - size(48, 30)
  const wide = size(420, 290)
  const roof = Math.max(size(24, 2), ground - size(430, 0) - 40)
  const side = { y: 4, width: (width - wide) / 2 - edge, height: ground - 4 }
  return {
    ground,
    house: { x: (width - wide) / 2, y: roof, width: wide, height: ground - roof },
    sides: [edge, (width + wide) / 2].map((x) => ({ ...side, x })),
    logs: [edge, width - edge - log.width].map((x) => ({ ...log, x, y: top })),
    arrows: { x: edge + log.width + 12, y: top, width: width - 2 * (edge + log.width + 12), height: log.height },
  }
}

function stacked({ width, height }: Room) {
  const house = { x: 30, y: 4, width: width - 60, height: clamp(height * 0.3, 132, 190) }
  const y = house.y + house.height + 6
  const ground = y + clamp(height * 0.32, 140, 200)
  const half = width / 2 - 9
  const top = ground + 28
  return {
    ground,
    house,
    sides: [6, width / 2 + 3].map((x) => ({ x, y, width: half, height: ground - y })),
    logs: [6, width / 2 + 3].map((x) => ({ x, y: top, width: half, height: height - top - 4 })),
    arrows: { x: 6, y: height - 46, width: width - 12, height: 44 },
  }
}

function seatIn(side: Box, id: ProcessId, mates: readonly ProcessId[], narrow: boolean, size: Size): Seat {
  const inward = sideOf(id) === 0 ? 1 : -1
  const from = (offset: number): number => (inward === 1 ? side.x + offset : side.x + side.width - offset)
  if (mates.length > 1) {
    const height = side.height / 2
    const area = { ...side, y: side.y + mates.indexOf(id) * height, height }
    const tall = Math.min(size(150, 50), height - 26)
    const y = area.y + height - (mates.indexOf(id) === 0 ? size(30, 20) : 0)
    return { id, inward, area, tall, x: from(tall / 4 + size(30, 6)), y, copy: null }
  }
  const tall = narrow ? 78 : Math.min(size(214, 100), side.height - 84)
  const y = side.y + side.height
  const width = narrow ? side.width - 50 : size(224, 150)
  const gap = size(22, narrow ? 0 : 8)
  const x = from(narrow ? 22 : side.width - gap - width - tall * 0.29 - size(14, 8))
  const left = inward === 1 ? side.x + side.width - gap - width : side.x + gap
  const rise = narrow ? 0 : size(8, 0)
  const copy = { x: left, y: y - tall + rise, width, height: narrow ? tall - 2 : Math.max(84, tall * 0.78) }
  return { id, inward, area: side, tall, x, y, copy }
}
