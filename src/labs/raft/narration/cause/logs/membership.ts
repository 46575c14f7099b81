import {
  type Event,
  type Inquiry,
  isNote,
  type Noted,
  plural,
  type ProcessId,
  type StateRow,
  who,
} from '../../../../../kit/index.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { holders } from '../bars.ts'
import { DECIDES, serversCard, valuesCard } from '../cards.ts'
import { entryWords, leadersIn, logIn, stateIn, votersIn } from '../lookups.ts'
import { drawCommit, drawShortfall, markLogging } from './commit.ts'
import { commitOf } from './copies.ts'
import { drawCheck, isRejected } from './rejection.ts'

type Change = Noted<Raft, 'configProposed'>
type AtServer = Event<Raft> & { process: ProcessId }

const sizeWords = ({ length }: readonly ProcessId[]): string =>
  `${plural(length, 'voter')}, needs ${majorityOf(length)}`

/** The step in which a leader logs a change, and the message that led to it. Returns the entry. */
function drawLogging({ trace, sketch }: Inquiry<Raft>, change: Change): Entry | undefined {
  const { process: leader, note } = change
  const world = trace.worldAfter(change)
  const entry = logIn(world, leader).at(note.index - 1)
  if (entry === undefined) return undefined
  const text = entryWords(trace, entry)
  const isAtOnce = world.config.configTakesEffect === 'append'
  const before = votersIn(trace.worldBefore(change), leader)
  const { voters, learners, outgoing } = note.config
  const ids = note.changes.map(({ id }) => id)
  const trip = trace.broughtBy(change)
  const isPromotion = trip?.message.type === 'AppendEntriesReply' && ids.includes(trip.from)
  sketch.bars(holders(trace, entry))
  sketch.show(leader, ...ids)
  if (trip?.message.type === 'JoinRequest') sketch.arrow(trip, 'may I join?')
  else if (isPromotion) sketch.arrow(trip, 'I have your log')
  const logs = `${isPromotion ? `${who(trip.from)} has caught up, so ` : ''}${who(leader)} logs ${text} like a write.`
  const voteless = ids.filter((id) => learners.includes(id))
  if (outgoing.length === 0 && voters.toSorted().join() === before.toSorted().join()) {
    sketch.mark(change, `logs ${text}`, {
      tell: `${logs} A learner has no vote, so a majority is still ${majorityOf(voters.length)} of ${voters.length}.`,
      shows: serversCard(['voters', voters], ['no vote', voteless, DECIDES]),
    })
    return entry
  }
  sketch.mark(change, `logs ${text}`, {
    tell: `${logs} The ${isAtOnce ? 'new voters count at once' : 'old voters count until it is applied'}.`,
    shows: valuesCard(
      ['before', sizeWords(before), isAtOnce ? {} : DECIDES],
      ['after', sizeWords(voters), isAtOnce ? DECIDES : {}],
    ),
  })
  return entry
}

export function drawProposal(inquiry: Inquiry<Raft>, change: Change): void {
  const entry = drawLogging(inquiry, change)
  if (entry) inquiry.sketch.ask(`Why does ${who(change.process)} log ${entryWords(inquiry.trace, entry)}?`)
}

/** A learner, or a server that has asked to join and is no member yet. False for any other. */
export function drawNonVoter(inquiry: Inquiry<Raft>, id: ProcessId): boolean {
  const { trace, sketch } = inquiry
  const { world, end } = trace
  const [leader] = leadersIn(world)
  if (leader === undefined || votersIn(world, leader).includes(id)) return false
  const asked = trace.lastNote('asksToJoin', { process: id })
  const change = trace.notes('configProposed').findLast(({ note }) => note.changes.some((one) => one.id === id))
  const isLearner = change?.note.config.learners.includes(id) === true
  if (!isLearner && (!asked || asked.seq < (change?.seq ?? 0))) return false
  sketch.ask(`Why has ${who(id)} no vote?`)
  sketch.show(leader, id)
  if (asked) sketch.mark(asked, 'asks to join', { tell: `${who(id)} asks to join as a ${asked.note.as}.` })
  if (!change || !isLearner) {
    const request = trace.lastTrip('JoinRequest', { from: id })
    sketch.arrow(request, 'may I join?')
    sketch.fault(request)
    sketch.mark(end, 'no member yet', { on: id, tell: `No leader has logged ${who(id)} as a member.` })
    return true
  }
  drawLogging(inquiry, change)
  const copies = trace.trips('AppendEntries', { to: id, sentAfter: change })
  const copy = copies.findLast(({ message }) => message.entries.length > 0) ?? copies.at(-1)
  if (copy && isRejected(trace, copy)) drawCheck(inquiry, copy)
  else sketch.arrow(copy, copy?.message.entries[0] ? 'entries' : 'heartbeat')
  sketch.fault(copy)
  sketch.mark(end, 'learner: no vote', {
    on: id,
    tell: `${who(id)} is a learner, and has ${logIn(world, id).length} of ${who(leader)}’s ${plural(logIn(world, leader).length, 'entry', 'entries')}.`,
  })
  return true
}

