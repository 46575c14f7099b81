import {
  type Event,
  type Inquiry,
  type MarkLook,
  MS,
  names,
  type ProcessId,
  type Trip,
  verb,
  who,
  type World,
} from '../../../../../kit/index.ts'
import { isQuorum } from '../../../checks/monitors/memory.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { entriesText } from '../../labels.ts'
import { holders } from '../bars.ts'
import { DECIDES, logsCard, MISSING, ringedAt, serversCard, shownLog } from '../cards.ts'
import { commandOn, isAsleep, obstacleOf, opening } from '../faults.ts'
import { earliest, endOfLead, entryWords, has, holds, latest, logIn, stateIn, votersIn } from '../lookups.ts'
import { carries, type Commit, type Copy, copiesOf, type Logged, MOST_LOOKS } from './copies.ts'

/** A leader's count of an entry's copies, as *Events* has it, and where these copies really are. */
function tallyOf(world: World<Raft>, leader: ProcessId, entry: Entry, index = entry.index) {
  const state = stateIn(world, leader)
  const voters = votersIn(world, leader)
  const counted = voters.filter(
    (id) => ((id === leader ? state?.syncedIndex : state?.progress.get(id)?.match) ?? 0) >= index,
  )
  const isOnDisk = (id: ProcessId) => {
    const log = world.has(id) ? world.durable(id)?.log : undefined
    return log !== undefined && holds(log, entry) && log.length >= index
  }
  const onDisk = counted.filter(isOnDisk)
  const unsaved = voters.filter((id) => (id === leader || counted.includes(id)) && !onDisk.includes(id))
  const inMemory = unsaved.filter((id) => has(world, id, entry))
  const shows = serversCard(
    ['on disk', onDisk, { hue: termHue(entry.term) }],
    ['not on disk yet', inMemory, DECIDES],
    ['lost it since', unsaved.filter((id) => !inMemory.includes(id)), { look: 'struck' }],
    ['no reply', voters.filter((id) => id !== leader && !counted.includes(id)), MISSING],
  )
  const isMajority = (ids: readonly ProcessId[]) => state !== null && isQuorum(state, (id) => ids.includes(id))
  return { voters, counted, onDisk, inMemory, shows, isMajority, count: `${counted.length} of ${voters.length}` }
}

function drawCopy({ trace, sketch }: Inquiry<Raft>, { entry }: Logged, copy: Copy, until: Event<Raft>): void {
  const { follower, lost, sent, ack } = copy
  const look = { hue: termHue(entry.term) }
  const labelOf = (trip: Trip<Raft> | undefined) => {
    const entries = trip?.message.type === 'AppendEntries' ? trip.message.entries : []
    if (trip && carries(trip, entry.index)) return 'copy'
    return entries[0] ? entriesText(entries[0].index, entries[0].index + entries.length - 1) : 'heartbeat'
  }
  sketch.arrow(lost, labelOf(lost[0]), look)
  sketch.arrow(sent, labelOf(sent), look)
  sketch.arrow(ack, 'got it')
  if (!sent?.end || sent.arrival > until.seq) return
  const saved = ack?.sent ?? until
  const isWaiting = ack ? trace.trigger(ack.sent).type === 'synced' : trace.worldAfter(until).unsynced(follower) > 0
  if (isWaiting && saved.at - sent.end.at > Math.max(10 * MS, sent.end.at - sent.sent.at))
    sketch.wait(follower, sent.end, saved, 'writes to its disk')
}

