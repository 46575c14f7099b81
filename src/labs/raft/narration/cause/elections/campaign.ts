import {
  type Event,
  firstPerLink,
  isLostTrip,
  isNote,
  type Noted,
  type ProcessId,
  type Trace,
  type Trip,
} from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { isAsleep } from '../faults.ts'

/** One server's attempt to win a term, or its pre-vote. */
export interface Campaign {
  candidate: ProcessId
  term: number
  isPre: boolean
  begun: Noted<Raft, 'becameCandidate' | 'becamePreCandidate'>
  won: Noted<Raft, 'becameLeader'> | null
  /** The candidate's next change of role, whatever it is. */
  over: Event<Raft> | null
}

/** A request for a vote, and what became of it. */
export interface Ballot {
  request: Trip<Raft>
  reply: Trip<Raft> | undefined
  refusal: Noted<Raft, 'refusedVote'> | undefined
}

export function campaignsIn(trace: Trace<Raft>): Campaign[] {
  const all: Campaign[] = []
  const open = new Map<ProcessId, Campaign>()
  for (const event of trace.notes('becameCandidate', 'becamePreCandidate', 'becameLeader', 'steppedDown')) {
    const { process, note } = event
    const last = open.get(process)
    open.delete(process)
    if (last !== undefined) last.over = event
    if (last !== undefined && note.type === 'becameLeader') last.won = { ...event, note }
    if (note.type !== 'becameCandidate' && note.type !== 'becamePreCandidate') continue
    const isPre = note.type === 'becamePreCandidate'
    const campaign = { candidate: process, term: note.term, isPre, begun: { ...event, note }, won: null, over: null }
    open.set(process, campaign)
    all.push(campaign)
  }
  return all
}

const MOST_TRIES = 10

/** The latest of these campaigns whose failure can be seen. One that has only just begun shows less. */
export function failedCampaign(trace: Trace<Raft>, all: readonly Campaign[]): Campaign | undefined {
  const recent = all.slice(all.findLastIndex(({ won }) => won !== null) + 1).slice(-MOST_TRIES)
  const isAnswered = ({ request, reply, refusal }: Ballot) =>
    isLostTrip(request) ||
    (reply ? reply.fate !== 'flying' : refusal !== undefined || isAsleep(trace.world, request.to))
  const isDecided = (one: Campaign) => {
    const ballots = ballotsOf(trace, one)
    return ballots.length > 0 && ballots.every(isAnswered)
  }
  const isOpen = (one: Campaign) =>
    one.over === null && trace.end.at - one.begun.at < trace.world.config.heartbeatInterval
  return (
    recent.findLast((one) => isDecided(one) && !isOpen(one) && !isPassed(one)) ??
    recent.findLast(isTimedOut) ??
    recent.at(-1)
  )
}

/** The campaign that ended with this win. */
export const campaignWon = (trace: Trace<Raft>, won: Event<Raft> | undefined): Campaign | undefined =>
  campaignsIn(trace).find((one) => one.won !== null && one.won.seq === won?.seq)

/** Its candidate has given up waiting, and begun again. */
export const isTimedOut = (campaign: Campaign): boolean =>
  isNote(campaign.over, 'becameCandidate', 'becamePreCandidate') && !isPassed(campaign)

/** A pre-vote that has led to an election. */
const isPassed = ({ isPre, over }: Campaign): boolean => isPre && isNote(over, 'becameCandidate')

export function ballotsOf(trace: Trace<Raft>, { candidate, term, isPre, begun }: Campaign): Ballot[] {
  const asked: readonly Trip<Raft>[] = isPre
    ? trace.trips('PreVote', { from: candidate, message: { nextTerm: term } })
    : trace.trips('RequestVote', { from: candidate, message: { term } })
  return firstPerLink(asked.filter(({ sent }) => sent.seq > trace.trigger(begun).seq)).map((request) => {
    const { to: voter, sent, end, arrival } = request
    const refusal = trace.firstNote('refusedVote', { process: voter, note: { candidate }, sameStepAs: end })
    const reply = trace.firstTrip(isPre ? 'PreVoteReply' : 'RequestVoteReply', {
      from: voter,
      to: candidate,
      sentAfter: arrival,
    })
    const next = asked.find((one) => one.to === voter && one.sent.seq > sent.seq)
    const isOwn =
      reply !== undefined &&
      reply.sent.seq < (next?.arrival ?? Infinity) &&
      (refusal === undefined
        ? reply.message.voteGranted && (isPre || reply.message.term === term)
        : !reply.message.voteGranted && reply.sent.at - refusal.at < trace.world.config.electionTimeoutMin)
    return { request, reply: isOwn ? reply : undefined, refusal }
  })
}
