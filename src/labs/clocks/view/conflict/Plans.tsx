import { scaleLinear } from 'd3'
import { type Micros, MS, SECOND } from '../../../../base/units.ts'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { ClocksConfig } from '../../protocol/config.ts'
import type { Dial, EventView } from '../../view-model/view-types.ts'
import { Arrow } from '../diagram/Lanes.tsx'
import { Reading } from '../figures/House.tsx'
import type { Street } from '../figures/street.ts'
import { isOff, spanText, stampOf, timeOfDay } from '../figures/times.ts'
import { idOf } from '../order.ts'
import { hueOf } from '../words.ts'
import { type ShownPlan, verdictOn } from './plans.ts'

interface PlansProps {
  plans: readonly ShownPlan[]
  /** The letter that took the older plan to the writer of the newer one: its sending and its reading. */
  link: readonly EventView[]
  dial: Dial
  clock: ClocksConfig['stamp']
  street: Street
}

/** The two latest plans, each pinned to a scale at its timestamp. The one further right wins. */
export function Plans({ plans, link, dial, clock, street: { middle, narrow } }: PlansProps) {
  const verdict = verdictOn(plans, clock, dial)
  const placeOf = ({ wall, lamport, hybrid }: EventView) =>
    clock === 'wall' ? wall : clock === 'lamport' ? lamport : hybrid.l
  const places = plans.flatMap(({ event }) => (clock === 'wall' ? [event.wall, event.trueAt] : [placeOf(event)]))
  const ends = endsOf(places, clock, dial)
  const half = Math.min(middle.width / 2 - (narrow ? 20 : 36), 280)
  const top = plans.toSorted((a, b) => placeOf(b.event) - placeOf(a.event))[0]
  const x = scaleLinear(ends, [-half, half])
  return (
    <g
      role="img"
      aria-label={verdict === null ? 'The latest plans' : `${verdict.title}. ${verdict.why}`}
      transform={`translate(${middle.x + middle.width / 2} ${middle.y + (narrow ? 132 : 200)})`}
    >
      <Scale
        half={half}
        ticks={x.ticks(clock === 'lamport' ? 10 : 4).map((tick) => [x(tick), tickText(tick, clock, dial)])}
        narrow={narrow}
        labelSide={clock === 'lamport' ? 0 : top?.event.friend === 'alice' ? -1 : 1}
      />
      {clock === 'lamport' &&
        !narrow &&
        (ends[1] ?? 0) - (ends[0] ?? 0) <= 12 &&
        link.map((event) => <Step key={idOf(event)} event={event} x={x(event.lamport)} />)}
      {plans.map(
        ({ event }, i) =>
          clock === 'wall' &&
          isOff(event.wall - event.trueAt, dial) && (
            <Skew
              key={idOf(event)}
              {...{ event, dial, x, narrow }}
              way={event.friend === 'alice' ? 1 : -1}
              isAlone={plans[1 - i]?.event.friend !== event.friend}
            />
          ),
      )}
      <Presence>
        {plans.map(({ event, number, fate }, i) => (
          <Appear key={idOf(event)} x={x(placeOf(event))} y={0}>
            <Flag
              {...{ fate, narrow }}
              way={(event.friend === 'alice') !== (i === 0 && plans[1]?.event.friend === event.friend) ? 1 : -1}
              shift={
                clamp(x(placeOf(event)), (narrow ? 76 : 104) - half, half - (narrow ? 76 : 104)) - x(placeOf(event))
              }
              friend={event.friend}
              number={number}
              day={event.values.join().slice(0, 10)}
              stamp={`${clock === 'lamport' ? 'step ' : ''}${stampOf(event, clock, dial)}`}
            />
          </Appear>
        ))}
      </Presence>
      {verdict !== null && <Verdict {...verdict} narrow={narrow} />}
    </g>
  )
}

/** The scale keeps its ends for as long as it can, so that a plan stays in its place. */
function endsOf(places: readonly number[], clock: PlansProps['clock'], { isSlow }: Dial): number[] {
  const [unit, least] = clock === 'lamport' ? [1, 12] : [isSlow ? 10 * SECOND : 200 * MS, 4]
  const last = Math.max(least, Math.floor(Math.max(...places) / unit) + 1)
  return [Math.min(last - least, Math.floor(Math.min(...places) / unit)) * unit, last * unit]
}

function tickText(tick: number, clock: PlansProps['clock'], dial: Dial): string {
  return clock === 'lamport' ? String(tick) : timeOfDay(tick, dial).slice(dial.isSlow ? 5 : 6, 10)
}

