import { type Inquiry, type Noted, type Trip, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { terms } from '../bars.ts'
import { DECIDES, endsCard, shownLog, valuesCard } from '../cards.ts'
import { stateIn } from '../lookups.ts'
import { ballotsOf, type Campaign, campaignsIn } from './campaign.ts'
import { drawComparison, drawRivals } from './failure.ts'
import { drawSilence, silenceOf, termsSince } from './silence.ts'
import { comparisonWords, drawBallot, drawVotes, markWin } from './votes.ts'

/* One server's decision in an election. Each drawing ends with that decision, whatever has come of the election. */

function drawStart(inquiry: Inquiry<Raft>, campaign: Campaign): void {
  const silence = silenceOf(inquiry.trace, campaign)
  inquiry.sketch.bars(termsSince(silence, campaign.term))
  drawSilence(inquiry, silence)
}

export function drawCandidacy(inquiry: Inquiry<Raft>, begun: Campaign['begun']): void {
  const { trace, sketch } = inquiry
  const all = campaignsIn(trace)
  const campaign = all.find((one) => one.begun.seq === begun.seq)
  if (campaign === undefined) return
  const { candidate, term, isPre } = campaign
  sketch.ask(`Why does ${who(candidate)} ${isPre ? 'ask for pre-votes' : `campaign for term ${term}`}?`)
  drawStart(inquiry, campaign)
  if (trace.isSameStep(silenceOf(trace, campaign).first, begun)) return
  const pre = all.find((one) => one.isPre && one.over?.seq === begun.seq && !isPre)
  for (const ballot of pre ? ballotsOf(trace, pre) : [])
    if (!ballot.refusal && (ballot.reply?.arrival ?? Infinity) < begun.seq) drawBallot(inquiry, pre ?? campaign, ballot)
  sketch.mark(begun, pre ? 'enough pre-votes' : 'times out again', {
    tell: `${pre ? 'A majority has granted its pre-vote' : 'It still hears no leader'}, so ${who(candidate)} asks for ${isPre ? 'pre-votes' : 'votes'} for term ${term}.`,
  })
}

export function drawVote(inquiry: Inquiry<Raft>, vote: Noted<Raft, 'voted' | 'refusedVote'>): void {
  const { trace, sketch } = inquiry
  const { process: id, note } = vote
  const request = trace.broughtBy(vote)
  const campaign = campaignsIn(trace).findLast(
    ({ candidate, begun }) => candidate === note.candidate && begun.seq < (request?.sent.seq ?? 0),
  )
  if (!request || !campaign) return
  const { candidate, isPre, term, begun } = campaign
  drawStart(inquiry, campaign)
  drawBallot(inquiry, campaign, { request, reply: undefined, refusal: undefined })
  if (note.type === 'voted') {
    const theirs = shownLog(trace.worldAfter(begun), candidate)
    const own = shownLog(trace.worldAfter(vote), id)
    sketch.ask(`Why does ${who(id)} vote for ${who(candidate)}?`)
    return sketch.mark(vote, `votes for ${who(candidate)}`, {
      shows: endsCard([theirs, own]),
      tell: `${who(id)} compares ${who(candidate)}’s log with its own (${comparisonWords(theirs.log, own.log)}), and gives it its vote of term ${term}.`,
    })
  }
  const refusal = { ...vote, note }
  const ballot = { request, reply: undefined, refusal }
  sketch.ask(`Why does ${who(id)} refuse ${who(candidate)} its ${isPre ? 'pre-vote' : 'vote'}?`)
  if (note.why === 'notUpToDate') return drawComparison(inquiry, campaign, ballot)
  if (note.why === 'alreadyVoted') drawRivals(inquiry, campaign, [ballot])
  const beat = trace.lastTrip('AppendEntries', { to: id, arrivedBefore: vote })
  if (note.why === 'leaderCurrent') sketch.arrow(beat, 'heartbeat', { hue: termHue(note.term) })
  const chosen = note.votedFor === id ? 'itself' : who(note.votedFor ?? 'another')
  const reason = {
    alreadyVoted: `has voted for ${chosen} in term ${note.term}`,
    oldTerm: `is in term ${note.term} already`,
    leaderCurrent: 'has heard from a leader lately',
  }[note.why]
  sketch.mark(vote, `${reason}: refuses`, { tell: `${who(id)} ${reason}, so it refuses.` })
}

/** A candidate that hears from a leader, or of a later term. */
export function drawWithdrawal(inquiry: Inquiry<Raft>, down: Noted<Raft, 'steppedDown'>): void {
  const { trace, sketch } = inquiry
  const { process: id, note } = down
  const all = campaignsIn(trace)
  const own = all.find(({ over }) => over?.seq === down.seq)
  const news = trace.broughtBy(down)
  if (!own || !news) return
  const isLeader = news.message.type === 'AppendEntries' || news.message.type === 'InstallSnapshot'
  const winner = all.find(({ term, won }) => term === note.term && won && won.seq > own.begun.seq && won.seq < down.seq)
  sketch.ask(`Why does ${who(id)} give up its candidacy?`)
  drawStart(inquiry, own)
  if (isLeader && winner?.won) {
    drawVotes(inquiry, winner)
    markWin(inquiry, winner.won)
  }
  sketch.arrow(news, `${isLeader ? 'I lead' : 'it is'} term ${note.term}`, { hue: termHue(note.term) })
  const heard = isLeader ? `from ${who(news.from)}, which leads term ${note.term}` : `of the later term ${note.term}`
  sketch.mark(down, 'gives up', { tell: `${who(id)} hears ${heard}, and becomes a follower.` })
}

/** A server refuses a leader of an earlier term. It asks nothing if the message was not that old. */
export function drawOldTerm(inquiry: Inquiry<Raft>, trip: Trip<Raft, 'AppendEntries'>): void {
  const { trace, sketch } = inquiry
  const { from: old, to: id, end, message } = trip
  const term = (end && stateIn(trace.worldAfter(end), id)?.currentTerm) ?? 0
  if (!end || term <= message.term) return
  const campaign = campaignsIn(trace).find((one) => one.term === term && !one.isPre && one.begun.seq < end.seq)
  sketch.ask(`Why does ${who(id)} refuse ${who(old)}?`)
  if (campaign) drawStart(inquiry, campaign)
  sketch.bars(terms(message.term, term))
  sketch.arrow(trip, `I lead term ${message.term}`, { hue: termHue(message.term) })
  sketch.mark(end, `${message.term} < ${term}: refuses`, {
    tell: `${who(old)}’s message is of term ${message.term}, but ${who(id)} is in term ${term}. So it refuses.`,
    shows: valuesCard([who(id), `term ${term}`, DECIDES], ['the message', `term ${message.term}`, { look: 'struck' }]),
  })
}
