import {
  type Event,
  type Inquiry,
  isLostTrip,
  type Noted,
  plural,
  type ProcessId,
  type Trip,
  who,
} from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { leading } from '../bars.ts'
import { endsCard, logsCard } from '../cards.ts'
import { obstacleOf } from '../faults.ts'
import { drawForgetting, forgettingOf } from '../forgetting.ts'
import { entryWords, firstLacking, latest, logIn, stateIn } from '../lookups.ts'
import { carries } from './copies.ts'

/** Why a server lacks the entry at `index` at an event: the lost copy and its fault, or a wipe. Returns whether one is known. */
export function drawMissed(inquiry: Inquiry<Raft>, id: ProcessId, index: number, before: Event<Raft>): boolean {
  const { trace, sketch } = inquiry
  const sent = trace.trips('AppendEntries').filter((trip) => trip.to === id && trip.sent.seq < before.seq)
  const lost = sent.filter((trip) => isLostTrip(trip) && carries(trip, index))
  const first = lost.find(({ message }) => message.term === lost.at(-1)?.message.term)
  const wipe = trace.events('wiped').findLast(({ process, seq }) => process === id && seq < before.seq)
  if (wipe && logIn(trace.worldBefore(wipe), id).length >= index) return sketch.fault(wipe)
  const entry = first?.message.entries.find((one) => one.index === index)
  const world = trace.worldBefore(before)
  const { causes } = obstacleOf(
    inquiry,
    first ? [first] : sent.filter((trip) => carries(trip, index)),
    first?.end ? trace.worldAfter(first.end) : world,
  )
  if (first && entry) {
    sketch.arrow(first, entryWords(trace, entry), { hue: termHue(entry.term) })
    sketch.fault(causes, { on: id })
    return true
  }
  if (sketch.fault(causes)) {
    sketch.arrow(
      sent.find((trip) => carries(trip, index)),
      'new entries',
    )
    return true
  }
  // A leader sends no entries to a follower that has not answered its heartbeats.
  const beat = sent.findLast((trip) => isLostTrip(trip) && trip.fate !== 'loss')
  return sketch.fault(beat, { on: id })
}

/** A follower whose log is behind the leader's, or that has caught up at the event `level`. */
export function drawCatchUp(inquiry: Inquiry<Raft>, id: ProcessId, leader: ProcessId, level?: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const end = level ?? trace.end
  const sent = trace.trips('AppendEntries', 'InstallSnapshot').filter((trip) => trip.from === leader && trip.to === id)
  const stop = trace
    .events('started', 'paused', 'stalled')
    .findLast(({ process, seq }) => process === id && seq < end.seq)
  const gap = sent.findLast((trip) => isLostTrip(trip) && trip.fate !== 'loss' && trip.sent.seq < end.seq)?.end
  const loss = sent.findLast((trip) => isLostTrip(trip) && trip.sent.seq < end.seq && !isEmpty(trip))?.end
  const isNew = stop?.type === 'started' && stop.at === 0
  const since = Math.max(isNew ? 0 : (stop?.seq ?? 0), (gap ?? loss)?.seq ?? 0) || (level ? 0 : end.seq)
  const later = sent.filter(({ arrival }) => arrival > since && arrival <= end.seq)
  const first = later[0]?.end ?? end
  const world = later[0] ? trace.worldBefore(first) : trace.worldAfter(first)
  const own = logIn(world, id)
  const theirs = logIn(world, leader)
  const index = firstLacking(own, theirs)
  if (index > theirs.length) return
  sketch.ask(level ? `Why does ${who(id)} catch up?` : `Why is ${who(id)}’s log behind?`)
  sketch.bars(leading)
  sketch.show(leader, id)
  drawMissed(inquiry, id, index, first)
  const lacks = plural(theirs.length - index + 1, 'entry', 'entries')
  sketch.mark(first, `lacks ${lacks}`, {
    on: id,
    tell: `${who(id)} lacks ${lacks} of the leader ${who(leader)}.`,
    shows: endsCard(
      [
        { id: leader, log: theirs },
        { id, log: own },
      ],
      index,
    ),
  })
  drawRepair(inquiry, later)
  if (level === undefined) {
    if (first !== end)
      sketch.mark(end, 'not level yet', {
        on: id,
        tell: 'A leader keeps trying until each follower has its whole log.',
      })
    return
  }
  const after = trace.worldAfter(level)
  const log = logIn(after, id)
  sketch.mark(level, 'catches up', {
    on: id,
    verdict: 'fine',
    tell: `${who(id)} has the entries up to ${log.length}.`,
    ...(!trace.isSameStep(first, level) && log.first < index && { shows: logsCard([{ id, log }], log.length, index) }),
  })
}

