import { capitalize } from '../../../../kit/text.ts'
import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'

import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { ClocksConfig } from '../../protocol/config.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import type { Street } from '../figures/street.ts'
import { isOff, spanText, stampOf } from '../figures/times.ts'
import { idOf } from '../order.ts'
import { hueOf } from '../words.ts'
import { type ShownPlan, verdictOn } from './plans.ts'

interface PlansProps {
  plans: readonly ShownPlan[]
  view: ClocksView
  clock: ClocksConfig['stamp']
  street: Street
}

/** The two latest plans as in a chat, the newer one below, and the verdict of their timestamps. */
export function Plans({ plans, view: { dial, friends }, clock, street: { middle, narrow } }: PlansProps) {
  const verdict = verdictOn(plans, clock, dial)
  const [width, height, step] = narrow ? [middle.width - 30, 76, 86] : [Math.min(480, middle.width - 40), 116, 138]
  const centre = middle.x + middle.width / 2
  const top = middle.y + (narrow ? 44 : 28)
  const label = verdict === null ? 'The latest plans' : `${verdict.title}. ${verdict.why}`
  return (
    <g role="img" aria-label={label}>
      <Presence>
        {plans.map(({ event, fate }, i) => {
          const way = event.friend === friends[0]?.id ? -1 : 1
          const error = event.wall - event.trueAt
          const shift = Math.min(32, (middle.width - width) / 2 - 12)
          return (
            <Appear key={idOf(event)} x={centre + way * shift} y={top + height / 2 + i * step}>
              <Proposal
                {...{ width, height, way, fate, narrow }}
                friend={event.friend}
                when={plans.length < 2 ? '' : i === 0 ? ', earlier' : ', later'}
                day={event.values.join().slice(0, 10)}
                kind={clock === 'lamport' ? 'counter' : 'timestamp'}
                stamp={stampOf(event, clock, dial)}
                error={
                  clock === 'wall' && isOff(error, dial)
                    ? `stamped ${spanText(error, dial)} ${error > 0 ? 'ahead' : 'behind'}`
                    : null
                }
              />
            </Appear>
          )
        })}
      </Presence>
      {verdict !== null && (
        <g transform={`translate(${centre} ${top + 2 * step + (narrow ? 16 : 34)})`} textAnchor="middle">
          <text className="clocks-figure" style={{ fontSize: narrow ? 17 : 28 }}>
            {verdict.title}
          </text>
          <text
            y={narrow ? 22 : 36}
            style={{ fontSize: narrow ? 16 : 24, fontWeight: 600, fill: verdict.isBad ? 'var(--bad)' : 'var(--dim)' }}
          >
            {verdict.why}
          </text>
        </g>
      )}
    </g>
  )
}

interface ProposalProps {
  width: number
  height: number
  /** The side of its writer's house: −1 or 1. */
  way: number
  narrow: boolean
  friend: string
  when: string
  day: string
  kind: string
  stamp: string
  error: string | null
  fate: ShownPlan['fate']
}

const Proposal = memoByValue(function Proposal(props: ProposalProps) {
  const { width, height, way, narrow, friend, when, day, kind, stamp, error, fate } = props
  const color = fate === 'lost' ? 'var(--bad)' : hueColor(fate === 'kept' ? hueOf(friend) : null)
  const [pad, size, figure] = narrow ? [14, 21, 17] : [24, 34, stamp.length > 9 ? 23 : 28]
  const box = { x: -width / 2, y: -height / 2, width, height, rx: narrow ? 14 : 22 }
  const tile = Math.max(figure * 3, stamp.length * figure * 0.56 + pad)
  const right = width / 2 - pad
  const [upper, lower] = [-height * 0.19, height * 0.16]
  return (
    <>
      <Card {...box} />
      <rect {...box} fill="none" stroke={color} strokeWidth={2.5} />
      <path
        d={`M${way * (width / 2 - 2)} -11h${way * 2}l${way * pad * 0.7} 11l${-way * pad * 0.7} 11h${-way * 2}`}
        fill="var(--panel)"
      />
      <path
        className="clocks-line"
        d={`M${(way * width) / 2} -11l${way * pad * 0.7} 11l${-way * pad * 0.7} 11`}
        stroke={color}
        strokeWidth={2.5}
      />
      <text className="clocks-label" x={-right} y={upper}>
        {capitalize(friend)}
        {when}
      </text>
      <text
        className="name"
        x={-right}
        y={lower}
        dy="0.36em"
        style={{ fontSize: size, fill: color, textDecoration: fate === 'lost' ? 'line-through' : undefined }}
      >
        {day}?
      </text>
      <text
        className="clocks-label end"
        x={right}
        y={upper}
        style={error === null ? {} : { fill: 'var(--warn)', fontWeight: 700 }}
      >
        {error ?? kind}
      </text>
      <rect
        x={right - tile}
        y={lower - figure * 0.85}
        width={tile}
        height={figure * 1.7}
        rx={10}
        style={{ fill: error === null ? hueSoft(hueOf(friend)) : 'var(--gold-soft)' }}
      />
      <text className="clocks-figure mid" x={right - tile / 2} y={lower} dy="0.36em" style={{ fontSize: figure }}>
        {stamp}
      </text>
    </>
  )
})
