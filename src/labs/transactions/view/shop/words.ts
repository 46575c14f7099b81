import { sum } from 'd3'
import { plural } from '../../../../kit/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import { STEPS } from '../../narration/shop/step-words.ts'
import { PRICE, type Service } from '../../protocol/shop/config.ts'
import type { CellView, ShopView, TicketView } from '../../view-model/shop/view-types.ts'

/* The labels of stamps. A bar marks where a phone breaks the line. */

const VOTES = {
  open: '',
  waits: 'Waits for|the lock',
  works: 'Working',
  ready: 'Not asked|yet',
  done: 'Voted|yes',
  silent: '',
}
/** The compensation that a committed step would need. */
const READY = { till: 'Refund', stock: 'Return|beans', bar: 'Pour|away', shelf: '' }
const DECISIONS = { none: '', due: 'Awaiting|decision', committed: 'Committed', undone: 'Aborted' }

const failed = (times: number): string => (times === 1 ? 'First try|failed' : `${times} tries|failed`)

export function firstLabel(cell: CellView, { state }: Pick<TicketView, 'state'>, isSaga: boolean): string {
  const { service, first, failures, isWasted, isSaving } = cell
  if (isSaving && first !== 'done') return 'Saving'
  if (failures > 0 && first !== 'done' && first !== 'ready') return failed(failures)
  if (!isSaga) return first === 'failed' ? 'Voted|no' : VOTES[first]
  if (first === 'silent') return 'No|answer'
  if (first === 'waits') return 'Waiting'
  if (service === 'shelf' && state === 'writtenOff') return 'Written|off'
  if (service === 'bar' && first === 'open' && isWasted) return 'Started|early'
  if (first === 'open' && (state === 'undoing' || state === 'failed')) return STEPS[service].never
  return STEPS[service][first === 'ready' ? 'works' : first]
}

export function secondLabel({ service, first, second, isWasted }: CellView, isSaga: boolean): string {
  if (!isSaga || second === 'committed') return DECISIONS[second]
  if (second === 'none') return first === 'done' ? READY[service] : ''
  if (isWasted && second === 'undone' && service !== 'till')
    return { stock: 'Used|up', bar: 'Poured|away', shelf: 'Cannot|undo' }[service]
  return STEPS[first === 'done' ? service : 'bar'][second]
}

/** An order in words, for screen readers. */
export function ticketText(ticket: TicketView, isSaga: boolean): string {
  const cells = ticket.cells.map((cell) => {
    const second = cell.second === 'none' ? '' : secondLabel(cell, isSaga)
    const labels = [firstLabel(cell, ticket, isSaga) || 'not begun', second]
    return `${cell.service}: ${labels.filter(Boolean).join(', ').replaceAll('|', ' ').toLowerCase()}`
  })
  return `${nameOf(ticket.customer)}’s order. ${cells.join('; ')}${ticket.blockedSince === null ? '' : '. Blocked'}`
}

/** An order's number among its customer's orders, from its id or a command's key. */
export const numberOf = (order: string): string => `#${/-(\d+)/.exec(order)?.[1] ?? ''}`

/** What an order changes in each service. */
export const CHANGES = { till: `take ${PRICE} coins`, stock: 'use beans', bar: 'make a drink', shelf: 'hand it over' }

/** What a service holds, below its name. */
export function holdingOf(id: Service, shop: ShopView): { text: string; isBad?: true } {
  const { services, books, machines, customers, queue } = shop
  const { status = 'up', lockedFor = null, waiting = 0 } = services.find((one) => one.id === id) ?? {}
  if (status !== 'up') return { text: status === 'down' ? 'crashed, memory lost' : status, isBad: true }
  const broken = machines.filter(({ works }) => !works).length
  if (id === 'bar' && broken > 0) return { text: broken === 1 ? 'one frother broken' : 'frothers broken', isBad: true }
  if (lockedFor !== null && waiting > 0) return { text: `${nameOf(lockedFor)}’s lock, ${waiting} waiting` }
  if (id === 'till' && books.missing > 0) return { text: `${plural(books.missing, 'coin')} missing!`, isBad: true }
  if (id === 'till') return { text: `holds ${plural(books.drawer, 'coin')}` }
  if (id === 'stock') return { text: `beans for ${plural(books.beans, 'drink')}` }
  if (id === 'bar' && books.poured > 0 && queue.length === 0)
    return { text: `${plural(books.poured, 'drink')} poured away` }
  const onDuty = plural(machines.filter(({ isOnDuty }) => isOnDuty).length, 'machine')
  if (id === 'bar') return { text: queue.length > 0 ? `${onDuty}, ${queue.length} queued` : onDuty }
  if (customers.some(({ place }) => place === 'shelf')) return { text: 'a drink is ready' }
  const held = sum(customers, ({ cups }) => cups)
  return { text: `${plural(Math.max(books.fetched, held), 'drink')} served` }
}

/** The text on a command's pill: in full, and for a phone. */
export const COMMANDS: Readonly<Record<string, Record<'do' | 'undo', readonly [string, string]>>> = {
  till: { do: [`charge ${PRICE} coins`, 'charge'], undo: ['refund', 'refund'] },
  stock: { do: ['take beans', 'take'], undo: ['return beans', 'return'] },
  bar: { do: ['make it', 'make'], undo: ['cancel', 'cancel'] },
  shelf: { do: ['hand it over', 'serve'], undo: ['cancel', 'cancel'] },
}
