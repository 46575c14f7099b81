import { groups, min } from 'd3'
import type { ReactNode } from 'react'
import type { Box } from '../geometry.ts'
import { Mark } from '../Mark.tsx'
import { inset, middleOf } from '../scene/layout.ts'
import { Card } from '../scene/shapes.tsx'
import { Label, useLeastSize } from '../text/Label.tsx'
import { textWidth } from '../text/measure.ts'
import { type Cell, cellOf, type TableData, wordingOf } from './table-data.ts'
import { LEADING, PAD, type PlacedCell } from './table-grid.ts'
import { layOutTable, type Sentence, type TableLayout } from './table-layout.ts'
import './tables.css'

interface TableProps extends TableData {
  box: Box
  /** The size of the type if there is room. */
  size?: number
  /** The name by which a beat points at it. */
  part?: string
  /** Draws beside the rows, given the height of each one's middle. */
  children?: ((ys: number[]) => ReactNode) | undefined
}

/** A table on a card. It chooses its type, wordings and arrangement to fit the box. */
export function Table({ box, size, part, children, ...table }: TableProps) {
  const layout = layOutTable(table, box, useLeastSize(), size)
  const bars = layout.cells.filter(({ cell }) => cell.bar)
  const track = min(bars, (one) => one.box.width - textWidth(one.lines.join(''), layout.size) - layout.size) ?? 0
  const rows = groups(layout.cells, ({ row }) => row)
  return (
    <g className="table-picture" data-stage-part={part} role="group" aria-label={wordingOf(table.title) || undefined}>
      <Card {...layout.card} rx={14} />
      <Words {...layout.title} />
      {rows.map(([row, cells]) => (
        <Row key={row} {...{ table, layout, row, cells, track }} />
      ))}
      <Words {...layout.foot} color={table.foot?.color} />
      {children?.(rows.flatMap(([row, [first]]) => (row >= 0 && first ? middleOf(first.box).y : [])))}
    </g>
  )
}

const Words = ({ box, lines, size, color }: Sentence & { color?: string | undefined }) => (
  <Label text={lines.join('\n')} lines={lines.length} {...middleOf(box)} {...{ size, color }} weight={700} />
)

const spoken = ({ text, note }: Cell): string => `${wordingOf(text)} ${wordingOf(note)}`.trim()

function Row(props: { table: TableData; layout: TableLayout; row: number; cells: PlacedCell[]; track: number }) {
  const { table, layout, row, cells, track } = props
  const { lit, data, press } = (row < layout.shown && table.rows[row]) || {}
  const first = cells[0]?.box as Box
  const last = cells.at(-1)?.box as Box
  const box = { ...first, width: last.x + last.width - first.x, height: last.y + last.height - first.y }
  const isStart = (k: number) => {
    const { anchor, bar } = cellOf(table.rows[0]?.cells[k])
    return layout.way !== 'turned' && (anchor === 'start' || bar !== undefined)
  }
  const skipped = row < 0 ? (table.heads?.length ?? 0) - cells.length : 0
  const marks = (
    <>
      {row >= 0 && layout.way !== 'turned' && first.y > layout.card.y + 13 && (
        <path className="table-rule" d={`M${box.x} ${box.y}h${box.width}`} />
      )}
      <rect className="table-row" data-lit={Boolean(lit)} {...inset(box, 0, 1)} rx={8} color={lit || undefined} />
      {[...cells.entries()].map(([k, one]) => (
        <CellMarks key={k} {...one} size={layout.size} track={track} isStart={isStart(k + skipped)} />
      ))}
    </>
  )
  const said = cells
    .map(({ cell }, k) => [cellOf(table.heads?.[k]), cell].map(spoken).filter(Boolean).join(': '))
    .filter(Boolean)
    .join(', ')
  if (press)
    return (
      <Mark id={`row ${row}`} {...press} description={said} {...(data && { data })}>
        {marks}
      </Mark>
    )
  const role = cells.some(({ cell }) => cell.draw) ? 'group' : 'img'
  return (
    <g {...data} {...(row < 0 ? { 'aria-hidden': true } : { role, 'aria-label': said })}>
      {marks}
    </g>
  )
}

function CellMarks(props: PlacedCell & { size: number; track: number; isStart: boolean }) {
  const { cell, row, box, lines, note, size, track, isStart } = props
  const { plate, bar } = cell
  const middle = middleOf(box)
  const length = bar ? Math.max(2, track * bar.share) : 0
  const thick = Math.min(box.height - 6, 1.7 * size)
  const left = box.x + PAD * size
  const place = isStart ? ({ x: left + (bar ? length + PAD * size : 0), anchor: 'start' } as const) : { x: middle.x }
  const small = Math.round(size * 0.8)
  const isSolid = plate && plate.look === 'solid'
  const color = cell.color ?? (isSolid ? 'var(--on-strong)' : row < 0 ? 'var(--dim)' : undefined)
  const noteColor = isSolid ? color : 'var(--dim)'
  const font = row < 0 && !cell.color ? { size: small, weight: 500 } : { size, weight: 620 }
  const rise = note === '' ? 0 : (LEADING * size) / 2
  const edge = Math.min(0.2 * size, (box.height - size * LEADING * lines.length - 2 * rise) / 2.5)
  return (
    <>
      {plate && (
        <rect className="table-plate" data-look={plate.look} {...inset(box, 2, edge)} rx={8} color={plate.color} />
      )}
      {bar && <rect x={left} y={middle.y - thick / 2} width={length} height={thick} rx={4} fill={bar.color} />}
      {cell.draw?.(box, size)}
      <Label {...place} {...font} text={lines.join('\n')} lines={2} y={middle.y - rise} color={color} />
      <Label {...place} text={note} y={middle.y + rise * lines.length} size={small} color={noteColor} />
    </>
  )
}
