import { range } from 'd3'
import { clamp, hueColor, Label, memoByValue, Stroke } from '../../../../ui/index.ts'
import { partitionName } from '../../view-model/names.ts'
import type { Belt } from './group-layout.ts'
import { BEHIND } from './shares.ts'

const ROLLERS = 'rgb(255 255 255 / 35%)'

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
      <Stroke d={arrows.join('')} color={ROLLERS} width={thick / 9} />
      <Stroke d={`M${to - thick / 2} ${y + thick / 2}h0`} color={ROLLERS} width={thick * 0.45} />
    </>
  )
})

const INSIDE = { size: 16, weight: 680, color: 'var(--kafka-belt-ink)' }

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
      {!isSmall && <rect fill="#465166" x={width - 8} y={-rise} width={18} height={rise + 4} rx={5} />}
      <rect className="kafka-hatch" x={edge} y={-rise} width={width - edge} height={rise + thick} />
      <g className="kafka-sign">
        <rect x={edge} y={middle - font * 0.9} width={width - 2 * edge} height={font * 1.8} rx={7} />
        <Label text={isSmall ? id : partitionName(id)} x={width / 2} y={middle} size={font} weight={700} />
      </g>
      {inside > 0 && !isSmall && size > 40 && (
        <Label text={`+${inside} inside`} x={width / 2} y={middle + font * 0.9 + 13} {...INSIDE} />
      )}
    </g>
  )
})

const LONG_QUEUE = { color: '#ffd873', weight: 700, data: { 'data-long': true } }

/** On the front of a belt: the number of waiting records. */
export const Front = memoByValue(function Front(props: { belt: Belt; waiting: number; isPaused: boolean }) {
  const { belt, waiting, isPaused } = props
  const text = `${isPaused ? 'paused, ' : ''}${waiting} waiting`
  const place = { x: belt.to - belt.thick * 1.2, y: belt.y + belt.thick / 2, size: Math.max(14, belt.thick * 0.64) }
  const look = waiting >= BEHIND / 2 ? LONG_QUEUE : { color: '#fffaf0', weight: 600 }
  return <Label className="kafka-lag" text={text} anchor="end" {...place} {...look} />
})
