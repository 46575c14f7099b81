import { type Headline, headlines, listOf, obstacle, type ProcessId, timerOf, who } from '../../../../kit/index.ts'
import { SERVICE_OF, silenceOf } from '../../protocol/shop/steps.ts'
import type { TicketView } from '../../view-model/shop/view-types.ts'
import { atService, claim, isTalking, type Now, stuck } from './waits.ts'

/** Where a saga stands, or null if it has ended. */
export function sagaOrder(now: Now, ticket: TicketView): Headline | null {
  const { order, customer, desk } = ticket
  const id = desk?.awaits[0]
  const name = who(customer)
  if (desk === null || id === undefined) return null
  if (desk.course === 'back') return undoing(now, ticket, id)
  const fault = obstacle(now.world, 'desk', id)
  const paid = isOwed(ticket) ? `${name} has paid, but the order` : `${name}’s order`
  if (fault === null) return (id === 'bar' && withoutCup(now, ticket)) || atService(now, ticket, id)
  const tries = `The desk gives up after try ${now.config.tries}; this is try ${Math.max(0, desk.silent) + 1}.`
  const subject = claim('waits', order, 'desk', id)
  const told =
    id !== 'shelf' &&
    headlines.waitingFor(now, ['desk', `again ${order}`], `${name}’s order waits: ${fault}. ${tries}`, subject)
  return told || stuck(now, `${paid} waits: ${fault}.`, subject, ['desk', id])
}

export const isOwed = ({ cells }: TicketView): boolean =>
  cells.some(({ service, first, second }) => service === 'till' && first === 'done' && second !== 'undone')

export const compensating = (ticket: TicketView): Headline =>
  headlines.busy(
    `${who(ticket.customer)}’s order failed (${failureOf(ticket)}), so desk undoes its steps, last first.`,
    claim('undone', ticket.order),
  )

function undoing(now: Now, ticket: TicketView, id: ProcessId): Headline {
  const name = who(ticket.customer)
  const fault = obstacle(now.world, 'desk', id)
  if (fault === null) return atService(now, ticket, id, compensating(ticket))
  const isDesk = obstacle(now.world, 'desk', 'desk') !== null
  const faults = listOf([fault, ...(isDesk ? [obstacle(now.world, id, id) ?? []].flat() : [])])
  const text = `${name}’s ${isOwed(ticket) ? 'refund waits' : 'order is not cancelled yet'}: ${faults}.`
  return stuck(now, text, claim('waits', ticket.order, 'desk', id), ['desk', id])
}

export function failureOf({ why }: TicketView): string {
  const silent = Object.values(SERVICE_OF).find((id) => why === silenceOf(id))
  return silent === undefined ? (why ?? 'aborted') : `${silent} did not answer`
}

/** The bar hears of a cup from the stock, not from the desk. */
function withoutCup(now: Now, { order, customer, cells }: TicketView): Headline | null {
  const { shop, world } = now
  const isOver = cells.some(({ service, first }) => service === 'bar' && (first === 'done' || first === 'failed'))
  if (isOver || shop.cups.includes(order) || timerOf(world, 'stock', 'post') !== undefined) return null
  const name = who(customer)
  const fault = obstacle(world, 'stock', 'bar')
  const isKept = shop.outbox.some((row) => row.order === order)
  const why =
    'The message to the bar is in the stock’s outbox, on disk. The stock repeats it until the bar confirms it.'
  if (isKept && fault !== null)
    return stuck(now, `${name}’s cup cannot reach bar: ${fault}.`, claim('waits', order, 'stock', 'bar'), ['stock'])
  if (isTalking(now, 'stock', 'bar')) return null
  const text = `${name}’s cup did not reach bar. The stock will send it again.`
  const resending = isKept && headlines.waitingFor(now, ['stock', 'relay'], text, why)
  if (resending) return resending
  return headlines.stuck(`${name}’s beans are taken, but bar will never hear of the cup.`, claim('lost cup', order), {
    isHopeless: true,
    why: 'The stock’s message to the bar is gone, and nothing will send it again. The bar keeps telling the desk that it is not done.',
  })
}
