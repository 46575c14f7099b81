import { range } from 'd3'
import { clamp, hueColor, memoByValue } from '../../../../ui/index.ts'
import { partitionName } from '../../view-model/names.ts'
import type { Belt } from './group-layout.ts'
import { BEHIND } from './shares.ts'

/** A belt has the colour of its reader. */
export const Conveyor = memoByValue(function Conveyor({ belt, hue }: { belt: Belt; hue: number | null }) {
  const { from, to, y, thick } = belt
  const arrows = range(from + thick * 1.6, to - 200, thick * 1.5).map(
    (x) => `M${x} ${y + thick * 0.3}l${thick / 5} ${thick / 5}l${-thick / 5} ${thick / 5}`,
  )
  return (
    <>
      <path
        className="kafka-conveyor"
        style={{ color: hueColor(hue) }}
        d={`M${from} ${y}H${to - thick / 2}a1 1 0 0 1 0 ${thick}H${from}z`}
      />
      <path className="kafka-rollers" d={arrows.join('')} strokeWidth={thick / 9} />
      <path className="kafka-rollers" d={`M${to - thick / 2} ${y + thick / 2}h0`} strokeWidth={thick * 0.45} />
    </>
  )
})

/** The part of the tower that a belt comes out of, with its name and the number of records that have no room outside. */
export const Hatch = memoByValue(function Hatch(props: { id: string; belt: Belt; width: number; inside: number }) {
  const { id, belt, width, inside } = props
  const { from, y, size, thick } = belt
  const isSmall = width < 90
  const rise = size * 1.16
  const font = clamp(Math.min(width / 7.6, rise * 0.45), 14, 21)
  const middle = (thick - rise) / 2
  const edge = isSmall ? 3 : width * 0.08
  return (
    <g transform={`translate(${from - width} ${y})`}>
      {!isSmall && <rect className="kafka-belt" x={width - 8} y={-rise} width={18} height={rise + 4} rx={5} />}
      <rect className="kafka-hatch" x={edge} y={-rise} width={width - edge} height={rise + thick} />
      <g className="kafka-sign">
        <rect x={edge} y={middle - font * 0.9} width={width - 2 * edge} height={font * 1.8} rx={7} />
        <text className="name mid" x={width / 2} y={middle + font * 0.35} style={{ fontSize: font }}>
          {isSmall ? id : partitionName(id)}
        </text>
      </g>
      {inside > 0 && !isSmall && size > 40 && (
        <text className="kafka-inside mid" x={width / 2} y={middle + font * 0.9 + 19} style={{ fontSize: 16 }}>
          {`+${inside} inside`}
        </text>
      )}
    </g>
  )
})

/** On the front of a belt: the number of waiting records. */
export const Front = memoByValue(function Front(props: { belt: Belt; waiting: number; isPaused: boolean }) {
  const { belt, waiting, isPaused } = props
  const font = Math.max(14, belt.thick * 0.64)
  return (
    <text
      className="kafka-lag end"
      data-paused={isPaused || undefined}
      data-long={waiting >= BEHIND / 2 || undefined}
      x={belt.to - belt.thick * 1.2}
      y={belt.y + belt.thick / 2 + font * 0.35}
      style={{ fontSize: font }}
    >
      {`${isPaused ? 'paused, ' : ''}${waiting} waiting`}
    </text>
  )
})
