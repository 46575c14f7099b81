import { range } from 'd3'
import { DataTable, Label, memoByValue, textWidth } from '../../../../ui/index.ts'
import { type Axis, xOfColumn } from './axis.ts'

export interface NumberRow {
  title: string
  cells: readonly string[]
  color: string
  isBold?: boolean
  /** How full the bar behind each cell is, from 0 to 1. */
  shares?: readonly (number | null)[]
}

interface NumbersProps {
  rows: readonly (NumberRow & { y: number })[]
  axis: Axis
  /** Where the titles begin. */
  left: number
  /** The column that is always written. Of narrow columns, only every few are. */
  last: number
}

const PLAIN = { size: 13, weight: 500 }

export const Numbers = memoByValue(function Numbers({ rows, axis, left, last }: NumbersProps) {
  const widest = Math.max(...rows.flatMap(({ cells }) => cells.map((text) => textWidth(text, 14, 600))))
  const stride = Math.ceil((widest + 6) / axis.pitch)
  const bold = { size: axis.pitch > widest * 1.8 ? 18 : 13, weight: 700 }
  const bar = Math.min(52, axis.pitch * 0.86)
  return rows.map(({ title, cells, color, isBold, shares = [], y }) => (
    <g key={y} data-row={title} aria-hidden="true">
      {[...shares.entries()].map(
        ([i, share]) =>
          share !== null && (
            <g key={i} transform={`translate(${xOfColumn(axis, i) - bar / 2} ${y - 8})`}>
              <rect width={bar} height={16} rx={3} fill="#262952" />
              <rect width={bar * share} height={16} rx={3} fill="#5b55a8" />
            </g>
          ),
      )}
      <Label text={title} anchor="start" x={left} {...{ y, color }} size={14} />
      {[...cells.entries()]
        .filter(([i]) => (last - i) % stride === 0)
        .map(([i, text]) => (
          <Label key={i} {...{ text, y, color }} x={xOfColumn(axis, i)} {...(isBold ? bold : PLAIN)} />
        ))}
    </g>
  ))
})

/** The same numbers for screen readers, with a row for each round. */
export const SpokenNumbers = memoByValue(function SpokenNumbers({ rows }: { rows: readonly NumberRow[] }) {
  const columns = rows.map(({ title, cells }) => ({ title, cell: (round: number) => cells[round] || 0 }))
  return (
    <div className="visually-hidden">
      <DataTable caption="How the newest news has spread" columns={columns} rows={range(rows[0]?.cells.length ?? 0)} />
    </div>
  )
})
