import { hueColor } from '../../../../ui/hue.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { StripRow } from '../../view-model/view-types.ts'
import type { Terrain } from './terrain.ts'

/** What each army does at dawn, for every number of messages that arrive. `current` is this run's number, once known. */
export const Outcomes = memoByValue(function Outcomes(props: {
  terrain: Terrain
  rows: readonly StripRow[]
  current: number | null
}) {
  const { terrain, rows, current } = props
  const { narrow, isShort, bottom } = terrain
  const width = Math.min(terrain.width - 16, Math.max(940, 228 + rows.length * 60))
  const height = terrain.height - bottom - (isShort || narrow ? 8 : 16)
  const left = narrow ? 40 : 196
  const step = (width - left - 10) / rows.length
  const top = narrow ? 22 : 6
  const pitch = (height - top - 8) / 3
  const fontSize = narrow || isShort ? 14 : 16
  const y = (line: number) => top + (line + 0.5) * pitch
  const now = rows.find(({ arrived }) => arrived === current)
  return (
    <g transform={`translate(${(terrain.width - width) / 2} ${bottom + 2})`} role="img" aria-label={describe(rows)}>
      <Card x={0} y={0} width={width} height={height} />
      <text className="title" x={narrow ? 12 : 20} y={narrow ? 19 : y(0) + 6} style={{ fontSize }}>
        Messages that arrive
      </text>
      {['A1', 'A2'].map((id, i) => (
        <text key={id} x={narrow ? 12 : 20} y={y(i + 1) + 6} style={{ fontSize: fontSize + 1 }}>
          <tspan style={{ fill: hueColor(i + 1), fontWeight: 700 }}>{id}</tspan>
          {narrow ? '' : ' at dawn'}
        </text>
      ))}
      {rows.map((row) => (
        <g key={row.arrived} transform={`translate(${left + (row.arrived + 0.5) * step} ${top})`}>
          <Column {...{ row, step, pitch, fontSize }} words={rows.length - 1} isCurrent={row === now} />
        </g>
      ))}
      {now !== undefined && (
        <Move x={left + now.arrived * step} y={top + 1}>
          <rect
            width={step}
            height={3 * pitch + 2}
            rx={10}
            fill="none"
            stroke={now.first === now.second ? 'var(--ink)' : 'var(--bad)'}
            strokeWidth={2}
          />
        </Move>
      )}
    </g>
  )
})

interface ColumnProps {
  row: StripRow
  words: number
  isCurrent: boolean
  step: number
  pitch: number
  fontSize: number
}

function Column({ row: { arrived, first, second }, words, isCurrent, step, pitch, fontSize }: ColumnProps) {
  const y = (line: number) => (line + 0.5) * pitch
  return (
    <>
      <text
        className="mid"
        y={y(0) + 5}
        style={{
          fontSize: step < 24 ? 13 : fontSize,
          fontWeight: 600,
          fill: first === second ? undefined : 'var(--bad)',
        }}
      >
        {isCurrent && step > 200 ? 'this time: ' : ''}
        {heading(arrived, words, step)}
      </text>
      {[first, second].map((attacks, i) => (
        // The two armies.
        // oxlint-disable-next-line react/no-array-index-key
        <g key={i} transform={`translate(0 ${y(i + 1)})`}>
          <rect
            x={-step * 0.45}
            y={3 - pitch / 2}
            width={step * 0.9}
            height={pitch - 6}
            rx={7}
            fill={attacks ? hueColor(i + 1) : 'var(--grey-soft)'}
          />
          <text className={attacks ? 'title mid on' : 'note mid'} y={5} style={{ fontSize }}>
            {cellText(attacks, first !== second, step / fontSize)}
          </text>
        </g>
      ))}
    </>
  )
}

function heading(arrived: number, words: number, step: number): string {
  if (step < 70) return String(arrived)
  if (arrived === 0) return 'none'
  if (words === 2 && step > 100) return arrived === 1 ? 'order only' : step > 150 ? 'order and reply' : 'both'
  return arrived === words && words > 1 ? `all ${words}` : `first ${arrived}`
}

function cellText(attacks: boolean, isAlone: boolean, ems: number): string {
  if (!attacks) return ems > 4 ? 'stays' : '–'
  if (isAlone) return ems > 7.6 ? 'attacks alone' : ems > 3.6 ? 'alone' : '!'
  return ems > 4.4 ? 'attacks' : 'A'
}

const describe = (rows: readonly StripRow[]): string =>
  rows
    .map(
      ({ arrived, first, second }) =>
        `If ${arrived} arrive, A1 ${first ? 'attacks' : 'stays'} and A2 ${second ? 'attacks' : 'stays'}.`,
    )
    .join(' ')
