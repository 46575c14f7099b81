import { arc } from 'd3'
import { type Micros, SECOND } from '../../../../base/units.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'

const sector = arc()
const TICKS = 20

/** A dial whose hand turns once a second. The thin hand is the true time, and the red wedge the clock's error. `was` is the error without NTP. */
export function Watch(props: { r: number; now: Micros; ahead: Micros; was?: Micros; color: string }) {
  const { r, now, ahead, was = 0, color } = props
  const turn = (at: Micros): string => `rotate(${(((at % SECOND) / SECOND) * 360).toFixed(1)})`
  const wedge = (by: Micros): string =>
    sector({ startAngle: 0, endAngle: clamp(by / SECOND, -1, 1) * 2 * Math.PI, innerRadius: 0, outerRadius: r - 2 }) ??
    ''
  return (
    <g className="clocks-watch" stroke={color}>
      <circle className="clocks-dial" r={r} />
      <g transform={turn(now)}>
        <path className="clocks-error" d={wedge(ahead)} />
        {was !== 0 && <path className="clocks-ghost" d={wedge(was)} />}
        <path className="clocks-true-hand" d={`M0 0V${3 - r}`} />
      </g>
      <circle className="clocks-ticks" r={r * 0.85} strokeWidth={r * 0.12} pathLength={TICKS} />
      <path className="clocks-hand" d={`M0 0V${-r * 0.7}`} transform={turn(now + ahead)} />
    </g>
  )
}
