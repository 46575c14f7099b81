import { type Micros, seconds } from '../../../../kit/index.ts'
import { type Box, Label, textWidth, TimeLanes, type TimeMoment, useIsFreePlay } from '../../../../ui/index.ts'
import { processAt } from '../../protocol/rules.ts'
import type { DiscoveryView, Ticks } from '../../view-model/view-types.ts'
import { SOURCES, timeText } from '../../view-model/words.ts'
import { HELPER } from './routes.ts'

const SPANS = [5, 10, 20, 40, 60, 120, 300, 600, 1200, 1800, 3600].map((span) => seconds(span))

/** The axis is long enough from the start for what this method usually takes. */
function spanOf({ lookup, delays, toll: { outage, failed } }: DiscoveryView, now: Micros, isFree: boolean): Micros {
  const usual = { hardcoded: 20, balancer: 10, watch: 5, dns: 20, configured: 0 }[lookup]
  const end =
    lookup === 'dns' || outage?.endedAt === null || (lookup === 'balancer' && (isFree || outage === null))
      ? now
      : Math.max(outage?.endedAt ?? 0, failed.last)
  const needed = Math.max(lookup === 'configured' ? delays.fileEvery : seconds(usual), end - (outage?.diedAt ?? 0))
  return SPANS.find((span) => span >= needed) ?? seconds(3600) * Math.ceil(needed / seconds(3600))
}

/** The count starts again at each death, unlike those below the houses. Free play says so even in little room. */
function failedWords({ toll: { outage, failed }, balancers }: DiscoveryView, isFree: boolean): string[] {
  const plain = failed.count === 1 ? 'failed request' : 'failed requests'
  if (outage === null) return [plain]
  const since = `since ${processAt(outage.address)} died`
  if (!isFree) return [`failed ${since}`, plain]
  const isBlocked = balancers.length === 1 && balancers[0]?.status === 'down'
  return isBlocked ? [`failed at lb1 ${since}`, 'failed at lb1'] : [`failed ${since}`, since, plain]
}

/** The time since the latest death, with a tick for each failed request, each served one behind a load balancer, and each DNS lookup. */
export function Strip({ view, box, now, narrow }: { view: DiscoveryView; box: Box; now: Micros; narrow: boolean }) {
  const { outage, failed, served, lookups } = view.toll
  const isFree = useIsFreePlay()
  const rows = [
    { name: failedWords(view, isFree), ticks: failed, color: 'var(--warn)' },
    ...(view.lookup === 'balancer' && isFree
      ? [{ name: outage ? ['served since then', 'served'] : ['served'], ticks: served, color: 'var(--ok)' }]
      : []),
    ...(view.lookup === 'dns'
      ? [{ name: [lookups.count === 1 ? 'new lookup' : 'new lookups'], ticks: lookups, color: HELPER }]
      : []),
  ]
  const { width, height } = box
  const left = narrow ? 12 : Math.min(330, width * 0.3) - 30
  const origin = outage?.diedAt ?? 0
  const top = narrow ? 28 : 1
  const end = origin + spanOf(view, now, isFree)
  const most = Math.max(30, ...rows.map(({ ticks }) => ticks.count))
  const gauge = (i: number): Box =>
    narrow
      ? { x: 12 + (i * (width - 12)) / 2, y: 3, width: (width - 12) / rows.length - 12, height: 26 }
      : { x: 20, y: 4 + (i * (height - 10)) / rows.length, width: left - 44, height: (height - 10) / rows.length }
  return (
    <g transform={`translate(${box.x} ${box.y})`}>
      <rect width={width} height={height} fill="var(--panel)" />
      {rows.map(({ name, ticks, color }, i) => (
        <g key={color} data-gauge={i === 0 ? 'failed' : ticks === served ? 'served' : 'lookups'}>
          <Gauge {...{ name, color }} box={gauge(i)} count={ticks.count} most={rows.length > 1 ? most : null} />
        </g>
      ))}
      <TimeLanes
        box={{ x: left, y: top, width: width - left - 16, height: height - top - 1 }}
        origin={origin}
        domain={[origin, end]}
        moments={[
          outage && { at: origin, to: outage.endedAt ?? now, color: 'var(--fault)' },
          ...momentsOf(view, now),
          ...(isFree ? cutMoments(view, origin, end) : []),
        ]}
        lanes={rows.map(({ ticks, color }) => laneOf(ticks, color, end))}
      />
    </g>
  )
}

/** Events beyond those that were kept are drawn as one block. */
const laneOf = ({ times, count, last }: Ticks, color: string, end: Micros) => ({
  id: color,
  marks: times.filter((at) => at <= end).map((at) => ({ at, color, shape: 'tick' as const })),
  spans:
    count > times.length && times.at(-1) !== last && times.every((at) => at < end)
      ? [{ from: times.at(-1) ?? last, to: Math.min(last, end), color }]
      : undefined,
})

function Gauge(props: { box: Box; name: string[]; count: number; color: string; most: number | null }) {
  const { box, name, count, color, most } = props
  const size = Math.round(Math.min(34, box.height * (most === null ? 0.7 : 0.6)))
  const y = box.y + box.height / 2 - (most === null ? 0 : 3)
  const words = { y: y + size / 12, size: 16, weight: 560 }
  const number = { x: box.x, y, size, weight: 760, color: count > 0 ? color : 'var(--dim)' }
  const after = textWidth(`${count}`, Math.max(14, size), 760) + 7
  const bar = { x: box.x, y: box.y + box.height - 7, height: 6, rx: 3 }
  return (
    <>
      <Label text={`${count}`} {...number} anchor="start" />
      <Label text={name} x={box.x + after} width={box.width - after + 10} {...words} anchor="start" />
      {most !== null && <rect {...bar} width={box.width} fill="var(--grey-soft)" />}
      {most !== null && <rect {...bar} width={(box.width * count) / most} fill={color} />}
    </>
  )
}

const cutMoments = ({ toll: { network } }: DiscoveryView, from: Micros, to: Micros): TimeMoment[] =>
  [
    { at: network?.cutAt ?? -1, text: 'cut', color: 'var(--fault)' },
    { at: network?.healedAt ?? -1, text: 'healed', color: 'var(--ok)' },
  ].filter(({ at }) => at >= from && at <= to)

function momentsOf({ toll: { outage }, lookup }: DiscoveryView, now: Micros): TimeMoment[] {
  if (outage === null) return [{ at: 0, text: 'start', color: 'var(--dim)' }]
  const { address, diedAt, noticedAt, endedAt } = outage
  const time = timeText((endedAt ?? now) - diedAt)
  const isBalancer = processAt(address) === address
  const ended = isBalancer ? 'back' : 'dropped'
  const lasting = isBalancer
    ? ['down for']
    : [lookup === 'dns' ? 'cache stale for' : 'still listed after', 'listed for']
  const isNoticed = noticedAt !== null && noticedAt <= (endedAt ?? now)
  return [
    { at: diedAt, text: `${processAt(address)} dies` },
    ...(isNoticed ? [{ at: noticedAt, text: [`${SOURCES[lookup]} knows`, 'noticed'], color: HELPER }] : []),
    endedAt === null
      ? { at: now, text: lasting.map((words) => `${words} ${time}`), color: 'var(--dim)' }
      : { at: endedAt, text: endedAt === diedAt ? 'in no list' : `${ended} after ${time}`, color: 'var(--ok)' },
  ]
}
