import {
  bySeq,
  type Event,
  type Inquiry,
  type ProcessId,
  type StateCell,
  verb,
  who,
  type World,
} from '../../../../../kit/index.ts'
import { keptBy } from '../../../checks/monitors/memory.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { DECIDES, type Group, serversCard, valuesCard } from '../cards.ts'
import { faultsAround } from '../faults.ts'
import { drawForgetting, forgettingOf } from '../forgetting.ts'
import { drawHastyChange, votersCard } from '../logs/membership.ts'
import { leadersIn, votersIn } from '../lookups.ts'
import { ballotsOf, type Campaign, campaignsIn } from './campaign.ts'
import { drawVotes, markWin, tallyOf, voteOf } from './votes.ts'

/** More would not fit beside the two candidates. */
const MOST_SHARED = 3

/** Two candidates of one term that share a vote, or that have both won. `at` is the event that showed it, and `voter` a server whose vote both hold. */
export function drawDoubleVote(
  inquiry: Inquiry<Raft>,
  term: number,
  ids: readonly ProcessId[],
  at: Event<Raft>,
  voter?: ProcessId,
): void {
  const { trace, sketch } = inquiry
  const all = campaignsIn(trace).filter((one) => one.term === term && !one.isPre && one.begun.seq <= at.seq)
  const ownOf = (id: ProcessId) => all.filter(({ candidate }) => candidate === id)
  const [first, second] = ids
    .flatMap((id) => ownOf(id).findLast(({ won }) => won) ?? ownOf(id).at(-1) ?? [])
    .toSorted((a, b) => (a.won?.seq ?? Infinity) - (b.won?.seq ?? Infinity) || a.begun.seq - b.begun.seq)
  if (first === undefined || second === undefined) return
  const world = trace.worldAfter(at)
  const counted = (one: Campaign) =>
    one.won?.note.votes ?? world.ids('server').filter((id) => (voteOf(inquiry, one, id)?.seq ?? Infinity) <= at.seq)
  const twice = world.ids('server').filter((id) => voteOf(inquiry, first, id) && voteOf(inquiry, second, id))
  const shared =
    voter && second.won === null ? [voter] : twice.filter((id) => counted(second).includes(id)).slice(0, MOST_SHARED)
  const hasTwo = first.won !== null && second.won !== null
  sketch.ask(
    hasTwo ? `Why do two servers lead term ${term}?` : `Why does ${who(shared[0] ?? '')} vote twice in term ${term}?`,
  )
  sketch.show(first.candidate, second.candidate, ...shared)
  for (const one of [first, second])
    drawVotes(inquiry, one, shared.length > 0 && (one === first || one.won === null) ? shared : counted(one))
  if (first.won) markWin(inquiry, first.won)
  const isLong = drawSecondVotes(inquiry, [first, second], shared)
  if (!isLong) drawCut(inquiry, first, second)
  const rows = serversCard(
    ...[first, second].map((one): Group => [`for ${who(one.candidate)}`, counted(one), { hue: termHue(term) }]),
  )
  const ringed = (cell: StateCell) => (shared.some((id) => who(id) === cell.text) ? { ...cell, ...DECIDES } : cell)
  const votes = rows.map(({ name, cells }) => ({ name, cells: cells.map(ringed) }))
  const again = shared.length > 0 ? `${verb(shared, 'has', 'have')} voted twice in term ${term}. ` : ''
  if (second.won === null)
    return sketch.mark(at, 'two candidates hold one vote', {
      verdict: 'broken',
      tell: `${again}Both candidates count that vote.`,
      shows: votes,
    })
  const isHalf =
    world.config.mistakes.halfQuorum && 2 * counted(second).length <= votersIn(world, second.candidate).length
  const lists = shared.length > 0 || isHalf ? null : votersCard(inquiry, first.won ?? first.begun, second.won)
  if (lists) drawHastyChange(inquiry, second.won)
  const isOff = shared.length === 0 && !lists && world.config.mistakes.halfQuorum
  const recount = lists ? 'The two count different voters. ' : again
  const reason = isOff ? 'Half should not be enough, but that rule is off. ' : recount
  sketch.mark(second.won, isOff ? `half is enough: also wins` : `also wins term ${term}`, {
    verdict: 'broken',
    tell: `${reason}${who(second.candidate)} has ${tallyOf(inquiry, second.won)}, and leads term ${term} too.`,
    shows: lists ?? votes,
    mistake: isOff && 'halfQuorum',
  })
}

/** The cut that kept the second candidate from the first, or from the present leader. */
function drawCut({ trace, sketch }: Inquiry<Raft>, first: Campaign, second: Campaign): void {
  const then = trace.worldAfter(second.begun)
  const rivals = [first.candidate, ...leadersIn(then)].filter(
    (id) => then.isCut(id, second.candidate) || then.isCut(second.candidate, id),
  )
  const unheard = ballotsOf(trace, second).find(({ request }) => request.to === rivals[0] && request.fate === 'cut')
  sketch.arrow(unheard?.request, 'vote for me?', { hue: termHue(second.term) })
  sketch.fault(faultsAround(trace, then, second.candidate, rivals), { on: second.candidate })
}

/** Marks each second vote, and why the first did not prevent it. Returns whether that takes two steps. */
function drawSecondVotes(inquiry: Inquiry<Raft>, both: readonly Campaign[], voters: readonly ProcessId[]): boolean {
  const { trace, sketch } = inquiry
  const pairs = voters.flatMap((id) => {
    const [one, other] = both.flatMap((campaign) => voteOf(inquiry, campaign, id) ?? []).toSorted(bySeq)
    if (!one || !other) return []
    const choice = one.note.type === 'voted' ? one.note.candidate : id
    const between = { after: one, before: other }
    const termIn = (world: World<Raft>) => keptBy(world, id)?.currentTerm ?? 0
    const hasVote = (world: World<Raft>) => termIn(world) === one.note.term && keptBy(world, id)?.votedFor === choice
    // A server in a later term has no vote of this one, but would refuse all the same.
    const lapse =
      forgettingOf(trace, id, between, hasVote) ??
      forgettingOf(trace, id, between, (world) => termIn(world) > one.note.term)
    return { one, other, choice, lapse }
  })
  for (const { one, other, choice } of pairs) {
    sketch.mark(one, `votes for ${choice === one.process ? 'itself' : who(choice)}`)
    sketch.mark(other, 'votes again')
  }
  const lapses = pairs.flatMap(({ lapse }) => lapse ?? [])
  drawForgetting(inquiry, lapses, 'the vote')
  const [pair] = pairs
  if (pair === undefined) return false
  const { one, other, choice, lapse } = pair
  const { mistakes } = trace.worldAfter(other).config
  if (lapse?.how === 'unsynced' && mistakes.voteBeforeSync) {
    sketch.mark(one, 'says yes before it saves', {
      tell: `${who(one.process)} should save its vote before it answers, but that rule is off.`,
      shows: valuesCard(['in memory', `vote: ${who(choice)}`, DECIDES], ['on disk', 'no vote', { look: 'lacks' }]),
      mistake: 'voteBeforeSync',
    })
    return true
  }
  if (lapse === undefined && mistakes.voteTwice)
    sketch.mark(other, 'should refuse, but the rule is off', {
      tell: `${who(other.process)} has voted for ${who(choice)} in this term. It should refuse, but that rule is off.`,
      mistake: 'voteTwice',
    })
  return false
}
