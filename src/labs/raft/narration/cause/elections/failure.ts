import {
  distinct,
  type Event,
  formatDuration,
  type Inquiry,
  isLostTrip,
  type StateRow,
  verb,
  who,
} from '../../../../../kit/index.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { mistakes } from '../../../checks/mistakes.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { DECIDES, endsCard, type Group, MISSING, serversCard, shownLog, valuesCard } from '../cards.ts'
import { commandOn, isAsleep, obstacleOf, opening } from '../faults.ts'
import { drawMissed } from '../logs/missed.ts'
import { earliest, firstLacking, latest, votersIn } from '../lookups.ts'
import { type Ballot, ballotsOf, type Campaign, isTimedOut } from './campaign.ts'
import { drawLostTries } from './election.ts'
import { drawSilence, silenceOf, termsSince } from './silence.ts'
import { comparisonWords, drawBallot } from './votes.ts'

const REFUSED = {
  alreadyVoted: 'already voted in this term',
  notUpToDate: 'a newer log',
  oldTerm: 'reached a later term',
  leaderCurrent: 'heard from a leader lately',
}

/** A campaign without a majority. Returns the event of its count. `isBrief` leaves a step free for what follows. */
export function drawFailure(inquiry: Inquiry<Raft>, campaign: Campaign, isBrief = false): Event<Raft> {
  const { trace, sketch } = inquiry
  const { candidate, term, isPre, over, begun } = campaign
  const until = over ?? trace.end
  const world = trace.worldAfter(until)
  const ballots = ballotsOf(trace, campaign)
  const answered = ballots.filter(({ reply, refusal }) => (reply?.arrival ?? refusal?.seq ?? Infinity) <= until.seq)
  const open = ballots.filter((one) => !answered.includes(one))
  const blocked = open.filter(
    ({ request, reply }) =>
      request.sent.seq <= until.seq && (isLostTrip(reply ?? request) || isAsleep(world, request.to)),
  )
  const late = open.filter((one) => !blocked.includes(one))
  const behind = answered.find(({ refusal }) => refusal?.note.why === 'notUpToDate')
  const silence = silenceOf(trace, campaign)
  sketch.bars(termsSince(silence, term))
  sketch.show(candidate)
  if (behind) drawComparison(inquiry, campaign, behind)
  const stuck = blocked.map(({ request, reply }) => reply ?? request)
  const obstacle = obstacleOf(inquiry, stuck, world)
  const isMistimed = drawTiming(inquiry, campaign, late.length > 0)
  drawSilence(inquiry, silence, !isBrief && !behind && !isMistimed)
  if (!behind) sketch.fault(obstacle.causes)
  drawLostTries(inquiry, silence, campaign)
  for (const ballot of [...answered, ...blocked]) drawBallot(inquiry, campaign, ballot)
  for (const ballot of late.filter(({ request }) => request.sent.seq <= until.seq))
    drawBallot(inquiry, campaign, ballot, over !== null)
  drawRivals(inquiry, campaign, answered)
  const ends = ballots.map(({ request, reply }) => (reply ?? request).end)
  const saved = trace.firstEvent('synced', { process: candidate, after: begun })
  const isWaiting = late.length > 0 || ballots.length === 0
  const last = isWaiting ? until : earliest(until, latest(begun, isPre ? null : saved, ...ends))
  if (isWaiting && isTimedOut(campaign)) drawTimeout(inquiry, campaign, late, last)
  const size = votersIn(trace.worldAfter(begun), candidate).length
  const votes = 1 + answered.filter(({ refusal }) => !refusal).length
  const count = `${votes} of ${size} ${isPre ? 'pre-votes' : 'votes'}`
  const isShort = votes < majorityOf(size)
  const isOpen = over === null && isWaiting
  const reasons = [
    isWaiting && (over === null ? 'some votes are not in yet' : 'the votes take too long'),
    ...refusalClauses(answered),
    obstacle.clause,
  ]
  const tell = `${opening(reasons.filter(Boolean).join(', and '))}${who(candidate)} has ${count}${isShort ? `, and needs ${majorityOf(size)}` : ''}.`
  sketch.mark(last, isShort && !isOpen ? `only ${count}, needs ${majorityOf(size)}` : count, {
    on: candidate,
    tell,
    shows: !behind && ballotCard(campaign, answered, open),
  })
  const question = isPre
    ? `Why can ${who(candidate)} not start an election?`
    : `Why does ${who(candidate)} not win term ${term}?`
  sketch.ask((isOpen && !behind) || !isShort ? `Why does ${who(candidate)} ask for votes?` : question)
  return last
}

