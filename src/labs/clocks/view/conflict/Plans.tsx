import { capitalize } from '../../../../kit/text.ts'
import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { ClocksConfig } from '../../protocol/config.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import { Reading } from '../figures/House.tsx'
import type { Street } from '../figures/street.ts'
import { isOff, stampOf, timeOfDay } from '../figures/times.ts'
import { idOf } from '../order.ts'
import { hueOf } from '../words.ts'
import { isRetrying, type ShownPlan, verdictOn } from './plans.ts'

interface PlansProps {
  plans: readonly ShownPlan[]
  view: ClocksView
  clock: ClocksConfig['stamp']
  street: Street
}

/** The two latest plans, the newer one below, and the verdict of their timestamps. */
export function Plans({ plans, view: { dial }, clock, street: { middle, narrow } }: PlansProps) {
  const verdict = verdictOn(plans, clock, dial)
  const [width, height, step] = narrow ? [middle.width - 8, 76, 84] : [Math.min(500, middle.width - 24), 122, 140]
  const centre = middle.x + middle.width / 2
  const top = middle.y + (narrow ? 46 : 50)
  // A plan that was lost under another clock cannot be explained by this one.
  const shown = isRetrying(plans, clock) ? plans.slice(0, 1) : plans
  return (
    <g role="img" aria-label={verdict === null ? 'The latest plans' : `${verdict.title}. ${verdict.why}`}>
      <Presence>
        {shown.map(({ event, fate }, i) => (
          <Appear key={idOf(event)} x={centre} y={top + height / 2 + i * step}>
            <Proposal
              {...{ width, height, fate, narrow }}
              friend={event.friend}
              when={shown.length < 2 ? '' : i === 0 ? 'First ' : 'Then '}
              day={event.values.join().slice(0, 10)}
              stamp={stampOf(event, clock, dial)}
              note={clock === 'lamport' ? 'step number' : 'timestamp'}
              truth={clock === 'wall' && isOff(event.wall - event.trueAt, dial) ? timeOfDay(event.trueAt, dial) : null}
            />
          </Appear>
        ))}
      </Presence>
      {verdict !== null && (
        <text
          className="mid"
          x={centre}
          y={top + 2 * step + (narrow ? 22 : 32)}
          style={{ fontSize: narrow ? 15 : 22, fontWeight: 600, fill: verdict.isBad ? 'var(--bad)' : 'var(--ink)' }}
        >
          {verdict.brief}. {verdict.why}
        </text>
      )}
    </g>
  )
}

interface ProposalProps {
  width: number
  height: number
  narrow: boolean
  friend: string
  when: string
  day: string
  stamp: string
  note: string
  /** The true time, if the stamp is wrong. */
  truth: string | null
  fate: ShownPlan['fate']
}

const Proposal = memoByValue(function Proposal(props: ProposalProps) {
  const { width, height, narrow, friend, when, day, stamp, note, truth, fate } = props
  const color = fate === 'lost' ? 'var(--bad)' : hueColor(fate === 'kept' ? hueOf(friend) : null)
  const [pad, size, figure] = narrow ? [14, 21, 18] : [28, 34, stamp.length > 9 ? 24 : 30]
  const box = { x: -width / 2, y: -height / 2, width, height, rx: narrow ? 14 : 20 }
  const tile = Math.max(figure * 3.6, stamp.length * figure * 0.54 + pad)
  const right = width / 2 - pad
  const [upper, lower] = [-height * 0.19, height * 0.16]
  return (
    <>
      <Card {...box} />
      {fate !== 'replaced' && (
        <rect
          {...box}
          fill="none"
          stroke={color}
          strokeWidth={2.5}
          strokeDasharray={fate === 'lost' ? '8 6' : undefined}
        />
      )}
      <text className="clocks-label" x={-right} y={upper}>
        {when}
        {capitalize(friend)} proposes
      </text>
      <text
        className="name"
        x={-right}
        y={lower}
        dy="0.36em"
        style={{ fontSize: size, fill: color, textDecoration: fate === 'lost' ? 'line-through' : undefined }}
      >
        {day}
      </text>
      <text
        className="clocks-label end"
        x={right}
        y={upper}
        style={truth === null ? {} : { fill: 'var(--warn)', fontWeight: 650 }}
      >
        {truth === null ? note : `really ${truth}`}
      </text>
      <rect
        x={right - tile}
        y={lower - figure * 0.82}
        width={tile}
        height={figure * 1.64}
        rx={10}
        style={{ fill: truth === null ? hueSoft(hueOf(friend)) : 'var(--gold-soft)' }}
      />
      <Reading x={right - tile / 2} y={lower + figure * 0.36} size={figure} text={stamp} />
    </>
  )
})
