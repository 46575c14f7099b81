import { max, scaleLinear } from 'd3'
import { capitalize, type Micros, ms } from '../../../../kit/index.ts'
import {
  type Box,
  Card,
  Label,
  type LabProps,
  type LookOf,
  Machine,
  Outdoors,
  Person,
  type Room,
  Scene,
  Server,
  StatusBadge,
  useLayout,
  Wire,
} from '../../../../ui/index.ts'
import { aheadText } from '../../narration/labels.ts'
import { type ClocksConfig, isChained } from '../../protocol/config.ts'
import type { ClocksView, FriendView, TimeServerView } from '../../view-model/view-types.ts'
import { millis } from '../../view-model/times.ts'
import { Watch } from '../figures/Watch.tsx'
import { boundTexts, FRIEND, overlapOf, replyTexts, SERVER } from './trips.ts'
import { lookOf } from './look.ts'

/** Half of the axis. It doubles only when a bar does not fit, so that bars can be compared from moment to moment. */
const AXIS = ms(75)

const message: LookOf = ({ type }) => ({ color: type === 'TimeRequest' ? FRIEND : SERVER })

/** One row for each stratum, with its clock, its error bound and the true time. Friends share the last stratum. */
export function StrataStage(props: LabProps<ClocksView>) {
  const { friends } = props.view
  const isChain = isChained(props.world.config as ClocksConfig)
  const timeServers = isChain ? props.view.timeServers : asMeasured(props.view)
  const owners = [...timeServers, ...friends]
  const ids = owners.map(({ id }) => id)
  const strata = timeServers.length
  const layout = useLayout(layoutOf, ids, strata)
  const least = (narrow: boolean) => ({ width: lookOf(narrow).strata.least, height: 60 + 58 * ids.length })
  const half = halfAxisOf(owners)
  const overlap = isChain ? null : overlapOf(timeServers, friends[0]?.estimate)
  const under = (_: Laid, room: Room) => (
    <>
      <Outdoors {...room} horizon={room.height - 14} hills={0} sky="evening" ground="sand" />
      {isChain &&
        ids.slice(1).map((id, i) => <Wire key={id} from={ids[Math.min(i, strata - 1)] ?? id} to={id} color={SERVER} />)}
    </>
  )
  return (
    <Scene {...props} label="A chain of time servers" className="clocks-stage" {...{ layout, least, message, under }}>
      {(laid) => {
        const { card, step } = laid
        const x = scaleLinear([-half, half], [card.x + 16, card.x + card.width - 16]).clamp(true)
        return (
          <>
            <Axis {...{ card, x, half, overlap }} rows={strata * step} />
            {owners.map((owner, i) => (
              <g key={owner.id}>
                <Clock
                  owner={owner}
                  stratum={(isChain ? Math.min(i, strata) : Number(i >= strata)) + 1}
                  at={props.at}
                  isIgnored={friends[0]?.estimate?.liars.includes(owner.id) === true}
                  layout={laid}
                />
                <Bound
                  owner={owner}
                  textsOf={isChain || i >= strata ? boundTexts : replyTexts}
                  x={x}
                  y={laid.spots.get(owner.id)?.y ?? 0}
                  size={step > 80 ? laid.look.strata.bound : 14}
                />
              </g>
            ))}
          </>
        )
      }}
    </Scene>
  )
}

function halfAxisOf(owners: readonly Owner[]): Micros {
  const reach = max(owners, ({ ahead, bound }) => (bound === null ? 0 : Math.abs(ahead) + bound)) ?? 0
  return AXIS * 2 ** Math.max(0, Math.ceil(Math.log2(Math.max(1, reach) / AXIS)))
}

/** Each time server with the bound that the first friend has for its answer: its own, and half the round trip. */
function asMeasured({ timeServers, friends: [friend] }: ClocksView): TimeServerView[] {
  return timeServers.map((one) => {
    const delay = friend?.exchanges.find(({ server }) => server === one.id)?.sample.delay
    return { ...one, bound: delay === undefined ? null : (one.bound ?? 0) + delay / 2 }
  })
}

interface AxisProps {
  half: Micros
  card: Box
  x(time: Micros): number
  overlap: ReturnType<typeof overlapOf>
  /** The height of the time servers' rows. */
  rows: number
}

function Axis({ card, x: placeOf, half, overlap, rows }: AxisProps) {
  const { x, y, width, height } = card
  const tick = (2 * half) / 3
  const side = { y: y + 22, size: 17, color: 'var(--dim)' }
  const low = placeOf(overlap?.low ?? 0)
  const high = placeOf(overlap?.high ?? 0)
  const beside =
    high < x + width - 160 ? ({ x: high + 10, anchor: 'start' } as const) : ({ x: high - 10, anchor: 'end' } as const)
  return (
    <>
      <Card {...card} rx={20} />
      {overlap && (
        <rect x={low} y={y + 40} width={Math.max(2, high - low)} height={rows} rx={8} fill="#ffd45e" opacity={0.3} />
      )}
      <path d={`M${placeOf(0)} ${y + 36}V${y + height - 8}`} stroke="var(--ink)" strokeWidth={2} />
      {overlap && width > 600 && (
        <Label text={`${overlap.count} bars overlap`} {...beside} y={y + 58} size={17} weight={650} />
      )}
      <Label text="true time" x={x + width / 2} y={y + 22} size={17} weight={640} />
      {width > 360 &&
        [-tick, tick].map((at) => (
          <g key={at}>
            <path d={`M${placeOf(at)} ${y + 34}v10`} stroke="var(--dim)" strokeWidth={2} />
            <Label {...side} text={`${millis(tick)} ms ${at < 0 ? 'slow' : 'fast'}`} x={placeOf(at)} />
          </g>
        ))}
    </>
  )
}

