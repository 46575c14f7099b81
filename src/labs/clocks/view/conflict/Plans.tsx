import { type ScaleLinear, scaleLinear } from 'd3'
import { m } from 'framer-motion'
import { capitalize, type Micros, MS, SECOND } from '../../../../kit/index.ts'
import {
  Appear,
  clamp,
  hueColor,
  Label,
  Mark,
  Marks,
  memoByValue,
  Presence,
  Stroke,
  useShows,
} from '../../../../ui/index.ts'

import type { ClocksConfig } from '../../protocol/config.ts'
import type { Dial, EventView } from '../../view-model/view-types.ts'
import { dishSeal } from '../figures/Dish.tsx'
import { Letter, letterHeight } from '../figures/Letter.tsx'
import type { Street } from './look.ts'
import { errorText, isOff, stampOf, timeOfDay } from '../../view-model/times.ts'
import { eventText, idOf } from '../../view-model/order.ts'
import { selectEvent } from '../selection.ts'
import { hueOf } from '../../view-model/words.ts'
import { Bound, Now, type Reading } from './Bound.tsx'
import { Beads, Bridge, type Step } from './Bridge.tsx'
import { HadRead } from './HadRead.tsx'
import type { ShownPlan } from './shown-plans.ts'
import { type EndedWait, EndedWaits, type Wait, WaitBar } from './WaitBar.tsx'
import { Words } from '../figures/Labels.tsx'

interface PlansProps {
  plans: readonly ShownPlan[]
  /** Under a Lamport clock, every step that was counted. */
  steps: readonly Step[]
  dial: Dial
  clock: ClocksConfig['stamp']
  street: Street
  size: number
  label: string
  wait: Wait | null
  waits: readonly EndedWait[]
  reading: Reading | null
  /** The true time, if it is marked on the bridge. */
  now: Micros | null
  /** Whether conflicting plans are kept as siblings. */
  keepsAll: boolean
  /** Whether stamps include the error bound, so that a thread leans even under a right clock. */
  isBounded: boolean
}

/** Plans hang on a line in the order in which they were written. A thread ties each to its timestamp on the bridge. */
export const Plans = memoByValue(function Plans(props: PlansProps) {
  const { plans, steps, dial, clock, street, size, label, wait, reading, now, keepsAll, isBounded } = props
  const { middle, look } = street
  const layout = layOut(props)
  const { hung, x, line, ruler } = layout
  const showsWinner = useShows('wins', true)
  const hasCounter = useShows('counter', false) && !look.hasRemarks
  const rope = `M${-look.rope.overhang} ${line(0) - 3}Q${middle.width / 2} ${2 * line(middle.width / 2) - line(0)} ${middle.width + look.rope.overhang} ${line(0) - 3}`
  const title = look.titles[clock === 'lamport' ? 'counts' : showsWinner && !keepsAll ? 'times' : 'plain']
  const held = hung.find(({ event }) => idOf(event) === wait?.plan)
  return (
    <g transform={`translate(${middle.x} ${middle.y})`}>
      <g role="img" aria-label={label}>
        <Stroke d={rope} color="var(--scene-wood-shade)" width={3} />
        <Words text={look.titles.rope} x={middle.width / 2} y={look.rope.y - 16} />
        <Bridge
          {...{ look, y: ruler, width: middle.width, height: middle.height - ruler }}
          title={reading || props.waits.length > 0 || hasCounter ? '' : title}
          ticks={ticksOf(props, x)}
        />
        <Beads
          {...{ x, look }}
          between={plans.slice(-2).map(({ event }) => event.lamport)}
          y={ruler}
          steps={steps.filter(({ lamport }) => x(lamport) > 20 && x(lamport) < middle.width - 20)}
        />
        {wait && held && <WaitBar {...{ wait, x, dial, look }} from={held.to} />}
        <EndedWaits {...{ x, dial, look }} waits={props.waits} />
        {reading && <Bound {...{ reading, x, dial, size, look }} y={ruler} />}
        {now !== null && <Now at={now} {...{ x, size }} y={ruler} fliesRight={hung.every(({ to }) => to.x < x(now))} />}
        {hung.map((plan) => (
          <Thread key={idOf(plan.event)} {...props} {...plan} />
        ))}
        {clock === 'wall' && !isBounded && wait === null && <Knowledge {...props} hung={hung} y={ruler - size * 2.4} />}
      </g>
      <Marks label="Plans" ids={hung.map(({ event }) => idOf(event))}>
        <Presence>
          {hung.map((plan) => (
            <Appear key={idOf(plan.event)} {...plan.peg}>
              <Hanging {...props} {...layout} {...plan} />
            </Appear>
          ))}
        </Presence>
      </Marks>
    </g>
  )
})

