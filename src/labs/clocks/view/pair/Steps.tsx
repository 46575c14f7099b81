import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { add, between, type Point, unit } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { EventView } from '../../view-model/view-types.ts'
import { Arrow, type Placed, pointOf } from '../diagram/Lanes.tsx'
import type { Sheet } from '../diagram/sheet.ts'
import { Calendar } from '../figures/Calendar.tsx'
import { Letter } from '../figures/Letter.tsx'
import { idOf, orderBy } from '../order.ts'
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

/** A letter with the plan and the timestamp that it carries. */
export function Post(props: { sent: EventView; at: Point; sheet: Sheet; subject: Subject; size: number }) {
  const { sent, at, sheet, subject, size } = props
  const isBrief = subject.second !== undefined
  const count = { event: sent, clock: subject.clock, friends: sheet.friends, r: size * 0.92 }
  const plans =
    sent.values.length > 1 ? sent.values.map(shortPlan).join(' ') : (sent.values[0]?.slice(0, 10) ?? 'no plan')
  return (
    <Letter
      {...at}
      text={sheet.narrow || isBrief ? '' : `${plans}${subject.clock === 'lamport' ? ', sent at step' : ''}`}
      color={hueColor(hueOf(sent.friend))}
      size={sheet.narrow ? 11 : size + 2}
      {...(!sheet.narrow && { stamp: { width: countWidth(count), mark: <Count {...count} /> } })}
    />
  )
}

/** Highlights the steps and letters that lead from one compared event to the other. */
export const Trail = memo(function Trail({ placed, subject: { first, second } }: Omit<Props, 'size'>) {
  if (first === undefined || second === undefined) return null
  const [from, to] = orderBy('vector', first, second) === 'before' ? [first, second] : [second, first]
  const leads = (a: EventView, b: EventView) => a === b || orderBy('vector', a, b) === 'before'
  const trail: EventView[] = []
  for (const event of placed.events) if (leads(trail.at(-1) ?? from, event) && leads(event, to)) trail.push(event)
  const points = trail.map((event) => pointOf(placed, event)).map(({ x, y }) => `${x},${y}`)
  return (
    <polyline
      className="clocks-line"
      points={points.join(' ')}
      stroke="#f5b921"
      opacity={0.6}
      strokeWidth={placed.sheet.radius * 0.8}
    />
  )
})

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

/** Every event is a step with its timestamp. A decision has a calendar's page. */
export const Steps = memo(function Steps({ placed, subject, size }: Props) {
  const rule = ruleOf(placed, subject.clock)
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
                {...{ event, sheet, half, size }}
                rule={rule?.event === event ? rule.text : null}
                isFaint={isDropped(event, shown)}
              />
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
})

/** Whether its own friend has since given this plan up. */
const isDropped = ({ friend, number, values }: EventView, events: readonly EventView[]): boolean =>
  events.some((one) => one.friend === friend && one.number > number && !one.holds.includes(values.join()))

/** What the friend did, on the outer side of the lane. */
function Deed(props: {
  event: EventView
  sheet: Sheet
  half: number
  size: number
  rule: string | null
  isFaint: boolean
}) {
  const { event, sheet, half, size, rule, isFaint } = props
  const { narrow, radius } = sheet
  const way = event.friend === sheet.friends[0] ? -1 : 1
  if (event.kind === 'decided') {
    const page = { day: event.values.join().slice(0, 10), color: hueColor(isFaint ? null : hueOf(event.friend)) }
    if (narrow) return <Calendar {...page} x={way * (half + 60)} y={-23} width={100} height={46} />
    return (
      <>
        <path d={`M0 ${way * (radius + 6)}v${way * 20}`} stroke={page.color} strokeWidth={2.5} />
        <Calendar {...page} y={way * 94 - 40} width={140} height={80} />
      </>
    )
  }
  if (rule !== null)
    return (
      <Bubble
        to={{ x: 0, y: way * (radius + 6) }}
        side={way < 0 ? 'above' : 'below'}
        tail={22}
        shift={-size * 4}
        text={rule}
        size={size}
        hue={hueOf(event.friend)}
      />
    )
  const text = event.kind === 'told' ? 'sends' : event.holds.length > 1 ? `keeps ${event.holds.length} plans` : 'reads'
  const at = narrow ? { x: way * (half + 12), y: 0 } : { x: 0, y: way * (radius + 36) }
  return (
    <text className="clocks-label" {...at} dy="0.34em" textAnchor={narrow ? (way < 0 ? 'end' : 'start') : 'middle'}>
      {text}
      {!narrow && !text.startsWith('keeps') && ' it'}
    </text>
  )
}

/** How the reader of the latest letter got its timestamp, if there is room beside the lane. */
function ruleOf({ sheet, events, along }: Placed, clock: Subject['clock']) {
  const heard = events.findLast(({ kind }) => kind === 'heard')
  const sent = events.find((one) => heard?.other && idOf(one) === idOf(heard.other))
  if (sheet.narrow || heard === undefined || sent === undefined || (clock !== 'lamport' && clock !== 'vector'))
    return null
  const before = events.findLast(({ friend, number }) => friend === heard.friend && number < heard.number)
  if (along(heard) - (before === undefined ? 0 : along(before)) < 480) return null
  if (clock === 'lamport' && heard !== events.at(-1)) return null
  const own = before?.lamport ?? 0
  if (clock === 'lamport' && heard.lamport !== Math.max(own, sent.lamport) + 1) return null
  const text =
    clock === 'vector'
      ? `I copy ${capitalize(sent.friend)}’s ${sent.vector[sent.friend] ?? 0} from the letter,\nand add 1 to my own count.`
      : `I read it. I take the higher of my ${own}\nand the letter’s ${sent.lamport}, and add 1.`
  return { event: heard, text }
}
