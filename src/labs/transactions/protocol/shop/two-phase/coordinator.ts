import type { Env, ProcessId, WriteId } from '../../../../../kit/index.ts'
import { answerOf, type Record } from './rules.ts'
import { SERVICES } from '../config.ts'
import type { DeskState, Ticket } from '../state.ts'
import { SERVICE_OF, type Step } from '../steps.ts'
import { close, currentStep, save, storeTicket, stamped, sendToServices, workOf } from '../tickets.ts'
import { since3 } from '../../../legacy/versions.ts'
import type { Shop } from '../../../types.ts'

/* The desk as coordinator of two-phase commit: it requests the work, collects the votes and announces the decision. */

/** Asks the next service for its part, or all for their votes when every part is done. */
export function advance(self: DeskState, ticket: Ticket, env: Env<Shop>): void {
  const step = currentStep(ticket, env)
  if (step === null) return collectVotes(self, ticket, env)
  storeTicket(self, stamped(ticket, step, 'asked'), env)
  askFor(ticket, step, env)
}

function askFor(ticket: Ticket, step: Step, env: Env<Shop>): void {
  env.send(SERVICE_OF[step], { type: 'Do', ...workOf(ticket) })
  env.setTimer(`again ${ticket.order}`, env.config.retryAfter, {
    from: SERVICE_OF[step],
    types: ['Done'],
    asked: ['Do'],
  })
}

export function onDone(self: DeskState, from: ProcessId, ticket: Ticket, refused: string | null, env: Env<Shop>): void {
  const step = currentStep(ticket, env)
  if (ticket.course !== 'on' || step === null || SERVICE_OF[step] !== from) return
  env.trace?.('done.refused', refused !== null, { order: ticket.order, from, refused })
  if (refused === null) return advance(self, stamped(ticket, step, 'done'), env)
  abort(self, { ...stamped(ticket, step, 'refused'), why: refused }, env)
}

function collectVotes(self: DeskState, ticket: Ticket, env: Env<Shop>): void {
  env.trace?.('done.prepare', true, { order: ticket.order })
  storeTicket(self, { ...ticket, course: 'voting', heard: [] }, env)
  env.cancelTimer(`again ${ticket.order}`)
  sendToServices({ type: 'Prepare', order: ticket.order }, env)
  env.setTimer(`votes ${ticket.order}`, env.config.voteTimeout, { types: ['Vote'], asked: ['Prepare'] })
}

export function onVote(self: DeskState, from: ProcessId, ticket: Ticket, yes: boolean, env: Env<Shop>): void {
  const { order } = ticket
  const isLate = ticket.course !== 'voting' || ticket.heard.includes(from)
  env.trace?.('vote.late', isLate, { order, from })
  if (isLate) return
  env.trace?.('vote.no', !yes, { order, from })
  if (!yes) return abort(self, { ...ticket, why: `${from} votes no` }, env)
  const heard = [...ticket.heard, from]
  const isShort = heard.length < SERVICES.length
  env.trace?.('vote.wait', isShort, { order, count: heard.length })
  if (isShort) return storeTicket(self, { ...ticket, heard }, env)
  if (!self.crashesAfterVotes) return commit(self, ticket, env)
  onKilled(self, env)
  env.exit()
}

/** Persists the decision before announcing it. */
function commit(self: DeskState, ticket: Ticket, env: Env<Shop>): void {
  env.cancelTimer(`votes ${ticket.order}`)
  const { decideBeforeDisk } = env.config.mistakes
  env.trace?.('vote.commit', true, { order: ticket.order, isLogged: !decideBeforeDisk })
  const { order } = ticket
  self.tickets = { ...self.tickets, [order]: { ...ticket, course: 'committed', heard: [] } }
  const write = save(self, env)
  if (decideBeforeDisk || !since3.waitsForDisk(env)) noteCommit(order, env)
  else self.unsynced = [...self.unsynced, { write, order }]
  announce(order, env, decideBeforeDisk)
}

const noteCommit = (order: string, env: Env<Shop>): void =>
  env.note({ type: 'decided', order, commit: true, why: null })

/** An order is committed at the moment when the log has its decision. */
export function onSynced(self: DeskState, synced: WriteId, env: Env<Shop>): void {
  for (const { write, order } of self.unsynced) if (write <= synced) noteCommit(order, env)
  self.unsynced = self.unsynced.filter(({ write }) => write > synced)
}

/** The machine outlives the process, and finishes its writes. */
export const onKilled = (self: DeskState, env: Env<Shop>): void => onSynced(self, Infinity, env)

export function onVotesOverdue(self: DeskState, ticket: Ticket, env: Env<Shop>): void {
  env.trace?.('votes.timeout', true, { order: ticket.order, count: ticket.heard.length })
  abort(self, { ...ticket, why: 'votes are missing' }, env)
}

/** Announces a logged commit again after a crash. */
export function resume({ order }: Ticket, env: Env<Shop>): void {
  env.trace?.('restart.commit', true, { order })
  announce(order, env)
}

function announce(order: string, env: Env<Shop>, beforeSync = false): void {
  sendToServices({ type: 'Decision', order, commit: true }, env, beforeSync)
  env.setTimer(`again ${order}`, env.config.retryAfter, { types: ['Ack'], asked: ['Decision'] })
}

/** Presumed abort: an abort is not logged. */
function abort(self: DeskState, ticket: Ticket, env: Env<Shop>): void {
  env.note({ type: 'decided', order: ticket.order, commit: false, why: ticket.why })
  close(self, ticket, false, env)
  sendToServices({ type: 'Decision', order: ticket.order, commit: false }, env)
  env.send(ticket.customer, { type: 'Sorry', order: ticket.order, why: ticket.why ?? 'aborted' }, { channel: 'stream' })
}

export function onAck(self: DeskState, from: ProcessId, ticket: Ticket, env: Env<Shop>): void {
  if (ticket.course !== 'committed' || ticket.heard.includes(from)) return
  const heard = [...ticket.heard, from]
  const isAll = heard.length === SERVICES.length
  env.trace?.('ack.forget', isAll, { order: ticket.order, count: heard.length })
  if (isAll) close(self, { ...ticket, heard }, true, env)
  // Acknowledgements are not persisted. After a crash, the desk announces the decision again.
  else self.tickets = { ...self.tickets, [ticket.order]: { ...ticket, heard } }
}

export function onInquire(from: ProcessId, order: string, ticket: Ticket | undefined, env: Env<Shop>): void {
  const commits = answerOf(recordOf(ticket))
  env.trace?.('inquire.open', commits === null, { order })
  if (commits === null) return
  env.trace?.('inquire.answer', true, { order, commit: commits })
  env.send(from, { type: 'Decision', order, commit: commits })
}

function recordOf(ticket: Ticket | undefined): Record {
  if (ticket === undefined) return null
  return ticket.course === 'committed' ? 'committed' : 'open'
}

/** Resends the request for work, or the decision. */
export function onTimeout(ticket: Ticket, env: Env<Shop>): void {
  if (ticket.course === 'committed') return announce(ticket.order, env)
  const step = currentStep(ticket, env)
  if (ticket.course === 'on' && step !== null) askFor(ticket, step, env)
}
