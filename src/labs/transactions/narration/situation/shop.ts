import {
  acts,
  capitalize,
  chainOf,
  crashOf,
  cutOff,
  type Headline,
  headlines,
  listOf,
  obstacle,
  phase,
  phasesInOrder,
  repairs,
  type Suggestion,
  type SuggestionContext,
  type Suggestions,
  who,
} from '../../../../kit/index.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { BARISTAS, SERVICES } from '../../protocol/shop/config.ts'
import { focusOf, isTorn } from '../../view-model/shop/focus.ts'
import type { CustomerView, ShopView, TicketView } from '../../view-model/shop/view-types.ts'
import { orderPhases } from './order-phases.ts'
import { compensating, failureOf, sagaOrder } from './saga.ts'
import { aborting, twoPhaseOrder } from './two-phase.ts'
import { claim, isTalking, type Now, stuck, underWay } from './waits.ts'

const RANKS = ['broken', 'stuck', 'waiting', 'busy', 'calm']

/** Tells the order that is worst off, or else the last result. */
export function inShop(shop: ShopView, context: SuggestionContext): Headline {
  const { world, request } = context
  const now = { shop, world, config: world.config as TransactionsConfig }
  const focus = focusOf(shop)
  const tickets = shop.tickets.toSorted((a, b) => Number(b === focus) - Number(a === focus))
  const orders = tickets.map((ticket) => (shop.commit === 'saga' ? sagaOrder : twoPhaseOrder)(now, ticket))
  const unattended = shop.customers.filter(({ order }) => !orders[tickets.findIndex((one) => one.order === order)])
  // A customer who only waits to give up must not hide the user's newer order.
  const isOvertaken = ({ id, order }: CustomerView) =>
    request !== undefined && request.client !== id && (order !== focus?.order || isTalking(now, request.client, 'desk'))
  const all = [
    { told: torn(focus), ticket: focus },
    ...orders.map((told, i) => ({ told, ticket: tickets[i] })),
    ...unattended.flatMap((customer) => {
      const told = ofCustomer(now, customer)
      const ticket = tickets.find(({ order }) => order === customer.order)
      return told?.state === 'waiting' && isOvertaken(customer) ? [] : { told, ticket }
    }),
  ]
  const [{ told, ticket } = { told: idle(now, focus), ticket: focus }] = all
    .flatMap((one) => (one.told === null ? [] : { ...one, told: one.told }))
    .toSorted((a, b) => RANKS.indexOf(a.told.state) - RANKS.indexOf(b.told.state))
  const asked = request && `${who(request.client)} ordered`
  return {
    ...told,
    text: capitalize(withArticles(told.text)),
    why: told.why && withArticles(told.why),
    phases: ticket ? orderPhases(shop, ticket, context) : told.phases,
    causes: chainOf(context, asked).map((cause) => ({ ...cause, text: withArticles(cause.text) })),
    suggestions: [...(told.suggestions ?? []), ...nextSteps(now, told, focus, context)].map((one) =>
      one && one.label !== undefined ? { ...one, label: withArticles(one.label) } : one,
    ),
  }
}

export const withArticles = (text: string): string =>
  text.replaceAll(/(?<![Tt]he )\b(desk|till|stock|bar|shelf)\b/g, 'the $1')

function torn(ticket: TicketView | undefined): Headline | null {
  if (ticket === undefined || !isTorn(ticket)) return null
  const [committed, aborted] = ['committed', 'undone'].map(
    (end) => ticket.cells.find(({ second }) => second === end)?.service,
  )
  const text = `All or nothing is broken: ${committed} committed ${who(ticket.customer)}’s order, but ${aborted} aborted it.`
  return headlines.broken(text, claim('torn', ticket.order))
}

