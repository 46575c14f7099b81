import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { StripRow } from '../../view-model/view-types.ts'
import type { Terrain } from './terrain.ts'

/** What each army does at dawn, for each message that may be lost. `current` is how many arrive in this run, once known. */
export const Outcomes = memoByValue(function Outcomes(props: {
  terrain: Terrain
  rows: readonly StripRow[]
  current: number | null
}) {
  const { terrain, rows, current } = props
  const { narrow, isShort, bottom } = terrain
  const width = Math.min(terrain.width - 16, Math.max(rows.length > 3 ? 940 : 820, 228 + rows.length * 60))
  const height = terrain.height - bottom - (isShort || narrow ? 8 : 18)
  const left = narrow ? 40 : 204
  const step = (width - left - 10) / rows.length
  const top = narrow ? 22 : isShort ? 6 : 10
  const pitch = (height - top - (narrow || isShort ? 24 : 42)) / 3
  const fontSize = narrow || isShort ? 14 : 16
  const y = (line: number) => top + (line + 0.5) * pitch
  const now = rows.find(({ arrived }) => arrived === current)
  return (
    <g transform={`translate(${(terrain.width - width) / 2} ${bottom + 2})`} role="img" aria-label={describe(rows)}>
      <Card x={0} y={0} width={width} height={height} />
      <text className="title" x={narrow ? 12 : 20} y={narrow ? 19 : y(0) + 6} style={{ fontSize }}>
        If the enemy captures
      </text>
      {['A1', 'A2'].map((id, i) => (
        <text key={id} x={narrow ? 12 : 20} y={y(i + 1) + 6} style={{ fontSize: fontSize + 1 }}>
          <tspan style={{ fill: hueColor(i + 1), fontWeight: 700 }}>{id}</tspan>
          {narrow ? '' : ' at dawn'}
        </text>
      ))}
      {now !== undefined && (
        <Move x={left + now.arrived * step} y={top}>
          <rect width={step} height={3 * pitch + 3} rx={10} style={{ fill: 'var(--gold-soft)' }} />
        </Move>
      )}
      {rows.map((row) => (
        <g key={row.arrived} transform={`translate(${left + (row.arrived + 0.5) * step} ${top})`}>
          <Column {...{ row, step, pitch, fontSize }} words={rows.length - 1} isCurrent={row === now} />
        </g>
      ))}
      <Doubt {...{ rows, left, step, width, fontSize }} y={top + 3 * pitch + (narrow || isShort ? 6 : 10)} />
    </g>
  )
})

/** Brackets the column in which an army is alone with the next, which looks the same to that army. */
function Doubt(props: { rows: readonly StripRow[] } & Record<'left' | 'step' | 'width' | 'fontSize' | 'y', number>) {
  const { rows, left, step, width, fontSize, y } = props
  const alone = rows.find(({ first, second }) => first !== second)
  const blind = rows.find(({ arrived }) => arrived - 1 === alone?.arrived)?.blind
  if (alone === undefined || !blind) return null
  const text = `${blind} cannot tell these two apart`
  const [middle, half] = [left + (alone.arrived + 1) * step, textWidth(text, fontSize) / 2]
  const reach = step * 0.9
  return (
    <>
      {reach > half + 16 && (
        <path
          d={[-1, 1]
            .map(
              (side) =>
                `M${middle + side * reach} ${y}q0 ${fontSize * 0.7} ${-side * 10} ${fontSize * 0.7}H${middle + side * (half + 2)}`,
            )
            .join('')}
          fill="none"
          stroke="var(--ink)"
          strokeWidth={1.5}
        />
      )}
      <text className="title mid" x={Math.min(middle, width - half - 4)} y={y + fontSize - 1} style={{ fontSize }}>
        {step > 60 ? text : ''}
      </text>
    </>
  )
}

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
        }}
      >
        {heading(arrived, words, step)}
        {isCurrent && step > 170 ? ' (now)' : ''}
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
            style={{ fill: !attacks ? 'var(--grey-soft)' : first === second ? hueSoft(3) : 'var(--bad)' }}
          />
          <text
            className={!attacks ? 'note mid' : first === second ? 'title mid' : 'title mid on'}
            y={5}
            style={{ fontSize }}
          >
            {cellText(attacks, first !== second, step / fontSize)}
          </text>
        </g>
      ))}
    </>
  )
}

function heading(arrived: number, words: number, step: number): string {
  if (arrived === words) return step < 70 ? '–' : 'nothing'
  return `${step < 90 ? '' : 'message '}${arrived + 1}`
}

function cellText(attacks: boolean, isAlone: boolean, ems: number): string {
  if (!attacks) return ems > 4 ? 'stays' : '–'
  if (isAlone) return ems > 7.6 ? 'attacks alone' : ems > 3.6 ? 'alone' : '!'
  return ems > 9 ? 'attacks, and wins' : ems > 4.4 ? 'attacks' : 'A'
}

const describe = (rows: readonly StripRow[]): string =>
  rows
    .map(
      ({ arrived, first, second }) =>
        `If ${arrived} arrive, A1 ${first ? 'attacks' : 'stays'} and A2 ${second ? 'attacks' : 'stays'}.`,
    )
    .join(' ')