/** The candidate's timer runs out before the votes are in. Each vote waits for its disk and for the voter's. */
function drawTimeout(
  { trace, sketch }: Inquiry<Raft>,
  { candidate, begun }: Campaign,
  late: readonly Ballot[],
  end: Event<Raft>,
): void {
  const isSaving = late.every(({ request }) => request.sent.seq > end.seq)
  const time = sketch.between(begun, end)
  sketch.wait(candidate, begun, end, isSaving ? `still saves its own vote after ${time}` : `times out after ${time}`)
  const savers = [candidate, ...(isSaving ? [] : late.map(({ request }) => request.to))]
  sketch.fault(savers.map((id) => commandOn(trace, 'disk', id, end)))
  const slow = late.find(({ request }) => request.arrival < end.seq && trace.world.ownDisk(request.to) !== null)
  if (slow?.request.end) sketch.wait(slow.request.to, slow.request.end, slow.reply?.sent ?? end, 'saves its vote')
}

const refusalClauses = (answered: readonly Ballot[]): string[] =>
  Object.entries(REFUSED).flatMap(([why, words]) => {
    const ids = answered.filter(({ refusal }) => refusal?.note.why === why).map(({ request }) => request.to)
    return ids.length === 0 ? [] : `${verb(ids, 'has', 'have')} ${words}`
  })

/** Whom each voter has chosen, as far as the candidate knows. */
function ballotCard(
  { candidate, term, isPre }: Campaign,
  answered: readonly Ballot[],
  open: readonly Ballot[],
): StateRow[] {
  const choiceOf = ({ refusal }: Ballot) =>
    refusal === undefined ? candidate : refusal.note.why === 'alreadyVoted' ? refusal.note.votedFor : null
  const votersOf = (choice: string | null) =>
    answered.filter((one) => choiceOf(one) === choice).map(({ request }) => request.to)
  const rivals = distinct(answered.map(choiceOf)).filter((id) => id !== null && id !== candidate)
  return serversCard(
    [`for ${who(candidate)}`, [candidate, ...votersOf(candidate)], { hue: isPre ? null : termHue(term) }],
    ...(rivals.length > 2
      ? [['for others', rivals.flatMap(votersOf)] as const]
      : rivals.map((id): Group => [`for ${who(id ?? '')}`, votersOf(id)])),
    ['refuse', votersOf(null)],
    ['no reply', open.map(({ request }) => request.to), MISSING],
  )
}

/** The entry that the candidate has missed, and the ends of the two logs. */
export function drawComparison(inquiry: Inquiry<Raft>, { candidate, begun }: Campaign, { refusal }: Ballot): void {
  const { trace, sketch } = inquiry
  if (refusal === undefined) return
  const own = shownLog(trace.worldAfter(begun), candidate)
  const theirs = shownLog(trace.worldAfter(refusal), refusal.process)
  const index = firstLacking(own.log, theirs.log)
  const comparison = comparisonWords(own.log, theirs.log)
  drawMissed(inquiry, candidate, index, begun)
  sketch.mark(refusal, comparison, {
    tell: `${who(refusal.process)} refuses, because ${who(candidate)}’s log is behind its own (${comparison}).`,
    shows: endsCard([own, theirs], index),
  })
}

/** The other candidates that have split the vote. */
export function drawRivals(
  { trace, sketch }: Inquiry<Raft>,
  { candidate, term, begun }: Campaign,
  answered: readonly Ballot[],
): void {
  const taken = answered.flatMap(({ refusal }) => (refusal?.note.why === 'alreadyVoted' ? refusal : []))
  const rival = trace.firstNote('becameCandidate', {
    process: taken.flatMap(({ note }) => note.votedFor ?? []),
    note: { term },
  })
  if (rival === undefined) return
  sketch.mark(rival, rival.at === begun.at ? 'times out at the same moment' : 'times out too')
  const won = taken.filter(({ process, note }) => note.votedFor === rival.process && process !== rival.process)
  const receivers = won.length > 0 ? won.map(({ process }) => process) : [candidate]
  const asked = trace.trips('RequestVote', { from: rival.process, message: { term }, to: receivers })
  sketch.arrow(asked, 'vote for me?', { hue: termHue(term) })
}

/** Timeouts that are all the same, or shorter than the votes take. Returns whether that is so. */
function drawTiming({ trace, sketch }: Inquiry<Raft>, campaign: Campaign, isLate: boolean): boolean {
  const { begun, candidate } = campaign
  const { config } = trace.worldAfter(begun)
  const min = formatDuration(config.electionTimeoutMin)
  const max = formatDuration(config.electionTimeoutMax)
  if (config.mistakes.identicalTimeouts) {
    sketch.mark(begun, `every timeout is ${min}`, {
      tell: `Timeouts should be random, but that rule is off. Every server waits exactly ${min}.`,
      mistake: 'identicalTimeouts',
    })
    return true
  }
  const short = mistakes.find(({ name }) => name === 'shortTimeouts')
  if (!isLate || !isTimedOut(campaign) || short?.config?.electionTimeoutMax !== config.electionTimeoutMax) return false
  sketch.mark(begun, 'timeout too short', {
    tell: `${who(candidate)} waits only ${min} to ${max} for votes. That is less than they take.`,
    shows: valuesCard(['timeout', `${min} to ${max}`, DECIDES]),
    mistake: short.name,
    verdict: 'broken',
  })
  return true
}
