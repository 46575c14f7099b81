import type { Env, WriteId } from '../../../../kit/index.ts'
import { SERVICES } from './config.ts'
import type { ShopMessage, Work } from './messages.ts'
import type { DeskState, Stamp, Ticket } from './state.ts'
import { type Step, stepsOf } from './steps.ts'
import type { Shop } from '../../types.ts'

/* Ticket handling that two-phase commit and sagas share. */

const OPEN: Ticket['steps'] = { pay: 'open', enqueue: 'open', make: 'open', deliver: 'open' }

export const newTicket = (work: Work): Ticket => ({
  order: work.order,
  customer: work.customer,
  drink: work.drink,
  course: 'on',
  steps: OPEN,
  heard: [],
  silent: 0,
  why: null,
  wasted: false,
})

export const stamped = (ticket: Ticket, step: Step, stamp: Stamp): Ticket => ({
  ...ticket,
  steps: { ...ticket.steps, [step]: stamp },
})

/** The first step that is not done. */
export const currentStep = (ticket: Ticket, env: Env<Shop>): Step | null =>
  stepsOf(env.config).find((step) => ticket.steps[step] !== 'done') ?? null

export const workOf = ({ order, customer, drink }: Work): Work => ({ order, customer, drink })

/** Stores a ticket. A saga persists every step; two-phase commit persists only the decision to commit. */
export function storeTicket(self: DeskState, ticket: Ticket, env: Env<Shop>): void {
  self.tickets = { ...self.tickets, [ticket.order]: ticket }
  if (isOnDisk(ticket, env)) save(self, env)
}

/** Closes an order. */
export function close(self: DeskState, ticket: Ticket, well: boolean, env: Env<Shop>): void {
  const { [ticket.order]: _, ...others } = self.tickets
  self.tickets = others
  self.past = [...self.past, { ...ticket, course: 'ended' as const }].slice(-PAST)
  env.cancelTimer(`again ${ticket.order}`)
  env.cancelTimer(`votes ${ticket.order}`)
  if (isOnDisk(ticket, env)) save(self, env)
  env.note({ type: 'ended', order: ticket.order, well, why: ticket.why })
}

/** The number of ended orders on the stage. */
const PAST = 6

const isOnDisk = ({ course }: Ticket, { config }: Env<Shop>): boolean =>
  config.commit === 'saga' || course === 'committed'

export function save({ tickets }: DeskState, env: Env<Shop>): WriteId {
  if (env.config.commit === 'saga') return env.persist({ kind: 'desk', tickets })
  const kept = Object.entries(tickets).filter(([, ticket]) => isOnDisk(ticket, env))
  return env.persist({ kind: 'desk', tickets: Object.fromEntries(kept) })
}

export function sendToServices(message: ShopMessage, env: Env<Shop>, beforeSync = false): void {
  for (const service of SERVICES) env.send(service, message, { beforeSync })
}
