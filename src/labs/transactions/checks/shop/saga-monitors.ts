import { monitor, type World, who } from '../../../../kit/index.ts'
import { moneyIn } from '../../protocol/shop/books.ts'
import { CUSTOMERS } from '../../protocol/shop/config.ts'
import { lookUp } from '../../protocol/shop/ledger.ts'
import { visibleRows } from '../../protocol/shop/saga/outbox.ts'
import { keyOf, SERVICE_OF, type Step } from '../../protocol/shop/steps.ts'
import type { Shop } from '../../types.ts'
import type { Rush } from '../../view-model/shop/view-types.ts'
import { withJob } from './rushes.ts'
import { booksOf } from '../../view-model/shop/states.ts'

/** The number of payments for each recent order. */
type Payments = Map<string, number>
const MAX_REMEMBERED = 200

export const chargedOnce = monitor<Shop, { payments: Payments; rushes: readonly Rush[] }, readonly Rush[]>({
  name: 'Charged Once',
  says: 'A customer pays once for an order, and gets one drink, however often a message is repeated.',
  source: 'Stripe, Idempotent requests',
  on: ['noted'],
  begin: () => ({ payments: new Map(), rushes: [] }),
  shows: ({ rushes }) => rushes,
  watch(memory, event, world) {
    const { payments } = memory
    memory.rushes = withJob(memory.rushes, event, world)
    if (event.type !== 'noted') return null
    const { note } = event
    if (note.type === 'fetched' && note.cups > 1)
      return { text: `${note.cups} drinks were handed over for ${who(note.order)}`, nodes: ['shelf'] }
    if ((note.type !== 'stepDone' && note.type !== 'stepUndone') || note.step !== 'pay') return null
    const times = (payments.get(note.order) ?? 0) + (note.type === 'stepDone' ? 1 : -1)
    payments.set(note.order, times)
    const [oldest] = payments.keys()
    if (payments.size > MAX_REMEMBERED && oldest !== undefined) payments.delete(oldest)
    return times > 1 ? { text: `${who(note.order)} was paid for ${times} times`, nodes: ['till'] } : null
  },
})

/** Recently compensated orders. */
type Undone = Set<string>

export const nothingLeftOver = monitor<Shop, Undone>({
  name: 'Nothing Left Over',
  says: 'When an order is over, all of its steps are done, or none is.',
  source: 'Garcia-Molina & Salem 1987, §1: T1 … Tn, or T1 … Tj Cj … C1',
  on: ['noted'],
  begin: () => new Set(),
  watch(undone, event, world) {
    if (event.type !== 'noted' || world.config.commit !== 'saga') return null
    const { note, process } = event
    if (note.type === 'stepDone' && undone.has(note.order))
      return { text: `${process} does its part of ${who(note.order)}, which was undone already`, nodes: [process] }
    if (note.type !== 'ended') return null
    if (!note.well) undone.add(note.order)
    const [oldest] = undone
    if (undone.size > MAX_REMEMBERED && oldest !== undefined) undone.delete(oldest)
    const odd = STEPS.find((step) => isDone(world, note.order, step) !== note.well)
    if (odd === undefined) return null
    const what = note.well
      ? `is done, and ${SERVICE_OF[odd]} has no part in it`
      : `was undone, but not by ${SERVICE_OF[odd]}`
    return { text: `${who(note.order)} ${what}`, nodes: [SERVICE_OF[odd]] }
  },
})

const STEPS: readonly Step[] = ['pay', 'enqueue', 'make']

/** Whether the service has this step on disk. */
function isDone(world: World<Shop>, order: string, step: Step): boolean {
  const books = booksOf(world, SERVICE_OF[step])
  return books !== null && lookUp(books.answers, keyOf(order, step))?.answer === 'done'
}

/** Orders whose notification has not reached the bar, by outbox number. */
type Posted = Map<number, string>

export const toldAfterAll = monitor<Shop, Posted>({
  name: 'Told After All',
  says: 'The bar is notified of every cup whose beans the stock has taken.',
  source: 'Eventuous #222 and prooph/pdo-event-store #189: events that nobody was told of',
  on: ['noted', 'crashed', 'lost'],
  begin: () => new Map(),
  watch(posted, event, world) {
    if (event.type === 'noted') {
      const { note } = event
      if (note.type === 'posted' && isSkipped(world, note.number)) {
        const text = `the relay skips ${who(note.order)}: its outbox row ${note.number} committed after a higher one was read`
        return { text, nodes: ['stock', 'bar'] }
      }
      if (note.type === 'posted') posted.set(note.number, note.order)
      if (note.type === 'arrived') posted.delete(note.number)
      return null
    }
    if (event.type === 'crashed' ? event.process !== 'stock' : event.type !== 'lost' || event.message.type !== 'Cup')
      return null
    const lostId = event.type === 'lost' ? event.id : null
    const lost = [...posted.keys()].find((number) => !willArrive(world, number, lostId))
    if (lost === undefined) return null
    const order = posted.get(lost)
    posted.delete(lost)
    return {
      text: `the bar will never be notified of ${who(order ?? '')}, whose beans are taken`,
      nodes: ['stock', 'bar'],
    }
  },
})

/** The row is committed, but the relay will never read it. */
function isSkipped(world: World<Shop>, number: number): boolean {
  const books = booksOf(world, 'stock')
  if (books === null) return false
  const row = books.outbox.find((entry) => entry.number === number)
  return row !== undefined && !visibleRows(books, world.config).includes(row)
}

/** Whether the notification is in flight, or the stock will still send it. */
function willArrive(world: World<Shop>, number: number, lostId: string | null): boolean {
  const books = booksOf(world, 'stock')
  const stock = world.state('stock')
  const has = (entries: readonly { number: number }[]): boolean => entries.some((entry) => entry.number === number)
  return (
    has(books?.outbox ?? []) ||
    (stock?.kind === 'service' && has(stock.unsent)) ||
    world.flights().some(({ id, message }) => id !== lostId && message.type === 'Cup' && message.number === number)
  )
}

export const moneyIsKept = monitor<Shop>({
  name: 'Money Is Neither Made Nor Lost',
  says: 'The coins in all purses and the drawer always add up to the same total.',
  source: 'Garcia-Molina & Salem 1987, §1: a compensation must not restore the old state',
  on: ['synced'],
  watch(_memory, event, world) {
    if (event.type !== 'synced' || event.process !== 'till') return null
    const books = booksOf(world, 'till')
    if (books === null) return null
    const money = moneyIn(books.rows)
    const before = world.config.purse * CUSTOMERS.length
    return money === before ? null : { text: `there were ${before} coins, and now there are ${money}`, nodes: ['till'] }
  },
})
