import { memo } from 'react'
import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { add, between, type Point, unit } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { EventView } from '../../view-model/view-types.ts'
import { Arrow, type Placed, pointOf, segment } from '../diagram/Lanes.tsx'
import type { Sheet } from '../diagram/sheet.ts'
import { Letter } from '../figures/Letter.tsx'
import { idOf } from '../order.ts'
import { selectEvent } from '../selection.ts'
import { describeEvent, type Subject } from '../subject.ts'
import { hueOf, shortPlan } from '../words.ts'
import { Count, countWidth } from './Count.tsx'

interface Props {
  placed: Placed
  subject: Subject
  /** The size of labels. */
  size: number
}

/** Each friend's lane: a broad arrow of time. */
export const Bands = memo(function Bands({ sheet }: { sheet: Sheet }) {
  const { friends, length, radius, pitch, narrow, at } = sheet
  const half = (radius * 1.4) / pitch
  const tip = radius * 1.2
  return friends.map((id, lane) => {
    const corners = [at(8, lane - half), at(length - tip, lane - half), at(length - 8, lane)]
    const points = [...corners, at(length - tip, lane + half), at(8, lane + half)]
    const color = hueSoft(hueOf(id))
    return (
      <g key={id}>
        <polygon
          points={points.map(({ x, y }) => `${x},${y}`).join(' ')}
          strokeWidth={narrow ? 8 : 14}
          strokeLinejoin="round"
          style={{ fill: color, stroke: color }}
        />
        {!narrow && (
          <text className="clocks-label end" {...at(length - 30, lane)} dy="0.34em">
            time
          </text>
        )}
      </g>
    )
  })
})

/** A thread through each friend's steps. */
export function Threads({ placed: { sheet, events, along } }: { placed: Placed }) {
  return sheet.friends.map((id, lane) => {
    const last = events.findLast(({ friend }) => friend === id)
    const d = segment(sheet.at(20, lane), sheet.at(Math.max(20, last === undefined ? 0 : along(last)), lane))
    return (
      <path
        key={id}
        className="clocks-line"
        d={d}
        stroke={hueColor(hueOf(id))}
        strokeWidth={sheet.narrow ? 3 : 5}
        opacity={0.4}
      />
    )
  })
}

/** A letter with the plan and the timestamp that it carries. */
export function Post(props: {
  sent: EventView
  at: Point
  sheet: Sheet
  subject: Subject
  size: number
  isBrief?: boolean
}) {
  const { sent, at, sheet, subject, size, isBrief = sheet.narrow } = props
  const count = { event: sent, clock: subject.clock, friends: sheet.friends, r: size * 0.92 }
  const plans =
    sent.values.length > 1 ? sent.values.map(shortPlan).join(' ') : (sent.values[0]?.slice(0, 10) ?? 'no plan')
  return (
    <Letter
      {...at}
      text={isBrief ? '' : plans}
      color={hueColor(hueOf(sent.friend))}
      size={sheet.narrow ? 11 : size + 2}
      {...(!sheet.narrow && { stamp: { width: countWidth(count), mark: <Count {...count} /> } })}
    />
  )
}

/** An arrow for each letter that has arrived. The latest one still shows what it carried. */
export const Delivered = memo(function Delivered({ placed, subject, size }: Props) {
  const { sheet, events, along } = placed
  const heard = events.filter((event) => event.kind === 'heard' && along(event) > 0)
  return heard.map((event) => {
    const sent = events.find((one) => event.other !== null && idOf(one) === idOf(event.other))
    if (sent === undefined) return null
    const [from, to] = [pointOf(placed, sent), pointOf(placed, event)]
    const end = add(to, unit(to, from), sheet.radius - (sheet.narrow ? 8 : 11))
    return (
      <g key={idOf(event)}>
        <Arrow
          from={add(from, unit(from, to), sheet.radius / 2)}
          to={end}
          color={hueColor(hueOf(sent.friend))}
          gap={sheet.narrow ? 11 : 20}
          width={sheet.narrow ? 2.5 : 4}
        />
        {event === heard.at(-1) && <Post {...{ sent, sheet, subject, size }} at={between(from, to, 0.48)} />}
      </g>
    )
  })
})