/** The copies that a leader counted, and its commit. `isBrief` leaves out the replies and the faults. */
export function drawCommit(inquiry: Inquiry<Raft>, logged: Logged, commit: Commit, isBrief = false): void {
  const { trace, sketch } = inquiry
  const { entry } = logged
  const { process: leader, note } = commit
  const won = trace.lastNote('becameLeader', { process: leader, before: commit })
  const own = note.term === logged.term || !won ? logged : { entry, leader, term: note.term, event: won }
  const world = trace.worldAfter(commit)
  const tally = tallyOf(world, leader, entry, note.index)
  const copies = copiesOf(trace, own, commit.seq, note.index)
  const counted = copies.filter(({ follower }) => tally.counted.includes(follower))
  const isPlain = isBrief && tally.inMemory.every((id) => id === leader)
  for (const copy of counted) {
    if (!isPlain) drawCopy(inquiry, own, copy, commit)
    else if (copy.sent && carries(copy.sent, entry.index)) sketch.arrow(copy.sent, 'copy', { hue: termHue(entry.term) })
  }
  const hasty = counted.find(({ follower }) => tally.inMemory.includes(follower))?.ack
  if (hasty && world.config.mistakes.acknowledgeBeforeSync) sketch.mark(hasty.sent, 'confirms before it saves')
  if (world.config.mistakes.adoptOlderTerm) for (const copy of counted) markStepBack(inquiry, own, copy, commit)
  const blocked = copies.filter((copy) => !counted.includes(copy) && copy.lost.length > 0 && !copy.sent)
  const firstLost = blocked.flatMap(({ lost }) => lost.slice(0, 1))
  const isSettled = counted.length + blocked.length === copies.length
  if (!isBrief && (world.sites !== undefined || isSettled))
    sketch.arrow(firstLost, 'copy', { hue: termHue(entry.term) })
  if (!isBrief && world.sites !== undefined && isSettled) sketch.fault(firstLost)
  const isSlow = (id: ProcessId) => id !== leader && world.has(id) && world.ownDisk(id) !== null
  if (!isBrief && tally.counted.some(isSlow))
    sketch.fault(tally.voters.filter(isSlow).map((id) => commandOn(trace, 'disk', id, commit)))
  const isUnsaved = tally.inMemory.includes(leader)
  if (isUnsaved && !isBrief) {
    sketch.wait(leader, own.event, commit, 'leads, and writes to its disk')
    sketch.fault(commandOn(trace, 'disk', leader, commit))
  }
  const text = entryWords(trace, entry)
  const unsaved = isUnsaved ? ` Its own copy is not on disk yet, and does not count.` : ''
  const inherited = own === logged ? '' : `, with an entry of its own term ${note.term}`
  const { label = `${tally.count}: commits`, ...flaw } = flawOf(world, commit, entry, tally, text) ?? {}
  sketch.mark(commit, label, {
    tell: `${verb(tally.counted.toSorted(), 'has', 'have')} ${text}: ${tally.count} is a majority, so ${who(leader)} commits it${inherited}.${unsaved}`,
    shows: tally.shows,
    ...flaw,
  })
}

/** A follower has left a later term for that of the leader that counts its copy. */
function markStepBack({ trace, sketch }: Inquiry<Raft>, { leader, term }: Logged, { follower }: Copy, commit: Commit) {
  const termBefore = (event: Event<Raft>) => stateIn(trace.worldBefore(event), follower)?.currentTerm ?? 0
  const step = trace
    .trips('AppendEntries', { from: leader, to: follower, message: { term }, arrivedBefore: commit })
    .slice(-MOST_LOOKS)
    .findLast(({ end, fate }) => fate === 'arrived' && end && termBefore(end) > term)?.end
  if (!step) return
  sketch.mark(step, 'should refuse, but the rule is off', {
    tell: `${who(follower)} is in term ${termBefore(step)}. It should refuse a leader of term ${term}, but that rule is off.`,
    mistake: 'adoptOlderTerm',
  })
}

/** What makes a commit unsafe, if anything. */
function flawOf(
  world: World<Raft>,
  { process: leader, note }: Commit,
  entry: Entry,
  tally: ReturnType<typeof tallyOf>,
  text: string,
): (MarkLook & { label: string }) | undefined {
  const { mistakes } = world.config
  const { counted, onDisk, inMemory, count, isMajority } = tally
  if (mistakes.commitEarlierTerms && logIn(world, leader).termOf(note.index) !== note.term) {
    const logs = counted.slice(0, 3).map((id) => shownLog(world, id))
    return {
      label: `${count} confirmed: commits, though term ${entry.term} ≠ ${note.term}`,
      tell: `${who(leader)} commits ${text}, of term ${entry.term}, because ${count} have confirmed it. It should count only entries of its own term ${note.term}, but that rule is off.`,
      shows: logsCard(ringedAt(entry.index, ...logs), entry.index + 1, entry.index),
      mistake: 'commitEarlierTerms',
    }
  }
  if (isMajority(onDisk)) return undefined
  const early = counted.filter((id) => id !== leader && !onDisk.includes(id))
  const label = `commits, but ${onDisk.length} of ${tally.voters.length} on disk`
  if (mistakes.countBeforeSync && inMemory.includes(leader)) {
    const tell = `${who(leader)} commits ${text}. It should not count its own copy before that is on disk, but that rule is off.`
    return { label, tell, mistake: 'countBeforeSync' }
  }
  if (mistakes.acknowledgeBeforeSync && early.length > 0) {
    const tell = `${names(early)} should confirm ${text} only when it is on disk, but that rule is off. So ${who(leader)} commits it.`
    return { label, tell, mistake: 'acknowledgeBeforeSync' }
  }
  if (mistakes.halfQuorum && !isMajority(counted)) {
    const tell = `${who(leader)} commits ${text} with ${count} copies. Half should not be enough, but that rule is off.`
    return { label: `${count}: half is enough`, tell, mistake: 'halfQuorum' }
  }
  const tell = `${who(leader)} counts ${count} copies and commits ${text}. But the disks have not kept what they confirmed.`
  return isMajority(counted) ? { label, tell, verdict: 'broken' } : undefined
}

