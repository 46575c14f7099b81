import type { ProcessId } from '../../../../kit/index.ts'
import {
  type Box,
  clamp,
  column,
  type Layout,
  type Point,
  type Room,
  row,
  type Standing,
} from '../../../../ui/index.ts'
import type { Shelf } from '../offsets/offset-layout.ts'
import { idsOf } from '../parts/rack-layout.ts'

/** A figure's feet and height, and the first of the two lines that name it and say what it does. */
export interface Stand extends Point {
  size: number
  words: Point & { width: number; anchor: 'start' | 'middle' }
}

/** The producer, a shelf for each partition with its reader at the end, and on the floor the servers and the other consumers. */
export interface ReaderLayout extends Layout, Room {
  floor: number
  /** The group's part of the room. */
  hall: Box
  shelves: readonly Shelf[]
  seats: readonly Stand[]
  stands: ReadonlyMap<ProcessId, Stand>
}

interface Seating {
  /** The room that the signs and tabs take. */
  top: number
  /** For each partition. */
  owners: readonly (ProcessId | null)[]
  /** The consumers without a partition. */
  others: readonly ProcessId[]
}

/** The least height of a shelf with its flags and stamps. */
export const SHELF = 102
/** The least height of a row of figures. */
export const FLOOR = 62

export function readerLayout(room: Room, { top, owners, others }: Seating, all: readonly Standing[]): ReaderLayout {
  const { width, height, narrow } = room
  const strip = clamp((height - top - owners.length * SHELF) / 2.4, FLOOR, narrow ? 84 : 92)
  const floor = height - strip * (narrow ? 2 : 1)
  const left = narrow ? 8 : clamp(width * 0.1, 96, 150)
  const side = narrow ? 66 : Math.max(230, width * 0.22, idsOf(all, 'c').length * 54)
  const hall = { x: width - side - (narrow ? 0 : 8), y: top, width: side, height: (narrow ? floor : height - 4) - top }
  const rows = column({ x: left, y: top, width: hall.x - left, height: floor - top }, owners.length, 250)
  const shelves = rows.map((box) => shelfIn(box, narrow))
  const seats = shelves.map(({ box, y }): Stand => {
    const size = Math.min(y - box.y - 10, narrow ? 66 : 124)
    const words = narrow
      ? ({ x: hall.x + 32, y: y + 15, width: 64, anchor: 'middle' } as const)
      : ({ x: hall.x + 104, y: y - 42, width: side - 108, anchor: 'start' } as const)
    return { x: hall.x + (narrow ? 34 : 54), y, size, words }
  })
  const producers = idsOf(all, 'w')
  const servers = [...idsOf(all, 'b'), ...idsOf(all, 'k')]
  const line = { x: left, y: height - strip, width: narrow ? width - 16 : hall.x - left - 8, height: strip - 4 }
  const stands = new Map([
    ...standsIn(line, servers),
    ...(narrow
      ? standsIn({ ...line, x: 76, y: floor, width: width - 80 }, [...producers, ...others], 4)
      : [
          ...standsIn({ x: 4, y: height - left - 52, width: left - 12, height: left + 44 }, producers),
          ...standsIn({ ...line, x: hall.x, width: side }, others),
        ]),
    ...seats.flatMap((seat, i) => {
      const id = owners[i]
      return id && owners.indexOf(id) === i ? [[id, seat] as const] : []
    }),
  ])
  const spots = new Map([...stands].map(([id, stand]) => [id, spotOf(stand, servers.includes(id) ? 0.9 : 0.56)]))
  // A narrow room keeps a corner free for Heal.
  const corner = narrow && { area: { x: -14, y: floor, width: 108, height: strip } }
  // Each consumer is beside a broker of its own, so no wall could part the sides.
  return { ...room, ...corner, floor: floor + strip * 0.3, hall, shelves, seats, stands, spots, hasSideLetters: true }
}

const spotOf = ({ x, y, size }: Stand, breadth: number) => ({ x, y: y - size / 2, width: size * breadth, height: size })

/** The words stand beside a figure if they have room, and else below it. */
function standsIn(box: Box, ids: readonly ProcessId[], fewest = 1): (readonly [ProcessId, Stand])[] {
  const cells = row(box, Math.max(fewest, ids.length))
  return ids.map((id, i) => [id, standIn(cells[i] ?? box)])
}

function standIn({ x: left, y: top, width, height }: Box): Stand {
  const x = left + width / 2
  const y = top + height
  const size = height - 18
  const indent = size + 30
  if (width < indent + 86)
    return {
      x,
      y: y - 35,
      size: Math.min(height - 37, width),
      words: { x, y: y - 25, width: width - 2, anchor: 'middle' },
    }
  const words = { x: left + indent, y: y - 40, width: width - indent, anchor: 'start' } as const
  return { x: left + 20 + size / 2, y: y - 8, size, words }
}

function shelfIn(box: Box, narrow: boolean): Shelf {
  const flag = 29
  const plank = 20
  const stamps = 27
  const name = narrow ? 26 : 112
  const length = box.width - name - 6
  const free = box.height - flag - plank - stamps
  const places = Math.max(5, Math.floor(length / (narrow ? 52 : clamp(free, 84, 116))))
  const pitch = length / places
  const size = clamp(free * 0.8, 24, pitch * 0.74)
  const y = box.y + Math.max(0, free - size) * 0.6 + flag + size
  return { box, x: box.x + name, y, places, pitch, size, plank, isTall: false }
}