/** A change of the members, and the majority that it needs. */
export function drawChange(inquiry: Inquiry<Raft>, change: Change): void {
  const { trace, sketch } = inquiry
  const { process: leader, note } = change
  const entry = drawLogging(inquiry, change)
  if (entry === undefined) return
  const commit = commitOf(trace, entry)
  sketch.ask(`Why is ${entryWords(trace, entry)} ${commit ? '' : 'not '}committed?`)
  const logged = { entry, leader, term: note.term, event: change }
  if (commit) drawCommit(inquiry, logged, commit)
  else drawShortfall(inquiry, logged, trace.end)
  const endsAtCommit = isNote(inquiry.event, 'configCommitted')
  const down = trace.firstNote('steppedDown', { process: leader, after: change })
  if (endsAtCommit || !commit) return
  if (down?.note.because === null && down.at - commit.at < trace.world.config.electionTimeoutMax)
    sketch.mark(down, 'no voter: steps down', { tell: `${who(leader)} is no voter any more, and steps down.` })
}

/** The voters of two servers, each at its own event. Null if they are the same. */
export function votersCard({ trace }: Inquiry<Raft>, ...events: [AtServer, AtServer]): StateRow[] | null {
  const lists = events.map(
    (event) => [`${who(event.process)}’s voters`, votersIn(trace.worldAfter(event), event.process)] as const,
  )
  const [one, other] = lists.map(([, ids]) => ids.toSorted().join())
  return one === other || !one || !other ? null : serversCard(...lists)
}

/** Marks the last change before an event that a correct leader would have refused. */
export function drawHastyChange({ trace, sketch }: Inquiry<Raft>, before: Event<Raft>): Change | undefined {
  const { mistakes } = trace.worldAfter(before).config
  if (!mistakes.changeBeforeOwnTerm && !mistakes.overlappingChanges) return undefined
  const changes = trace.notes('configProposed').filter((one) => one.seq <= before.seq || trace.isSameStep(one, before))
  for (const change of changes.slice(-6).toReversed()) {
    const { process: id, note } = change
    const state = stateIn(trace.worldAfter(change), id)
    const entry = state?.log.at(note.index - 1)
    if (!state || !entry) continue
    const open = state.configs.findLast(({ index }) => index < note.index && index > state.commitIndex)
    const isOverlap = mistakes.overlappingChanges && open !== undefined
    if (!isOverlap && !(mistakes.changeBeforeOwnTerm && state.commitIndex < state.noopIndex)) continue
    const awaited = isOverlap
      ? `the change in entry ${open.index} is committed`
      : `it has committed an entry of term ${note.term}`
    sketch.mark(change, `${entryWords(trace, entry)}, too early`, {
      tell: `${who(id)} logs ${entryWords(trace, entry)}. It should wait until ${awaited}, but that rule is off.`,
      shows: valuesCard(
        ['must wait for', `entry ${isOverlap ? open.index : state.noopIndex}`, DECIDES],
        ['committed', `up to entry ${state.commitIndex}`],
      ),
      mistake: isOverlap ? 'overlappingChanges' : 'changeBeforeOwnTerm',
    })
    return change
  }
  return undefined
}

/** Two changes are open at once. */
export function drawOverlap(inquiry: Inquiry<Raft>, at: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const second = drawHastyChange(inquiry, at)
  if (second === undefined) return
  const first = trace.notes('configProposed', { before: second }).findLast(({ note }) => note.index < second.note.index)
  sketch.ask('Why are two changes of the members open at once?')
  const entry = first && logIn(trace.worldAfter(first), first.process).at(first.note.index - 1)
  if (!first || !entry) return
  markLogging(inquiry, { entry, leader: first.process, event: first })
  const copies = trace.trips('AppendEntries', { from: first.process, sentAfter: first, sentBefore: second })
  sketch.arrow(copies, 'copy')
}