/** The step in which a leader logs an entry. */
export function markLogging({ trace, sketch }: Inquiry<Raft>, { entry, leader, event }: Omit<Logged, 'term'>): void {
  const text = entryWords(trace, entry)
  sketch.bars(holders(trace, entry))
  sketch.mark(event, `logs ${text}`, { tell: `${who(leader)} logs ${text}, and sends copies.` })
}

/** The copies that did not make a majority by the event `until`. Returns the event of the leader's count. */
export function drawShortfall(inquiry: Inquiry<Raft>, logged: Logged, until: Event<Raft>): Event<Raft> {
  const { trace, sketch } = inquiry
  const { entry, leader, event } = logged
  const stop = endOfLead(trace, leader, event)
  const end = latest(event, earliest(until, stop))
  const copies = copiesOf(trace, logged, end.seq + 1).map((copy) =>
    copy.ack && copy.ack.sent.seq > end.seq ? { ...copy, ack: undefined } : copy,
  )
  const hasStopped = stop === end
  const atEnd = hasStopped ? trace.worldBefore(end) : trace.worldAfter(end)
  const ends = copies.map(({ follower, lost, sent, ack }) =>
    sent === undefined ? lost[0]?.end : isAsleep(atEnd, follower) && !ack ? sent.sent : (ack?.end ?? end),
  )
  const saved = trace.firstEvent('synced', { process: leader, after: event }) ?? end
  const last = earliest(end, latest(event, saved, ...ends))
  const world = last === end ? atEnd : trace.worldAfter(last)
  const { voters, counted, count, shows, isMajority } = tallyOf(world, leader, entry)
  const blocked = copies.filter(({ follower }) => !counted.includes(follower))
  const trips = blocked.flatMap(({ lost, sent, ack }) => [...(sent ? [] : lost), sent, ack])
  const obstacle = obstacleOf(inquiry, trips, atEnd)
  const slow = voters.filter((id) => !counted.includes(id) && world.has(id) && world.unsynced(id) > 0)
  const own = last === end && hasStopped && end.type === 'crashed' ? end : trace.event(atEnd.stopOf(leader))
  const isCut = trips.some((trip) => trip?.fate === 'cut')
  const disks = slow.map((id) => commandOn(trace, 'disk', id, last))
  sketch.fault([...obstacle.causes, own, ...disks], { on: isCut && leader })
  for (const copy of [...copies.filter((one) => !blocked.includes(one)), ...blocked])
    drawCopy(inquiry, logged, copy, last)
  const needed = majorityOf(voters.length)
  const needs =
    counted.length < needed ? `, and needs ${needed}` : isMajority(counted) ? '' : ', and needs two majorities'
  const reasons = [obstacle.clause, slow.length > 0 && `${verb(slow, 'is', 'are')} still writing it to disk`]
  const when = last === end && hasStopped ? ` when it ${end.type === 'crashed' ? 'crashes' : 'steps down'}` : ''
  const known = blocked.some(({ follower }) => has(world, follower, entry)) ? 'knows of ' : ''
  const label = counted.length < needed ? `${known}only ${count} copies, needs ${needed}` : `${count} copies`
  const tell = `${opening(reasons.filter(Boolean).join(', and '))}${who(leader)} knows of ${count} copies of ${entryWords(trace, entry)}${when}${needs}.`
  sketch.mark(last, label, { on: leader, tell, shows })
  return last
}
