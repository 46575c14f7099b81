import { type MouseEvent, use } from 'react'
import { AskWhy, type Box, flow, Label, memoByValue, textWidth } from '../../../../ui/index.ts'
import type { Verdict, verdictRows } from './verdicts.ts'

/** Each verdict's words, and its sign as a relative path from the middle of a cell of 20 units. */
const LOOKS: Readonly<Record<Verdict, readonly [words: string, sign: string]>> = {
  alive: ['alive', 'h0'],
  suspected: ['suspected', 'm-3 -2.6c0 -3.6 6 -3.6 6 0c0 2 -3 2 -3 4.2m0 3.4h0'],
  dead: ['dead', 'm0 -5v10m-3.2 -7h6.4'],
  wrong: ['wrongly held dead', 'm-3.6 -3.6l7.2 7.2m0 -7.2l-7.2 7.2'],
  unnoticed: ['crash not noticed', 'm0 -4a4 4 0 1 0 .01 0'],
  left: ['has left', 'm-4 0h8m-3 -3l3 3l-3 3'],
  unknown: ['unknown or forgotten', 'm-3 0h6'],
}
const PAINTS: Readonly<Record<Verdict, { fill: string; color: string }>> = {
  alive: { fill: '#22254d', color: '#86dba5' },
  suspected: { fill: '#ffab7a', color: '#2a1c00' },
  dead: { fill: '#5b5e72', color: '#fff' },
  wrong: { fill: '#b03a5b', color: '#fff' },
  unnoticed: { fill: '#22254d', color: '#86dba5' },
  left: { fill: 'var(--gossip-left)', color: '#fff' },
  unknown: { fill: '#54489c', color: '#fff' },
}
const PEN = { fill: 'none', stroke: 'currentColor', strokeLinecap: 'round' } as const
const TITLE = ['Each row: what that server believes about …', 'What each believes about …']
const VERDICTS = Object.keys(LOOKS) as Verdict[]
const plateOf = (width: number): string =>
  `m${4 - width / 2} -9h${width - 8}q3 0 3 3v12q0 3 -3 3h${8 - width}q-3 0 -3 -3v-12q0 -3 3 -3`
/** A column of this width has room for a whole name, such as g17. */
const NAMED = 30
const NAMES = 34
const HEAD = 42
const LINE = 20
const NEWCOMER = { fill: 'none', stroke: 'var(--gossip-new)', strokeWidth: 1.5 }

/** All cells of one verdict are two paths, because 3,600 elements would be too many. */
const Cells = ({ verdict, moves, width = 20 }: { verdict: Verdict; moves: readonly string[]; width?: number }) => (
  <g data-verdict={verdict} data-count={moves.length} {...PAINTS[verdict]}>
    <path d={moves.map((move) => move + plateOf(width)).join('')} />
    <path
      d={moves.map((move) => move + LOOKS[verdict][1]).join('')}
      {...PEN}
      strokeWidth={verdict === 'alive' ? 6 : 1.7}
    />
  </g>
)

interface MatrixProps {
  rows: ReturnType<typeof verdictRows>
  box: Box
  pointed: string | null
  newcomer?: string | undefined
}

/** A click on a cell asks *Why?* about that belief. The panel *Server* has the same questions as buttons. */
function AskingCells({ rows, ...box }: Pick<MatrixProps, 'rows'> & Box) {
  const ask = use(AskWhy)
  const onClick = ({ currentTarget, clientX, clientY }: MouseEvent<SVGRectElement>): void => {
    const { left, top, width, height } = currentTarget.getBoundingClientRect()
    const holder = rows[Math.floor((rows.length * (clientY - top)) / height)]
    const about = rows[Math.floor((rows.length * (clientX - left)) / width)]
    if (holder === undefined || about === undefined) return
    const isBelief = holder !== about && holder.absence === null
    ask?.(isBelief ? { type: 'item', process: holder.id, name: about.id } : { type: 'process', process: holder.id })
  }
  return (
    ask && (
      <rect {...box} className="gossip-asks" fill="none" onClick={onClick}>
        <title>Click a cell to see why</title>
      </rect>
    )
  )
}

