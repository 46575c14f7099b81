import type { ProcessId } from '../../../../kit/index.ts'
import {
  add,
  bent,
  type Box,
  clamp,
  inset,
  type Layout,
  type Point,
  type Room,
  type Route,
  type Size,
  type Standing,
  unit,
} from '../../../../ui/index.ts'

export type Cards = ReadonlyMap<ProcessId, Point & Size>

export interface BankLayout extends Layout {
  spots: Cards
  /** The running system, and the snapshot with the same servers in the same places. */
  area: Box
  photo: { frame: Box; picture: Box; cards: Cards }
}

/** The height of the title above the running system. */
export const TITLE = 34

export function layOutBank({ width, height, narrow }: Room, processes: readonly Standing[]): BankLayout {
  const ids = processes.map(({ id }) => id)
  const isCrowd = ids.length > 4
  const photoWidth = narrow ? width - 20 : clamp(0.33 * width, 290, 440)
  const photoHeight = narrow ? clamp(0.47 * height, 180, 300) : Math.min(height - 28, 480)
  const frame = {
    x: width - photoWidth - (narrow ? 10 : 20),
    y: narrow ? height - photoHeight - 8 : (height - photoHeight) / 2 + 2,
    width: photoWidth,
    height: photoHeight,
  }
  const area = narrow ? { x: 0, y: 0, width, height: frame.y - 6 } : { x: 0, y: 0, width: frame.x - 10, height }
  const tall = isCrowd
    ? clamp(0.13 * area.height, 40, 60)
    : clamp(Math.min(0.23 * area.height, 0.125 * area.width), 48, 104)
  const top = TITLE + (narrow ? 8 : 20)
  const floor = inset({ ...area, y: top, height: area.height - top - (narrow ? 10 : 28) }, narrow ? 8 : 18, 0)
  const spots = around(ids, floor, { width: 2 * tall, height: tall })
  const footer = photoHeight >= 360 ? 84 : 56
  const picture = { ...inset(frame, 12), height: photoHeight - 12 - footer }
  const small = clamp(Math.min(0.2 * picture.height, 0.15 * picture.width), 42, 64)
  const heading = picture.height >= 200 ? 28 : 0
  const slots = inset({ ...picture, y: picture.y + heading, height: picture.height - heading }, 8, heading > 0 ? 12 : 8)
  const tiny = heading > 0 ? { width: 48, height: 38 } : { width: 62, height: 22 }
  const cards = around(ids, slots, isCrowd ? tiny : { width: 1.45 * small, height: small })
  const route = (from: ProcessId, to: ProcessId) => laneOf(spots, from, to)
  return { spots, area, route, photo: { frame, picture, cards }, mostPills: isCrowd ? 8 : 16 }
}

/** Clockwise from the top left, stretched to fill the box. */
function around(ids: readonly ProcessId[], box: Box, card: Size): Cards {
  const angles = ids.map((_, i) => Math.PI * (1.5 + (2 * i - 1) / ids.length))
  const spread = (values: number[], from: number, length: number, size: number) => {
    const least = Math.min(...values)
    const most = Math.max(...values)
    return values.map(
      (value) => from + size / 2 + (length - size) * (most - least < 0.01 ? 0.5 : (value - least) / (most - least)),
    )
  }
  const xs = spread(angles.map(Math.cos), box.x, box.width, card.width)
  const ys = spread(angles.map(Math.sin), box.y, box.height, card.height)
  return new Map(ids.map((id, i) => [id, { x: xs[i] ?? 0, y: ys[i] ?? 0, ...card }]))
}

/** To the left of the way from a to b. */
export function leftOf(a: Point, b: Point): Point {
  const { x, y } = unit(a, b)
  return { x: y, y: -x }
}

/** Each direction of a link has its own lane. */
export function laneOf(cards: Cards, from: ProcessId, to: ProcessId): Route | null {
  const a = cards.get(from)
  const b = cards.get(to)
  if (a === undefined || b === undefined) return null
  const shift = add({ x: 0, y: 0 }, leftOf(a, b), 0.22 * a.height)
  return bent(exit(a, b, shift), exit(b, a, shift), 0.03)
}

/** Where a lane that runs beside the line between two cards leaves the first. */
function exit(card: Point & Size, other: Point, shift: Point): Point {
  const way = unit(card, other)
  const reach = (axis: 'x' | 'y', size: number) =>
    (size / 2 + 8 - Math.sign(way[axis]) * shift[axis]) / Math.abs(way[axis])
  return add(add(card, shift, 1), way, Math.min(reach('x', card.width), reach('y', card.height)))
}
