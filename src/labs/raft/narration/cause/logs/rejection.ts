import { type Event, type Inquiry, type Trace, type Trip, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { indexCard, ringedAt } from '../cards.ts'
import { firstLacking, logIn } from '../lookups.ts'
import { drawMissed } from './missed.ts'

type Append = Trip<Raft, 'AppendEntries'>

/** Whether *Events* tells that it failed the consistency check. The reply may still be waiting for the disk. */
export const isRejected = (trace: Trace<Raft>, trip: Trip<Raft>): boolean =>
  trip.end !== null && trace.told(trip.end)?.details?.type === 'refusedEntries'

export const isAppend = (trip: Trip<Raft> | null | undefined): trip is Append => trip?.message.type === 'AppendEntries'

/** A rejected message, and the reply if there is one. Returns the reply. */
export function drawCheck({ trace, sketch }: Inquiry<Raft>, trip: Append): Trip<Raft> | undefined {
  const { from, to, arrival, message } = trip
  const conflict = { rejected: message.prevLogIndex }
  const reply = trace.firstTrip('AppendEntriesReply', { from: to, to: from, sentAfter: arrival, message: { conflict } })
  sketch.arrow(trip, `do you have entry ${message.prevLogIndex}?`, { hue: termHue(message.term) })
  sketch.arrow(reply, 'no')
  return reply
}

/** Why a follower rejects entries (§5.3), and what its leader has made of that by the event `until`. */
export function drawRejection(inquiry: Inquiry<Raft>, trip: Append, until: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const { from: leader, to: id, message, end } = trip
  if (end === null) return
  const { prevLogIndex: index, prevLogTerm } = message
  const own = logIn(trace.worldAfter(end), id)
  const theirs = logIn(trace.worldAfter(trip.sent), leader)
  const found = index > own.length ? null : own.termOf(index)
  sketch.ask(`Why does ${who(id)} reject ${who(leader)}’s entries?`)
  sketch.show(leader, id)
  drawMissed(inquiry, id, firstLacking(own, theirs), end)
  const reply = drawCheck(inquiry, trip)
  sketch.mark(trip.sent, '', {
    tell: `${who(leader)} sends what follows its entry ${index}, which is of term ${prevLogTerm}.`,
  })
  const lack = found === null ? `${who(id)} has no entry ${index}` : `${who(id)}’s entry ${index} is of term ${found}`
  sketch.mark(end, `${found === null ? 'no' : 'another'} entry ${index}: rejects`, {
    tell: `${lack}, so it rejects the message and stores nothing.`,
    shows: indexCard(ringedAt(index, { id: leader, log: theirs }, { id, log: own }), [
      Math.min(own.length, index - 1),
      index,
    ]),
  })
  if (!reply?.end || reply.arrival > until.seq) return
  const decided = trace.worldAfter(reply.end).decision(leader)?.mark
  if (trace.told(reply.end)?.details?.type !== 'steppedBack' || decided?.type !== 'steppedBack') return
  sketch.mark(reply.end, `steps back to entry ${decided.to}`, {
    tell: `${who(leader)} lowers ${who(id)}’s nextIndex from ${decided.from} to ${decided.to}, and tries again.`,
  })
}

/** Why a leader lowers a follower's nextIndex when this reply arrives. */
export function drawStepBack(inquiry: Inquiry<Raft>, delivered: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const reply = trace.broughtBy(delivered)
  if (reply?.message.type !== 'AppendEntriesReply') return
  const { from: id, to: leader, sent } = reply
  const { term, conflict } = reply.message
  const trip = trace
    .trips('AppendEntries', {
      from: leader,
      to: id,
      message: { term, prevLogIndex: conflict?.rejected },
      arrivedBefore: sent,
    })
    .find((one) => isRejected(trace, one))
  if (trip === undefined) return
  drawRejection(inquiry, trip, delivered)
  sketch.ask(`Why does ${who(leader)} send ${who(id)} older entries?`)
}
