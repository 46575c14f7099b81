import type { Box } from '../../base/space-time/plane.ts'
import type { CauseMark, StateCell } from '../../features/cause/diagram.ts'
import { type Label, wrappings } from './label-places.ts'
import { FONT, markText, type Measure } from './sheet.ts'

const PADDING = 6
const CELL = { height: 22, gap: 3, padding: 10, leastWidth: 24 }
/** A card is as wide as its rows, but its label may widen it up to this. */
const LABEL_WIDTH = 190

/** The state that decided at a mark, as a small table above the mark's label. Positions count from its corner. */
export interface Card {
  width: number
  height: number
  names: readonly { text: string; x: number; y: number }[]
  cells: readonly (StateCell & { box: Box })[]
  label: Label | null
}

export function cardOf(mark: CauseMark, measure: Measure): Card {
  const widthOf = (text: string) => measure(text, FONT.label)
  const { shows } = mark
  const left = PADDING + Math.max(...shows.map(({ name }) => widthOf(name))) + 8
  const widths = Array.from({ length: Math.max(...shows.map(({ cells }) => cells.length)) }, (_, column) =>
    Math.max(CELL.leastWidth, ...shows.map(({ cells }) => widthOf(cells[column]?.text ?? '') + CELL.padding)),
  )
  const xOf = (column: number) => widths.slice(0, column).reduce((x, one) => x + one + CELL.gap, left)
  const yOf = (row: number) => PADDING + row * (CELL.height + CELL.gap)
  const tableWidth = xOf(widths.length) - CELL.gap + PADDING
  const needed = (lines: readonly string[]) => Math.max(0, ...lines.map(widthOf)) + 2 * PADDING
  const ways = mark.label === '' ? [] : wrappings(markText(mark))
  const lines = ways.find((way) => needed(way) <= Math.max(tableWidth, LABEL_WIDTH)) ?? ways.at(-1) ?? []
  const width = Math.max(tableWidth, needed(lines))
  const top = yOf(shows.length)
  const height = lines.length * FONT.line
  return {
    width,
    height: top + height + PADDING - CELL.gap,
    names: shows.map(({ name }, row) => ({ text: name, x: PADDING, y: yOf(row) + CELL.height / 2 })),
    cells: shows.flatMap(({ cells }, row) =>
      cells.map((cell, column) => ({
        ...cell,
        box: { x: xOf(column), y: yOf(row), width: widths[column] ?? 0, height: CELL.height },
      })),
    ),
    label: lines.length === 0 ? null : { lines, box: { x: 0, y: top, width, height } },
  }
}

const LOOKS = { decides: '', lacks: ' (missing)', struck: ' (discarded)' }

/** A card in words, for a screen reader. */
export const cardText = ({ shows }: CauseMark): string =>
  shows
    .map(({ name, cells }) => `${name}: ${cells.map(({ text, look }) => text + (look ? LOOKS[look] : '')).join(', ')}.`)
    .join(' ')
