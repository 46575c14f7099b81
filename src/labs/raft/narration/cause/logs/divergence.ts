import { distinct, type Event, type Inquiry, type ProcessId, who } from '../../../../../kit/index.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { holders } from '../bars.ts'
import { DECIDES, logsCard, ringedAt, shownLog, valuesCard } from '../cards.ts'
import { drawDoubleVote } from '../elections/double-vote.ts'
import {
  beginningOf,
  copiesTo,
  entryWords,
  firstLacking,
  has,
  holds,
  isWriteEntry,
  logIn,
  stateIn,
} from '../lookups.ts'
import { erasedIn, erasuresOf, MOST_LOOKS, originOf } from './copies.ts'
import { drawLoss } from './loss.ts'

/** Draws the loss of a committed entry that this server lacks at an event, and returns that entry. */
export function drawLostCommit(
  inquiry: Inquiry<Raft>,
  event: Event<Raft>,
  id: ProcessId,
  mustDiffer = false,
): Entry | undefined {
  const { trace } = inquiry
  const log = logIn(trace.worldAfter(event), id)
  const commits = trace.notes('committed').filter((one) => one.seq < event.seq || trace.isSameStep(one, event))
  const lastInTerm = new Map(commits.map((one) => [`${one.process} ${one.note.term}`, one]))
  const lasts = [...lastInTerm.values()].slice(-2 * MOST_LOOKS)
  const given =
    trace.world.config.start === '' ? [] : trace.world.ids('server').flatMap((one) => beginningOf(trace, one) ?? [])
  for (const step of [...lasts.toReversed(), ...given]) {
    const process = 'process' in step ? step.process : id
    const after = stateIn(trace.worldAfter(step), process)
    const entries = (step.type === 'noted' ? logIn(trace.worldBefore(step), process) : after?.log)?.slice() ?? []
    const lost = entries.filter(
      (one) => one.index <= (after?.commitIndex ?? 0) && !holds(log, one) && (!mustDiffer || one.index <= log.length),
    )
    const entry = lost.find(isWriteEntry) ?? lost[0]
    if (entry && drawLoss(inquiry, entry, undefined, mustDiffer ? event : undefined)) return entry
  }
  return undefined
}

/** Two servers whose logs or applied entries differ where they must not. */
export function drawDivergence(
  inquiry: Inquiry<Raft>,
  event: Event<Raft>,
  [id, other = id]: readonly [ProcessId, ...ProcessId[]],
): void {
  const { trace, sketch } = inquiry
  const world = trace.worldAfter(event)
  const { mistakes } = world.config
  if (mistakes.skipConsistencyCheck && drawSkippedCheck(inquiry, event, [id, other])) return
  if (mistakes.applyUncommitted && drawEarlyApply(inquiry, event, id, other)) return
  const own = logIn(world, id)
  const theirs = logIn(world, other)
  const index = firstLacking(own, theirs)
  const term = own.termOf(index)
  const leaders = distinct(trace.notes('becameLeader', { note: { term } }).map(({ process }) => process))
  const isTwin = term !== null && term === theirs.termOf(index) && leaders.length > 1
  if (isTwin) drawDoubleVote(inquiry, term, leaders.slice(0, 2), event)
  const lost = isTwin
    ? undefined
    : (drawLostCommit(inquiry, event, id, true) ?? drawLostCommit(inquiry, event, other, true))
  const place = lost?.index ?? index
  if (!isTwin && lost === undefined) return
  const server = lost && has(world, id, lost) ? other : id
  const isErased = lost !== undefined && erasuresOf(trace, lost).some(({ seq }) => seq <= event.seq)
  const isClash = !isErased && place <= own.length && place <= theirs.length && place >= index
  sketch.mark(event, `uses another entry ${place}`, {
    on: server,
    verdict: 'broken',
    tell: `${isErased ? `The leader’s log wins, so ${entryWords(trace, lost)} is erased. ` : ''}${who(server)} takes another entry ${place} for committed.`,
    shows: isClash && logsCard(ringedAt(place, shownLog(world, id), shownLog(world, other)), place, place),
  })
}

