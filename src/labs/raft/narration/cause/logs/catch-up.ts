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
import { endsCard, logsCard, shownLog } from '../cards.ts'
import { drawForgetting, forgettingOf } from '../forgetting.ts'
import { firstLacking, latest, logIn, stateIn } from '../lookups.ts'
import { drawMissed } from './missed.ts'
import { drawCheck, drawRejection, isAppend, isRejected } from './rejection.ts'
import { drawRestart } from './restart.ts'

/** A follower whose log is behind the leader's, or that has caught up at the event `level`. */
export function drawCatchUp(inquiry: Inquiry<Raft>, id: ProcessId, leader: ProcessId, level?: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const end = level ?? trace.end
  const sent = trace.trips(['AppendEntries', 'InstallSnapshot'], { from: leader, to: id })
  const stop = trace.lastEvent(['started', 'paused', 'stalled'], { process: id, before: end })
  const gap = sent.findLast((trip) => isLostTrip(trip) && trip.fate !== 'loss' && trip.sent.seq < end.seq)?.end
  const loss = sent.findLast((trip) => isLostTrip(trip) && trip.sent.seq < end.seq && !isEmpty(trip))?.end
  const isNew = stop?.type === 'started' && stop.at === 0
  const since = Math.max(isNew ? 0 : (stop?.seq ?? 0), (gap ?? loss)?.seq ?? 0) || (level ? 0 : end.seq)
  const later = sent.filter(({ arrival }) => arrival > since && arrival <= end.seq)
  const last = later.at(-1)
  if (!level && isAppend(last) && isRejected(trace, last)) return drawRejection(inquiry, last, end)
  const first = later[0]?.end ?? end
  const world = later[0] ? trace.worldBefore(first) : trace.worldAfter(first)
  const own = shownLog(world, id)
  const theirs = shownLog(world, leader)
  const index = firstLacking(own.log, theirs.log)
  if (index > theirs.log.length) return void drawRestart(inquiry, id, end)
  sketch.ask(level ? `Why does ${who(id)} catch up?` : `Why is ${who(id)}’s log behind?`)
  sketch.show(leader, id)
  drawMissed(inquiry, id, index, first)
  const lacks = plural(theirs.log.length - index + 1, 'entry', 'entries')
  sketch.mark(first, `lacks ${lacks}`, {
    on: id,
    tell: `${who(id)} lacks ${lacks} of the leader ${who(leader)}.`,
    shows: endsCard([theirs, own], index),
  })
  drawRepair(inquiry, later)
  if (level === undefined) {
    const tell = `${who(id)} has the entries up to ${logIn(trace.world, id).length}, of ${logIn(trace.world, leader).length}.`
    if (!trace.isSameStep(first, end)) sketch.mark(end, 'not level yet', { on: id, tell })
    return
  }
  const log = logIn(trace.worldAfter(level), id)
  sketch.mark(level, 'catches up', {
    on: id,
    verdict: 'fine',
    tell: `${who(id)} has the entries up to ${log.length}.`,
    shows: !trace.isSameStep(first, level) && log.first < index && logsCard([{ id, log }], log.length, index),
  })
}

const isEmpty = ({ message }: Trip<Raft>): boolean => message.type === 'AppendEntries' && message.entries.length === 0

/** The refusal, and the entries or the snapshot that follow it. */
function drawRepair(inquiry: Inquiry<Raft>, arrived: readonly Trip<Raft, 'AppendEntries' | 'InstallSnapshot'>[]): void {
  const { trace, sketch } = inquiry
  const [first] = arrived
  if (first === undefined) return
  const { from: leader } = first
  const look = { hue: termHue(first.message.term) }
  if (isAppend(first) && isRejected(trace, first)) drawCheck(inquiry, first)
  const chunks = arrived.filter(({ message }) => message.type === 'InstallSnapshot')
  const entries = arrived.filter((trip) => !chunks.includes(trip) && !isEmpty(trip) && !isRejected(trace, trip))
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
  const lapse = forgettingOf(trace, id, { before: found }, (world) => logIn(world, id).length >= upTo)
  if (!refusal || !lapse) return
  const world = trace.worldAfter(refusal.sent)
  sketch.ask(`Why has ${who(id)} forgotten entries?`)
  drawForgetting(inquiry, [lapse], 'the log')
  sketch.arrow(trace.broughtBy(refusal.sent), 'heartbeat', { hue: termHue(found.note.term) })
  sketch.arrow(refusal, 'my log is shorter')
  sketch.mark(found, `${who(id)} had confirmed entry ${upTo}`, {
    verdict: 'allowed',
    tell: `${who(id)} was counted up to entry ${upTo}, and now answers that its log is shorter.`,
    shows: endsCard([found.process, id].map((one) => shownLog(world, one))),
  })
}

/** The step in which a follower got the last of the entries that it had missed. */
export function lastCatchUp({ trace }: Inquiry<Raft>, id: ProcessId, leader: ProcessId): Event<Raft> | undefined {
  const sent = trace.trips(['AppendEntries', 'InstallSnapshot'], { from: leader, to: id })
  const missed = sent.findLast((trip) => isLostTrip(trip) && (trip.fate !== 'loss' || !isEmpty(trip)))?.end
  const wipe = trace.lastEvent('wiped', { process: id })
  const gap = missed ? latest(missed, wipe) : wipe
  if (gap === undefined) return undefined
  const { length } = logIn(trace.worldAfter(gap), leader)
  const ack = trace
    .trips(['AppendEntriesReply', 'InstallSnapshotReply'], { from: id, to: leader, sentAfter: gap })
    .find(({ message }) => message.matchIndex >= length)
  const last = sent.findLast((trip) => !isEmpty(trip) && trip.arrival > gap.seq && trip.arrival < (ack?.sent.seq ?? 0))
  return last?.end ?? undefined
}
