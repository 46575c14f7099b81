import { type Event, type Inquiry, type ProcessId, type Requested, type Trace, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { obstacleOf } from '../faults.ts'
import { commandWords } from '../lookups.ts'

export const requestsOf = (trace: Trace<Raft>, { id }: Requested<Raft>) =>
  trace.trips('ClientRequest', { message: { operation: id } })

/** The try that a server had got last by an event. */
export const lastTryAt = (trace: Trace<Raft>, { id }: Requested<Raft>, server: ProcessId, until: Event<Raft>) =>
  trace.lastTrip('ClientRequest', { to: server, message: { operation: id }, arrivedUntil: until })

/** The answers and redirects that its client got, or that were sent to it. */
export function repliesTo(trace: Trace<Raft>, request: Requested<Raft>) {
  const serial = requestsOf(trace, request)[0]?.message.serial
  return trace.trips(['ClientReply', 'NotLeader'], {
    to: request.client,
    message: { serial },
    sentAfter: request.invoked,
  })
}

/** Draws the request's way to the server that took it at `event`. If the first try failed, it draws that too. Without `isTold`, a plain first try gets no number. */
export function drawAsking(
  inquiry: Inquiry<Raft>,
  request: Requested<Raft>,
  { leader, event }: { leader: ProcessId; event: Event<Raft> },
  hue: number | null,
  isTold = true,
): void {
  const { trace, sketch } = inquiry
  const { client, invoked } = request
  const text = commandWords(request.what.command)
  const asked = requestsOf(trace, request)
  const last = lastTryAt(trace, request, leader, event)
  const own =
    last?.from === client
      ? last
      : asked.findLast(({ from, to, arrival }) => from === client && to === last?.from && arrival < last.sent.seq)
  const [first] = asked
  sketch.show(client, leader)
  sketch.arrow(own, text, { hue })
  if (last !== own) sketch.arrow(last, 'passes it on', { hue })
  const won = trace.lastNote('becameLeader', { process: leader, after: invoked, until: event })
  if (won !== undefined) sketch.mark(won, `wins term ${won.note.term}`)
  if (first === undefined || own === undefined) return
  if (first === own) {
    if (!isTold) return
    const via = own === last ? '' : `, which passes it on to the leader ${who(leader)}`
    return sketch.mark(own.sent, '', { tell: `${who(client)} sends “${text}” to ${who(own.to)}${via}.` })
  }
  const redirect = repliesTo(trace, request).find(({ from, sent }) => from === first.to && sent.seq < own.sent.seq)
  const { causes, clause } = obstacleOf(inquiry, [first, redirect], trace.worldAfter(own.sent))
  sketch.arrow(first, text, { hue })
  sketch.arrow(redirect, 'not the leader')
  sketch.fault(causes)
  const why = clause.replace(/^the\b/, 'The') || `${who(first.to)} ${redirect ? 'does not lead' : 'does not answer'}`
  const elected = won === undefined ? '' : `, which has won term ${won.note.term} meanwhile`
  sketch.mark(own.sent, 'tries again', {
    tell: `${why}, so ${who(client)} tries ${who(own.to)}${own.to === leader ? elected : ''}.`,
  })
}

/** The question about a request that has no result. */
export function whyNoResult({ client, completed }: Requested<Raft>): string {
  if (completed?.outcome.type === 'failed') return `Why is ${who(client)}’s request refused?`
  return `Why does ${who(client)} get no answer${completed ? '' : ' yet'}?`
}

/** The last step of a request without an answer. */
export function markNoAnswer({ trace, sketch }: Inquiry<Raft>, request: Requested<Raft>, reason = ''): void {
  const { client, completed, what } = request
  const doubt =
    what.command.type === 'get' || completed?.outcome.type !== 'unknown'
      ? ''
      : ', and cannot know whether its write counts'
  sketch.mark(completed ?? trace.end, completed ? 'gives up' : 'still waits', {
    on: client,
    tell: `${reason}${who(client)} ${completed ? `gives up${doubt}` : 'still waits'}.`,
  })
}
