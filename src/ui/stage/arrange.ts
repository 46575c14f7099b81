import { range } from 'd3'
import { type Box, type Point, polar } from './geometry.ts'

// D3's scales would add 11 kB to the first load of every lab that arranges marks.

/** `count` equal parts of a length, centred on it, and none longer than `most`. */
function bands(from: number, length: number, count: number, most: number): { starts: number[]; size: number } {
  const size = Math.min(most, length / Math.max(1, count))
  return { starts: range(count).map((i) => from + length / 2 + (i - count / 2) * size), size }
}

/** Divides a box into cells from left to right. If they would be wider than `most`, they gather in the middle. */
export function row(box: Box, count: number, most = Infinity): Box[] {
  const { starts, size } = bands(box.x, box.width, count, most)
  return starts.map((x) => ({ ...box, x, width: size }))
}

/** The same from top to bottom. */
export function column(box: Box, count: number, most = Infinity): Box[] {
  const { starts, size } = bands(box.y, box.height, count, most)
  return starts.map((y) => ({ ...box, y, height: size }))
}

/** Divides a box into cells that are nearly square, in reading order. */
export function grid(box: Box, count: number): Box[] {
  const rows = Math.max(1, Math.ceil(Math.sqrt((count * box.height) / box.width) - 0.2))
  const columns = Math.ceil(count / rows)
  return column(box, rows)
    .flatMap((line) => row(line, columns))
    .slice(0, count)
}

/** Places entries from left to right, in lines of this width. */
export function flow<T>(entries: readonly T[], widthOf: (entry: T) => number, width: number, gap: number) {
  let end = 0
  let line = 0
  return entries.map((entry) => {
    const own = widthOf(entry)
    if (end > 0 && end + own > width) [end, line] = [0, line + 1]
    const x = end
    end += own + gap
    return { entry, x, line }
  })
}

/** Round marks of radius `r` on an ellipse that fills the box, clockwise from the top. `stretch` limits its oblongness. */
export function circle(
  box: Box,
  ids: readonly string[],
  r: number,
  stretch = 1.25,
): Map<string, Point & { r: number }> {
  const first = ids.length === 2 ? Math.PI : -Math.PI / 2
  const units = ids.map((id, i) => ({ id, ...polar({ x: 0, y: 0 }, first + (2 * Math.PI * i) / ids.length, 1) }))
  const top = Math.min(...units.map(({ y }) => y))
  const bottom = Math.max(...units.map(({ y }) => y))
  const wide = (box.width / 2 - r) / Math.max(0.5, ...units.map(({ x }) => x))
  const high = (box.height - 2 * r) / Math.max(1, bottom - top)
  const rx = Math.min(wide, high * stretch)
  const ry = Math.min(high, wide * stretch)
  const cx = box.x + box.width / 2
  const cy = box.y + box.height / 2
  return new Map(units.map(({ id, x, y }) => [id, { x: cx + x * rx, y: cy + (y - (top + bottom) / 2) * ry, r }]))
}
