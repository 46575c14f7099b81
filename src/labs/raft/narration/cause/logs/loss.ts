import {
  bySeq,
  type Event,
  type Inquiry,
  type Noted,
  type ProcessId,
  type Requested,
  type Trace,
  type Trip,
  verb,
  who,
} from '../../../../../kit/index.ts'
import type { MistakeName } from '../../../protocol/config.ts'
import { type Entry, lastTerm } from '../../../protocol/log/entry.ts'
import { isUpToDate } from '../../../protocol/log/log-matching.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { holders } from '../bars.ts'
import { endsCard, logsCard, ringedAt, serversCard, shownLog } from '../cards.ts'
import { ballotsOf, type Campaign, campaignWon } from '../elections/campaign.ts'
import { comparisonWords, drawVotes, tallyOf, voteOf, type Won } from '../elections/votes.ts'
import { drawForgetting, forgettingOf } from '../forgetting.ts'
import { beginningOf, entryWords, has, logIn, requestOf, stateIn, votersIn } from '../lookups.ts'
import { drawCommit, drawShortfall } from './commit.ts'
import { carries, type Commit, commitOf, erasuresOf, type Logged, MOST_LOOKS, originOf } from './copies.ts'
import { drawHastyChange } from './membership.ts'

export type Erasure = Noted<Raft, 'truncated'>

/** An entry that a later leader lacks. */
interface Loss {
  entry: Entry
  logged: Logged | undefined
  /** The step in which it was committed, or in which a given state began with it committed. */
  commit: (Event<Raft> & { process: ProcessId }) | undefined
  won: Won
  campaign: Campaign | undefined
  isErased: boolean
}

/** A headline names at most this many servers. */
const MOST_ERASURES = 3

/**
 * A leader without the entry is elected, and its log wins. False if there is no such leader. If the subject is the later
 * event `end`, the erasure has no number, so that one is left for it.
 */
export function drawLoss(inquiry: Inquiry<Raft>, entry: Entry, asked?: Erasure, end?: Event<Raft>): boolean {
  const { trace, sketch } = inquiry
  const logged = originOf(trace, entry)
  const request = requestOf(trace, entry)
  const note = commitOf(trace, entry)
  const commit = note ?? givenCommit(inquiry, entry)
  const erasures = erasuresOf(trace, entry).filter(({ seq }) => seq > (commit?.seq ?? 0) || seq === asked?.seq)
  const erasure = asked ?? erasures.find((one) => end && 'process' in end && one.process === end.process) ?? erasures[0]
  const won = winnerOf(inquiry, entry, commit, erasure)
  if (won === undefined) return false
  const loss = { entry, logged, commit, won, campaign: campaignWon(trace, won), isErased: erasure !== undefined }
  const text = entryWords(trace, entry)
  const isSaved =
    request?.completed?.outcome.type === 'ok' &&
    request.completed.outcome.served.index === entry.index &&
    request.completed.outcome.served.term <= (note?.note.term ?? entry.term)
  const adjective = isSaved && request.what.command.type !== 'get' ? 'saved' : commit ? 'committed' : ''
  sketch.ask(`Why is ${entryWords(trace, entry, adjective)} ${erasure && !isSaved ? 'erased' : 'lost'}?`)
  sketch.bars(holders(trace, entry))
  sketch.show(...[logged?.leader, commit?.process, won.process, erasure?.process].filter((id) => id !== undefined))
  if (logged && logged.term === (note?.note.term ?? logged.term)) sketch.mark(logged.event, `logs ${text}`)
  if (commit) drawPromise(inquiry, loss, note)
  else if (logged) drawShortfall(inquiry, logged, erasure ?? trace.end)
  drawWinner(inquiry, loss, isSaved || commit !== undefined)
  if (isSaved) drawAnswer(inquiry, request)
  const own = erasures.filter((one) => one.note.term === erasure?.note.term && one !== erasure)
  const shown = erasure ? [erasure, ...(asked || !(commit || isSaved) ? own : [])].slice(0, MOST_ERASURES) : []
  drawErasures(inquiry, loss, shown, end === undefined)
  return true
}

function givenCommit({ trace }: Inquiry<Raft>, entry: Entry) {
  if (trace.world.config.start === '') return undefined
  const starts = trace.world.ids('server').flatMap((id) => beginningOf(trace, id) ?? [])
  const last = starts.findLast(({ at }) => at === starts[0]?.at)
  const world = last && trace.worldAfter(last)
  const process = world
    ?.ids('server')
    .find((id) => (stateIn(world, id)?.commitIndex ?? 0) >= entry.index && has(world, id, entry))
  return last && process ? ({ ...last, process } as Loss['commit']) : undefined
}

