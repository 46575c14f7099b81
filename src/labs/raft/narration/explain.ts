import {
  type AskedHeadline,
  type Event,
  type Explainer,
  type Inquiry,
  isNote,
  type Noted,
  who,
} from '../../../kit/index.ts'

import type { Raft } from '../types.ts'
import { leading } from './cause/bars.ts'
import { campaignsIn, campaignWon, failedCampaign } from './cause/elections/campaign.ts'
import { drawCandidacy, drawOldTerm, drawVote, drawWithdrawal } from './cause/elections/decisions.ts'
import { drawDeposal, drawElection } from './cause/elections/election.ts'
import { drawFailure } from './cause/elections/failure.ts'
import { drawLostQuorum, drawNoMajority, drawReach, drawWaiting } from './cause/elections/majority.ts'
import { drawOpenHandover } from './cause/elections/handover.ts'
import { markWin } from './cause/elections/votes.ts'
import { drawCatchUp, drawLostEntries, lastCatchUp } from './cause/logs/catch-up.ts'
import { drawDivergence } from './cause/logs/divergence.ts'
import { drawErasure, drawItem } from './cause/logs/entry.ts'
import { drawChange, drawNonVoter, drawProposal } from './cause/logs/membership.ts'
import { drawExit, drawForcing, lastForcing } from './cause/logs/recovery.ts'
import { drawRejection, drawStepBack, isAppend, isRejected } from './cause/logs/rejection.ts'
import { drawRestart } from './cause/logs/restart.ts'
import { logIn, requestOf, votersIn } from './cause/lookups.ts'
import { drawCommitStep, drawRequest } from './cause/requests/request.ts'
import { drawNextTry } from './cause/requests/retry.ts'
import { drawServer, drawStaleLeader } from './cause/server.ts'
import { drawViolation } from './cause/violations.ts'

export const explainer: Explainer<Raft> = {
  draw,
  // The last entry of its log.
  items: (world, id) => (world.ids('server').includes(id) ? [String(logIn(world, id).length)] : []),
}

/** Draws the subject of a question. It asks nothing if the recording does not explain that subject. */
function draw(inquiry: Inquiry<Raft>): void {
  const { trace, sketch, event, request, process, item, headline, violation } = inquiry
  // A drawing about terms, an entry or a value sets its own bars.
  sketch.bars(leading)
  if (headline) return drawHeadline(inquiry, headline)
  if (event && violation && !request?.wrong) return drawViolation(inquiry, event, violation)
  if (request) return drawRequest(inquiry, request)
  if (process && item) return drawItem(inquiry, process, item)
  if (process && trace.world.has(process)) {
    const last = trace.requests().findLast(({ client }) => client === process)
    return last ? drawRequest(inquiry, last) : drawServer(inquiry, process)
  }
  if (event) drawEvent(inquiry, event)
}

/** The ids are those that `situation/` gives its subjects. */
function drawHeadline(inquiry: Inquiry<Raft>, { id, about = [], key }: AskedHeadline): void {
  const { trace, event } = inquiry
  const [first = '', second = ''] = about
  switch (id) {
    case 'no-majority':
      return drawNoMajority(inquiry, about, trace.end)
    case 'election':
      if (event?.type === 'noted') drawAround(inquiry, event)
      return inquiry.sketch.show(...about)
    case 'change':
      return isNote(event, 'configProposed') ? drawChange(inquiry, event) : undefined
    case 'learner':
      return void drawNonVoter(inquiry, first)
    case 'reach':
      return drawReach(inquiry, first)
    case 'silence':
      return drawWaiting(inquiry, first, second)
    case 'stale-leader':
      return drawStaleLeader(inquiry, first, second)
    case 'catch-up':
      return drawCatchUp(inquiry, second, first, lastCatchUp(inquiry, second, first))
    case 'clash':
      return drawDivergence(inquiry, trace.end, [first, second])
    case 'erased':
      if (isNote(event, 'truncated')) drawErasure(inquiry, event, (entry) => requestOf(trace, entry)?.id === key)
      return
    case 'forced': {
      const forced = lastForcing(inquiry, trace.end)
      return forced && drawForcing(inquiry, forced, about)
    }
    case 'elections': {
      const own = campaignsIn(trace).filter(({ candidate }) => about.includes(candidate))
      const campaign = failedCampaign(trace, own)
      if (campaign) drawFailure(inquiry, campaign)
    }
  }
}

