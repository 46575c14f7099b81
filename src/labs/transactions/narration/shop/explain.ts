import {
  type AskedHeadline,
  type Event,
  type Inquiry,
  isNote,
  type ProcessId,
  type Requested,
  who,
} from '../../../../kit/index.ts'
import type { Shop } from '../../types.ts'
import { customerOf, openTickets, preparedAt } from '../../view-model/shop/states.ts'
import { ticketsOf } from '../../view-model/shop/tickets-view.ts'
import { BROKEN, capitalized, drawCrash, type Order, orderAt } from '../cause/order.ts'
import { drawDoneTwice, drawLateCommand, drawLostCup, drawOldBalance, drawUndone } from '../cause/saga.ts'
import { drawLostCommit, drawLostVote, drawTorn } from '../cause/torn.ts'
import { drawAbort, drawBlocked, drawCommit } from '../cause/two-phase.ts'
import { drawQueued, drawUnanswered, drawWait, drawWrittenOff } from '../cause/waits.ts'
import type { ClaimId } from '../situation/waits.ts'

export function draw(inquiry: Inquiry<Shop>): void {
  const { trace, event, request, process, headline, violation } = inquiry
  const isOwnRule = violation !== null && event !== null && drawViolation(inquiry, event, violation.monitor)
  if (isOwnRule) return
  if (request !== null) return drawRequest(inquiry, request)
  if (headline !== null) return drawClaim(inquiry, headline)
  if (event?.type === 'noted' && violation === null) return drawNote(orderAt(inquiry, event.note.order, event))
  if (process === null || !trace.world.has(process)) return
  const [locking] = preparedAt(trace.world, process)
  const own = trace.lastTrip('Order', { from: process })?.message.order
  if (locking !== undefined) drawBlocked(orderAt(inquiry, locking, trace.end))
  else if (own !== undefined) drawOrder(orderAt(inquiry, own, trace.end))
}

/** The orders of the latest messages of a type from a process, newest first. */
function recentOrders({ trace }: Inquiry<Shop>, type: 'Vote' | 'Decision', id: ProcessId, before: Event<Shop>) {
  const sent = trace.trips(type, { from: id, sentBefore: before })
  return [...new Set(sent.map(({ message }) => message.order))].slice(-MOST_RECENT).toReversed()
}

const MOST_RECENT = 8

/** Returns whether it has found the step that broke the property. */
function drawViolation(inquiry: Inquiry<Shop>, event: Event<Shop>, monitor: string): boolean {
  const { trace } = inquiry
  const at = (id: string) => orderAt(inquiry, id, event)
  if (monitor === 'Money Is Neither Made Nor Lost') {
    const refund = trace.firstNote('stepUndone', { sameStepAs: event })
    if (refund !== undefined) drawOldBalance(orderAt(inquiry, refund.note.order, refund), refund)
    return refund !== undefined
  }
  if (event.type === 'crashed' && monitor === 'Votes Are Kept')
    return recentOrders(inquiry, 'Vote', event.process, event).some((id) => drawLostVote(at(id), event.process, event))
  if (event.type === 'crashed' && monitor === 'Decisions Are Kept')
    return recentOrders(inquiry, 'Decision', 'desk', event).some((id) => drawLostCommit(at(id), event))
  if (event.type === 'lost') return 'order' in event.message && drawLostCup(at(event.message.order))
  if (event.type === 'crashed' && monitor === 'Told After All') {
    const restart = trace.lastEvent('started', { process: 'stock', before: event })
    const posted = trace.notes('posted', { before: event, after: restart })
    return posted
      .slice(-MOST_RECENT)
      .some(({ note }) => !at(note.order).trips('Cup').length && drawLostCup(at(note.order)))
  }
  if (event.type !== 'noted') return false
  const order = at(event.note.order)
  if (monitor === 'Charged Once') return isNote(event, 'stepDone', 'fetched') && drawDoneTwice(order, event)
  if (monitor === 'Nothing Left Over') return drawLateCommand(order)
  return monitor === 'Told After All' ? drawLostCup(order) : drawTorn(order)
}

function drawNote(order: Order): void {
  const { sketch, end } = order
  if (end.type !== 'noted') return
  const { note } = end
  if (note.type === 'inDoubt') drawBlocked(order)
  else if (note.type === 'decided' || (note.type === 'finished' && !note.alone)) drawDecision(order)
  else if (note.type === 'stepUndone') drawUndone(order)
  else if (note.type === 'writtenOff') drawWrittenOff(order)
  else if (note.type === 'repeated')
    sketch.answer(
      'Why does the desk repeat its command with the same key?',
      ['It cannot know whether the command or its answer was lost.', 'The key lets the service recognise a repeat.'],
      end,
    )
}

