import { max, range, sum } from 'd3'
import type { Box } from '../geometry.ts'
import { fitLine } from '../text/fit.ts'
import { textWidth } from '../text/measure.ts'
import { type Cell, cellOf, type TableData, wordingOf } from './table-data.ts'

/** Lengths in ems. */
export const PAD = 0.3
export const LEADING = 1.25
const LEAST_BAR = 4
const MOST_STRETCH = 1.3
const WEIGHT = 700

export type Arrangement = 'rows' | 'broken' | 'turned'

/** A cell with its wording chosen. Widths are in ems. The heads are row −1. */
interface Measured {
  cell: Cell
  row: number
  text: string
  note: string
  halves: string[]
  whole: number
  least: number
}

/** The cells of one line. Lines of the same group share their columns. */
export interface Line {
  group: number
  cells: Measured[]
}

export interface PlacedCell extends Pick<Measured, 'cell' | 'row' | 'note'> {
  box: Box
  lines: string[]
}

const ems = (text: string): number => textWidth(text, 1, WEIGHT)

/** Breaks a text at the space or hyphen that makes it narrowest. */
function halvesOf(text: string): string[] {
  const ways = [...text.matchAll(/[ -](?=\S)/g)].map(({ index }) => [
    text.slice(0, index + 1).trimEnd(),
    text.slice(index + 1),
  ])
  const widthOf = (lines: string[]) => Math.max(...lines.map(ems))
  return ways.reduce((best, way) => (widthOf(way) < widthOf(best) ? way : best), [text])
}

function measure(cell: Cell, row: number, level: number): Measured {
  const text = wordingOf(cell.text, level)
  const note = wordingOf(cell.note, level)
  const halves = cell.bar ? [text] : halvesOf(text)
  const around = 2 * PAD + (cell.bar ? LEAST_BAR : 0)
  const widthOf = (lines: string[]) => Math.max(cell.room?.[0] ?? 0, Math.max(...[...lines, note].map(ems)) + around)
  return { cell, row, text, note, halves, whole: widthOf([text]), least: widthOf(halves) }
}

export function linesOf({ heads, rows, breaksAfter }: TableData, way: Arrangement, level: number): Line[] {
  const count = Math.max(heads?.length ?? 0, ...rows.map(({ cells }) => cells.length))
  const all = [heads, ...rows.map(({ cells }) => cells)].flatMap((cells, i) => {
    const at = (k: number) => ({ ...cellOf(cells?.[k]), ...(way === 'turned' && { bar: undefined }) })
    return cells ? [range(count).map((k) => measure(at(k), i - 1, level))] : []
  })
  if (way === 'rows') return all.map((cells) => ({ group: 0, cells }))
  if (way === 'turned') return range(count).map((k) => ({ group: 0, cells: all.flatMap((cells) => cells[k] ?? []) }))
  return all
    .flatMap((cells) => [
      { group: 0, cells: cells.slice(0, breaksAfter) },
      { group: 1, cells: cells.slice(breaksAfter) },
    ])
    .filter(({ cells }) => cells.some(({ row, text }) => row >= 0 || text !== ''))
}

/** Raises the lowest of some widths, each up to its limit, until they add up to `total`. */
function fill(widths: readonly number[], limits: readonly number[], total: number): number[] {
  const at = (level: number) => widths.map((width, i) => Math.max(width, Math.min(limits[i] ?? 0, level)))
  let low = 0
  let high = total
  for (let i = 0; i < 16; i++) {
    const middle = (low + high) / 2
    if (sum(at(middle)) > total) high = middle
    else low = middle
  }
  return at(low)
}

/** The columns' widths in ems. Spare room unwraps text first, and then goes to bars, or makes the columns equal. */
function columnsOf(lines: readonly Line[], total: number): number[] {
  const columns = range(lines[0]?.cells.length ?? 0).map((k) => lines.flatMap(({ cells }) => cells[k] ?? []))
  const least = columns.map((cells) => max(cells, (one) => one.least) ?? 0)
  const whole = columns.map((cells) => max(cells, (one) => one.whole) ?? 0)
  if (sum(least) > total) return fill(least.map(Math.sign), least, total)
  if (sum(whole) > total) return fill(least, whole, total)
  const grows = columns.map((cells) => cells.some(({ cell }) => cell.bar || cell.grows))
  const limits = whole.map((width, k) => (grows[k] || !grows.includes(true) ? total : width + 0.8))
  return fill(whole, limits, total)
}

/** The cells of a box at one size of type, from its top. Null if the box is too low. */
export function gridOf(lines: readonly Line[], box: Box, size: number) {
  const own = (group: number) => lines.filter((line) => line.group === group)
  const widths = [0, 1].map((group) => columnsOf(own(group), box.width / size))
  const sized = lines.map(({ group, cells }) =>
    cells.map((one, k) => {
      const width = widths[group]?.[k] ?? 0
      const texts = one.whole > width ? one.halves : [one.text]
      const count = texts.length + Number(one.note !== '')
      const height = Math.max(one.cell.room?.[1] ?? 0, count * LEADING + (one.cell.plate ? 0.35 : 0.15))
      return { one, width, height, texts, left: sum(widths[group]?.slice(0, k) ?? []) }
    }),
  )
  const needs = sized.map((cells) => max(cells, ({ height }) => height) ?? 0)
  const spare = box.height / size - sum(needs)
  if (spare < 0) return null
  // Heads stay close to their columns.
  const shares = lines.map(({ cells }) => (cells.every(({ row }) => row < 0) ? 0.4 : 1))
  const grows = lines.some(({ cells }) => cells.some(({ cell }) => cell.grows))
  const stretch = Math.min(MOST_STRETCH * (grows ? 2.5 : 1), spare / (sum(shares) || 1))
  const heights = needs.map((height, i) => (height + stretch * (shares[i] ?? 0)) * size)
  const place = (): PlacedCell[] =>
    sized.flatMap((cells, i) =>
      cells.map(({ one, width, texts, left }) => {
        const room = (width - 2 * PAD) * size + 0.01
        const cut = (text: string) => (one.least > width ? fitLine(text, room, size, WEIGHT) : text)
        const x = box.x + left * size
        const y = box.y + sum(heights.slice(0, i))
        const at = { x, y, width: width * size, height: heights[i] ?? 0 }
        return { cell: one.cell, row: one.row, box: at, lines: texts.map(cut), note: cut(one.note) }
      }),
    )
  return {
    place,
    height: sum(heights),
    isCut: sized.flat().some(({ one, width }) => one.least > width),
    isWrapped: sized.flat().some(({ one, texts }) => one.row >= 0 && texts.length > 1),
    isCramped: stretch < 0.35,
    isCrowded: sized
      .flat()
      .some(({ one, width, texts }) => !one.cell.room && width - (texts.length > 1 ? one.least : one.whole) < 0.35),
  }
}
