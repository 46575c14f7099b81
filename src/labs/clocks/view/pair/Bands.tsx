import { memo, useId } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { type Placed, segment } from '../diagram/Lanes.tsx'
import type { Sheet } from '../diagram/sheet.ts'
import type { ClockName } from '../selection.ts'
import { hueOf } from '../words.ts'
import { Count } from './Count.tsx'

const NOTHING = { wall: 0, lamport: 0, vector: {}, hybrid: { l: 0, c: 0 } }

/** Each friend's lane: a band that fades into the future, with a thread from the count of 0 through the steps. */
export const Bands = memo(function Bands({ placed, clock }: { placed: Placed; clock: ClockName }) {
  const { sheet, events, along } = placed
  const { friends, length, radius: r, narrow, at } = sheet
  const fade = useId()
  const hasStart = !narrow && (clock === 'lamport' || clock === 'vector') && events.every((event) => along(event) > 110)
  return friends.map((id, lane) => {
    const color = hueColor(hueOf(id))
    const [start, end] = [at(narrow ? 22 : 8, lane), at(length - r * 1.5, lane)]
    const last = events.findLast(({ friend }) => friend === id)
    return (
      <g key={id}>
        <linearGradient
          id={`${fade}${id}`}
          gradientUnits="userSpaceOnUse"
          x1={start.x}
          y1={start.y}
          x2={end.x}
          y2={end.y}
        >
          <stop offset={0.6} stopColor={color} stopOpacity={0.16} />
          <stop offset={1} stopColor={color} stopOpacity={0.05} />
        </linearGradient>
        <path
          className="clocks-line"
          d={segment(narrow ? start : at(-8, lane), end)}
          stroke={`url(#${fade}${id})`}
          strokeWidth={r * 2.9}
        />
        <path
          className="clocks-line"
          d={segment(start, last === undefined ? start : at(Math.max(22, along(last)), lane))}
          stroke={color}
          strokeWidth={narrow ? 3 : 5}
          opacity={0.45}
        />
        {!narrow && (
          <text className="clocks-label end" {...at(length - 18, lane)} dy="0.34em">
            time →
          </text>
        )}
        {hasStart && <Start {...{ sheet, clock, id, lane }} />}
      </g>
    )
  })
})

/** The count before the first step, and whose numbers it holds. */
function Start({ sheet, clock, id, lane }: { sheet: Sheet; clock: ClockName; id: string; lane: number }) {
  const { friends, radius: r } = sheet
  const { x, y } = sheet.at(8, lane)
  const isVector = clock === 'vector'
  return (
    <g transform={`translate(${x} ${y})`}>
      <Count event={{ ...NOTHING, friend: id }} {...{ clock, friends, r }} isStart />
      {(isVector ? friends : [id]).map((owner, i) => (
        <text
          key={owner}
          className="clocks-label clocks-strong"
          x={isVector ? 12 * i - 6 : 0}
          y={lane === 0 ? -56 : 68}
          textAnchor={isVector ? (i === 0 ? 'end' : 'start') : 'middle'}
          style={{ fill: hueColor(hueOf(owner)) }}
        >
          {isVector ? capitalize(owner) : 'counter'}
        </text>
      ))}
    </g>
  )
}