function drawDecision(order: Order): boolean {
  const commit = order.firstNote('decided', { note: { commit: true } })
  if (commit === undefined) return drawAbort(order)
  drawCommit(order, commit)
  return true
}

function drawClaim(inquiry: Inquiry<Shop>, { id, key, about = [] }: AskedHeadline): void {
  const { trace, sketch } = inquiry
  const [waiter = '', awaited = ''] = about
  if (key === undefined) return
  const order = orderAt(inquiry, key, trace.end)
  const claims: Record<ClaimId, () => boolean> = {
    torn: () => drawTorn(order),
    blocked: () => drawBlocked(order),
    decided: () => drawDecision(order),
    undone: () => drawUndone(order),
    waits: () => drawWait(order, waiter, awaited),
    queued: () => drawQueued(order),
    'lost cup': () => drawLostCup(order),
    unanswered: () => drawUnanswered(order),
    'written off': () => drawWrittenOff(order),
  }
  claims[id as ClaimId]?.()
  sketch.show(...about)
}

/** The worst thing that has happened to an order, or else its decision. A saga that goes well needs no explanation. */
function drawOrder(order: Order): boolean {
  const { world, id, customer } = order
  const isWaiting = customerOf(world, customer)?.current?.order === id
  const awaited = ticketsOf(world).find((ticket) => ticket.order === id)?.desk?.awaits[0]
  const isOpen = openTickets(world).some((ticket) => ticket.order === id)
  const drawStandstill = () =>
    (isOpen && awaited !== undefined && drawWait(order, 'desk', awaited)) ||
    (isWaiting && !isOpen && drawUnanswered(order))
  if (world.config.commit === 'saga')
    return (
      drawLostCup(order) ||
      drawLateCommand(order) ||
      drawWrittenOff(order) ||
      (isWaiting && drawStandstill()) ||
      drawUndone(order)
    )
  return (
    drawTorn(order) ||
    drawLostCommit(order) ||
    drawBlocked(order) ||
    drawQueued(order) ||
    drawStandstill() ||
    drawWrittenOff(order) ||
    drawDecision(order)
  )
}

/** A customer's order, up to its answer or its loss. */
function drawRequest(inquiry: Inquiry<Shop>, { id, client, invoked, completed, wrong }: Requested<Shop>): void {
  const { trace, sketch } = inquiry
  const placed = trace
    .trips('Order', { from: client, sentAfter: invoked, sentBefore: completed })
    .findLast(({ sent }) => customerOf(trace.worldAfter(sent), client)?.current?.id === id)
  if (placed === undefined) return
  const order = orderAt(inquiry, placed.message.order, trace.event(wrong?.seq) ?? completed ?? trace.end)
  if (wrong !== null) return drawLoss(order, wrong.text)
  const isUnknown = completed?.outcome.type === 'unknown'
  if (!(drawOrder(order) || (isUnknown && drawUnanswered(order))) || completed === null) return
  const { type } = completed.outcome
  const ending = {
    served: 'gets the drink',
    sorry: 'is told that there is no drink',
    unknown: 'leaves without an answer',
  }
  sketch.mark(completed, type === 'unknown' ? 'leaves' : type, { tell: `${who(client)} ${ending[type]}.` })
}

/** A drink was served, but a service does not have its order. */
function drawLoss(order: Order, verdict: string): void {
  const { sketch, end, name, customer } = order
  const loss = order.trace.events('wiped', 'crashed').find((one) => one === end)
  const saved = order.firstNote(['stepDone', 'finished'], { process: loss?.process })
  if (loss !== undefined && saved !== undefined) {
    sketch.mark(saved, 'commits', {
      tell: `${capitalized(saved.process)} commits its part of ${name}, on its disk only.`,
    })
    drawCrash(order, loss, 'forgets the order', { tell: 'That was the only copy.', ...BROKEN })
  } else if (!drawTorn(order) && !['till', 'stock'].some((id) => drawLostVote(order, id))) return
  sketch.ask(`Why is ${name} lost?`)
  sketch.mark(end, 'was served', { on: customer, tell: verdict })
}
