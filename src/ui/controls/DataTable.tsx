import type { Key, ReactNode } from 'react'
import './data-table.css'

/** Attributes that a row or cell can carry for styles, tests and screen readers. */
export interface Marks {
  className?: string | undefined
  title?: string | undefined
  'aria-label'?: string | undefined
  [data: `data-${string}`]: string | number | boolean | undefined
}

export interface Column<Row> {
  /** Omit it for an empty corner cell. */
  title?: ReactNode
  cell(row: Row): ReactNode
  /** Use `end` for numbers that are compared down the column. */
  align?: 'end'
  /** Sets the cells in the monospaced font. */
  mono?: boolean
  marks?(row: Row): Marks
}

interface DataTableProps<Row> {
  /** The first column holds the row headers. */
  columns: readonly Column<Row>[]
  rows: readonly Row[]
  /** Defaults to the index. Give it if rows move and hold the focus. */
  rowKey?(row: Row, index: number): Key
  /** `data-selected` highlights a row. */
  rowMarks?(row: Row): Marks
  /** The accessible name, if there is no caption. */
  label?: string
  caption?: ReactNode
  /** A last line across all columns, such as “and 12 more”. */
  footer?: ReactNode
  /** Smaller text and padding, for many columns. */
  dense?: boolean
  className?: string
}

/** A table with column and row headers. */
export function DataTable<Row>(props: DataTableProps<Row>) {
  const { columns, rows, rowKey, rowMarks, label, caption, footer, dense, className = '' } = props
  // Columns are identified by position, because titles may repeat or be missing.
  const placed = columns.map((column, place) => ({ column, place }))
  return (
    <table className={`data-table ${className}`} aria-label={label} data-dense={dense || undefined}>
      {caption !== undefined && <caption>{caption}</caption>}
      <thead>
        <tr>
          {placed.map(({ column: { title, align }, place }) =>
            title === undefined ? (
              <td key={place} />
            ) : (
              <th key={place} scope="col" data-align={align}>
                {title}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={rowKey?.(row, index) ?? index} {...rowMarks?.(row)}>
            {placed.map(({ column, place }) => (
              <Cell key={place} column={column} row={row} isHeader={place === 0} />
            ))}
          </tr>
        ))}
      </tbody>
      {footer ? (
        <tfoot>
          <tr>
            <td colSpan={columns.length}>{footer}</td>
          </tr>
        </tfoot>
      ) : null}
    </table>
  )
}

function Cell<Row>({ column, row, isHeader }: { column: Column<Row>; row: Row; isHeader: boolean }) {
  const marks = { 'data-align': column.align, 'data-mono': column.mono || undefined, ...column.marks?.(row) }
  const Tag = isHeader ? 'th' : 'td'
  return (
    <Tag scope={isHeader ? 'row' : undefined} {...marks}>
      {column.cell(row)}
    </Tag>
  )
}
