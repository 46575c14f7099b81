import {
  causeOf,
  type Event,
  formatDuration,
  type Inquiry,
  isLostTrip,
  isNote,
  type Noted,
  type ProcessId,
  type StateRow,
  type Trace,
  type Trip,
  who,
} from '../../../../../kit/index.ts'
import { membersOf } from '../../../protocol/membership/config-entry.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { terms } from '../bars.ts'
import { valuesCard } from '../cards.ts'
import { commandOn, faultsAround, type Obstacle } from '../faults.ts'
import { leadersIn, votersIn } from '../lookups.ts'
import type { Campaign } from './campaign.ts'

type Timeout = Noted<Raft, 'becameCandidate' | 'becamePreCandidate'>

/** The time in which a server has heard no leader, up to one of its campaigns. */
export interface Silence {
  id: ProcessId
  /** The last heartbeat that it accepted, if nothing else has begun the silence later. */
  heard: Trip<Raft, 'AppendEntries'> | undefined
  since: Event<Raft> | undefined
  first: Timeout
  /** Its timeouts from `first` on. */
  tries: Timeout[]
  /** The leader that it has stopped hearing. */
  leader: ProcessId | null
}

export function silenceOf(trace: Trace<Raft>, { candidate: id, begun }: Campaign): Silence {
  const own = { process: id, until: begun }
  const turns = trace.notes(['becameCandidate', 'voted', 'refusedVote', 'steppedDown'], own)
  const start = trace.lastEvent('started', own)
  const termAt = (seq: number) => turns.findLast((one) => one.seq < seq)?.note.term ?? 0
  const beat = trace
    .trips('AppendEntries', { to: id, arrivedBefore: begun })
    .findLast(({ arrival, message }) => message.term >= termAt(arrival))
  const led = turns.findLast(({ note }) => note.type === 'steppedDown' && note.was === 'leader')
  const [since] = [beat?.end, led, start].filter((one) => one != null).toSorted((a, b) => b.seq - a.seq)
  const all = trace
    .notes(['becameCandidate', 'becamePreCandidate'], { ...own, after: since })
    .filter(({ note }) => note.type === 'becamePreCandidate' || note.after !== 'preVotes')
  const last = all.at(-1) ?? begun
  const tries = all.length === 0 || isOrdered(trace, last) ? [last] : all
  const first = tries[0] ?? last
  const heard = since === beat?.end ? beat : undefined
  const leader = heard?.from ?? leadersIn(trace.worldAfter(first)).find((one) => one !== id) ?? null
  return { id, heard, since, first, tries, leader }
}

/** Bars with the terms from before a silence up to this one. */
export const termsSince = ({ first, heard }: Silence, term: number) =>
  terms(Math.min(first.note.term - 1, heard?.message.term ?? term), term)

/** Whether a command or a handover has begun this campaign, and no timer. */
function isOrdered(trace: Trace<Raft>, timeout: Timeout): boolean {
  const trigger = trace.trigger(timeout)
  if (timeout.note.type === 'becameCandidate' && timeout.note.after === 'transfer') return true
  if (trigger.type === 'commanded') return trigger.command.type !== 'resume'
  return trigger.type === 'acted' || (trigger.type === 'expired' && causeOf(trigger, 'command') !== null)
}