function drawEvent(inquiry: Inquiry<Raft>, event: Event<Raft>): void {
  const { trace } = inquiry
  if (isNote(event, 'becameLeader')) return drawAround(inquiry, event)
  if (isNote(event, 'transferAborted', 'transferGivenUp')) {
    const begun = trace.lastNote('transferBegun', { process: event.process, before: event })
    return begun && drawOpenHandover(inquiry, begun)
  }
  if (isNote(event, 'becameCandidate', 'becamePreCandidate')) return drawCandidacy(inquiry, event)
  if (isNote(event, 'voted', 'refusedVote')) return drawVote(inquiry, event)
  if (isNote(event, 'steppedDown'))
    return event.note.was === 'leader' ? drawStepDown(inquiry, event) : drawWithdrawal(inquiry, event)
  if (isNote(event, 'askedAgain', 'redirected')) return drawNextTry(inquiry, event)
  if (isNote(event, 'truncated')) return drawErasure(inquiry, event)
  if (isNote(event, 'expelled', 'exitedEmpty')) return drawExit(inquiry, event)
  if (isNote(event, 'forgotEntries')) return drawLostEntries(inquiry, event)
  if (isNote(event, 'forcedCluster')) return drawForcing(inquiry, event, [])
  if (isNote(event, 'installedSnapshot')) return drawCatchUp(inquiry, event.process, event.note.from, event)
  if (isNote(event, 'restored')) return void drawRestart(inquiry, event.process, event)
  if (isNote(event, 'configProposed')) return drawProposal(inquiry, event)
  if (isNote(event, 'configCommitted')) {
    const change = trace.lastNote('configProposed', { note: { index: event.note.index }, until: event })
    return change && drawChange(inquiry, change)
  }
  if (event.type === 'crashed') return drawNoMajority(inquiry, votersIn(trace.worldBefore(event), event.process), event)
  if (event.type === 'delivered' && event.message.type.startsWith('AppendEntries')) return drawLogStep(inquiry, event)
  if (isNote(event, 'committed')) drawCommitStep(inquiry, event)
}

/** A step of a log's repair, as *Events* tells it. */
function drawLogStep(inquiry: Inquiry<Raft>, event: Event<Raft>): void {
  const { trace } = inquiry
  const trip = trace.broughtBy(event)
  const fact = trace.told(event)?.details?.type
  if (trip && fact === 'caughtUp') drawCatchUp(inquiry, trip.to, trip.from, event)
  else if (isAppend(trip) && isRejected(trace, trip)) drawRejection(inquiry, trip, event)
  else if (fact === 'steppedBack') drawStepBack(inquiry, event)
  else if (isAppend(trip) && fact === undefined && trace.told(event)) drawOldTerm(inquiry, trip)
}

function drawStepDown(inquiry: Inquiry<Raft>, down: Noted<Raft, 'steppedDown'>): void {
  const { trace } = inquiry
  const { process, note, seq } = down
  if (note.because !== null)
    return note.because === process ? drawLostQuorum(inquiry, down) : drawDeposal(inquiry, down)
  const removal = trace.lastNote('configProposed', { process, before: seq })
  if (removal) drawChange(inquiry, removal)
}

/** The whole election to which an event belongs. After a refusal, it also shows who won instead. */
function drawAround(inquiry: Inquiry<Raft>, event: Noted<Raft, Raft['note']['type']>): void {
  const { trace, sketch } = inquiry
  if (isNote(event, 'steppedDown') && event.note.was === 'leader') return drawStepDown(inquiry, event)
  const { note, process, seq } = event
  const all = campaignsIn(trace)
  const id = 'candidate' in note ? note.candidate : process
  const campaign =
    note.type === 'transferBegun'
      ? all.find(
          ({ candidate, begun }) => candidate === note.to && begun.seq > seq && begun.note.term === note.term + 1,
        )
      : (campaignWon(trace, event) ?? all.findLast(({ candidate, begun }) => candidate === id && begun.seq <= seq))
  // A pre-vote that has passed stands for the election that it began.
  const real =
    campaign?.isPre && note.type !== 'refusedVote'
      ? all.find(({ begun, isPre }) => !isPre && begun.seq === campaign.over?.seq)
      : undefined
  const shown = real ?? campaign
  if (shown === undefined) return isNote(event, 'transferBegun') ? drawOpenHandover(inquiry, event) : undefined
  if (shown.won !== null) return drawElection(inquiry, shown)
  const won = trace.notes('becameLeader').find((one) => one.seq > seq && one.note.term >= shown.term)
  const count = drawFailure(inquiry, shown, won !== undefined)
  if (won)
    markWin(inquiry, won, {
      tell: `${who(won.process)} wins term ${won.note.term}${won.process === id ? '' : ' instead'}.`,
    })
  else if (count.seq < seq && note.type === 'refusedVote')
    sketch.mark(event, 'refuses', { tell: `${who(process)} refuses ${who(id)} its vote.` })
}
