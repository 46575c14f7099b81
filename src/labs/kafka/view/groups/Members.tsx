import { m } from 'framer-motion'
import { SECOND } from '../../../../base/units.ts'
import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { listOf } from '../../../../kit/text.ts'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { hueColor, hueSoft } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { type Mood, Person } from '../../../../ui/stage/figures/Person.tsx'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import { middleOf } from '../../../../ui/stage/scene/plan.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { KafkaConfig } from '../../protocol/config.ts'
import { consumerHue } from '../../view-model/hues.ts'
import type { ConsumerView, GroupView, KafkaView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { nameOf, wordOf } from '../names.ts'
import { cutOff, isCut } from '../parts/cut-sides.ts'
import { CutLink, Fence } from '../parts/Cuts.tsx'
import { Machine } from '../parts/icons.tsx'
import { spotOf } from '../parts/log-plan.ts'
import { memoByValue } from '../parts/memo-by-value.ts'
import { figureIn, type GroupPlan, toMember } from './group-plan.ts'
import { isRebalancing, seated, type Share, showsValues } from './shares.ts'

interface Shown {
  view: KafkaView
  world: WorldView
  group: GroupView
  shares: readonly Share[]
  plan: GroupPlan
}

export function GroupName({ box: { x, y, width }, narrow }: { box: Box; narrow: boolean }) {
  return (
    <text
      className={narrow ? 'name mid' : 'name'}
      x={x + (narrow ? width / 2 : 16)}
      y={y + 22}
      style={{ fontSize: narrow ? 15 : 22 }}
    >
      {narrow ? 'Group' : 'Consumer group'}
    </text>
  )
}

/** A dotted cable shows where a paused partition will go. */
export const Cable = memoByValue(function Cable(props: { d: string; hue: number; isPaused: boolean; width: number }) {
  const { d, hue, isPaused, width } = props
  return (
    <m.path
      className="kafka-cable"
      data-paused={isPaused || undefined}
      style={{ color: hueColor(hue), strokeWidth: width }}
      initial={false}
      animate={{ d }}
    />
  )
})

export function Members({ view, world, group, shares, plan }: Shown) {
  return (
    <Presence>
      {seated(view).flatMap((consumer) => {
        const { id, status, recent } = consumer
        const box = plan.members.get(id)
        if (box === undefined) return []
        const got = showsValues(view) ? recent.slice(-5).map(({ value }) => wordOf(value)) : []
        const card = { id, status, box, label: describe(view, world, id), narrow: plan.narrow }
        return <Member key={id} {...card} {...speechOf(consumer, group, shares, world)} got={got.join(' ')} />
      })}
    </Presence>
  )
}

interface Speech {
  says: string
  /** The same for a phone. */
  short: string
  mood: Mood
}

/** With this many records waiting for it, a consumer is behind. */
const BEHIND = 8

function speechOf(
  { id, status, state }: ConsumerView,
  group: GroupView,
  shares: readonly Share[],
  world: WorldView,
): Speech {
  const word = status === 'down' ? 'crashed' : status
  if (status !== 'up') return { says: word, short: word, mood: 'worried' }
  if (state === 'lost') return { says: 'I was expelled.', short: 'expelled', mood: 'worried' }
  const own = shares.filter(({ readers }) => readers.includes(id))
  const coming = shares.filter(({ next }) => next === id)
  const named = (some: readonly Share[]) =>
    some.length > 2
      ? `${some.length} partitions`
      : `partition${some.length > 1 ? 's' : ''} ${listOf(some.map(({ partition }) => partition.id.slice(1)))}`
  if (own.length === 0 && coming.length > 0)
    return { says: `I’m taking over ${named(coming)}.`, short: 'waits', mood: 'calm' }
  if (own.length === 0)
    return state === 'joining' || isRebalancing(group, shares)
      ? { says: 'I’m waiting for my share.', short: 'joining', mood: 'calm' }
      : { says: 'No partition is left for me.', short: 'idle', mood: 'worried' }
  const { workTime } = world.config as KafkaConfig
  if (world.workload !== null && workTime > 0) {
    const [gets, does] = [Math.round((world.workload.rate * own.length) / shares.length), Math.round(SECOND / workTime)]
    if (gets > does)
      return { says: `About ${gets} come per second,\nand I can do only ${does}!`, short: 'behind', mood: 'worried' }
    return { says: `About ${gets} per second. Easy!`, short: 'reads', mood: 'happy' }
  }
  const waiting = own.reduce((sum, { partition, read }) => sum + partition.highWatermark - read, 0)
  return waiting >= BEHIND
    ? { says: `I can’t keep up with ${named(own)}!`, short: 'behind', mood: 'worried' }
    : { says: `I read ${named(own)}.`, short: 'reads', mood: 'happy' }
}

interface MemberProps extends Speech {
  id: ProcessId
  status: Status
  label: string
  box: Box
  narrow: boolean
  /** The values that it processed last. */
  got: string
}

const Member = memoByValue(function Member({ id, status, label, box, narrow, says, short, mood, got }: MemberProps) {
  const { width, height } = box
  const { x, y, size } = figureIn({ ...box, x: -width / 2, y: -height / 2 }, narrow)
  const hue = status === 'down' ? null : consumerHue(id)
  const font = clamp(Math.floor(Math.min(height / 6.4, width / 25)), 14, 19)
  const to = { x: x + Math.max(22, size * 0.27), y: y - size * 0.62 }
  const within = { x: to.x + 12, y: -height / 2, width: width / 2 - to.x - 20, height }
  const text = height < 84 ? short : got !== '' && height > 116 ? `${says}\nDone: ${got.slice(-26)}` : says
  return (
    <Appear {...middleOf(box)}>
      <Server id={id} status={status} label={label} spot={{ x: 0, y: 0, width: width - 8, height: height - 10 }}>
        {!narrow && <Desk x={x} y={y} size={size} hue={hue} />}
        <Person {...{ x, y, size, hue, mood }} hair={consumerHue(id)} facing="left" />
        <StatusBadge status={status} x={x + size * 0.2} y={y - size * 0.9} />
        {narrow ? (
          <text className="mid" y={y + 15} style={{ fontSize: 13 }}>
            <tspan fontWeight={700}>{nameOf(id)}</tspan>
            <tspan x={0} dy={15}>
              {short}
            </tspan>
          </text>
        ) : (
          <Bubble side="right" title={nameOf(id)} size={font} tail={12} {...{ to, within, text, hue }} />
        )}
      </Server>
    </Appear>
  )
})

/** A desk with a laptop, to the left of a figure. The cables end at the laptop. */
function Desk({ x, y, size, hue }: { x: number; y: number; size: number; hue: number | null }) {
  return (
    <g className="kafka-desk" transform={`translate(${x} ${y}) scale(${size / 140})`}>
      <path d="M-124 -44h84M-114 -44v41M-50 -44v41" />
      <rect x={-113} y={-92} width={62} height={40} rx={5} style={{ fill: hueSoft(hue), stroke: hueColor(hue) }} />
      <path d="M-117 -50h70" style={{ stroke: hueColor(hue), strokeWidth: 5 }} />
    </g>
  )
}

/** The broker that shares out the partitions. A single member that reaches it has no need to see it. */
export function Coordinator({ view, world, group, shares, plan }: Shown) {
  const { coordinator: box, narrow, members } = plan
  const broker = view.controller.brokers.find((one) => one.id === group.coordinator)
  if (broker === undefined || (members.size === 1 && broker.status === 'up' && world.cuts.length === 0)) return null
  const doing = isRebalancing(group, shares) ? 'is rebalancing' : 'assigns the work'
  const x = narrow ? 0 : 24 - box.width / 2
  return (
    <>
      {[...members.keys()].map((id) => isCut(world, id, broker.id) && <CutLink key={id} route={toMember(plan, id)} />)}
      <Server id={broker.id} status={broker.status} label={describe(view, world, broker.id)} spot={spotOf(box)}>
        {cutOff(world).includes(broker.id) && <Fence {...box} x={-box.width / 2} y={-box.height / 2} />}
        <g className="kafka-controller" data-busy="">
          {!narrow && <Machine x={x} size={0.62} />}
          <text
            className={narrow ? 'mid' : ''}
            x={narrow ? 0 : x + 26}
            y={6}
            style={{ fontSize: narrow ? 13 : box.width > 350 ? 17 : 15 }}
          >
            <tspan fontWeight={680}>Coordinator</tspan>
            {!narrow && ` ${doing}`}
          </text>
          <StatusBadge status={broker.status} x={x + 14} y={-13} r={9} />
        </g>
      </Server>
    </>
  )
}