/** Draws the fault that kept the heartbeats away, and the timeout. `isTold` makes the timeout a numbered step. */
export function drawSilence(inquiry: Inquiry<Raft>, silence: Silence, isTold = true): void {
  const { trace, sketch } = inquiry
  const { id, heard, since, first, tries, leader } = silence
  if (leader !== null) sketch.show(leader)
  if (isOrdered(trace, first)) return drawOrder(inquiry, silence, isTold)
  // The cause lies before the recording.
  if (since === undefined) trace.event(1)
  sketch.arrow(heard, 'heartbeat', { hue: termHue(heard?.message.term ?? 0) })
  if (since) sketch.wait(id, since, first, `hears no leader for ${sketch.between(since, first)}`)
  if (isNote(since, 'steppedDown')) sketch.mark(since, `${stepDownWords(id, since.note.because)}: steps down`)
  const { causes, clause, shows } = drawReason(inquiry, silence)
  const count = tries.length > 2 ? ` ${tries.length} times` : tries.length > 1 ? ' twice' : ''
  const times = since === undefined && count !== '' ? ' again and again' : count
  sketch.fault(causes, { on: causes.some((one) => one && 'fate' in one && one.fate === 'cut') && id })
  const isPre = first.note.type === 'becamePreCandidate'
  const isSkipped = trace.worldAfter(first).config.preVote && !isPre
  const tell = [
    `${clause.replace(/^the\b/, 'The')}, so ${who(id)} times out${times}.`,
    tries.length > 1 && (isPre ? 'Each time it only asks (pre-vote).' : 'Each timeout adds 1 to its term.'),
    isSkipped && 'It should ask first (pre-vote), but that rule is off.',
  ]
  const label = `times out${times}${isPre || times === '' ? '' : ', +1 term each'}`
  sketch.mark(first, isSkipped ? `${label}; skips the pre-vote` : label, {
    tell: (isTold || isSkipped) && tell.filter(Boolean).join(' '),
    mistake: isSkipped && 'skipPreVote',
    shows,
  })
}

function drawOrder({ trace, sketch }: Inquiry<Raft>, { id, first }: Silence, isTold: boolean): void {
  const order = trace.broughtBy(first)
  if (order?.message.type !== 'TimeoutNow') {
    const isSkipped = trace.worldAfter(first).config.preVote && first.note.type === 'becameCandidate'
    const tell = `${who(id)} is made to time out, and asks for votes.`
    if (!isSkipped) return sketch.mark(first, 'made to time out', { tell: isTold && tell })
    return sketch.mark(first, 'skips the pre-vote', {
      tell: `${tell} It should ask first (pre-vote), but that rule is off.`,
      mistake: 'skipPreVote',
    })
  }
  const begun = trace.lastNote('transferBegun', { process: order.from, before: first })
  const beats = trace.trips('AppendEntries', { to: id, sentAfter: begun ?? Infinity, arrivedBefore: order.sent })
  const entries = beats.findLast(({ message }) => message.entries.length > 0)
  sketch.arrow(entries, 'missing entries')
  sketch.arrow(order, 'take over')
  sketch.mark(begun, 'hands over', { tell: `${who(order.from)} hands its leadership over to ${who(id)}.` })
  sketch.mark(first, 'campaigns at once', { tell: `${who(id)} has the whole log, and asks for votes at once.` })
}

/** Why no heartbeat came in time. */
function drawReason(inquiry: Inquiry<Raft>, silence: Silence): Obstacle & { shows?: StateRow[] } {
  const { trace, sketch } = inquiry
  const { id, since, first, leader } = silence
  const removal = drawRemoval(inquiry, silence)
  if (removal) return removal
  if (leader === null) {
    const last = trace.lastNote('becameLeader', { before: first })
    const crash = last && trace.firstEvent('crashed', { process: last.process, after: last, before: first })
    return {
      causes: [crash],
      clause: crash ? `A crash has ended ${who(crash.process)}’s leadership` : 'No server leads',
    }
  }

  const missed = trace
    .trips('AppendEntries', { from: leader, to: id, sentBefore: first, arrivedAfter: first })
    .filter(({ end }) => (end?.seq ?? Infinity) > (since?.seq ?? 0))
  const lost = missed.filter((trip) => isLostTrip(trip) && trip.fate !== 'down')
  const look = { hue: termHue(missed[0]?.message.term ?? 0) }
  sketch.arrow(lost, 'heartbeat', look)
  const pause = trace.lastEvent(['paused', 'stalled'], { process: id, after: since, before: first })
  if (pause && lost.length === 0) return { causes: [pause], clause: `${who(id)} reads no heartbeat while it is paused` }
  const stop = (missed.length === 0 && drawDiskWait(inquiry, silence, leader)) || leaderStop(inquiry, silence, leader)
  if (lost.length > 0)
    return {
      causes: [...lost, ...(stop?.causes ?? [])],
      clause: [sketch.obstacle(lost), stop?.clause].filter(Boolean).join(', and '),
    }
  if (stop !== undefined) return stop
  const late = missed.find(({ fate }) => fate !== 'down')
  sketch.arrow(late, late?.fate === 'arrived' ? 'heartbeat, too late' : 'heartbeat', look)
  const clock = commandOn(trace, 'clock', id, first)
  if (clock?.command.type === 'clock' && (clock.command.driftPpm ?? 0) > 0)
    return { causes: [clock], clause: `${who(id)}’s clock runs fast` }
  const slow = commandOn(trace, 'clock', leader, first)
  if (slow?.command.type === 'clock' && (slow.command.driftPpm ?? 0) < 0)
    return { causes: [slow], clause: `${who(leader)}’s clock runs slow and delays its heartbeats` }
  const { electionTimeoutMin: min, electionTimeoutMax: max, heartbeatInterval } = trace.worldAfter(first).config
  return {
    causes: [commandOn(trace, 'slow', leader, first)],
    clause: `${who(leader)}’s next heartbeat comes too late`,
    shows: valuesCard(
      ['timeout', `${formatDuration(min)} to ${formatDuration(max)}`],
      ['heartbeat', `every ${formatDuration(heartbeatInterval)}`],
    ),
  }
}

