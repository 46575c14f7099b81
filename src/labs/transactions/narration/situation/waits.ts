import {
  type Headline,
  headlines,
  obstacle,
  type ProcessId,
  type Reason,
  repairs,
  type Subject,
  subjects,
  type SuggestionContext,
  timerOf,
  who,
} from '../../../../kit/index.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { baristasOnDuty } from '../../protocol/shop/config.ts'
import type { ShopView, TicketView } from '../../view-model/shop/view-types.ts'

/* What two-phase commit and sagas share in telling why an order waits. Services are named without their article. */

export interface Now extends Pick<SuggestionContext, 'world'> {
  shop: ShopView
  config: TransactionsConfig
}

/** What *Why?* can explain about an order. With `waits`, it is about the process that waits and the one that it awaits. */
export type ClaimId =
  'torn' | 'blocked' | 'decided' | 'undone' | 'waits' | 'queued' | 'lost cup' | 'unanswered' | 'written off'

export const claim = (id: ClaimId, order: string, ...about: ProcessId[]): Subject =>
  subjects.headline(id, { key: order, about })

/** The one headline of an undisturbed order. Its phases tell the rest. */
export const underWay = ({ shop }: Now, customer: ProcessId): Headline =>
  headlines.busy(
    `${who(customer)} orders a drink. ${shop.commit === 'saga' ? 'Each step commits on its own' : 'All four databases must commit, or none'}.`,
  )

/** Whether such a message will arrive, even if its sender has crashed since. */
export const isArriving = ({ world }: Now, type: string, from: ProcessId, to: ProcessId): boolean =>
  obstacle(world, to, to) === null &&
  !world.cuts.some((link) => link.from === from && link.to === to) &&
  world.flights.some((one) => one.type === type && one.from === from && one.to === to)

/** Nothing goes on until these processes can talk. */
export const stuck = ({ world }: Now, text: string, reason: Reason, ids: readonly ProcessId[]): Headline =>
  headlines.stuck(text, reason, { about: ids, suggestions: repairs(world, ids) })

/** Whether a message is under way between the two, or one of them waits for its disk before it sends. */
export const isTalking = ({ world }: Now, ...ids: [ProcessId, ProcessId]): boolean =>
  world.flights.some(({ from, to }) => ids.includes(from) && ids.includes(to)) ||
  world.processes.some(({ id, unsynced }) => ids.includes(id) && unsynced > 0)

/** The desk waits for a service that it can reach. */
export function atService(
  now: Now,
  { order, customer, cells }: TicketView,
  id: ProcessId,
  doing = underWay(now, customer),
): Headline {
  const { shop, world, config } = now
  const name = who(customer)
  const isMade = shop.commit === 'twoPhase' && cells.some(({ service, first }) => service === id && first === 'ready')
  const hasCup = id === 'bar' && shop.cups.includes(order) && !isMade
  const baristas = baristasOnDuty(config)
  const isMaking = (one: ProcessId) =>
    obstacle(world, 'bar', one) === null &&
    (isTalking(now, 'bar', one) || shop.machines.some((machine) => machine.id === one && machine.makes !== null))
  if (hasCup && !baristas.some(isMaking)) {
    const dueOf = (one: ProcessId) => timerOf(world, 'bar', `hand ${one}`)?.dueAt ?? Infinity
    const [first = ''] = baristas.toSorted((a, b) => dueOf(a) - dueOf(b))
    const areAllDown = world.processes.every((one) => !baristas.includes(one.id) || one.status === 'down')
    const areAllAway = baristas.length > 1 && baristas.every((one) => obstacle(world, 'bar', one) !== null)
    const fault = areAllAway
      ? `every barista is ${areAllDown ? 'down' : 'out of reach'}`
      : (obstacle(world, 'bar', first) ?? `${who(first)} has not answered`)
    const rule = `A cup that is not made in time goes to the next free barista. After ${config.remakes + 1} failed tries, the order fails.`
    const why = obstacle(world, 'bar', first) === null ? rule : claim('waits', order, 'bar', first)
    const told = headlines.waitingFor(now, ['bar', `hand ${first}`], `${name}’s cup waits: ${fault}.`, why)
    if (told !== null) return told
  }
  const timers = world.processes.find((one) => one.id === id)?.timers ?? []
  const isWorking = hasCup || timers.some(({ timer }) => timer.startsWith('work ') || timer === `pickup ${order}`)
  if (isWorking || isTalking(now, 'desk', id) || (id === 'bar' && isTalking(now, 'stock', id))) return doing
  const text = `${name}’s order waits: a message between desk and ${id} was lost.`
  const why =
    'The desk cannot tell a lost request from a lost answer. After a timeout it repeats the request, which does no harm, unless it has run out of tries.'
  return headlines.waitingFor(now, ['desk', `again ${order}`], text, why) ?? doing
}