/** Marks the missing link between two concurrent events, while nothing has happened after them. */
export function Gap({ placed, subject: { first, second, relations }, size }: Props) {
  const { events, sheet } = placed
  const isLast = (event: EventView) => event === events.findLast(({ friend }) => friend === event.friend)
  if (!first || !second || relations.get(idOf(second)) !== 'neither' || !isLast(first) || !isLast(second)) return null
  const [a, b] = [pointOf(placed, first), pointOf(placed, second)]
  const { x, y } = between(a, b, 0.5)
  const r = sheet.narrow ? 10 : 19
  return (
    <>
      <path className="clocks-line" d={segment(a, b)} stroke="var(--dim)" strokeWidth={3} strokeDasharray="1 9" />
      <g transform={`translate(${x} ${y})`}>
        <circle r={r} fill="var(--bg)" stroke="var(--dim)" strokeWidth={2.5} />
        <path
          className="clocks-line"
          d={`M${-r * 0.7} ${-r * 0.7}L${r * 0.7} ${r * 0.7}`}
          stroke="var(--dim)"
          strokeWidth={2.5}
        />
        {!sheet.narrow &&
          ['no letter', 'between them'].map((line, i) => (
            <text key={line} className="clocks-label clocks-strong" x={r + 18} y={size * (i * 1.25 - 0.25)}>
              {line}
            </text>
          ))}
      </g>
    </>
  )
}

/** Every event is a step with its timestamp. A decision has a speech bubble. */
export const Steps = memo(function Steps({ placed, subject, size }: Props) {
  const { sheet, events, along } = placed
  const { friends, radius: r } = sheet
  const shown = events.filter((event) => along(event) >= r)
  return (
    <Marks label="Events" ids={shown.map(idOf)}>
      <Presence>
        {shown.map((event) => {
          const id = idOf(event)
          const isCompared =
            (subject.second !== undefined || subject.isShaded) && (event === subject.first || event === subject.second)
          const count = { event, clock: subject.clock, friends, r }
          const half = countWidth(count) / 2
          const ring = (by: number) => ({
            x: -half - by,
            y: -r - by,
            width: 2 * (half + by),
            height: 2 * (r + by),
            rx: r + by,
          })
          return (
            <Appear key={id} {...pointOf(placed, event)}>
              <Mark
                id={id}
                label={describeEvent(event, subject, friends)}
                selected={event === subject.first || event === subject.second}
                className="clocks-event"
                data={{ 'data-kind': event.kind, 'data-order': subject.relations.get(id), 'data-event': id }}
                onPress={() => selectEvent(id)}
              >
                <rect className="clocks-hit" {...ring(r * 0.4)} />
                {isCompared && (
                  <rect
                    {...ring(r * 0.24)}
                    fill="var(--panel)"
                    stroke={hueColor(hueOf(event.friend))}
                    strokeWidth={2}
                  />
                )}
                <Count {...count} />
              </Mark>
              <Deed
                event={event}
                sheet={sheet}
                size={size}
                half={half}
                isFaint={!isCompared && subject.second !== undefined}
              />
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
})

/** What the friend did, on the outer side of the lane. */
function Deed(props: { event: EventView; sheet: Sheet; size: number; half: number; isFaint: boolean }) {
  const { event, sheet, size, half, isFaint } = props
  const { narrow, radius } = sheet
  const way = event.friend === sheet.friends[0] ? -1 : 1
  const to = narrow ? { x: way * (half + 7), y: 0 } : { x: 0, y: way * (radius + 14) }
  if (event.kind === 'decided') {
    const side = narrow ? (way < 0 ? 'left' : 'right') : way < 0 ? 'above' : 'below'
    const plan = event.values.join()
    const title = `${narrow ? shortPlan(plan) : plan.slice(0, 10)}?`
    return (
      <Bubble {...{ to, title }} side={side} size={narrow ? size : 22} hue={isFaint ? null : hueOf(event.friend)} />
    )
  }
  const text =
    event.kind === 'told'
      ? narrow
        ? 'sends'
        : 'sends it'
      : event.holds.length > 1
        ? `keeps ${event.holds.length} plans`
        : narrow
          ? 'reads'
          : 'reads it'
  return (
    <text
      className="clocks-label"
      x={to.x * 1.3}
      y={to.y * 1.6}
      dy="0.34em"
      textAnchor={narrow ? (way < 0 ? 'end' : 'start') : 'middle'}
    >
      {text}
    </text>
  )
}
