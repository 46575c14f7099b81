import { castName, type Micros } from '../../../../kit/index.ts'
import { CHECK_EVERY } from '../../protocol/callers/balancer.ts'
import { processAt } from '../../protocol/rules.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'
import { timeText } from '../../view-model/words.ts'

/** A row of the chart. A mark is bad if its check or request failed, or if its copy has the dead address. */
export type Lane = { name: string; note: string } & (
  | { kind: 'checks' | 'copies' | 'requests'; marks: readonly { at: Micros; isBad: boolean }[] }
  | { kind: 'list'; droppedAt: Micros | null }
)

/** The way of the news of the latest death, from the health checks to the failed requests. */
export function lanesOf(view: DiscoveryView): Lane[] {
  const { toll, lookup, delays, instances, fall } = view
  const { outage, failed } = toll
  const checksOf = (address: string, note: string): Lane => ({
    kind: 'checks',
    name: `Checks of ${processAt(address)}`,
    note,
    marks: toll.checks.filter((one) => one.address === address).map(({ at, passed }) => ({ at, isBad: !passed })),
  })
  if (outage === null) return []
  const failures = failed.times.map((at) => ({ at, isBad: true }))
  const requests: Lane = { kind: 'requests', name: 'Failed requests', note: `${failed.count} in all`, marks: failures }
  if (lookup === 'balancer')
    return [
      ...instances.map(({ address }) => checksOf(address, `every ${timeText(CHECK_EVERY)}`)),
      { kind: 'list', name: 'Load balancer’s list', note: `drops after ${fall} in a row`, droppedAt: outage.endedAt },
      requests,
    ]
  const { copy, ...copies } = copyWordsOf(view)
  const marks = toll.copies.map(({ at, addresses }) => ({
    at,
    isBad: at > outage.diedAt && addresses.includes(outage.address),
  }))
  return [
    checksOf(outage.address, `with ${timeText(delays.checkInterval)} pauses`),
    { kind: 'list', name: 'Registry’s list', note: '', droppedAt: outage.noticedAt },
    { kind: 'copies', ...copies, marks },
    { kind: 'list', name: `${castName('c1')}’s ${copy}`, note: '', droppedAt: outage.endedAt },
    requests,
  ]
}

function copyWordsOf({ lookup, delays }: DiscoveryView) {
  if (lookup === 'configured') return { name: 'Rewrites', note: `every ${timeText(delays.fileEvery)}`, copy: 'file' }
  const copy = delays.dnsTtl === 0 ? 'last answer' : 'cache'
  if (lookup === 'dns') return { name: 'Lookups', note: `TTL now ${timeText(delays.dnsTtl)}`, copy }
  return { name: 'Registry’s answers', note: 'at each change', copy: 'list' }
}
