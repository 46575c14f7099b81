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
import { isOff, stampOf, timeOfDay } from '../figures/times.ts'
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
  const unit = clock === 'lamport' ? 1 : dial.isSlow ? 10 * SECOND : 100 * MS
  const ends = [(Math.ceil(Math.min(...places) / unit) - 1) * unit, (Math.floor(Math.max(...places) / unit) + 1) * unit]
  const half = Math.min(middle.width / 2 - (narrow ? 8 : 24), 290)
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
        ticks={x.ticks(clock === 'lamport' ? 5 : 10).map(x)}
        narrow={narrow}
        labelSide={clock === 'lamport' ? 0 : top?.event.friend === 'alice' ? -1 : 1}
      />
      {clock === 'lamport' &&
        !narrow &&
        (ends[1] ?? 0) - (ends[0] ?? 0) < 8 &&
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
        {plans.map(({ event, fate }, i) => (
          <Appear key={idOf(event)} x={x(placeOf(event))} y={0}>
            <Flag
              {...{ fate, narrow }}
              way={(event.friend === 'alice') !== (i === 0 && plans[1]?.event.friend === event.friend) ? 1 : -1}
              shift={
                clamp(x(placeOf(event)), (narrow ? 76 : 104) - half, half - (narrow ? 76 : 104)) - x(placeOf(event))
              }
              friend={event.friend}
              when={plans.length < 2 ? '' : i === 0 ? ', first' : ', later'}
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

/** `labelSide` is −1 for above the scale, 1 for below it, and 0 for no label. */
function Scale({
  half,
  ticks,
  narrow,
  labelSide,
}: {
  half: number
  ticks: number[]
  narrow: boolean
  labelSide: number
}) {
  return (
    <>
      <path className="clocks-line" d={`M${-half} 0H${half}`} stroke="var(--line)" strokeWidth={narrow ? 10 : 16} />
      {ticks.map((tick) => (
        <circle key={tick} cx={tick} r={2.5} fill="var(--line-strong)" />
      ))}
      {!narrow && labelSide !== 0 && (
        <text className="clocks-label end" x={half + 6} y={labelSide * 28} dy="0.34em">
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

function Step({ event, x }: { event: EventView; x: number }) {
  const color = hueColor(hueOf(event.friend))
  return (
    <g transform={`translate(${x} 0)`}>
      <circle r={18} fill="var(--panel)" stroke={color} strokeWidth={2.5} />
      <text className="clocks-figure mid" dy="0.36em" style={{ fontSize: 19, fill: color }}>
        {event.lamport}
      </text>
      <text
        className="clocks-label mid"
        x={event.kind === 'told' ? -30 : 30}
        y={event.kind === 'told' ? 44 : -32}
        style={{ fill: color }}
      >
        {capitalize(event.friend)} {event.kind === 'told' ? 'sends it' : 'reads it'}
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
  if (Math.abs(to - from) < 40) return null
  return (
    <>
      <Arrow
        from={{ x: from, y: 0 }}
        to={{ x: to, y: 0 }}
        color="#e9a908"
        gap={narrow ? 13 : 20}
        width={narrow ? 4 : 7}
      />
      <circle
        cx={from}
        r={narrow ? 6 : 10}
        fill="var(--panel)"
        stroke={hueColor(hueOf(event.friend))}
        strokeWidth={3}
      />
      {isAlone && to - from > (narrow ? 140 : 230) && (
        <text
          className="clocks-label"
          x={from - 14}
          y={way * (narrow ? 18 : 28)}
          dy="0.34em"
          style={{ fill: 'var(--warn)', fontWeight: 600 }}
        >
          really made at {timeOfDay(event.trueAt, dial)}
        </text>
      )}
    </>
  )
}

interface FlagProps {
  /** −1 above the scale, 1 below it. */
  way: number
  /** Keeps the card within the scale's length. */
  shift: number
  narrow: boolean
  friend: string
  when: string
  day: string
  stamp: string
  fate: ShownPlan['fate']
}

const Flag = memoByValue(function Flag({ way, shift, narrow, friend, when, day, stamp, fate }: FlagProps) {
  const color = fate === 'lost' ? 'var(--bad)' : hueColor(fate === 'kept' ? hueOf(friend) : null)
  const [width, height, pole] = narrow ? [150, 70, 30] : [200, 118, 54]
  const box = { x: -width / 2, y: -height / 2, width, height, rx: narrow ? 12 : 18 }
  return (
    <>
      <path d={`M0 0V${way * pole}`} stroke={color} strokeWidth={3} />
      <circle r={narrow ? 7 : 12} fill={color} />
      <g transform={`translate(${shift} ${way * (pole + height / 2)})`}>
        <Card {...box} />
        <rect {...box} fill="none" stroke={color} strokeWidth={2.5} />
        <text className="clocks-label mid" y={-height * 0.25}>
          {capitalize(friend)}
          {when}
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