const isEmpty = ({ message }: Trip<Raft>): boolean => message.type === 'AppendEntries' && message.entries.length === 0

/** The refusal, and the entries or the snapshot that follow it. */
function drawRepair(
  { trace, sketch }: Inquiry<Raft>,
  arrived: readonly Trip<Raft, 'AppendEntries' | 'InstallSnapshot'>[],
): void {
  const [first] = arrived
  if (first === undefined) return
  const { from: leader, to: id } = first
  const look = { hue: termHue(first.message.term) }
  const replies = trace.trips('AppendEntriesReply').filter(({ from, to }) => from === id && to === leader)
  const replyTo = ({ arrival }: Trip<Raft>) => replies.find(({ sent }) => sent.seq > arrival)
  const refusal = replyTo(first)?.message.success === false ? replyTo(first) : undefined
  if (refusal && first.message.type === 'AppendEntries') {
    sketch.arrow(first, `do you have entry ${first.message.prevLogIndex}?`, look)
    sketch.arrow(refusal, 'no')
  }
  const chunks = arrived.filter(({ message }) => message.type === 'InstallSnapshot')
  const entries = arrived.filter(
    (trip) => !chunks.includes(trip) && !isEmpty(trip) && replyTo(trip)?.message.success !== false,
  )
  sketch.arrow(chunks, 'snapshot', look)
  sketch.arrow(entries, 'missing entries', look)
  const next = chunks[0] ?? entries[0]
  if (next === undefined || next === first || stateIn(trace.worldAfter(next.sent), leader) === null) return
  sketch.mark(next.sent, chunks[0] ? 'has compacted them' : 'steps back', {
    tell: chunks[0]
      ? `${who(leader)} has replaced these entries by a snapshot, so it sends that.`
      : `${who(leader)} finds where the two logs agree, and sends the rest.`,
  })
}

/** A leader finds that a follower has lost entries that it had confirmed. */
export function drawLostEntries(inquiry: Inquiry<Raft>, found: Noted<Raft, 'forgotEntries'>): void {
  const { trace, sketch } = inquiry
  const { server: id, upTo } = found.note
  const refusal = trace.broughtBy(found)
  const lapse = forgettingOf(trace, id, { from: 0, to: found.seq }, (world) => logIn(world, id).length >= upTo)
  if (!refusal || !lapse) return
  const world = trace.worldAfter(refusal.sent)
  sketch.ask(`Why has ${who(id)} forgotten entries?`)
  sketch.bars(leading)
  drawForgetting(inquiry, [lapse], 'the log')
  sketch.arrow(trace.broughtBy(refusal.sent), 'heartbeat', { hue: termHue(found.note.term) })
  sketch.arrow(refusal, 'my log is shorter')
  sketch.mark(found, `${who(id)} had confirmed entry ${upTo}`, {
    verdict: 'allowed',
    tell: `${who(id)} was counted up to entry ${upTo}, and could also vote twice in a term. An operator removes it, and adds it as a new server.`,
    shows: endsCard([found.process, id].map((one) => ({ id: one, log: logIn(world, one) }))),
  })
}

/** The step in which a follower got the last of the entries that it had missed. */
export function lastCatchUp({ trace }: Inquiry<Raft>, id: ProcessId, leader: ProcessId): Event<Raft> | undefined {
  const sent = trace.trips('AppendEntries', 'InstallSnapshot').filter(({ from, to }) => from === leader && to === id)
  const missed = sent.findLast((trip) => isLostTrip(trip) && (trip.fate !== 'loss' || !isEmpty(trip)))?.end
  const wipe = trace.events('wiped').findLast(({ process }) => process === id)
  const gap = missed ? latest(missed, wipe) : wipe
  if (gap === undefined) return undefined
  const { length } = logIn(trace.worldAfter(gap), leader)
  const ack = trace
    .trips('AppendEntriesReply', 'InstallSnapshotReply')
    .find(
      ({ from, to, sent: event, message }) =>
        from === id && to === leader && event.seq > gap.seq && message.matchIndex >= length,
    )
  return (
    sent.findLast((trip) => !isEmpty(trip) && trip.arrival > gap.seq && trip.arrival < (ack?.sent.seq ?? 0))?.end ??
    undefined
  )
}