/** The first leader after the commit that lacks the entry. Without a commit, the one whose log has replaced it. */
function winnerOf(
  { trace }: Inquiry<Raft>,
  entry: Entry,
  commit: Loss['commit'],
  erasure: Erasure | undefined,
): Won | undefined {
  const wins = trace.notes('becameLeader')
  const eraser = erasure && wins.findLast(({ process, seq }) => process === erasure.note.leader && seq < erasure.seq)
  if (eraser && commit === undefined) return eraser
  const term = commit?.type === 'noted' && 'term' in commit.note ? commit.note.term : entry.term
  const later = wins.filter(({ seq, note }) => note.term > term || seq > (commit?.seq ?? Infinity))
  const holding = later.slice(0, 5 * MOST_LOOKS).findIndex((one) => !has(trace.worldAfter(one), one.process, entry))
  return later[holding] ?? eraser
}

function drawPromise(inquiry: Inquiry<Raft>, { entry, logged, commit, won }: Loss, note: Commit | undefined): void {
  const { trace, sketch } = inquiry
  if (commit === undefined) return
  if (note)
    return drawCommit(inquiry, logged ?? { entry, leader: note.process, term: entry.term, event: note }, note, true)
  const world = trace.worldAfter(commit)
  const owners = world.ids('server').filter((id) => has(world, id, entry))
  const logs = [...owners.slice(0, 3), won.process].map((id) => shownLog(world, id))
  sketch.mark(commit, 'committed', {
    tell: `${verb(owners, 'has', 'have')} ${entryWords(trace, entry)}, and it is committed. ${who(won.process)} lacks it.`,
    shows: logsCard(logs, Math.min(entry.index + 1, logIn(world, commit.process).length), entry.index),
  })
}

/** The client's “saved”. */
export function drawAnswer({ trace, sketch }: Inquiry<Raft>, { client, completed, what }: Requested<Raft>): void {
  const reply = completed && trace.broughtBy(completed)
  if (!reply) return
  const mistake = earlyAnswer(trace, reply)
  sketch.arrow(reply, what.command.type === 'get' ? 'ok' : 'saved', { verdict: mistake ? 'broken' : 'fine' })
  if (mistake)
    sketch.mark(reply.sent, 'answers before the commit', {
      tell: `${who(reply.from)} answers ${who(client)} at once. It should wait for a majority, but that rule is off.`,
      mistake,
    })
}

/** The mistake by which an answer reflects an entry that its server does not know to be committed. */
export function earlyAnswer(trace: Trace<Raft>, { from, sent, message }: Trip<Raft>): MistakeName | undefined {
  const world = trace.worldAfter(sent)
  if (message.type !== 'ClientReply' || message.served.index <= (stateIn(world, from)?.commitIndex ?? Infinity))
    return undefined
  return (['answerBeforeCommit', 'applyUncommitted'] as const).find((name) => world.config.mistakes[name])
}

/** The election of the leader that lacks the entry, and for a committed entry, how it could win. */
function drawWinner(inquiry: Inquiry<Raft>, loss: Loss, isPromised: boolean): void {
  const { trace, sketch } = inquiry
  const { entry, logged, commit, won, campaign } = loss
  const { process: winner, note } = won
  const text = entryWords(trace, entry)
  if (campaign) drawVotes(inquiry, campaign)
  const lists = commit && drawBreach(inquiry, loss, commit)
  if (logged && won.seq < logged.event.seq)
    return sketch.mark(won, `wins term ${note.term}`, {
      tell: `${who(winner)} wins term ${note.term} with ${tallyOf(inquiry, won)}. ${who(logged.leader)} has not heard of it.`,
    })
  const before = trace.worldBefore(won)
  const isDropped = has(before, winner, entry)
  const others = note.votes.filter((id) => id !== winner).toSorted()
  const isFree = others.length > 0 && others.every((id) => !has(before, id, entry))
  const tell = isDropped
    ? `${who(winner)} wins term ${note.term}, and drops ${text}. A leader should only append, but that rule is off.`
    : `${lists?.tell ?? ''}${who(winner)} wins term ${note.term} without ${text}, with ${tallyOf(inquiry, won)}.${isFree && !lists ? ' None of its voters has it.' : ''}`
  sketch.mark(won, `wins ${isDropped ? 'and drops' : 'without'} ${text}`, {
    tell,
    verdict: isPromised ? 'broken' : null,
    shows: lists && lists.shows,
    mistake: isDropped && 'leaderOverwrites',
  })
}

