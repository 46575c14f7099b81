import type { ScaleLinear } from 'd3'
import type { Micros } from '../../../../kit/index.ts'
import { clamp, hueColor, type Point, Stroke } from '../../../../ui/index.ts'
import { idOf } from '../../view-model/order.ts'
import type { ClocksView, Dial } from '../../view-model/view-types.ts'
import { hueOf } from '../../view-model/words.ts'
import { spanText } from '../../view-model/times.ts'
import type { ShownPlan } from './shown-plans.ts'
import type { Look } from './look.ts'
import { Words } from '../figures/Labels.tsx'

/** A commit wait that is running: the plan whose OK is held back, and the share of the wait that has passed. */
export interface Wait {
  plan: string
  length: Micros
  share: number
}

export function waitOf(view: ClocksView, plans: readonly ShownPlan[], at: Micros): Wait | null {
  const friend = view.friends.find(({ waitsUntil }) => waitsUntil !== null)
  const event = plans.findLast((plan) => plan.event.friend === friend?.id)?.event
  if (!friend?.waitsUntil || event === undefined || friend.waitsUntil <= event.trueAt) return null
  const length = friend.waitsUntil - event.trueAt
  return { plan: idOf(event), length, share: clamp((at - event.trueAt) / length, 0, 1) }
}

interface WaitBarProps {
  wait: Wait
  /** The place of the plan's stamp on the bridge. */
  from: Point
  x: ScaleLinear<number, number>
  dial: Dial
  look: Look
}

/** A bar from the stamp to the time at which the OK is sent. It fills as the writer's clock advances. */
export function WaitBar({ wait, from, x, dial, look }: WaitBarProps) {
  const full = x(wait.length) - x(0)
  const width = Math.min(full, (x.range()[1] as number) - from.x)
  const height = look.waitBar
  const bar = { x: from.x, y: from.y - height, height, rx: 4 }
  return (
    <g>
      <rect {...bar} width={width} strokeWidth={2.5} style={{ fill: 'var(--panel)', stroke: 'var(--accent)' }} />
      <rect {...bar} width={Math.min(width, full * wait.share)} style={{ fill: 'var(--accent)' }} />
      {look.hasRemarks && width > 160 && (
        <Words text={`waits ${spanText(wait.length, dial)}`} x={from.x + width / 2} y={bar.y - 18} />
      )}
    </g>
  )
}

export interface EndedWait {
  friend: string
  from: Micros
  length: Micros
  stamp: Micros
}

/** The commit waits that are over, in true time. Each lasted twice its writer's error bound. */
export const endedWaits = ({ friends }: ClocksView, plans: readonly ShownPlan[], at: Micros): EndedWait[] =>
  plans
    .map(({ event: { friend, trueAt, wall } }) => ({
      friend,
      stamp: wall,
      from: trueAt,
      length: 2 * (friends.find(({ id }) => id === friend)?.error ?? 0),
    }))
    .filter(({ from, length }) => from + length <= at)

export function EndedWaits({
  waits,
  x,
  dial,
  look,
}: Omit<WaitBarProps, 'wait' | 'from'> & { waits: readonly EndedWait[] }) {
  const y = look.scale.y + look.deck.height + 6
  const height = 1.8 * look.waitBar
  return waits.map(({ friend, from, length, stamp }) => {
    const box = { x: x(from), y, width: x(length) - x(0), height }
    const span = spanText(length, dial)
    return (
      <g key={friend + from} data-stage-part="waits">
        {from + length < stamp && (
          <>
            <Stroke d={`M${x(from + length)} ${y}V${look.scale.y}H${x(stamp)}`} color="var(--bad)" width={5} />
            <Words text="✕ OK too early" x={x(from + length)} y={look.scale.y - 16} anchor="end" color="var(--bad)" />
          </>
        )}
        <rect {...box} rx={6} fill={hueColor(hueOf(friend))} />
        <Words text={[`waited ${span}`, span, '']} box={box} color="var(--on-strong)" />
      </g>
    )
  })
}