function layoutOf({ width, height, narrow }: Room, ids: readonly string[], strata: number) {
  const look = lookOf(narrow)
  const step = Math.min(116, (height - 60) / ids.length)
  const r = Math.min(look.strata.r, step * 0.32)
  const figure = width > 900 && ids.length === strata + 1 ? step * 0.8 : 0
  const wide = Math.min(width - 12 - 1.4 * figure, 1160)
  const left = (width - wide + 1.2 * figure) / 2
  const top = (height - step * ids.length - 48) / 2
  const { names } = look.strata
  // Friends stand beside the chain, so that the wire to one does not run through another.
  const indent = (i: number) => (i < strata ? 0 : (r * 2 * (ids.length - 1 - i)) / Math.max(1, ids.length - strata - 1))
  const spots = new Map(ids.map((id, i) => [id, { x: left + r + 8 + indent(i), y: top + 44 + (i + 0.5) * step, r }]))
  const card = { x: left + names, y: top, width: wide - names, height: step * ids.length + 48 }
  return { spots, card, step, r, look, figure }
}

type Owner = FriendView | TimeServerView

type Laid = ReturnType<typeof layoutOf>

function Clock(props: { owner: Owner; stratum: number; at: Micros; isIgnored: boolean; layout: Laid }) {
  const { owner, stratum, at, isIgnored, layout } = props
  const { id, ahead, bound } = owner
  const { r, look, figure } = layout
  const isFriend = 'notes' in owner
  const x = -r - 0.7 * figure
  const [name, color] = isFriend ? [capitalize(id), FRIEND] : [id, SERVER]
  const rank = `stratum ${stratum}${stratum === 1 ? ', GPS' : ''}`
  const [note, tone] = isIgnored ? ['✗ outvoted', 'var(--notice)'] : [rank, 'var(--dim)']
  const beside = { x: r * 1.4 + 2, anchor: 'start' } as const
  const label = `${name}, stratum ${stratum}, ${aheadText(ahead)}, ${bound === null ? 'no error bound' : `error bound ${millis(bound)} ms`}`
  return (
    <Server id={id} label={label}>
      {figure > 0 && isFriend && <Person x={x} y={figure * 0.55} size={figure * 1.1} hue={1} who={id} facing="right" />}
      {figure > 0 && !isFriend && <Machine x={x} size={figure * 0.8} color={color} />}
      <Watch r={r} now={at} ahead={ahead} color={color} />
      <StatusBadge x={r * 0.8} y={-r * 0.8} r={9} />
      <Label {...beside} text={name} y={-9} size={look.strata.name} weight={700} color={color} />
      <Label {...beside} text={note} y={look.strata.note - 5} size={look.strata.note} color={tone} />
    </Server>
  )
}

interface BoundProps {
  owner: Owner
  textsOf: typeof boundTexts
  x(time: Micros): number
  y: number
  size: number
}

/** A dot for the clock's reading, and around it the range in which it believes the true time to be. The inherited part is darker. */
function Bound({ owner, textsOf, x, y, size }: BoundProps) {
  const { ahead, bound, status } = owner
  const color = 'notes' in owner ? FRIEND : SERVER
  const isFooled = bound !== null && Math.abs(ahead) > bound + ms(1)
  const inherited = Math.min(owner.boundParts.inherited, bound ?? 0)
  const band = { y: y - 1.4 * size, height: 1.4 * size, rx: 6, fill: color }
  const bar = (half: Micros) => ({ ...band, x: x(ahead - half), width: x(half) - x(-half) })
  const dot = { cx: x(ahead), cy: y - 0.7 * size, r: size / 2 }
  const isRunning = status !== 'down'
  const error = `${millis(Math.abs(ahead))} ms ${ahead > 0 ? 'fast' : 'slow'}`
  const words =
    bound === null
      ? { text: status === 'up' ? 'not set' : status, color: 'var(--dim)' }
      : { text: textsOf(bound, owner.boundParts) }
  const line = { y: y + size * 0.9, size, weight: 600 }
  // The error is named on its dot's side of the true time, and the bound on the other.
  const left = { x: x(0) - 8, anchor: 'end' } as const
  const right = { x: x(0) + 8, anchor: 'start' } as const
  const [near, far] = ahead <= -ms(1) ? [left, right] : [right, left]
  return (
    <g aria-hidden="true">
      {bound !== null && <rect {...bar(bound)} opacity={0.35} />}
      {bound !== null && <rect {...bar(inherited)} opacity={0.4} />}
      {isRunning && <path d={`M${x(0)} ${dot.cy}H${dot.cx}`} stroke="var(--notice)" strokeWidth={3} />}
      {isRunning && <circle {...dot} fill={color} stroke="var(--panel)" strokeWidth={2} />}
      <Label {...line} {...far} {...words} width={x(Infinity) - x(0)} least={Math.min(size, 17)} />
      {isRunning && Math.abs(ahead) >= ms(1) && (
        <Label {...line} {...near} text={error} color={isFooled ? 'var(--bad)' : 'var(--notice)'} />
      )}
    </g>
  )
}
