import { type Box, clamp } from '../geometry.ts'
import { fitText, type Wordings } from '../text/fit.ts'
import { type TableData, wordingOf } from './table-data.ts'
import { type Arrangement, gridOf, LEADING, linesOf, type PlacedCell } from './table-grid.ts'

const LARGEST = 24
/** The levels of shortness that are tried. */
const LEVELS = [0, 1, 2]

/** A title or a foot. */
export interface Sentence {
  box: Box
  lines: string[]
  size: number
}

export interface TableLayout {
  card: Box
  size: number
  way: Arrangement
  cells: PlacedCell[]
  title: Sentence
  foot: Sentence
  /** The rows that are shown. If some are not, one more row counts them. */
  shown: number
}

/** The grid with the largest type. Shorter wordings, wrapping and other arrangements each count against it. */
function bestGrid(table: TableData, box: Box, least: number, largest: number) {
  const ways: Arrangement[] = ['rows']
  if (table.breaksAfter) ways.push('broken')
  if (table.turns) ways.push('turned')
  let best: (NonNullable<ReturnType<typeof gridOf>> & { size: number; way: Arrangement; score: number }) | undefined
  for (const level of LEVELS)
    for (const way of ways) {
      const worth = 0.7 ** level * (way === 'rows' ? 1 : 0.8)
      const canWin = (size: number) => size >= least && size * worth > (best?.score ?? 0)
      const lines = canWin(largest) ? linesOf(table, way, level) : []
      for (let size = largest; canWin(size); size--) {
        const grid = gridOf(lines, box, size)
        if (grid === null || (grid.isCut && way === 'turned')) continue
        const score = grid.isCut
          ? (1 + level) / size / 10
          : size * worth * (grid.isWrapped ? 0.75 : 1) * (grid.isCramped ? 0.85 : 1) * (grid.isCrowded ? 0.78 : 1)
        if (score > (best?.score ?? 0)) best = { ...grid, size, way, score }
      }
    }
  return best
}

function sentenceOf(text: Wordings | undefined, box: Box, least: number): Sentence {
  if (text === undefined) return { box: { ...box, height: 0 }, lines: [], size: least }
  const wanted = clamp(Math.floor(box.height / 10), least, 21)
  const most = Math.max(wordingOf(text).split('\n').length, box.height < 100 ? 1 : box.height < 200 ? 2 : 3)
  const { lines, size } = fitText(text, { width: box.width - 8, size: wanted, least, lines: most, font: 700 })
  return { box: { ...box, height: size * (lines.length * LEADING + (box.height < 140 ? 0.15 : 0.8)) }, lines, size }
}

/**
 * Lays a table out on a card in the middle of a box. If the rows do not fit at the `least` size of type, the last ones
 * are left out and counted.
 */
export function layOutTable(table: TableData, box: Box, least: number, largest = LARGEST): TableLayout {
  const pad = Math.min(box.width < 420 ? 5 : 12, box.height / 30)
  const inner = { x: box.x + pad, y: 0, width: box.width - 2 * pad, height: box.height - 2 * pad }
  const title = sentenceOf(table.title, inner, least)
  const foot = sentenceOf(table.foot?.text, inner, least)
  const body = { ...inner, height: inner.height - title.box.height - foot.box.height }
  let shown = table.rows.length
  let grid = bestGrid(table, body, least, largest)
  while (grid === undefined && shown > 0) {
    shown = Math.min(shown - 1, Math.ceil(Math.max(body.width, body.height) / least))
    const more = table.rows.length - shown
    const count = { cells: [{ text: [`+${more} more`, `+${more}`], color: 'var(--dim)' }] }
    grid = bestGrid({ ...table, rows: [...table.rows.slice(0, shown), count] }, body, least, least)
  }
  const { height = 0, size = least, way = 'rows' } = grid ?? {}
  const all = title.box.height + height + foot.box.height
  const y = box.y + (box.height - all) / 2
  const top = y + title.box.height
  return {
    card: { ...box, y: y - pad, height: all + 2 * pad },
    cells: (grid?.place() ?? []).map((one) => ({ ...one, box: { ...one.box, y: one.box.y + top } })),
    title: { ...title, box: { ...title.box, y } },
    foot: { ...foot, box: { ...foot.box, y: top + height } },
    size,
    way,
    shown,
  }
}