/** A follower has taken entries after one that differs from the leader's. */
function drawSkippedCheck({ trace, sketch }: Inquiry<Raft>, event: Event<Raft>, ids: readonly ProcessId[]): boolean {
  const trip = trace
    .trips('AppendEntries', { to: ids, arrivedUntil: event })
    .slice(-5 * MOST_LOOKS)
    .findLast(({ to, end, message }) => {
      const state = end && stateIn(trace.worldBefore(end), to)
      const found = state?.log.termOf(message.prevLogIndex) ?? message.prevLogTerm
      return found !== message.prevLogTerm && message.term >= (state?.currentTerm ?? 0)
    })
  if (!trip?.end) return false
  const { from: leader, to: id, message } = trip
  const index = message.prevLogIndex
  const own = logIn(trace.worldAfter(trip.end), id)
  const logs = ringedAt(index, shownLog(trace.worldAfter(trip.sent), leader), { id, log: own })
  const entry = own.at(index - 1)
  const logged = entry && originOf(trace, entry)
  sketch.ask(`Why do the logs of ${who(id)} and ${who(leader)} differ at entry ${index}?`)
  if (logged)
    sketch.mark(logged.event, `logs entry ${index}`, {
      tell: `${who(logged.leader)} logs an entry ${index} in term ${logged.term}, which ${who(leader)} does not get.`,
    })
  sketch.mark(trip.sent, '', {
    tell: `${who(leader)}’s entry ${index} is of term ${message.prevLogTerm}. It sends what follows that entry.`,
  })
  sketch.arrow(trip, `after entry ${index} of term ${message.prevLogTerm}`, { hue: termHue(message.term) })
  sketch.mark(trip.end, 'should refuse, but the rule is off', {
    tell: `${who(id)}’s entry ${index} is of term ${own.termOf(index)}. It should refuse, but the consistency check is off.`,
    shows: logsCard(logs, Math.min(own.length, index + 1), index),
    mistake: 'skipConsistencyCheck',
  })
  if (!trace.isSameStep(trip.end, event))
    sketch.mark(event, 'the difference stays', { tell: 'The leader has not repaired that entry.' })
  return true
}

/** A server has applied an entry that was not committed, and another entry has taken its place. */
function drawEarlyApply(inquiry: Inquiry<Raft>, event: Event<Raft>, id: ProcessId, other: ProcessId): boolean {
  const { trace, sketch } = inquiry
  const world = trace.worldAfter(event)
  const from = event.type === 'started' ? 0 : (stateIn(trace.worldBefore(event), id)?.lastApplied ?? 0)
  const applied = logIn(world, id).slice(from)
  const erased = trace.notes('truncated', { process: other, before: event }).slice(-MOST_LOOKS)
  const known = [...logIn(world, other).slice(), ...erased.flatMap((one) => erasedIn(trace, one))]
  const rival = known.find((one) => applied.some(({ index, digest }) => index === one.index && digest !== one.digest))
  const own = applied.find(({ index }) => index === rival?.index)
  if (!rival || !own) return false
  const [early, holder] = own.term < rival.term ? [own, id] : [rival, other]
  const copy = copiesTo(trace, holder, early).find(({ fate }) => fate === 'arrived')
  const logged = originOf(trace, early)
  const commit = trace.firstNote('committed', { process: holder, after: logged?.event.seq ?? Infinity })
  const step = holder === id ? event : (copy?.end ?? commit)
  if (!step) return false
  const text = entryWords(trace, early)
  const later = early === own ? rival : own
  const won = trace.firstNote('becameLeader', { note: { term: later.term } })
  const committed = stateIn(trace.worldAfter(step), holder)?.commitIndex ?? 0
  sketch.ask(`Why are two different entries applied as entry ${own.index}?`)
  sketch.bars(holders(trace, early))
  sketch.arrow(copy, 'copy', { hue: termHue(early.term) })
  sketch.mark(step, `applies ${text} at once`, {
    tell: `${who(holder)} applies ${text}. It should wait for the commit, but that rule is off.`,
    shows: valuesCard(['applies', `entry ${early.index}`, DECIDES], ['committed', `up to ${committed}`]),
    mistake: 'applyUncommitted',
  })
  if (won)
    sketch.mark(won, `wins without ${text}`, {
      tell: `${who(won.process)} wins term ${later.term}, and logs another entry ${own.index}.`,
    })
  sketch.arrow(trace.broughtBy(event), 'copy', { hue: termHue(own.term) })
  const cell = (server: ProcessId, entry: Entry) =>
    [`${who(server)} applied`, `t${entry.term}: ${entryWords(trace, entry)}`, { hue: termHue(entry.term) }] as const
  sketch.mark(event, `applies another entry ${own.index}`, {
    verdict: 'broken',
    tell: `${who(id)}’s entry ${own.index} is of term ${own.term}, but ${who(other)} has applied one of term ${rival.term}.`,
    shows: valuesCard(cell(other, rival), cell(id, own)),
  })
  return true
}