/** Any two majorities share a server. Draws why that server did not stop the election, or returns the two lists of voters. */
function drawBreach(inquiry: Inquiry<Raft>, loss: Loss, commit: NonNullable<Loss['commit']>) {
  const { trace, sketch } = inquiry
  const { entry, won, campaign, logged, isErased } = loss
  const between = { after: logged?.event, before: won }
  const lapses = won.note.votes.flatMap(
    (id) => forgettingOf(trace, id, between, (world) => has(world, id, entry)) ?? [],
  )
  drawForgetting(inquiry, lapses, entryWords(trace, entry))
  const isCompared = campaign !== undefined && drawVoteDespite(inquiry, entry, campaign)
  const world = trace.worldAfter(won)
  if (!isCompared && campaign) {
    const unheard = ballotsOf(trace, campaign).find(({ request }) => request.to === commit.process)?.request
    if (unheard?.fate === 'cut') sketch.arrow(unheard, 'vote for me?', { hue: termHue(campaign.term) })
    if (!isErased && lapses.length > 0) sketch.faultBetween(won.process, commit.process, world)
  }
  const isRunning = stateIn(world, commit.process) !== null && lapses.length > 0
  const theirs = votersIn(isRunning ? world : trace.worldAfter(commit), commit.process).toSorted()
  const own = votersIn(world, won.process).toSorted()
  if (isCompared || theirs.length === 0 || own.join() === theirs.join()) return undefined
  drawHastyChange(inquiry, won)
  const isOriginal = stateIn(world, won.process)?.configs.length === 1
  const tell = isOriginal
    ? `With an empty log, ${who(won.process)} believes in the original configuration. `
    : `${who(won.process)} counts other voters than ${who(commit.process)}. `
  return {
    tell,
    shows: serversCard([`${who(commit.process)}’s voters`, theirs], [`${who(won.process)}’s voters`, own]),
  }
}

/** The vote of a server that has the entry, with the ends of the two logs. Returns whether there is one. */
function drawVoteDespite(inquiry: Inquiry<Raft>, entry: Entry, campaign: Campaign): boolean {
  const { trace, sketch } = inquiry
  const { candidate, begun, won } = campaign
  const vote = won?.note.votes
    .flatMap((id) => (id !== candidate && voteOf(inquiry, campaign, id)) || [])
    .find((one) => has(trace.worldAfter(one), one.process, entry))
  if (vote === undefined) return false
  const { process: voter } = vote
  const theirs = shownLog(trace.worldAfter(begun), candidate)
  const own = shownLog(trace.worldAfter(vote), voter)
  const comparison = comparisonWords(theirs.log, own.log)
  const shows = endsCard([own, theirs], entry.index)
  if (isUpToDate(own.log, theirs.log.length, lastTerm(theirs.log))) {
    const tell = `${who(voter)} has ${entryWords(trace, entry)}, but rightly votes for ${who(candidate)} (${comparison}).`
    sketch.mark(vote, comparison, { tell, shows })
    return true
  }
  const lost = trace.trips('AppendEntries', { to: candidate, isLost: true, message: { term: entry.term } })
  const missed = lost.find((trip) => carries(trip, entry.index))
  const tell = `${who(candidate)}’s log is behind (${comparison}). ${who(voter)} should refuse its vote, but that rule is off.`
  sketch.arrow(missed, 'copy', { hue: termHue(entry.term) })
  sketch.mark(vote, 'should refuse, but the rule is off', { tell, shows, mistake: 'ignoreUpToDate' })
  return true
}

function drawErasures(
  { trace, sketch }: Inquiry<Raft>,
  { entry, commit }: Loss,
  erasures: readonly Erasure[],
  isTold: boolean,
): void {
  const last = erasures.toSorted(bySeq).at(-1)
  if (last === undefined) return
  const text = entryWords(trace, entry)
  const verdict = commit ? 'broken' : (requestOf(trace, entry)?.verdict ?? 'allowed')
  for (const one of erasures) {
    sketch.arrow(trace.broughtBy(one), 'take my log', { hue: termHue(one.note.term) })
    if (one !== last) sketch.mark(one, `erases ${text}`)
  }
  const { process, note } = last
  const own = logIn(trace.worldBefore(last), process)
  const theirs = shownLog(trace.worldAfter(trace.broughtBy(last)?.sent ?? last), note.leader)
  const logs = [{ id: process, log: own, struckFrom: note.from }, ...ringedAt(note.from, theirs)]
  const ids = erasures.map((one) => one.process).toSorted()
  sketch.mark(last, `erases ${text}`, {
    verdict,
    tell:
      isTold &&
      `The leader’s log has another entry ${note.from}, so ${verb(ids, 'erases', 'erase')} ${entry.command.type === 'noop' ? 'its own' : text}.${commit ? '' : ' It was never committed.'}`,
    shows: logsCard(logs, Math.min(own.length, entry.index + 1), entry.index),
  })
}
