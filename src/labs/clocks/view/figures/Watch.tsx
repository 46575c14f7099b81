import { memo } from 'react'
import { type Micros, SECOND } from '../../../../kit/index.ts'
import { clamp } from '../../../../ui/index.ts'

interface WatchProps {
  r: number
  now: Micros
  ahead: Micros
  color: string
  /** The hand turns once a minute. Otherwise it turns once a second. */
  isSlow?: boolean
}

/** A clock with one hand. The wedge reaches from the true time to the hand. */
export function Watch({ r, now, ahead, color, isSlow = false }: WatchProps) {
  const turn = isSlow ? 60 * SECOND : SECOND
  const error = Math.round(clamp(ahead / turn, -1000, 1000) * 720) / 2
  return (
    <g className="clocks-watch" transform={`scale(${r / 100})`}>
      <Case color={color} />
      <g transform={`rotate(${(((now % turn) / turn) * 360 - 90).toFixed(1)})`}>
        <circle
          className="clocks-error"
          r={44}
          strokeWidth={88}
          pathLength={360}
          transform={error < 0 ? 'scale(1 -1)' : undefined}
          style={{ strokeDasharray: `${Math.min(360, Math.abs(error))} 360` }}
        />
        <path
          className="clocks-hand"
          d="M-26 0l6-7 8 4L44-3l6-7L80 0 50 10l-6-7L-12 3l-8 4z"
          style={{ transform: `rotate(${error}deg)` }}
        />
      </g>
      <Face isFine={r > 36} />
    </g>
  )
}

const Case = memo(function Case({ color }: { color: string }) {
  return (
    <>
      <circle fill="var(--scene-shade)" cx={3} cy={6} r={108} />
      <circle r={108} fill={color} />
      <circle r={97} fill="#e9bd5d" />
      <path d="M68.6-68.6A97 97 0 0 1-68.6 68.6z" fill="#cf9c3c" />
      <circle r={89} fill="#fffaf0" />
    </>
  )
})

const ticks = (count: number, width: number, length: number) => (
  <circle
    fill="none"
    stroke="#5d6473"
    r={83 - length / 2}
    strokeWidth={length}
    pathLength={count}
    strokeDasharray={`${width} ${1 - width}`}
    strokeDashoffset={width / 2}
  />
)

const Face = memo(function Face({ isFine }: { isFine: boolean }) {
  return (
    <>
      {isFine && ticks(60, 0.18, 6)}
      {ticks(12, 0.09, 13)}
      {ticks(4, 0.055, 20)}
      <circle r={10} fill="#cf9c3c" />
      <circle r={4} fill="#fffaf0" />
    </>
  )
})