function ticksOf({ clock, dial, street: { look, middle } }: PlansProps, x: ScaleLinear<number, number>) {
  const textOf = (tick: number) =>
    clock === 'lamport' ? String(tick) : timeOfDay(tick, dial).slice(dial.isSlow ? look.scale.firstDigit : 6, 10)
  return x
    .ticks(clock === 'lamport' ? look.scale.counts : 5)
    .filter((tick) => (clock === 'lamport' ? tick > 0 : x(tick) > 30 && x(tick) < middle.width - 30))
    .map((tick) => ({ x: x(tick), text: textOf(tick) }))
}

/** Between the two latest plans of different friends, if both threads hang straight. */
function Knowledge({ hung, dial, size, y }: Pick<PlansProps, 'dial' | 'size'> & { hung: Hung; y: number }) {
  const [a, b] = hung.slice(-2)
  if (a === undefined || b === undefined || a.event.friend === b.event.friend) return null
  if ([a, b].some(({ event }) => isOff(event.wall - event.trueAt, dial))) return null
  const from = Math.max(a.from.x, a.to.x)
  const to = Math.min(b.from.x, b.to.x)
  return <HadRead older={a.event} newer={b.event} {...{ from, to, y, size }} />
}

type Hung = ReturnType<typeof layOut>['hung']

function layOut({ plans, clock, dial, size, isBounded, street: { middle, look } }: PlansProps) {
  const stampAt = ({ wall, lamport, hybrid }: EventView) =>
    clock === 'wall' ? wall : clock === 'lamport' ? lamport : hybrid.l
  const events = plans.map(({ event }) => event)
  const times = events.flatMap((event) => [event.trueAt, ...(clock === 'lamport' ? [] : [stampAt(event)])])
  const range = [look.scale.margin, middle.width - look.scale.margin]
  // A shorter scale lets two close plans hang over their true times.
  const isCrowded = dial.isSlow && events.length === 2 && Math.max(...times) - Math.min(...times) < 8 * SECOND
  const ends = endsOf(isBounded ? [0, ...times] : times, dial.isSlow ? 10 * SECOND : 200 * MS, isCrowded ? 2 : 5)
  const counts = endsOf(events.map(stampAt), 1, 15).map((end) => end - 0.5)
  const x = scaleLinear(clock === 'lamport' ? counts : ends, range)
  const font = Math.max(look.letter.font, size)
  const width = look.letter.width ?? Math.min(font * 7.6, middle.width / 5 - 10)
  const line = (at: number) => look.rope.y + look.rope.sag * (1 - (2 * (at / middle.width) - 1) ** 2)
  const ruler = look.scale.y
  const pitch = width + 4
  const edge = width / 2 + look.letter.margin
  let last = edge - pitch
  const hung = plans.map((plan, i) => {
    const wanted = x(clock === 'lamport' ? plan.event.lamport : plan.event.trueAt)
    last = clamp(wanted, last + pitch, middle.width - edge - pitch * (plans.length - 1 - i))
    const peg = { x: last, y: line(last) }
    const from = { x: last, y: peg.y + letterHeight(font, true) + font * look.letter.tail }
    const wins = plan.fate === 'kept' && events.every((event) => stampAt(event) <= stampAt(plan.event))
    return { ...plan, wins, peg, from, to: { x: x(stampAt(plan.event)), y: ruler } }
  })
  return { hung, x, width, font, line, ruler }
}

