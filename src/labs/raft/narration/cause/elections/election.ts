import { type Event, type Inquiry, isNote, type Noted, type ProcessId, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { terms } from '../bars.ts'
import { DECIDES, valuesCard } from '../cards.ts'
import { endOfLead, isAsked, stateIn } from '../lookups.ts'
import { ballotsOf, type Campaign, campaignsIn, campaignWon } from './campaign.ts'
import { drawSilence, type Silence, silenceOf, termsSince } from './silence.ts'
import { drawVotes, markWin } from './votes.ts'

export type StepDown = Noted<Raft, 'steppedDown'>

/** Lost requests for votes are drawn for this many terms. */
const MOST_LOST_TRIES = 2

/** The fault, the timeout, the votes, and what the result means for the old leader. */
export function drawElection(inquiry: Inquiry<Raft>, campaign: Campaign): void {
  const { trace, sketch } = inquiry
  const { candidate, term, won } = campaign
  if (won === null) return
  sketch.ask(`Why does ${who(candidate)} lead term ${term}?`)
  const silence = silenceOf(trace, campaign)
  const isDeposal = ({ process, seq, note }: StepDown) =>
    (process === silence.leader || process === candidate) &&
    seq >= (silence.heard?.sent ?? silence.since ?? campaign.begun).seq &&
    seq < won.seq &&
    note.was === 'leader' &&
    (note.because ?? process) !== process
  const down = trace.notes('steppedDown').findLast(isDeposal)
  const source = down && sourceOf(inquiry, down)
  if (down && source && source.begun.seq !== campaign.begun.seq) {
    drawDisruption(inquiry, down, source, term)
    sketch.mark(campaign.begun, 'times out')
  } else {
    sketch.bars(termsSince(silence, term))
    drawSilence(inquiry, silence)
    drawLostTries(inquiry, silence, campaign)
    if (silence.leader !== null) drawOldLeader(inquiry, campaign, silence.leader)
  }
  drawVotes(inquiry, campaign)
  markWin(inquiry, won)
}

/** The campaign that began the term of which a leader has heard. */
function sourceOf({ trace }: Inquiry<Raft>, { note, seq }: StepDown): Campaign | undefined {
  const all = campaignsIn(trace).filter(({ term, isPre, begun }) => term === note.term && !isPre && begun.seq < seq)
  return (
    all.findLast(({ won }) => won !== null && won.seq < seq) ??
    all.findLast(({ candidate }) => candidate === note.because) ??
    all[0]
  )
}

/** A leader hears of a higher term: from its successor, or from a server that has raised the term alone. */
export function drawDeposal(inquiry: Inquiry<Raft>, down: StepDown): void {
  const { trace, sketch } = inquiry
  const source = sourceOf(inquiry, down)
  if (source === undefined) return
  const before = stateIn(trace.worldBefore(down), down.process)?.currentTerm ?? 0
  const isReplaced = source.won !== null && source.won.seq < down.seq
  if (isReplaced) drawElection(inquiry, source)
  const isLast = isReplaced || isAsked(inquiry, down)
  const next = isLast ? undefined : trace.firstNote('becameLeader', { after: down })
  if (isReplaced) markStepDown(inquiry, down)
  else drawDisruption(inquiry, down, source, next?.note.term ?? source.term)
  const winner = campaignWon(trace, next)
  if (winner && winner.begun.seq !== source.begun.seq) sketch.mark(winner.begun, 'times out')
  if (winner) drawVotes(inquiry, winner)
  if (next) markWin(inquiry, next)
  const isJump = !isReplaced && down.note.term > before + 1
  sketch.ask(
    isJump ? `Why does the term jump from ${before} to ${down.note.term}?` : `Why does ${who(down.process)} step down?`,
  )
}

function drawDisruption(inquiry: Inquiry<Raft>, down: StepDown, source: Campaign, lastTerm: number): void {
  const { trace, sketch } = inquiry
  const silence = silenceOf(trace, source)
  const before = stateIn(trace.worldBefore(down), down.process)?.currentTerm ?? 0
  const first = silence.first.note.term - 1
  const all = terms(Math.min(first, before), before, source.term, lastTerm)
  // The terms that the others have gone through meanwhile play no part.
  sketch.bars((world, id) => {
    const term = stateIn(world, id)?.currentTerm ?? 0
    return id !== source.candidate && term > first && term < before ? null : all(world, id)
  })
  drawSilence(inquiry, silence)
  drawLostTries(inquiry, silence, source)
  const news = trace.broughtBy(down)
  if (news && news.from !== source.candidate) {
    const relay = ballotsOf(trace, source).find(({ request }) => request.to === news.from)
    sketch.arrow(relay?.request, 'vote for me?', { hue: termHue(source.term) })
  }
  markStepDown(inquiry, down)
}

/** The earlier requests for votes that never reached the leader. */
export function drawLostTries({ trace, sketch }: Inquiry<Raft>, { id, first, leader }: Silence, last: Campaign): void {
  const lost = trace
    .trips('RequestVote', { from: id, to: leader, fate: 'cut', sentAfter: first })
    .filter(({ message }) => message.term < last.term)
  for (const trip of lost.slice(0, MOST_LOST_TRIES))
    sketch.arrow(trip, `term ${trip.message.term}: vote?`, { hue: termHue(trip.message.term) })
}

function markStepDown({ trace, sketch }: Inquiry<Raft>, down: StepDown): void {
  const { process: old, note } = down
  const news = trace.broughtBy(down)
  const own = stateIn(trace.worldBefore(down), old)?.currentTerm ?? 0
  if (news === null) return
  const hue = termHue(note.term)
  const isRequest = news.message.type === 'RequestVote'
  sketch.arrow(news, isRequest ? 'vote for me?' : `it is term ${note.term}`, { hue })
  const heals = trace
    .events('mended')
    .filter(({ at }) => at <= down.at && down.at - at < 2 * trace.world.config.electionTimeoutMax)
  const isHealed = heals.some(({ links }) => links.some(({ from, to }) => from === news.from && to === old))
  sketch.mark(down, `${note.term} > ${own}: steps down`, {
    tell: `${isHealed ? 'After the heal, ' : ''}${who(old)} hears of term ${note.term} from ${who(news.from)}, and steps down.`,
    shows:
      note.term > own + 1 &&
      valuesCard(
        [who(news.from), `term ${note.term}`, { hue, ...DECIDES }],
        [who(old), `term ${own}`, { hue: termHue(own) }],
      ),
  })
}

/** The old leader steps down, or goes on beside the new one. */
function drawOldLeader(inquiry: Inquiry<Raft>, { candidate, term, won, begun }: Campaign, old: ProcessId): void {
  const { trace, sketch } = inquiry
  if (won === null || stateIn(trace.worldAfter(begun), old)?.role !== 'leader') return
  const endOf = (process: ProcessId, after: Event<Raft>) => endOfLead(trace, process, after) ?? trace.end
  const end = endOf(old, begun)
  if (end.seq < won.seq) {
    if (isNote(end, 'steppedDown') && end.note.term === term) markStepDown(inquiry, end)
    return
  }
  const doBothLead = end === trace.end && endOf(candidate, won) === trace.end && trace.world.status(old) === 'up'
  if (isAsked(inquiry, won) || !doBothLead) return
  sketch.shade([old, candidate], won, end, 'two leaders')
  sketch.mark(end, `has not heard of term ${term}`, {
    on: old,
    tell: `${who(old)} has not heard of term ${term}, and still believes that it leads.`,
  })
}
