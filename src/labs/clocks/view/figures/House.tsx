import { memo } from 'react'
import type { Micros } from '../../../../base/units.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { Dial } from '../../view-model/view-types.ts'
import type { Street } from './street.ts'
import { errorText, isOff, timeOfDay } from './times.ts'
import { Watch } from './Watch.tsx'

/** The parts of a house, measured from its centre. */
export const partsOf = (narrow: boolean) =>
  narrow
    ? { half: 80, ground: 111, eaves: -66, clock: -44, r: 35, reading: 14, status: 31, figure: 19 }
    : { half: 165, ground: 280, eaves: -172, clock: -92, r: 88, reading: 38, status: 68, figure: 30 }

interface HouseProps {
  name: string
  /** `cut off`, `down` or `paused`. */
  trouble: string | null
  hue: number
  narrow: boolean
  /** A flat roof with an antenna, in place of a gable. */
  isStation?: boolean
}

/** A building around the origin, with its owner's name below it. */
export const House = memo(function House({ name, trouble, hue, narrow, isStation = false }: HouseProps) {
  const { half, ground, eaves } = partsOf(narrow)
  const [color, unit] = [hueColor(hue), half / 165]
  const flat = -ground + 52 * unit
  const over = half + 12 * unit
  const roof = isStation
    ? `M${-over} ${flat}H${over}`
    : `M${-over} ${eaves + 7 * unit}L0 ${-ground + 4}L${over} ${eaves + 7 * unit}`
  const top = isStation ? `V${flat}H${half}` : `V${eaves}L0 ${-ground + 4}L${half} ${eaves}`
  return (
    <>
      {isStation ? (
        <path
          className="clocks-line"
          transform={`translate(0 ${flat}) scale(${unit})`}
          d="M0 0v-30m-15-9a17 17 0 0 0 0 18m30-18a17 17 0 0 1 0 18m-41-26a31 31 0 0 0 0 34m52-34a31 31 0 0 1 0 34"
          stroke={color}
          strokeWidth={4.5}
        />
      ) : (
        <rect x={half * 0.56} y={-ground + 22 * unit} width={32 * unit} height={70 * unit} rx={4} fill={color} />
      )}
      <path
        d={`M${-half} ${ground}${top}V${ground}z`}
        style={{ fill: `color-mix(in srgb, ${color} 13%, var(--panel))` }}
      />
      <path className="clocks-line" d={roof} stroke={color} strokeWidth={13 * unit} />
      <text className="name mid" y={ground + (narrow ? 25 : 38)} style={{ fontSize: narrow ? 17 : 26, fill: color }}>
        {name}
        {trouble !== null && <tspan fill="var(--bad)">, {trouble}</tspan>}
      </text>
    </>
  )
})

/** A time of day with its seconds stressed, or any other timestamp. */
export function Reading({ x = 0, y, size, text }: { x?: number; y: number; size: number; text: string }) {
  const cut = text.lastIndexOf(':') + 1
  return (
    <text className="clocks-figure mid" x={x} y={y} style={{ fontSize: size }}>
      <tspan fill="var(--dim)" fontWeight={450}>
        {text.slice(0, cut)}
      </tspan>
      {text.slice(cut)}
    </text>
  )
}

/** The clock on a house's wall, its reading and its error. */
export function WallClock(props: {
  at: Micros
  ahead: Micros
  dial: Dial
  hue: number
  narrow: boolean
  isUnused?: boolean
}) {
  const { at, ahead, dial, hue, narrow, isUnused } = props
  const { clock, r, reading, status, figure } = partsOf(narrow)
  const isWrong = isOff(ahead, dial)
  const half = dial.isSlow ? 56 : 76
  return (
    <>
      <g transform={`translate(0 ${clock})`} opacity={isUnused ? 0.4 : 1}>
        <Watch r={r} now={at} ahead={ahead} color={hueColor(hue)} isSlow={dial.isSlow} />
      </g>
      <Reading y={reading} size={figure} text={timeOfDay(at + ahead, dial)} />
      {isWrong && !narrow && (
        <rect className="clocks-excess" x={-half} y={status - 21} width={2 * half} height={29} rx={14.5} />
      )}
      <text className={`clocks-label mid ${isWrong ? 'clocks-strong' : ''}`} y={status}>
        {errorText(ahead, dial)}
      </text>
    </>
  )
}

/** The ground that the houses stand on. */
export const Ground = memo(function Ground({ street: { houses, ground, narrow } }: { street: Street }) {
  const [left, right] = houses
  const reach = left.width / 2 + (narrow ? 6 : 12)
  return (
    <path
      className="clocks-line"
      d={`M${left.x - reach} ${ground + 3}H${right.x + reach}`}
      stroke="var(--line-strong)"
      strokeWidth={narrow ? 5 : 9}
    />
  )
})
