import { type Inquiry, type MarkLook, names, type Noted, type ProcessId, who } from '../../../../../kit/index.ts'
import { type EntryLog, lastTerm } from '../../../protocol/log/entry.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { votersIn } from '../lookups.ts'
import { type Ballot, ballotsOf, type Campaign } from './campaign.ts'

export type Won = Noted<Raft, 'becameLeader'>

/** The requests and the votes that made a leader. */
export function drawVotes(inquiry: Inquiry<Raft>, campaign: Campaign, voters = campaign.won?.note.votes ?? []): void {
  for (const ballot of ballotsOf(inquiry.trace, campaign))
    if (voters.includes(ballot.request.to)) drawBallot(inquiry, campaign, ballot)
}

/** `3 of 5 votes`, counted as *Events* does. */
export function tallyOf({ trace }: Inquiry<Raft>, won: Won): string {
  const voters = votersIn(trace.worldAfter(won), won.process)
  return `${won.note.votes.filter((id) => voters.includes(id)).length} of ${voters.length} votes`
}

export function markWin(inquiry: Inquiry<Raft>, won: Won, look: MarkLook = {}): void {
  const { process, note } = won
  const others = note.votes.filter((id) => id !== process).toSorted()
  const own = others.length < note.votes.length && 'its own vote'
  const theirs =
    others.length > 0 && `${own ? 'th' + (others.length > 1 ? 'ose' : 'at') : 'the votes'} of ${names(others)}`
  const isHalf = 2 * note.votes.length === votersIn(inquiry.trace.worldAfter(won), process).length
  const share = isHalf && inquiry.trace.world.config.mistakes.halfQuorum ? 'half of the votes' : 'a majority'
  const tell = `With ${[own, theirs].filter(Boolean).join(' and ')}, ${who(process)} has ${share} and leads term ${note.term}.`
  inquiry.sketch.mark(won, tallyOf(inquiry, won), { tell, ...look })
}

export function drawBallot({ sketch }: Inquiry<Raft>, campaign: Campaign, ballot: Ballot, isLate = false): void {
  const { request, reply, refusal } = ballot
  const hue = campaign.isPre ? null : termHue(campaign.term)
  sketch.arrow(request, campaign.isPre ? 'would you vote?' : 'vote for me?', { hue })
  if (refusal === undefined) return sketch.arrow(reply, isLate ? 'yes, too late' : 'yes', { hue })
  if (reply === undefined && refusal.note.why === 'leaderCurrent') sketch.mark(refusal, 'hears a leader: ignores it')
  sketch.arrow(reply, `no, ${refusalWords(refusal)}`)
}

const refusalWords = ({ process, note: { why, votedFor, term } }: Noted<Raft, 'refusedVote'>): string =>
  ({
    alreadyVoted: `voted for ${votedFor === process ? 'myself' : who(votedFor ?? 'another')}`,
    notUpToDate: 'you are behind',
    oldTerm: `I am in term ${term}`,
    leaderCurrent: 'I hear a leader',
  })[why]

/** How a candidate's log compares with a voter's (§5.4.1). */
export function comparisonWords(candidate: EntryLog, voter: EntryLog): string {
  const [theirs, own] = [candidate, voter].map(lastTerm) as [number, number]
  if (theirs !== own)
    return `${theirs < own ? 'older' : 'newer'} last term: ${theirs} ${theirs < own ? '<' : '>'} ${own}`
  if (candidate.length >= voter.length) return 'same last term, and no shorter'
  return `same last term, but shorter: ${candidate.length} < ${voter.length}`
}

/** The step in which a server gave its vote to this campaign. A candidate gives itself its own. */
export const voteOf = ({ trace }: Inquiry<Raft>, { candidate, term, begun }: Campaign, voter: ProcessId) =>
  voter === candidate ? begun : trace.firstNote('voted', { process: voter, after: begun, note: { term, candidate } })
