import { type Box, Label, middleOf, Table, type TableRow, useShows } from '../../../../ui/index.ts'
import type { Id } from '../../protocol/messages.ts'
import { BITS, bitsOf, type LineView, type Term } from '../../view-model/view-types.ts'
import { taskColor } from '../parts/layout.ts'

interface BitsProps extends Record<'x' | 'y' | 'step' | 'size', number> {
  id: Id
  color: string
  count?: number
  /** The id is not in the checksum, so it has only its digits. */
  isFaint?: boolean
}

/** The last bits of an id as a row of dots, filled for 1. Large dots carry their digit. */
export function Bits({ id, x, y, step, size, color, count = BITS, isFaint = false }: BitsProps) {
  return Array.from({ length: count }, (_, i) => {
    const bit = bitsOf(id).charAt(i)
    const cx = x + (i + 0.5) * step
    const isFull = bit === '1' && !isFaint
    const paint = isFull ? { fill: color } : { fill: 'none', stroke: 'var(--line-strong)', strokeWidth: 1.5 }
    const digit = {
      size: size > 28 ? 19 : 14,
      weight: isFaint ? 400 : 700,
      color: isFull ? 'var(--panel)' : 'var(--dim)',
    }
    return (
      <g key={i}>
        {!isFaint && <circle cx={cx} cy={y} r={size / 2} {...paint} />}
        {size > 14 && <Label text={bit} x={cx} y={y} {...digit} />}
      </g>
    )
  })
}

/** A written sum: the ids of a line's tree, which only the reader sees, over the checksum that the acker keeps. */
export function Checksum({ line, box }: { line: LineView; box: Box }) {
  const { terms, others, checksum, number, isOpen } = line
  const hasIds = useShows('ids')
  const hasSum = useShows('checksum')
  const isZero = checksum.every((half) => half === 0)
  const ids = terms.map((term) => {
    const color = term.tuple ? taskColor(term.tuple.task) : 'var(--blue)'
    return rowOf(term.tuple?.word ?? `line ${number}`, term.id, noteOf(term), color, term.times % 2 === 0)
  })
  if (others.count > 0) ids.push(rowOf(`${others.count} more`, others.id, ['their XOR'], 'var(--dim)'))
  // Empty rows keep the others in their places while the tree grows.
  const rows = Array.from({ length: Math.max(4, ids.length) }, (_, i) => (hasIds && ids[i]) || BLANK)
  const verdict = isOpen ? (isZero ? ['no id yet'] : ['not 0: wait', 'wait']) : ['0: done ✓']
  const sum = rowOf('checksum', checksum, verdict, 'var(--ink)')
  rows.push(hasSum ? { ...sum, lit: 'var(--gold)', data: { 'data-stage-part': 'checksum' } } : BLANK)
  return <Table box={box} part="ids" title={`The last ${BITS} of each id’s 64 bits`} rows={rows} />
}

const BLANK: TableRow = { cells: [{ room: [6, 1.6] }, { room: [1.7 * BITS, 0] }, { room: [6, 0] }] }

function rowOf(name: string, id: Id, note: readonly string[], color: string, isFaint = false): TableRow {
  const draw = (box: Box) => {
    const step = box.width / BITS
    return (
      <Bits {...{ id, color, isFaint, step }} x={box.x} y={middleOf(box).y} size={Math.min(step, box.height) * 0.86} />
    )
  }
  return {
    cells: [
      { text: name, color, room: [6, 1.6] },
      { text: '', draw, room: [1.7 * BITS, 0] },
      { text: note, color: isFaint ? 'var(--dim)' : undefined, room: [6, 0] },
    ],
  }
}

function noteOf({ times, tuple }: Term): string[] {
  if (tuple?.state === 'lost') return ['✕ never acked', '✕ no ack']
  if (times === 0) return ['not come yet', 'not yet']
  const often = ['once', 'twice'][times - 1]
  return often ? [`came ${often}`, often] : [`${times} times`]
}