const stepDownWords = (id: ProcessId, because: ProcessId | null): string =>
  because === id ? 'hears no majority' : because === null ? 'is no voter' : 'sees a higher term'

/** The leader has stopped, or has stepped down. */
function leaderStop(inquiry: Inquiry<Raft>, { id, heard, first }: Silence, leader: ProcessId): Obstacle | undefined {
  const { trace, sketch } = inquiry
  const since = { process: leader, after: heard?.sent, before: first }
  const stop = heard
    ? trace.lastEvent(['crashed', 'paused'], since)
    : trace.event(trace.worldAfter(first).stopOf(leader))
  const down = heard && trace.firstNote('steppedDown', { ...since, note: { was: 'leader' } })
  if (down) {
    const { because } = down.note
    const label = stepDownWords(leader, because)
    sketch.mark(down, `${label}: steps down`)
    const then = trace.worldAfter(down)
    const unheard = trace.lastTrip('AppendEntriesReply', { from: id, to: leader, sentBefore: down })
    if (because === leader && unheard && isLostTrip(unheard)) sketch.arrow(unheard, 'ok')
    const causes = because === leader ? faultsAround(trace, then, leader, votersIn(then, leader)) : []
    return { causes, clause: `${who(leader)} ${label} and steps down` }
  }
  if (!stop) return undefined
  const deed = stop.type !== 'crashed' ? 'is paused' : stop.isShutdown ? 'has shut down' : 'has crashed'
  return { causes: [stop], clause: `${who(leader)} ${deed} and sends no heartbeats` }
}

/** The server has been removed, and does not know it. */
function drawRemoval({ trace, sketch }: Inquiry<Raft>, { id, tries, first }: Silence): Obstacle | undefined {
  const change = trace
    .notes('configProposed', { before: tries.at(-1) ?? first })
    .findLast(({ note }) => note.changes.some((one) => one.id === id))
  if (change === undefined || membersOf(change.note.config).includes(id)) return undefined
  sketch.mark(change, `removes ${who(id)}, which does not hear of it`, {
    tell: `${who(change.process)} removes ${who(id)}, which does not hear of it.`,
  })
  return { causes: [], clause: 'A removed server gets no heartbeats' }
}

/** A leader that sends nothing until a write is on its disk. */
function drawDiskWait(
  { trace, sketch }: Inquiry<Raft>,
  { first, since }: Silence,
  leader: ProcessId,
): Obstacle | undefined {
  const world = trace.worldAfter(first)
  if (world.status(leader) !== 'up' || world.unsynced(leader) === 0) return undefined
  const own = { process: leader, before: first }
  const synced = trace.lastEvent('synced', own)
  const wrote = trace.events('wrote', own).find(({ write }) => write > (synced?.write ?? -1))
  if (wrote === undefined || wrote.at > (since?.at ?? 0) + world.config.heartbeatInterval) return undefined
  const end = trace.firstEvent('synced', { process: leader, write: wrote.write }) ?? trace.end
  sketch.wait(leader, wrote, end, 'waits for its disk, and sends no heartbeats')
  const clause = `${who(leader)} sends no heartbeats while it waits for its disk`
  return { causes: [commandOn(trace, 'disk', leader, first)], clause }
}
