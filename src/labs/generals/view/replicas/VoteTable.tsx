import { range } from 'd3'
import type { ProcessId, WorldView } from '../../../../kit/index.ts'
import { hueColor, hueInk, Label, memoByValue, Plate, useScene } from '../../../../ui/index.ts'
import { Mask, MASK_RED } from '../figures/Mask.tsx'
import { PAPER } from '../figures/paint.ts'
import { columnX, type Office } from './layout.ts'
import type { VoteRow } from './vote-rows.ts'

interface Common extends Pick<WorldView, 'cuts'> {
  office: Office
  quorum: number
  liars: readonly ProcessId[]
}

type RowProps = Common & { row: VoteRow; height: number }

/** Free play's votes, each above its sender. A missing vote leaves an empty place. */
export const VoteTable = memoByValue(function VoteTable(props: Common & { title: string; rows: readonly VoteRow[] }) {
  const { title, rows, ...common } = props
  const { narrow, scale, rows: area } = common.office
  const [x, y, size] = narrow ? [12, 28, 14] : [30 * scale, 16 + 36 * scale, 18]
  const top = y + size - 2
  const pitch = (area.top + 2 * area.pitch - top) / Math.max(3, rows.length)
  return (
    <>
      <Label text={title} {...{ x, y, size }} anchor="start" weight={700} />
      {rows.map((row, i) => (
        <g key={row.id} role="img" aria-label={row.label} transform={`translate(0 ${top + i * pitch})`}>
          <Row {...common} row={row} height={pitch - (narrow ? 1 : 5)} />
        </g>
      ))}
    </>
  )
})

function Row(props: RowProps) {
  const { office, row, height } = props
  const { width, left, scale, narrow, ids } = office
  const [edge, head, padding] = narrow ? [4, 17, 2] : [14 * scale, 0, height * 0.13]
  const title = narrow
    ? { x: 12, y: 10, size: 14 }
    : { x: 30 * scale, y: height / 2, size: 18, width: left - 30 * scale }
  return (
    <>
      <rect x={edge} width={width - 2 * edge} height={height} rx={10} style={{ fill: 'var(--panel)' }} />
      <Label text={row.title} {...title} anchor="start" weight={700} />
      {ids.map((id) => (
        <g key={id} transform={`translate(${columnX(office, id)} ${(height + head) / 2})`}>
          <Place {...props} id={id} height={height - head - 2 * padding} />
        </g>
      ))}
      <Quorum {...props} />
    </>
  )
}

function Place({ office, row, id, height, liars, cuts }: RowProps & { id: ProcessId }) {
  const isDown = useScene().stopped.get(id) === 'down'
  const width = Math.min(office.step * 0.88, 230 * office.scale + 30)
  const plate = { width, height, rx: 6, strokeWidth: 1.5, fill: 'none' }
  if (!row.voters.includes(id)) {
    const isCut = cuts.some(({ from, to }) => from === id && to === row.primary)
    const text = [isDown ? 'down' : isCut ? `cannot reach ${row.primary}` : '', '']
    return <Plate {...plate} stroke="var(--line-strong)" dashed text={text} size={14} weight={400} color="var(--dim)" />
  }
  const mask = liars.includes(id) && width > 70 ? 34 : 0
  const paint = row.hue === null ? { stroke: 'var(--ink)' } : { fill: hueColor(row.hue) }
  return (
    <>
      <Plate {...plate} {...paint} />
      {mask > 0 && <Plate x={2 + (mask - width) / 2} width={mask} height={height - 4} rx={4} fill={PAPER} />}
      {mask > 0 && <Mask x={2 + (mask - width) / 2} size={0.55} color={MASK_RED} />}
      <Label
        text={[...(width > 110 ? [`${id}: ${row.says[0]}`] : []), ...row.says, '']}
        x={mask / 2}
        size={height > 28 ? 17 : 14}
        width={width - mask - 6}
        weight={640}
        color={row.hue === null ? undefined : hueInk(row.hue)}
      />
    </>
  )
}

/** The count, above a bar with one part for each vote that a quorum needs. */
function Quorum({ office: { width, left, scale, narrow }, row: { count, score }, quorum, height }: RowProps) {
  const color = count >= quorum ? 'var(--ok)' : 'var(--ink)'
  const words = { text: [score, `${count} of ${quorum}`], color, weight: 700 }
  if (narrow) return <Label {...words} x={width - 14} y={10} anchor="end" size={14} />
  const length = left - 28 * scale
  const part = { y: 7, width: length / quorum - 3, height: height * 0.17, rx: 3 }
  return (
    <g transform={`translate(${width - left} ${height / 2})`}>
      <Label {...words} x={length / 2} y={-5} size={height > 34 ? 17 : 14} width={length} />
      {range(quorum).map((i) => (
        <rect key={i} {...part} x={(i * length) / quorum} fill={i < count ? color : 'none'} stroke={color} />
      ))}
    </g>
  )
}
