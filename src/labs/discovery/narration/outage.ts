// What the latest death has cost, and where the time went.
import { type Headline, headlines, plural, subjects, type SuggestionContext } from '../../../kit/index.ts'
import { processAt } from '../protocol/rules.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import { timeText } from '../view-model/words.ts'
import { FACT } from './facts.ts'

/** How the registry learned of this address's death. Empty if it has not, or if a later death followed. */
export function noticing(
  { toll: { outage }, instances, delays }: DiscoveryView,
  context: SuggestionContext,
  address: string,
): string {
  if (outage?.address !== address || outage.noticedAt === null) return ''
  const { diedAt, noticedAt } = outage
  const id = processAt(address)
  const election = context.events.findLast(({ at, fact }) => at > diedAt && at <= noticedAt && fact === FACT.elected)
  const instance = instances.find((one) => one.id === id)
  const check = instance?.agent
    ? ` Its agent checks it every ${timeText(delays.checkInterval)}${instance.status === 'down' ? ', and a crashed machine is silent, so a timeout had to pass too' : ''}.`
    : ''
  const leader = election
    ? ` For the first ${timeText(election.at - diedAt)}, the registry also lacked its new leader.`
    : ''
  return `The registry learned of ${id}’s death after ${timeText(noticedAt - diedAt)}.${check}${leader}`
}

/** The outage that has ended since the user's last action. */
export function lastOutage(view: DiscoveryView, context: SuggestionContext): Headline | undefined {
  const { outage, failed, piles } = view.toll
  if (!outage?.endedAt || outage.endedAt < context.actedAt || outage.endedAt <= outage.diedAt) return undefined
  const { address, diedAt, noticedAt, endedAt } = outage
  const id = processAt(address)
  const took = timeText(endedAt - diedAt)
  const subject = subjects.headline('address', { key: address })

  if (id === address) {
    const later = failed.times.findIndex((at) => at > endedAt)
    const text = `${id} was back after ${took}. ${plural(later < 0 ? failed.count : later, 'request')} failed meanwhile${later < 0 ? '' : `, and ${failed.count - later} since`}.`
    const why = `Callers reach foo only through a load balancer, so each request to ${id} failed. It then started with an empty list, and had to learn and check the instances again.`
    return headlines.good(text, subject, { why })
  }
  // A caller that gets no answer through a load balancer cannot tell which instance was silent.
  const [own, where] = view.lookup === 'balancer' ? [failed.count, 'since it died'] : [piles[address] ?? 0, 'there']
  const rest = timeText(endedAt - (noticedAt ?? diedAt))
  const copy = {
    hardcoded: '',
    configured: `The next rewrite of the file came ${rest} later.`,
    dns: `The cached answer was used for another ${rest}.`,
    watch: `The news then took ${rest} to reach the last caller.`,
    balancer: `The load balancer drops an instance after ${view.fall} failed checks in a row, 2 s apart. Until then ${id} got its share of the requests.`,
  }[view.lookup]
  const others =
    failed.count > own ? `\nOf the ${failed.count} failures since ${id} died, the others had other causes.` : ''
  const hasMoved = view.instances.some((one) => one.id === id && one.address !== address)
  const text = `${id}’s ${hasMoved ? 'old ' : ''}address was dropped after ${took}. ${plural(own, 'request')} failed ${where}.`
  const why = `${noticing(view, context, address)} ${copy}${others}`.trim()
  return headlines.good(text, subject, { why })
}
