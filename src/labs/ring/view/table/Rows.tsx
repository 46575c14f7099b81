import { fitText, Label, memoByValue, roomForNames, SideSign, Stroke, Tag, useWhy } from '../../../../ui/index.ts'
import type { Cell, CellKind } from '../../view-model/table/cells.ts'
import type { Quorum } from '../../view-model/table/quorums.ts'
import { Produce } from '../circle/Produce.tsx'
import { choose } from '../selection.ts'
import { READ, WRITE } from '../stage/messages.ts'
import { cellWordings, describeCell, KINDS, NO_QUORUM, quorumWordings, replyWordings } from './cell-words.ts'
import { type Columns, LINE, middleOfColumn, NAME_LINE } from './grid.ts'
import type { Column, Row } from './table-model.ts'

interface Line {
  grid: Columns
  columns: readonly Column[]
  y: number
}

type HeadProps = Line & { bottom: number; isTall: boolean; names: readonly string[][] }

/** The servers' names and positions. A cut runs down to `bottom`. Letters are for sides that no wall can part. */
export const Head = memoByValue(function Head({ grid, columns, y, bottom, isTall, names }: HeadProps) {
  const { pitch } = grid
  const borders = columns.filter(({ side }, i) => side !== columns.at(i - 1)?.side).length
  const hasLetters = borders > new Set(columns.map(({ side }) => side)).size
  const more = (Math.max(...names.map(({ length }) => length)) - 1) * NAME_LINE
  return columns.map((column, i) => {
    const { id, color, status, hasLeft, side } = column
    const x = middleOfColumn(grid, i)
    const name = names[i]?.join('\n') ?? id
    const sign = hasLetters ? (pitch >= 58 + roomForNames(14) ? 'beside' : isTall ? 'below' : null) : null
    const letter = sign === 'beside' ? { x: x + 18 + roomForNames(14) / 2, y: y + 12 } : { x, y: y + 33 + more }
    return (
      <g key={id} data-column={id}>
        {i > 0 && (sign === null || pitch >= 36) && side !== columns[i - 1]?.side && (
          <Stroke d={`M${x - pitch / 2} ${y}V${bottom}`} color="var(--fault)" width={2.5} dash="2 7" />
        )}
        {pitch < 36 || more > 0 || pitch < 24 + roomForNames(14) ? (
          <>
            <Label text={name} lines={3} x={x} y={y + 10 + more} from="last" size={14} weight={700} />
            <rect x={x - 10} y={y + 19 + more} width={20} height={3} style={{ fill: color }} />
          </>
        ) : (
          <Tag
            text={name}
            width={roomForNames(14) > 0 ? pitch - 1 : undefined}
            x={x - (sign === 'beside' ? 11 : 0)}
            y={y + 12}
            color={color}
            dashed={status === 'down' || hasLeft}
          />
        )}
        {side !== undefined && sign && <SideSign side={side} {...letter} />}
        {isTall && sign !== 'below' && (
          <Label {...noteOf(column)} x={x} y={y + 34 + more} width={pitch - 2} size={14} />
        )}
      </g>
    )
  })
})

function noteOf({ status, hasLeft, position }: Column) {
  if (status !== 'up') return { text: [status, status === 'down' ? '✕' : '‖'], color: 'var(--fault)' }
  const place = position ? [`at ${position}`, position, `${Math.floor(Number(position))}`, ''] : ['']
  return { text: hasLeft ? ['has left', 'left'] : place, color: 'var(--dim)' }
}

/** A narrower cell would keep too little of a value that is cut off. */
const LEAST_FOR_A_PART = 56

/** A cell's text, which is its mark if no wording fits. */
export const cellText = (cell: Cell, { areMarks, pitch }: Columns): string =>
  areMarks
    ? KINDS[cell.kind][0]
    : fitText([...cellWordings(cell), ...(pitch < LEAST_FOR_A_PART ? [KINDS[cell.kind][0]] : [])], {
        width: Math.min(pitch, 150) - (pitch > 64 ? 10 : 6),
        size: 14,
        least: 14,
        font: weightOf(cell),
      }).lines.join(' ')

