import { memo } from 'react'
import { type Micros, SECOND } from '../../../../base/units.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'

interface WatchProps {
  r: number
  now: Micros
  ahead: Micros
  color: string
  /** The hand turns once a minute, on a dial with numerals. Otherwise it turns once a second. */
  isSlow?: boolean
}

/** A clock with one hand. The wedge reaches from the true time to the hand. */
export function Watch({ r, now, ahead, color, isSlow = false }: WatchProps) {
  const turn = isSlow ? 60 * SECOND : SECOND
  const error = Math.round(clamp(ahead / turn, -1000, 1000) * 720) / 2
  const inner = r * 0.93
  return (
    <g className="clocks-watch">
      <circle className="clocks-dial" r={r} stroke={color} strokeWidth={Math.max(2.5, r * 0.08)} />
      <g transform={`rotate(${(((now % turn) / turn) * 360 - 90).toFixed(1)})`}>
        <circle
          className="clocks-error"
          r={inner / 2}
          strokeWidth={inner}
          pathLength={360}
          transform={error < 0 ? 'scale(1 -1)' : undefined}
          style={{ strokeDasharray: `${Math.min(360, Math.abs(error))} 360` }}
        />
        <path
          className="clocks-hand"
          d={`M${-r * 0.14} 0H${r * 0.8}`}
          stroke={color}
          strokeWidth={Math.max(3, r * 0.045)}
          style={{ transform: `rotate(${error}deg)` }}
        />
      </g>
      <Face r={r} color={color} hasNumerals={isSlow && r > 70} />
    </g>
  )
}

const Face = memo(function Face({ r, color, hasNumerals }: { r: number; color: string; hasNumerals: boolean }) {
  const ticks = (count: number, width: number, length: number) => (
    <circle
      className="clocks-ticks"
      r={r * (0.91 - length / 2)}
      strokeWidth={r * length}
      pathLength={count}
      strokeDasharray={`${width} ${1 - width}`}
      strokeDashoffset={width / 2}
    />
  )
  return (
    <>
      {hasNumerals && ticks(60, 0.16, 0.05)}
      {ticks(12, 0.08, 0.1)}
      {hasNumerals &&
        [0, 1, 2, 3].map((i) => (
          <text
            key={i}
            className="clocks-label mid"
            x={Math.sin((i * Math.PI) / 2) * r * 0.66}
            y={-Math.cos((i * Math.PI) / 2) * r * 0.66}
            dy="0.36em"
          >
            {i * 15}
          </text>
        ))}
      <circle r={Math.max(3, r * 0.08)} fill={color} />
    </>
  )
})
