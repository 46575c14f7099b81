import { type Box, clamp, type Layout, type Point, type Room } from '../../../../ui/index.ts'
import { divide, unitOf } from '../parts/rack-layout.ts'

/** A partition as a conveyor belt. Its records queue from the right end back to the hatch. */
export interface Belt {
  /** Its left and right end, its upper edge and its thickness. */
  from: number
  to: number
  y: number
  thick: number
  /** A record's height, and the distance between two. */
  size: number
  pitch: number
}

/** Belts one above the other, from the bottom. The group stands on a rug to their right, or below them if the room is narrow. */
export interface GroupLayout extends Layout, Room {
  unit: number
  floor: number
  ground: number
  /** The machine that the belts come out of. */
  tower: Box
  belts: readonly Belt[]
  /** The height of a consumer, and the width of a tube. */
  figure: number
  bore: number
  rug: Box
  coordinator: Point & { size: number }
  /** The left end of the tabs and of the row of servers. */
  aside: number
}

export function groupLayout(room: Room, partitions: number, top: number): GroupLayout {
  const { width, height, narrow } = room
  const unit = narrow ? 0.6 : unitOf(room)
  const [margin, ground] = narrow ? [6, height - 56] : [30 * unit, height - Math.max(58, 92 * unit)]
  const figure = narrow ? 76 : (partitions > 4 ? 140 : 180) * unit
  const size = narrow ? 44 : Math.min(100 * unit, figure * 0.56)
  const y = top + (narrow ? 24 : 40 * unit)
  const bottom = ground - (narrow ? 122 : size * 1.42)
  const tall = Math.min(bottom - y, partitions * 180 * unit)
  const hatch = narrow ? 34 : Math.max(104, 156 * unit)
  const from = margin + hatch
  const to = narrow ? width - 68 : width * 0.45
  const strips = divide({ x: from, y: bottom - tall, width: to - from, height: tall }, partitions, 'y', 0)
  const belts = strips.map((box) => beltIn(box, narrow, unit)).toReversed()
  const left = narrow ? 98 : to + 14 * unit
  return {
    ...room,
    unit,
    ground,
    belts,
    figure,
    floor: ground - 34 * unit,
    tower: { x: margin, y: bottom - tall, width: hatch, height: tall + (narrow ? 6 : ground - bottom) },
    bore: narrow ? 8 : Math.min(figure * 0.28, (belts[0]?.size ?? 0) * 1.1),
    rug: {
      x: left,
      y: ground - 24 * unit,
      width: width - Math.max(10, margin) - left,
      height: height - ground + 14 * unit,
    },
    coordinator: { x: narrow ? 45 : (from + to) / 2, y: ground - size * 0.48, size },
    aside: narrow ? margin : to,
    spots: new Map(),
  }
}

function beltIn(box: Box, narrow: boolean, unit: number): Belt {
  const thick = clamp(box.height * 0.22, 18, 28)
  const largest = narrow ? 32 : 46 * Math.max(1, unit)
  const size = Math.round(clamp((box.height - thick) * (box.height > 70 ? 0.62 : 0.8), 14, largest))
  const length = box.width - (narrow ? 6 : 14)
  const pitch = Math.floor(length / Math.floor(length / Math.max(narrow ? 33 : 40, size * 1.08)))
  return { from: box.x, to: box.x + box.width, y: Math.round(box.y + box.height - thick), thick, size, pitch }
}

/** A consumer's place: its feet and height, and the point on its table where its tube delivers. */
export interface Seat extends Point {
  size: number
  drop: Point
  /** From the left. */
  index: number
}

export function seatAt({ rug, figure, ground }: GroupLayout, index: number, count: number): Seat {
  const pitch = Math.min(figure * 1.06, (rug.width - figure * 0.14) / count)
  const size = Math.min(figure, pitch * 1.04)
  const x = rug.x + rug.width / 2 + (index - (count - 1) / 2) * pitch
  return deskAt(x, ground, size, index)
}

/** The seat behind a desk whose middle is at `x`. */
export function deskAt(x: number, ground: number, size: number, index: number): Seat {
  return { x: x + size * 0.17, y: ground, size, drop: { x: x - size * 0.26, y: ground - size * 0.32 }, index }
}

/** The corners of the tube from a belt to a seat. In a narrow room it runs round the belts below. */
export function tubeOf({ narrow, belts }: GroupLayout, { to, y, size }: Belt, seat: Seat): Point[] {
  const { drop, index, size: figure } = seat
  const start = { x: to + 4, y: y - size * 0.46 }
  const end = { x: drop.x, y: drop.y - figure * 0.31 }
  if (!narrow) return [start, { x: end.x, y: start.y }, end]
  const lane = to + 18 + index * 9
  const level = (belts[0]?.y ?? 0) + 30 + index * 9
  return [start, { x: lane, y: start.y }, { x: lane, y: level }, { x: end.x, y: level }, end]
}