/** A customer whose order neither the desk nor a service is working on. */
function ofCustomer(now: Now, { id, order, status, place }: CustomerView): Headline | null {
  if (order === null || status !== 'up') return null
  const { world, shop } = now
  const name = who(id)
  const ticket = shop.tickets.find((one) => one.order === order)
  if (place === 'shelf') return underWay(now, id)
  if (ticket?.hasCommit || ticket?.state === 'done') {
    const fault = obstacle(world, 'shelf', id)
    if (fault !== null)
      return stuck(now, `${name} has paid, but is not called: ${fault}.`, claim('waits', order, id, 'shelf'), ['shelf'])
    return underWay(now, id)
  }
  const isPaused = shop.services.some((one) => one.id === 'desk' && one.status !== 'up' && one.status !== 'down')
  const fault = obstacle(world, id, 'desk')
  if (isPaused) return stuck(now, `${name}’s order waits: ${fault}.`, claim('waits', order, id, 'desk'), ['desk'])
  if (isTalking(now, id, 'desk') && fault === null) {
    if (ticket !== undefined) return (shop.commit === 'saga' ? compensating : aborting)(ticket)
    return { ...underWay(now, id), phases: phasesInOrder([phase('order', 'the order goes to the desk')]) }
  }
  const isAborted = ticket?.hasCommit === false
  const untold = isAborted ? `${name}’s order is aborted, but ${name} is not told` : `${name} gets no answer`
  if (fault !== null) return stuck(now, `${untold}: ${fault}.`, claim('waits', order, id, 'desk'), ['desk'])
  const text = `${untold}: ${ticket?.why == null ? `desk ${isAborted ? 'logged no commit, and has forgotten' : 'has no record of'} the order` : 'the answer was lost'}.`
  const told = headlines.waitingFor(now, [id, 'patience'], text, claim('unanswered', order))
  return told && { ...told, suggestions: [{ label: `Let ${name} leave`, ...acts(id, { type: 'leave' }) }] }
}

const ONLY_DESK = 'Every order goes through the desk, and no other process can take its place.'

function idle(now: Now, ticket: TicketView | undefined): Headline {
  const { shop, world } = now
  const isSaga = shop.commit === 'saga'
  const stopped = obstacle(world, 'desk', 'desk')
  if (stopped !== null) return stuck(now, `${stopped}, so nobody can order.`, ONLY_DESK, ['desk'])
  const fault = SERVICES.map((id) => obstacle(world, 'desk', id)).find((one) => one !== null)
  const why = 'Every order needs all four services.'
  if (fault !== undefined) return headlines.warning(`No order can be served now: ${fault}.`, why)
  if (shop.crashesAfterVotes) return headlines.calm('desk will crash as soon as an order has four yes votes.')
  if (ticket !== undefined) return ended(ticket, isSaga)
  const absent = BARISTAS.flatMap((id) => obstacle(world, 'bar', id) ?? [])
  if (absent.length > 0) return headlines.calm(`${listOf(absent)}. The bar will notice that only by a timeout.`)
  if (shop.machines.every(({ works }) => !works))
    return headlines.calm('Both machines are broken, so a latte will fail.')
  const text = isSaga
    ? 'A saga commits one step at a time, each in its own database.'
    : 'An order must commit in four databases, or in none.'
  return headlines.calm(text)
}

function ended(ticket: TicketView, isSaga: boolean): Headline {
  const name = who(ticket.customer)
  if (ticket.state === 'writtenOff') {
    const text = `${name} has paid, but did not fetch the drink. It is written off.`
    return headlines.warning(text, claim('written off', ticket.order))
  }
  if (ticket.state === 'done' || ticket.hasCommit) {
    const text = `${name}’s order is committed in all four databases${isSaga ? ', one after the other' : ''}.`
    return headlines.good(text, isSaga ? null : claim('decided', ticket.order))
  }
  if (!isSaga) {
    const text = `${name}’s order is aborted (${ticket.why ?? 'desk logged no commit'}). ${name} paid nothing.`
    return headlines.calm(text, claim('decided', ticket.order))
  }
  const wasPaid = ticket.cells.some(({ service, first }) => service === 'till' && first === 'done')
  return headlines.calm(
    `${name}’s order failed (${failureOf(ticket)}). Its steps are undone, and ${name} ${wasPaid ? 'is refunded' : 'owes nothing'}.`,
    claim('undone', ticket.order),
  )
}

/** Leads from a good order to each protocol's weak spot, and back. */
function nextSteps(
  { shop, world }: Now,
  { state }: Headline,
  ticket: TicketView | undefined,
  { last }: SuggestionContext,
): Suggestions {
  const isSaga = shop.commit === 'saga'
  const mends = repairs(world)
  const order = { control: 'order' }
  const other: Suggestion = isSaga
    ? { control: 'protocol=twoPhase', label: 'Replay with two-phase commit' }
    : { control: 'protocol=saga', label: 'Replay as a saga' }
  if (mends.length > 0)
    return state === 'calm' && last?.type !== 'invoke' ? [order, ...mends, other] : [...mends, order, other]
  if (ticket?.state === 'undoing') return [crashOf('till'), { control: 'crash' }]
  const fault = isSaga ? { control: 'break', label: 'Break the machines' } : { control: 'crash-after-votes' }
  const faults = [fault, crashOf('stock'), cutOff(['till'], world)]
  if (ticket?.state === 'failed') return [{ control: 'repair' }, order, other, ...faults]
  return ticket === undefined || shop.machines.some(({ works }) => !works) ? [order, ...faults] : [...faults, order]
}
