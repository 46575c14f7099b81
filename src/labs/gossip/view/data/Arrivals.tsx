import { pairs, range } from 'd3'
import type { Micros } from '../../../../kit/index.ts'
import {
  type LabProps,
  type TimeLane,
  type TimeMoment,
  type TimeSpan,
  TimeStage,
  useShows,
} from '../../../../ui/index.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import type { GossipView, HeartbeatsView, ServerView } from '../../view-model/view-types.ts'
import { secondsText } from '../../view-model/words.ts'
import { Robot } from './parts.tsx'

type Arrival = HeartbeatsView['arrivals'][number]

const PERIODS = 5
const PING = 'var(--gossip-ping)'
const NAMED = 'var(--gossip-named)'
const alarmColor = (isFalse: boolean): string => (isFalse ? 'var(--gossip-amber)' : 'var(--ok)')

/** As precise as the gaps, which follow from the delays. */
const delayText = (delay: Micros): string => (delay < 1e5 ? secondsText(delay) : `${Math.round(delay / 1e4) / 100} s`)

/** The second server's heartbeats on their way to the first, over time, with the timeout that each one starts. */
export function Arrivals(props: LabProps<GossipView>) {
  const { view, world, at: now } = props
  const { heartbeatInterval: period, heartbeatTimeout } = world.config as GossipConfig
  const { arrivals = [], crashedAt = null } = view.heartbeats ?? {}
  const [watcher, sender] = view.servers as [ServerView, ServerView]
  // After the last alarm the axis stands still, so that the alarm stays in view.
  const end = Math.max(3 * period, (arrivals.at(-1)?.alarmAt ?? now) + period / 2)
  const start = Math.max(0, end - PERIODS * period)
  const received = arrivals.flatMap(({ sentAt, at }, i) =>
    sentAt === null || arrivals.findIndex((one) => one.sentAt === sentAt) < i ? [] : { sentAt, arrivesAt: at },
  )
  const flights = world.flights.filter(({ type, to }) => type === 'Heartbeat' && to === watcher.id)
  const alarm = arrivals.findLast(({ alarmAt }) => alarmAt !== null)
  const laneOf = (server: ServerView): TimeLane => ({
    id: server.id,
    figure: (size) => <Robot {...{ view, server, size }} spot={{ x: 0, y: 0, r: size / 2 }} named />,
  })
  const arrows = [...received, ...flights].map(({ sentAt, arrivesAt }) => {
    const delay = delayText(arrivesAt - sentAt)
    const text = arrivesAt <= now ? [`delay ${delay}`, delay] : undefined
    return { from: sender.id, to: watcher.id, sentAt, arrivesAt, color: PING, text }
  })
  const timer: TimeLane = {
    id: 'timer',
    name: 'Timer',
    note: [`timeout ${secondsText(heartbeatTimeout)}`, secondsText(heartbeatTimeout)],
    spans: arrivals.map((one, i) => timerOf(one, arrivals[i + 1]?.at ?? now, start)),
    data: { 'data-stage-part': 'timeouts' },
  }
  return (
    <TimeStage
      of={props}
      label="Heartbeats over time"
      className="gossip-plain"
      headings={[{ text: `Heartbeats with a period of ${secondsText(period)}` }]}
      domain={[start, end]}
      ticks={range(Math.ceil(start / period) * period, end + 1, period)}
      format={secondsText}
      cursor={now}
      moments={[alarm && alarmOf(alarm, crashedAt)]}
      lanes={[
        { ...laneOf(sender), marks: [crashedAt !== null && { at: crashedAt, shape: 'failed', text: 'crash' }] },
        { ...laneOf(watcher), spans: pairs(arrivals, gapOf) },
        useShows('timeouts') && timer,
      ]}
      arrows={arrows}
    />
  )
}

function gapOf({ at: from, sentAt }: Arrival, { at: to }: Arrival): TimeSpan | false {
  // Rounded up, so that a gap above the timeout never reads as equal to it.
  const gap = `${Math.ceil((to - from) / 1e4) / 100} s`
  return sentAt !== null && from < to && { from, to, look: 'bracket', color: 'var(--ink)', text: [`gap ${gap}`, gap] }
}

/** The timer climbs towards the timeout until the next heartbeat. */
function timerOf({ at, timeout, alarmAt, isFalse }: Arrival, nextAt: Micros, start: Micros): TimeSpan | false {
  const from = Math.max(start, at)
  const to = alarmAt ?? Math.min(nextAt, at + timeout)
  const color = alarmAt === null ? NAMED : alarmColor(isFalse)
  return (
    from < to && { from, to, look: 'soft', color, climbs: [(from - at) / timeout, Math.min(1, (to - at) / timeout)] }
  )
}

function alarmOf({ from, alarmAt, isFalse }: Arrival, crashedAt: Micros | null): TimeMoment {
  const at = alarmAt ?? 0
  const text = isFalse
    ? `! False alarm: ${from} had not crashed`
    : crashedAt === null
      ? `${from} is believed dead`
      : `✓ Noticed ${secondsText(at - crashedAt)} after the crash`
  return { at, text, color: alarmColor(isFalse) }
}
