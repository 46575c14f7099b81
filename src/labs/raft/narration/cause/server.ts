import { type Event, type Inquiry, isLostTrip, type ProcessId, who } from '../../../../kit/index.ts'
import { clusterAt, newestCluster } from '../../checks/monitors/memory.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import type { ServerState } from '../../protocol/state.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { type Campaign, campaignsIn, campaignWon, failedCampaign } from './elections/campaign.ts'
import { drawDeposal, drawElection } from './elections/election.ts'
import { drawFailure } from './elections/failure.ts'
import { drawLostQuorum, drawReach, drawWaiting, reachedIn } from './elections/majority.ts'
import { drawCatchUp, lastCatchUp } from './logs/catch-up.ts'
import { drawErasure } from './logs/entry.ts'
import { drawChange, drawNonVoter } from './logs/membership.ts'
import { drawExit, drawForcing, lastForcing } from './logs/recovery.ts'
import { drawRestart } from './logs/restart.ts'
import { leadersIn, stateIn } from './lookups.ts'

const winOf = ({ trace }: Inquiry<Raft>, id: ProcessId) =>
  campaignWon(trace, trace.lastNote('becameLeader', { process: id }))

/** A server's own *Why?*: how it came to its role, or what sets it apart from the others. */
export function drawServer(inquiry: Inquiry<Raft>, id: ProcessId): void {
  const { trace } = inquiry
  const { world } = trace
  const state = stateIn(world, id)
  if (state === null || world.status(id) !== 'up') {
    const exit = trace.lastNote(['expelled', 'exitedEmpty'], { sameStepAs: trace.event(world.stopOf(id)) })
    const [leader] = leadersIn(world)
    if (exit) drawExit(inquiry, exit)
    else if (leader && leader !== id) drawCatchUp(inquiry, id, leader)
    return
  }
  const forced = lastForcing(inquiry, trace.end)
  if (forced && clusterAt(world, id) !== newestCluster(world)?.id) return drawForcing(inquiry, forced, [id])
  if (forced && votersOf(state).join() === id) return drawForcing(inquiry, forced, [])
  if (state.role === 'leader') return drawLeader(inquiry, id, state)
  if (state.role === 'follower') return drawFollower(inquiry, id, state)
  const own = campaignsIn(trace).filter(({ candidate }) => candidate === id)
  const campaign = failedCampaign(trace, own)
  if (campaign) drawFailure(inquiry, campaign)
}

function drawLeader(inquiry: Inquiry<Raft>, id: ProcessId, state: ServerState): void {
  const { trace, sketch } = inquiry
  const [newest] = leadersIn(trace.world)
  if (newest && (stateIn(trace.world, newest)?.currentTerm ?? 0) > state.currentTerm)
    return drawStaleLeader(inquiry, id, newest)
  const change = trace.lastNote('configProposed', { process: id, note: { term: state.currentTerm } })
  if (change && change.note.index > state.commitIndex) return drawChange(inquiry, change)
  if (reachedIn(trace.world, id).length < majorityOf(votersOf(state).length)) return drawReach(inquiry, id)
  const own = winOf(inquiry, id)
  if (own) drawElection(inquiry, own)
  else if (trace.world.config.start !== '')
    sketch.answer(`Why does ${who(id)} lead term ${state.currentTerm}?`, [
      `The run begins with ${who(id)} as its leader.`,
    ])
}

/** A leader that has not heard of its successor. */
export function drawStaleLeader(inquiry: Inquiry<Raft>, old: ProcessId, successor: ProcessId): void {
  const { trace, sketch } = inquiry
  const term = stateIn(trace.world, successor)?.currentTerm ?? 0
  const campaign = winOf(inquiry, successor)
  const news = trace.trips('AppendEntries', { from: successor, to: old, message: { term } })
  const shown = campaign ? news[0] : (news.findLast(isLostTrip) ?? news.at(-1))
  sketch.show(old, successor)
  if (campaign) drawElection(inquiry, campaign)
  else if (shown) {
    const obstacle = sketch.obstacle(shown)
    sketch.mark(shown.sent, '', {
      tell: `${who(successor)} sends heartbeats of term ${term}${obstacle && `, but ${obstacle}`}.`,
    })
  }
  sketch.arrow(shown, `it is term ${term}`, { hue: termHue(term) })
  sketch.mark(trace.end, `has not heard of term ${term}`, {
    on: old,
    tell: `${who(old)} has not heard of term ${term}, and still believes that it leads.`,
  })
  sketch.ask(`Why does ${who(old)} still think that it leads?`)
}