/** `labelSide` is −1 for above the scale, 1 for below it, and 0 for no label. A tick has a place and a text. */
function Scale(props: { half: number; ticks: (readonly [number, string])[]; narrow: boolean; labelSide: number }) {
  const { half, ticks, narrow, labelSide } = props
  return (
    <>
      <path
        className="clocks-line"
        d={`M${-half - 6} 0H${half + 6}`}
        stroke="var(--grey-soft)"
        strokeWidth={narrow ? 22 : 36}
      />
      {ticks.map(([x, text]) => (
        <text key={x} className="clocks-label mid" x={x} dy="0.35em">
          {text}
        </text>
      ))}
      {!narrow && labelSide !== 0 && (
        <text className="clocks-label end" x={half + 20} y={labelSide * 38} dy="0.34em">
          higher stamp wins →
        </text>
      )}
    </>
  )
}

const Verdict = ({ why, isBad, narrow }: { why: string; isBad: boolean; narrow: boolean }) => (
  <text
    className="mid"
    y={narrow ? 124 : 214}
    style={{ fontSize: narrow ? 15 : 23, fontWeight: 600, fill: isBad ? 'var(--bad)' : 'var(--ink)' }}
  >
    {why}
  </text>
)

/** Marks a step on the scale. */
function Step({ event, x }: { event: EventView; x: number }) {
  const color = hueColor(hueOf(event.friend))
  return (
    <g transform={`translate(${x} 0)`}>
      <circle r={17} fill="none" stroke={color} strokeWidth={2.5} />
      <text className="clocks-label mid" y={event.kind === 'told' ? 40 : -28} style={{ fill: color }}>
        {event.kind === 'told' ? 'sent' : 'read'}
      </text>
    </g>
  )
}

/** An arrow from when a plan was really made to where its wrong clock puts it. */
function Skew(props: {
  event: EventView
  dial: Dial
  x(time: Micros): number
  way: number
  narrow: boolean
  isAlone: boolean
}) {
  const { event, dial, x, way, narrow, isAlone } = props
  const [from, to] = [x(event.trueAt), x(event.wall)]
  const [y, half, reach] = narrow ? [way * 65, 42, 76] : [way * 113, 62, 100]
  if (!isAlone || to - from < half + reach + 16) return null
  const [left, right] = [from + half + 6, to - reach]
  return (
    <g style={{ fontWeight: 600 }}>
      <path d={`M${from} ${way * 12}V${y}`} stroke="var(--warn)" strokeWidth={2} strokeDasharray="5 5" />
      <rect x={from - half} y={y - half * 0.58} width={2 * half} height={half * 1.16} rx={14} fill="var(--gold-soft)" />
      {['really at', timeOfDay(event.trueAt, dial).slice(dial.isSlow ? 0 : 6)].map((line, i) => (
        <text
          key={line}
          className="clocks-label mid"
          x={from}
          y={y}
          dy={`${i * 1.2 - 0.25}em`}
          style={{ fill: 'var(--warn)' }}
        >
          {line}
        </text>
      ))}
      <Arrow from={{ x: left, y }} to={{ x: right, y }} color="#e9a908" gap={narrow ? 9 : 16} width={narrow ? 3 : 5} />
      {right - left > 64 && (
        <text className="clocks-label mid" x={(left + right) / 2 - 6} y={y - 16} style={{ fill: 'var(--warn)' }}>
          +{spanText(event.wall - event.trueAt, dial)}
        </text>
      )}
    </g>
  )
}

interface FlagProps {
  /** −1 above the scale, 1 below it. */
  way: number
  /** Keeps the card within the scale's length. */
  shift: number
  narrow: boolean
  friend: string
  number: number
  day: string
  stamp: string
  fate: ShownPlan['fate']
}

const Flag = memoByValue(function Flag({ way, shift, narrow, friend, number, day, stamp, fate }: FlagProps) {
  const color = fate === 'lost' ? 'var(--bad)' : hueColor(fate === 'kept' ? hueOf(friend) : null)
  const [width, height, pole] = narrow ? [150, 70, 30] : [200, 118, 54]
  const box = { x: -width / 2, y: -height / 2, width, height, rx: narrow ? 12 : 18 }
  return (
    <>
      <path d={`M0 ${way * 20}V${way * pole}`} stroke={color} strokeWidth={3} />
      <path d={`M0 ${way * 11}l-9 ${way * 15}h18z`} fill={color} />
      <g transform={`translate(${shift} ${way * (pole + height / 2)})`}>
        <Card {...box} />
        <rect {...box} fill="none" stroke={color} strokeWidth={2.5} />
        <text className="clocks-label mid" y={-height * 0.25}>
          Plan {number}, by {capitalize(friend)}
        </text>
        <text
          className="name mid"
          y={height * 0.07}
          style={{
            fontSize: narrow ? 19 : 30,
            fill: color,
            textDecoration: fate === 'lost' ? 'line-through' : undefined,
          }}
        >
          {day}
        </text>
        <Reading y={height * 0.36} size={narrow ? 16 : 23} text={stamp} />
      </g>
    </>
  )
})