/** A scale keeps its ends for as long as it can, so that a plan stays in its place. */
function endsOf(places: readonly number[], unit: number, least: number): number[] {
  const last = Math.max(least, Math.floor(Math.max(...places) / unit) + 1)
  return [Math.min(last - least, Math.floor(Math.min(...places) / unit)) * unit, last * unit]
}

type PlanProps = PlansProps & Hung[number]

/** It leans by the error of the writer's clock. */
function Thread({ event, fate, from, to, street: { look }, size, dial, clock, isBounded }: PlanProps) {
  const color = hueColor(hueOf(event.friend))
  const skew = event.wall - event.trueAt
  const isLeaning =
    clock === 'wall' && look.hasRemarks && !isBounded && isOff(skew, dial) && Math.abs(to.x - from.x) > 200
  const error = { text: errorText(skew, dial), x: from.x + (to.x - from.x) * 0.24, y: to.y - 22 }

  return (
    <g opacity={fate === 'replaced' ? 0.5 : 1}>
      {isLeaning && (
        <>
          <Stroke d={`M${from.x} ${from.y}V${to.y}`} color={color} width={2.5} dash="0 8" />
          <Stroke d={`M${from.x} ${to.y}H${to.x}`} color="#f5b921" width={10} />
          <Label {...error} weight={700} className="tabular" size={size + 3} color="var(--fault)" />
        </>
      )}
      <m.path
        fill="none"
        strokeLinejoin="round"
        initial={{ d: `M${from.x} ${from.y - 40}V${from.y}L${from.x} ${from.y}` }}
        animate={{ d: `M${from.x} ${from.y - 40}V${from.y}L${to.x} ${to.y}` }}
        stroke={color}
        strokeWidth={look.thread.width}
      />
      <m.g initial={{ x: from.x, y: from.y }} animate={{ x: to.x, y: to.y }}>
        <circle fill="var(--paper)" r={look.thread.rim} />
        <circle r={look.thread.knot} fill={color} />
      </m.g>
    </g>
  )
}

const RIBBON = 'M-2.6-.6H2.6l-.4.6.4.6H-2.6l.4-.6z'

/** A letter below its peg, with a ribbon if it wins or is lost. A lost one hangs askew. */
function Hanging({
  event,
  fate,
  wins,
  width,
  font,
  clock,
  dial,
  keepsAll,
}: PlanProps & { width: number; font: number }) {
  const isWinner = useShows('wins') && wins
  const ribbon = fate === 'lost' ? 'Lost' : keepsAll ? fate === 'kept' && 'Kept' : isWinner && 'Wins'
  const id = idOf(event)
  const text = event.values.join().slice(0, 10)
  const stamp = stampOf(event, clock, dial)
  const seal = width > 100 && dishSeal(text, font)
  const height = letterHeight(font, true) + (seal ? font * 0.9 : 0)
  return (
    <Mark id={id} label={`${eventText(event)}, ${fate}`} className="clocks-event" onPress={() => selectEvent(id)}>
      <g transform={fate === 'lost' ? 'rotate(-7)' : undefined}>
        <rect className="clocks-hit" x={-width / 2 - 5} width={width + 10} height={height + 12} rx={10} />
        <Letter
          {...{ seal, width }}
          text={seal && width >= font * 6.6 ? `${capitalize(event.friend)}’s ${text}` : text}
          y={height / 2 + 6}
          note={clock === 'lamport' ? `time ${stamp}` : stamp.slice(stamp.length > (dial.isSlow ? 11 : 8) ? 6 : 0)}
          color={hueColor(hueOf(event.friend))}
          isPale={fate === 'replaced'}
          size={font}
        />
        {ribbon && (
          <g transform={`translate(0 ${height + font * 0.62})`}>
            <path d={RIBBON} transform={`scale(${font})`} fill={fate === 'lost' ? 'var(--warn)' : 'var(--ink)'} />
            <Words text={ribbon} color={'var(--panel)'} />
          </g>
        )}
      </g>
      <rect fill="var(--scene-wood)" x={-font * 0.2} y={-font * 0.65} width={font * 0.4} height={font * 1.1} rx={3} />
    </Mark>
  )
}