/** A follower whose last campaign has failed. After a pre-vote, it follows the same leader in the same term. */
function drawReturn(inquiry: Inquiry<Raft>, failed: Campaign, { leaderId, currentTerm }: ServerState): void {
  const { trace, sketch } = inquiry
  const id = failed.candidate
  const count = drawFailure(inquiry, failed)
  const beat = trace
    .trips('AppendEntries', { from: leaderId, to: id, fate: 'arrived' })
    .find(({ arrival }) => arrival >= count.seq)
  if (!failed.isPre || !beat?.end) return
  sketch.arrow(beat, 'heartbeat', { hue: termHue(currentTerm) })
  sketch.mark(beat.end, `still term ${currentTerm}: follows`, {
    verdict: 'fine',
    tell: `${who(id)} has never raised its term, so it follows ${who(beat.from)} again.`,
  })
  sketch.ask(`Why does ${who(id)} return without a new term?`)
}

function drawFollower(inquiry: Inquiry<Raft>, id: ProcessId, state: ServerState): void {
  const { trace, sketch } = inquiry
  const { world } = trace
  const leader = leadersIn(world).find((one) => world.status(one) === 'up')
  if (drawNonVoter(inquiry, id)) return
  const change = trace.notes('configProposed').findLast(({ note }) => note.changes.some((one) => one.id === id))
  if (change && !votersOf(state).includes(id)) return drawChange(inquiry, change)
  const down = trace.lastNote('steppedDown', { process: id, note: { was: 'leader' } })
  const restored = trace.lastNote('restored', { process: id })
  const isLastDeed = down?.note.term === state.currentTerm && down.seq > (restored?.seq ?? 0) && !state.leaderId
  if (isLastDeed && down.note.because === id) return drawLostQuorum(inquiry, down)
  if (leader && state.log.length < (stateIn(world, leader)?.commitIndex ?? 0)) return drawCatchUp(inquiry, id, leader)
  const { leaderId, currentTerm: term } = state
  if (leaderId && (world.status(leaderId) !== 'up' || world.isCut(leaderId, id)))
    return drawWaiting(inquiry, leaderId, id)
  const erasure = trace
    .notes('truncated', { process: id, note: { term } })
    .findLast(({ note }) => note.entries.some(({ client }) => client !== ''))
  const campaigns = campaignsIn(trace)
  const campaign = campaigns.findLast(
    (one) => one.term === term && !one.isPre && one.candidate === (leaderId ?? state.votedFor),
  )
  const tries = campaigns.filter(({ candidate, begun }) => candidate === id && begun.seq > (campaign?.begun.seq ?? 0))
  const failed = failedCampaign(trace, tries)
  const level = leader ? lastCatchUp(inquiry, id, leader) : undefined
  const crash = trace.lastEvent('crashed', { process: id })
  const isNews = ({ seq }: Event<Raft>) => seq > Math.max(failed?.begun.seq ?? 0, crash?.seq ?? 0)
  if (erasure && isNews(erasure)) return drawErasure(inquiry, erasure)
  if (down && isNews(down) && down.note.term >= term - 1 && down.note.because !== null)
    return down.note.because === id ? drawLostQuorum(inquiry, down) : drawDeposal(inquiry, down)
  if (level && leader && level.seq > (campaign?.won?.seq ?? 0)) return drawCatchUp(inquiry, id, leader, level)
  const since = Math.max(campaign?.begun.seq ?? 0, failed?.begun.seq ?? 0)
  if (restored && restored.seq > since && drawRestart(inquiry, id, trace.end)) return
  if (change && change.seq > since) return drawChange(inquiry, change)
  if (failed) return drawReturn(inquiry, failed, state)
  if (campaign === undefined) return
  const { won, candidate } = campaign
  if (won === null) {
    drawFailure(inquiry, campaign)
    return sketch.show(id)
  }
  const first = trace.firstTrip('AppendEntries', { from: candidate, to: id, fate: 'arrived', sentAfter: won })
  sketch.show(candidate, id)
  drawElection(inquiry, campaign)
  if (!first?.end) return
  sketch.arrow(first, 'heartbeat', { hue: termHue(term) })
  sketch.mark(first.end, `follows ${who(candidate)}`, {
    tell: `${who(id)} gets a heartbeat of term ${term}, and follows its sender.`,
  })
  sketch.ask(`Why does ${who(id)} follow ${who(candidate)}?`)
}