const weightOf = ({ kind, values }: Cell): number => (values.length === 0 || kind === 'leftover' ? 450 : 640)

interface KeyRowProps extends Line {
  row: Row
  height: number
  quorums: readonly Quorum[]
  isChosen: boolean
  /** Another key is the subject, so its cells are plain text. */
  isMuted: boolean
  /** The action that a click dismisses. */
  action: string
}

/** A click on such a cell asks *Why?* about it. */
const SURPRISES: readonly CellKind[] = ['old', 'conflict', 'siblings', 'unconfirmed', 'hint', 'leftover', 'missing']

/** One key. Below it stand the servers that replied to its last write and read. */
export const KeyRow = memoByValue(function KeyRow(props: KeyRowProps) {
  const { grid, columns, y, row, height, quorums, isChosen, isMuted, action } = props
  const why = useWhy()
  const { left, right, start, pitch } = grid
  const width = Math.min(pitch, 150) - (pitch > 70 ? 8 : 4)
  const tall = Math.min(26, height - 3)
  const name = { x: left + 23, width: start - left - 29 - row.hash.length * 8.5 }
  const color = row.isOutOfReach ? 'var(--fault)' : row.lacksQuorum ? 'var(--notice)' : undefined
  return (
    <g
      className="ring-row"
      data-row={row.name}
      data-muted={isMuted || undefined}
      data-lit={row.isLit || undefined}
      transform={`translate(0 ${y + height / 2})`}
      onClick={() => choose(row.name, action)}
    >
      <rect x={left - 4} y={-height / 2} width={right - left + 8} height={height + quorums.length * LINE} rx={8} />
      <g transform={`translate(${left + 10} 0)`}>
        {row.isOutOfReach || row.lacksQuorum ? (
          <Label text={row.isOutOfReach ? '✕' : NO_QUORUM} weight={700} color={color} />
        ) : (
          <Produce name={row.name} size={Math.min(21, height - 2)} />
        )}
      </g>
      <Label text={row.name} {...name} anchor="start" weight={row.isLit ? 700 : 500} color={color} />
      <Label text={row.hash} x={start - 4} size={14} anchor="end" color="var(--dim)" />
      {row.loss && <Label text={row.loss} x={(start + right) / 2} width={right - start} size={14} color={color} />}
      {row.cells.map(
        (cell, i) =>
          cell.kind !== 'empty' && (
            <g
              key={cell.server}
              className="ring-cell"
              data-cell={cell.server}
              data-kind={cell.kind}
              {...why(SURPRISES.includes(cell.kind) && { type: 'item', process: cell.server, name: row.name })}
              data-lit={isChosen || cell.isNew || undefined}
              data-down={columns[i]?.status === 'down' || undefined}
              transform={`translate(${middleOfColumn(grid, i)} 0)`}
            >
              <title>{describeCell(cell)}</title>
              <rect x={-width / 2} y={-tall / 2} width={width} height={tall} rx={6} />
              <Label text={cellText(cell, grid)} size={14} weight={isMuted ? 450 : weightOf(cell)} />
            </g>
          ),
      )}
      {quorums.map((quorum, i) => (
        <Replies key={quorum.type} {...{ grid, columns, quorum }} y={height / 2 + LINE * (i + 0.45)} />
      ))}
    </g>
  )
})

function Replies({ grid, columns, y, quorum }: Line & { quorum: Quorum }) {
  const { left, start, pitch } = grid
  const line = { y, size: 14, weight: 640, color: quorum.type === 'write' ? WRITE : READ }
  return (
    <g data-quorum={quorum.type} data-servers={quorum.servers.toSorted().join(' ')}>
      <Label {...line} text={quorumWordings(quorum)} x={start - 4} width={start - left - 4} anchor="end" />
      {columns.map(({ id }, i) => {
        const text = quorum.servers.includes(id) ? replyWordings(quorum, id).slice(pitch >= 76 ? 0 : 1) : ''
        return <Label key={id} {...line} text={text} x={middleOfColumn(grid, i)} width={pitch - 8} />
      })}
    </g>
  )
}
