import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, clamp, type Layout, type Room, type Spot, straight } from '../../../../ui/index.ts'

const HUES = [1, 2, 4, 7]
const TONES = ['blue', 'orange', 'pink', 'violet']

/** The colour of a session, and of its transactions. */
export const toneOf = (id: string): string => TONES[Number(id[1]) - 1] ?? 'grey'
export const colorOf = (id: string): string => `var(--${toneOf(id)})`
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
  /** Its clipboard, measured from its feet; null if it shares its side with another session. */
  copy: Box | null
  /** The middle of its door. */
  door: number
}

export interface RoomLayout extends Layout, Room {
  /** The sessions are the two doctors. */
  isWard: boolean
  /** The line of time has room for the locks. */
  hasLockBars: boolean
  /** The scale of the furniture. */
  unit: number
  /** A size at 1400 × 630, scaled to this room but not below `least`. */
  size(full: number, least: number): number
  small: number
  ground: number
  /** The database’s board. */
  house: Box
  seats: readonly Seat[]
  /** The statements of each side, and the room for the dependencies. */
  logs: readonly Box[]
  arrows: Box
}

/** The sessions stand on both sides of the database, and their statements are listed below them. */
export function roomLayout(
  room: Room,
  sessions: readonly ProcessId[],
  isWard: boolean,
  hasLockBars: boolean,
): RoomLayout {
  const { width, height, narrow } = room
  const zoom = clamp(Math.min(width / 1400, height / 630), 0.4, 1.25)
  const size = (full: number, least: number): number => (narrow ? least : Math.max(least, Math.round(full * zoom)))
  const parts = (narrow ? stacked : abreast)(room, size, isWard, hasLockBars)
  const { house, sides, unit } = parts
  const seats = sessions.map((id) => {
    const mates = sessions.filter((other) => sideOf(other) === sideOf(id))
    return seatIn(sides[sideOf(id)] as Box, id, mates, { narrow, size, unit })
  })
  const spots = new Map<ProcessId, Spot>([
    ['db', { x: width / 2, y: house.y + house.height / 2, width: house.width, height: house.height }],
    ...seats.map(({ id, x, y, tall }) => [id, { x, y: y - tall / 2, width: tall / 2, height: tall }] as const),
  ])
  const route = (from: ProcessId, to: ProcessId) => {
    const seat = seats.find(({ id }) => id === from || id === to)
    if (seat === undefined) return null
    const { x, y, tall, inward } = seat
    const start = { x: x + inward * tall * 0.2, y: y - tall * (narrow ? 1 : 1.04) }
    const end = narrow
      ? { x: start.x, y: house.y + house.height }
      : { x: width / 2 - (inward * house.width) / 2, y: clamp(start.y - 10, house.y, house.y + house.height) }
    return from === 'db' ? straight(end, start) : straight(start, end)
  }
  return { ...parts, width, height, narrow, isWard, hasLockBars, size, small: narrow ? 13 : 14, seats, spots, route }
}

type Size = RoomLayout['size']

function abreast({ width, height }: Room, size: Size, isWard: boolean, hasLockBars: boolean) {
  const edge = Math.max(size(28, 12), (width - 1700) / 2)
  const high = isWard ? size(122, 70) : hasLockBars ? size(216, 128) : size(150, 104)
  const log = { height: high, width: (width - size(212, 176)) / 2 - edge }
  const top = height - log.height - size(22, 6)
  const ground = top - size(isWard ? 30 : 18, 12)
  const unit = clamp(Math.min(width / 1400, ground / 462), 0.4, 1.25)
  const wide = size(isWard ? 384 : 460, isWard ? 280 : 304)
  const room = { top: size(66, 22), bottom: ground - (isWard ? 168 : hasLockBars ? 10 : 60) * unit }
  const tall = Math.min(size(isWard ? 250 : 300, 190), room.bottom - room.top)
  const side = { y: 6, width: (width - wide) / 2 - edge, height: ground - 6 }
  return {
    ground,
    unit,
    house: { x: (width - wide) / 2, y: (room.top + room.bottom - tall) / 2, width: wide, height: tall },
    sides: [edge, (width + wide) / 2].map((x) => ({ ...side, x })),
    logs: [edge, width - edge - log.width].map((x) => ({ ...log, x, y: top })),
    arrows: { x: edge + log.width + 12, y: top, width: width - 2 * (edge + log.width + 12), height: log.height },
  }
}

function stacked({ width, height }: Room, _size: Size, isWard: boolean) {
  const house = { x: 30, y: 22, width: width - 60, height: clamp(height * 0.29, 140, 190) }
  const y = house.y + house.height + 8
  const ground = y + clamp(height * 0.33, isWard && height >= 440 ? 166 : 146, 210)
  const half = width / 2 - 9
  const top = ground + 8
  const arrowsY = Math.max(top + 42, height - 50)
  return {
    ground,
    unit: 0.4,
    house,
    sides: [6, width / 2 + 3].map((x) => ({ x, y, width: half, height: ground - y })),
    logs: [6, width / 2 + 3].map((x) => ({ x, y: top, width: half, height: height - top - 8 })),
    arrows: { x: 6, y: arrowsY, width: width - 12, height: height - arrowsY - 6 },
  }
}

type Scale = Pick<RoomLayout, 'narrow' | 'size' | 'unit'>

function seatIn(side: Box, id: ProcessId, mates: readonly ProcessId[], { narrow, size, unit }: Scale): Seat {
  const inward = sideOf(id) === 0 ? 1 : -1
  const from = (offset: number): number => (inward === 1 ? side.x + offset : side.x + side.width - offset)
  const door = from(56 * unit)
  if (mates.length > 1) {
    const height = side.height / 2
    const area = { ...side, y: side.y + mates.indexOf(id) * height, height }
    const tall = Math.min(size(150, 50), height - size(56, 28))
    return { id, inward, area, tall, door, x: from(tall / 4 + size(30, 6)), y: area.y + height, copy: null }
  }
  const tall = narrow ? 80 : 212 * unit
  const [width, height] = narrow ? [side.width - 46, 92] : [size(204, 150), size(160, 104)]
  const reach = tall * (narrow ? 0.28 : 0.225)
  const x = from(narrow ? 22 : side.width - size(26, 6) - width - reach)
  const copy = { x: inward === 1 ? reach : -reach - width, y: -height - (narrow ? 2 : tall * 0.17), width, height }
  return { id, inward, area: side, tall, door, x, y: side.y + side.height, copy }
}
