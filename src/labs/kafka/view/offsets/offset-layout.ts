import { type Box, clamp, column, type Layout, middleOf, type Room, row, type Standing } from '../../../../ui/index.ts'
import { deskAt, type Seat } from '../groups/group-layout.ts'
import { unitOf } from '../parts/rack-layout.ts'
import { CHIPS_HEIGHT, chipSpots } from '../parts/Chips.tsx'

/** A partition as a shelf: the bookmark above its records, and the readers' stamps below. */
export interface Shelf {
  box: Box
  /** The left end of the first place, and the top of the plank. */
  x: number
  y: number
  places: number
  pitch: number
  /** The height of a record. */
  size: number
  /** The thickness of the plank. A thick one carries the offsets. */
  plank: number
  /** Whether the stamps have room to stand one below the other. */
  isTall: boolean
}

export interface OffsetLayout extends Layout, Room {
  unit: number
  floor: number
  shelves: readonly Shelf[]
  /** Each consumer keeps its desk. */
  desks: readonly Seat[]
  /** The board for a table. Its height is 0 if there is none. */
  slate: Box
}

interface Contents {
  partitions: number
  consumers: number
  top: number
  /** The rows of the table. */
  rows: number
  /** The records on a shelf. Without it, as many as fit. */
  places: number | undefined
  /** The brokers stand in a row below the shelves. */
  hasChips?: boolean
}

/** The shelves on the wall, and the desks to their right. In a narrow room the desks are below. */
export function offsetLayout(room: Room, contents: Contents, all: readonly Standing[]): OffsetLayout {
  const { partitions, consumers, top, rows, places, hasChips } = contents
  const { width, height, narrow } = room
  const unit = narrow ? 0.6 : unitOf(room)
  const ground = height - (narrow ? (hasChips ? 70 : 34) : Math.max(hasChips ? 76 : 40, 60 * unit))
  const hall = narrow ? width - 8 : Math.min(width * 0.36, consumers * 190 * unit + 30)
  const size = Math.min(narrow ? (rows > 0 ? 68 : 92) : 200 * unit, (hall - 12) / consumers)
  const y = top + 18
  const side = rows > 0 ? Math.max(hall, 304, width * 0.28) : hall
  const slate = narrow
    ? { x: 8, y, width: width - 16, height: rows * 24 }
    : { x: width - side + 4, y, width: side - 18, height: Math.min(rows * 48, ground - size * 1.12 - 18 - y) }
  const wall = narrow
    ? { x: 8, y: y + slate.height, width: width - 16, height: ground - size - 14 - y - slate.height }
    : { x: 22, y, width: width - side - 52, height: height - y - (hasChips ? 32 : partitions > 2 ? 6 : 30 * unit) }
  const cells = row({ x: width - hall - 6, y: ground, width: hall, height: 0 }, consumers, size * 1.1)
  const desks = cells.map((cell, index) => deskAt(middleOf(cell).x, ground, size, index))
  const shelves = column(wall, partitions, 300).map((box) => shelfIn(box, narrow, places))
  const spots = new Map(hasChips ? chipSpots(all, { x: 8, y: height - CHIPS_HEIGHT / 2, width: width - 16 }) : [])
  return { ...room, unit, floor: ground - 30 * unit, shelves, desks, slate, spots, hasSideLetters: true }
}

function shelfIn(box: Box, narrow: boolean, fixed: number | undefined): Shelf {
  const isTall = box.height >= 176
  const flag = 30
  const stamps = isTall ? 94 : 34
  const name = narrow ? 30 : 96
  const length = box.width - name - 8
  const places = fixed ?? Math.max(7, Math.floor(length / clamp(box.height * 0.4, 56, 110)))
  const pitch = length / places
  const size = clamp(box.height - flag - stamps - 6, 24, pitch * 0.8)
  const y = box.y + Math.max(0, box.height - flag - size - stamps) / 2 + flag + size
  return { box, x: box.x + name, y, places, pitch, size, plank: isTall ? 22 : 8, isTall }
}
