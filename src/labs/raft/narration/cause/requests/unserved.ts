import { firstPerLink, type Inquiry, isLostTrip, type Requested, who } from '../../../../../kit/index.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { campaignsIn, failedCampaign } from '../elections/campaign.ts'
import { drawFailure } from '../elections/failure.ts'
import { reachedIn } from '../elections/majority.ts'
import { faultsAround, obstacleOf } from '../faults.ts'
import { MISSING, serversCard } from '../cards.ts'
import { commandWords, leadersIn, stateIn, votersIn } from '../lookups.ts'
import { markNoAnswer, repliesTo, requestsOf, whyNoResult } from './asking.ts'

/** Tries at this many servers are drawn. */
const MOST_TRIES = 3

/** A request that no leader has taken: it is lost on the way, or nobody leads. */
export function drawUnserved(inquiry: Inquiry<Raft>, request: Requested<Raft>): void {
  const { trace, sketch } = inquiry
  const { client, completed } = request
  const text = commandWords(request.what.command)
  const end = completed ?? trace.end
  const asked = requestsOf(trace, request).filter(({ sent }) => sent.seq <= end.seq)
  const [first] = asked
  if (first === undefined || completed?.outcome.type === 'ok') return
  const world = trace.worldAfter(end)
  const tries = firstPerLink(asked)
  const reached = tries.findLast(({ arrival }) => arrival < end.seq)
  const obstacle = obstacleOf(inquiry, tries, world)
  const hint = repliesTo(trace, request).find(({ from, sent }) => from === reached?.to && sent.seq < end.seq)
  const server = reached && stateIn(world, reached.to)
  sketch.show(client)
  const voters = reached ? votersIn(world, reached.to) : []
  const near = reached ? reachedIn(world, reached.to) : []
  const isLeaderless = reached && server && !leadersIn(world).some((id) => near.includes(id))
  const campaigns = campaignsIn(trace).filter(({ begun, candidate }) => begun.seq < end.seq && near.includes(candidate))
  const campaign =
    isLeaderless && near.length >= majorityOf(voters.length) ? failedCampaign(trace, campaigns) : undefined
  for (const trip of campaign && reached ? [reached] : tries.slice(0, MOST_TRIES))
    sketch.arrow(trip, trip.from === client ? text : 'passes it on')
  const redirect = hint?.message.type === 'NotLeader' ? hint.message.leaderHint : null
  sketch.arrow(hint, redirect ? `ask ${who(redirect)}` : 'no leader known')
  let reason = 'The request has reached no leader. '
  if (campaign && (campaign.over ?? trace.end).seq <= end.seq) drawFailure(inquiry, campaign, true)
  else if (isLeaderless && near.length < majorityOf(voters.length)) {
    const away = voters.filter((id) => !near.includes(id))
    sketch.show(...away)
    sketch.fault(faultsAround(trace, world, reached.to, away))
    sketch.mark(end, `reaches ${near.length} of ${voters.length}: no leader`, {
      on: reached.to,
      tell: `${who(reached.to)} reaches ${near.length} of ${voters.length} voters, counting itself. Electing a leader takes ${majorityOf(voters.length)}.`,
      shows: serversCard(['reaches', near], ['does not', away, MISSING]),
    })
  } else {
    const old = server?.leaderId && isLeaderless ? faultsAround(trace, world, reached.to, [server.leaderId]) : []
    sketch.fault([...obstacle.causes, ...old])
    const why =
      obstacle.clause ||
      (!reached && 'it has not arrived yet') ||
      `${who(first.to)} ${stateIn(world, first.to)?.role === 'leader' ? 'does not take it' : 'does not lead'}`
    sketch.mark(first.sent, '', { tell: `${who(client)} sends “${text}”, but ${why}.` })
    if (obstacle.clause !== '' && (!asked.some(isLostTrip) || reached)) sketch.show(...leadersIn(world).slice(0, 1))
    if (completed?.outcome.type === 'failed' && completed.outcome.byLearner)
      reason = 'A learner serves no such request. '
  }
  markNoAnswer(inquiry, request, reason)
  sketch.ask(whyNoResult(request))
}
