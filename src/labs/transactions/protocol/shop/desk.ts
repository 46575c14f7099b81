import type { Process } from '../../../../kit/index.ts'
import * as saga from './saga/orchestrator.ts'
import type { DeskState } from './state.ts'
import { SERVICE_OF, type Step } from './steps.ts'
import { newTicket } from './tickets.ts'
import * as twoPhase from './two-phase/coordinator.ts'
import type { Shop } from '../../types.ts'

/** The desk takes orders and leads each through till, stock, bar and shelf. */
export const desk: Process<Shop, DeskState> = {
  start(durable, env) {
    const self: DeskState = {
      kind: 'desk',
      tickets: durable?.kind === 'desk' ? durable.tickets : {},
      past: [],
      unsynced: [],
      crashesAfterVotes: false,
    }
    for (const ticket of Object.values(self.tickets)) {
      if (ticket.course === 'committed') twoPhase.resume(ticket, env)
      else saga.resume(self, ticket, env)
    }
    return self
  },

  receive(self, from, message, env) {
    if (!('order' in message)) return
    const ticket = self.tickets[message.order]
    if (message.type === 'Order' && ticket === undefined) {
      env.note({ type: 'received', order: message.order, drink: message.drink })
      const fresh = newTicket({ order: message.order, customer: from, drink: message.drink })
      return env.config.commit === 'saga' ? saga.advance(self, fresh, env) : twoPhase.advance(self, fresh, env)
    }
    if (message.type === 'Inquire') return twoPhase.onInquire(from, message.order, ticket, env)
    if (ticket === undefined) return
    if (message.type === 'Done') twoPhase.onDone(self, from, ticket, message.refused, env)
    else if (message.type === 'Vote') twoPhase.onVote(self, from, ticket, message.yes, env)
    else if (message.type === 'Ack') twoPhase.onAck(self, from, ticket, env)
    else if (message.type === 'Event') saga.onEvent(self, ticket, { ...message, step: stepAt(from) }, env)
  },

  expire(self, timer, env) {
    const [what, order = ''] = timer.split(' ')
    const ticket = self.tickets[order]
    if (ticket === undefined) return
    if (what === 'votes') twoPhase.onVotesOverdue(self, ticket, env)
    else if (env.config.commit === 'saga') saga.onTimeout(self, ticket, env)
    else twoPhase.onTimeout(ticket, env)
  },

  synced: twoPhase.onSynced,
  killed: twoPhase.onKilled,

  act(self, action) {
    if (action.type === 'crashAfterVotes') self.crashesAfterVotes = true
  },

  copy: (self) => ({ ...self }),
}

const stepAt = (service: string): Step =>
  (Object.keys(SERVICE_OF) as Step[]).find((step) => SERVICE_OF[step] === service) ?? 'pay'