/** A border skips the rows that hold a word. */
const upright = (rows: MatrixProps['rows'], cell: number): string =>
  rows.map(({ absence }) => (absence ? 'm0 ' : 'v') + cell).join('')

/** Who seems alive: a row for each server's member table. */
export const Matrix = memoByValue(function Matrix({ rows, box, pointed, newcomer }: MatrixProps) {
  const movesOf = (verdict: Verdict, width = 20) =>
    rows.flatMap(({ cells }, i) =>
      cells.flatMap((cell, j) => (cell === verdict && i !== j ? `M${width * (j + 0.5)} ${20 * i + 10}` : [])),
    )
  const shown = VERDICTS.filter((verdict) => movesOf(verdict).length > 0)
  const legend = flow(shown, (verdict) => textWidth(LOOKS[verdict][0], 14, 400) + 22, box.width, 12)
  const foot = LINE * Math.max(2, (legend.at(-1)?.line ?? 0) + 1) + 4
  const cell = Math.min(58, Math.min(box.width - NAMES, box.height - HEAD - foot) / rows.length)
  const pitch = Math.min(Math.max(cell, NAMED), (box.width - NAMES) / rows.length)
  const width = pitch * rows.length
  const height = cell * rows.length
  const units = (20 * pitch) / cell
  const x = box.x + (box.width + NAMES - width) / 2
  const y = box.y + HEAD
  const down = Math.ceil(13 / cell)
  const across = Math.ceil((rows.length > 20 ? 24 : rows.length > 9 ? 18 : 10) / pitch)
  const named = Math.max(0, rows.map(({ id }) => id).indexOf(newcomer ?? ''))
  const label = shown.map((verdict) => `${movesOf(verdict).length} ${LOOKS[verdict][0]}`).join(', ')
  const borderAt = (i: number) =>
    `M0 ${i * cell}h${width}M${i * pitch} ${across === 1 ? '-20v20' : 0}${upright(rows, cell)}`
  return (
    <g className="gossip-matrix" role="img" aria-label={`What the servers believe about each other: ${label}`}>
      <Label text={TITLE} className="note" x={box.x + box.width / 2} y={box.y + 9} width={box.width} size={14} />
      {rows.map(({ id, absence, side: own }, i) => (
        <g key={id} transform={`translate(${x} ${y})`}>
          {id === pointed && (
            <rect className="gossip-present" x={-NAMES} y={i * cell} width={width + NAMES + 4} height={cell} rx={6} />
          )}
          {(i - named) % down === 0 && (
            <Label text={id} anchor="end" x={-6} y={(i + 0.5) * cell - 1} size={14} weight={600} />
          )}
          {(i - named) % across === 0 && (
            <Label text={pitch >= NAMED - 2 ? id : id.slice(1)} x={(i + 0.5) * pitch} y={-11} size={14} weight={500} />
          )}
          {absence && down === 1 && (
            <Label text={absence} className="note" x={width / 2} y={(i + 0.5) * cell} size={14} />
          )}
          {i > 0 && own !== rows[i - 1]?.side && <path d={borderAt(i)} stroke="var(--gossip-lost)" strokeWidth={1.5} />}
        </g>
      ))}
      <g transform={`translate(${x} ${y}) scale(${cell / 20})`}>
        {shown.map((verdict) => (
          <Cells key={verdict} verdict={verdict} moves={movesOf(verdict, units)} width={units} />
        ))}
      </g>
      {newcomer && <rect {...NEWCOMER} x={x + named * pitch} y={y} width={pitch} height={height} rx={5} />}
      <AskingCells {...{ rows, x, y, width, height }} />
      {legend.map(({ entry: verdict, ...at }) => (
        <g key={verdict} transform={`translate(${box.x + at.x} ${y + height + 6 + LINE * (at.line + 0.5)})`}>
          <Cells verdict={verdict} moves={['M9 0']} />
          <Label text={LOOKS[verdict][0]} anchor="start" x={22} size={14} />
        </g>
      ))}
    </g>
  )
})
