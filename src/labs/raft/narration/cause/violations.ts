import { type Event, type Inquiry, type ProcessId, who } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Raft } from '../../types.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { holders, terms, values, valueWords } from './bars.ts'
import { DECIDES, logsCard, valuesCard } from './cards.ts'
import { campaignsIn, failedCampaign } from './elections/campaign.ts'
import { drawDoubleVote } from './elections/double-vote.ts'
import { drawDeposal } from './elections/election.ts'
import { drawFailure } from './elections/failure.ts'
import { drawSilence, silenceOf } from './elections/silence.ts'
import { drawVotes } from './elections/votes.ts'
import { drawForgetting, forgettingOf } from './forgetting.ts'
import { drawCommit, markLogging } from './logs/commit.ts'
import { originOf } from './logs/copies.ts'
import { drawDivergence, drawLostCommit } from './logs/divergence.ts'
import { drawLoss } from './logs/loss.ts'
import { drawOverlap } from './logs/membership.ts'
import { copiesTo, entryWords, has, isWriteEntry, logIn, requestOf, stateIn } from './lookups.ts'
import { loggedFor } from './requests/logged.ts'
import { drawRequest } from './requests/request.ts'
import { drawTwice } from './requests/retry.ts'

type Draw = (inquiry: Inquiry<Raft>, event: Event<Raft>, nodes: readonly [ProcessId, ...ProcessId[]]) => void

const termOf = ({ trace }: Inquiry<Raft>, event: Event<Raft>): number =>
  ('process' in event && stateIn(trace.worldAfter(event), event.process)?.currentTerm) || 0

const drawDurableCommit: Draw = (inquiry, event, [leader]) => {
  const { trace, sketch } = inquiry
  const commit = trace.lastNote('committed', { sameStepAs: event })
  const entry = commit && logIn(trace.worldBefore(commit), leader).at(commit.note.index - 1)
  if (!commit || !entry) return
  const logged = originOf(trace, entry) ?? { entry, leader, term: entry.term, event: commit }
  const text = entryWords(trace, entry)
  sketch.ask(`Why is ${text} committed, but on too few disks?`)
  markLogging(inquiry, logged)
  const between = { after: logged.event, before: commit }
  const lapses = trace.world
    .ids('server')
    .flatMap((id) => forgettingOf(trace, id, between, (world) => has(world, id, entry)) ?? [])
  drawForgetting(inquiry, lapses, text)
  drawCommit(inquiry, logged, commit)
}

const drawOverwrite: Draw = (inquiry, event, [leader]) => {
  const { trace, sketch } = inquiry
  const campaign = campaignsIn(trace).find(({ won }) => trace.isSameStep(won, event))
  const before = stateIn(trace.worldBefore(event), leader)
  const dropped = before?.log.slice(before.commitIndex) ?? []
  const entry = dropped.find(isWriteEntry) ?? dropped[0]
  if (!campaign?.won || !before || !entry) return
  const text = entryWords(trace, entry)
  const copy = copiesTo(trace, leader, entry).find(({ fate }) => fate === 'arrived')
  const logs = [{ id: leader, log: before.log, struckFrom: before.commitIndex + 1 }]
  sketch.ask(`Why does the leader ${who(leader)} drop ${text}?`)
  sketch.bars(holders(trace, entry))
  sketch.arrow(copy, text, { hue: termHue(entry.term) })
  sketch.mark(campaign.begun, 'campaigns', {
    tell: `${who(leader)} has ${text}, but does not know whether it is committed. It asks for votes.`,
  })
  drawVotes(inquiry, campaign)
  sketch.mark(campaign.won, `wins, and drops ${text}`, {
    tell: `${who(leader)} wins, and clears its log after entry ${before.commitIndex}. A leader should only append, but that rule is off.`,
    shows: logsCard(logs, Math.min(before.log.length, entry.index + 1), entry.index),
    mistake: 'leaderOverwrites',
  })
}

/** An old message turns back a server's term or its data. */
const drawStepBack: Draw = ({ trace, sketch }, event, [id]) => {
  const old = trace.broughtBy(event)
  const before = stateIn(trace.worldBefore(event), id)
  const after = stateIn(trace.worldAfter(event), id)
  if (!old || !before || !after) return
  const isTerm = after.currentTerm < before.currentTerm
  const wordsOf = (state: ServerState) => (isTerm ? `term ${state.currentTerm}` : `entry ${state.lastApplied}`)
  const own = wordsOf(before)
  const sent = wordsOf(after)
  const newer =
    isTerm &&
    trace.lastNote(['becameCandidate', 'voted'], { process: id, before: event, note: { term: before.currentTerm } })
  const news = trace.lastTrip(['AppendEntries', 'InstallSnapshot'], { to: id, arrivedBefore: event })
  sketch.ask(`Why does ${who(id)} go back from ${own} to ${sent}?`)
  sketch.bars(terms(after.currentTerm, before.currentTerm))
  sketch.arrow(old, isTerm ? sent : `snapshot up to ${sent}`, { hue: termHue(after.currentTerm) })
  sketch.mark(old.sent, '', {
    tell: `${who(old.from)} sends ${isTerm ? `a message of ${sent}` : `a snapshot up to ${sent}`}.`,
  })
  if (newer) sketch.mark(newer, `reaches ${own}`, { tell: `${who(id)} reaches ${own}.` })
  else if (!isTerm && news?.end) {
    sketch.arrow(news, 'newer data')
    sketch.mark(news.end, `has applied ${own}`, { tell: `${who(id)} has applied everything up to ${own}.` })
  }
  const mistake = isTerm ? 'adoptOlderTerm' : 'installOldSnapshot'
  sketch.mark(event, 'should ignore it, but the rule is off', {
    tell: `${who(id)} should ignore what is older than its own state, but that rule is off. It goes back to ${sent}.`,
    shows: valuesCard([who(id), own, { look: 'struck' }], ['the message', sent, DECIDES]),
    mistake,
  })
}

const drawRepeat: Draw = (inquiry, event, [id, client]) => {
  const { trace } = inquiry
  const state = stateIn(trace.worldBefore(event), id)
  const entries = [...(state?.log.slice() ?? []), ...logIn(trace.worldAfter(event), id).slice()]
  const own = entries.filter((one) => one.client === client)
  const isRepeat = (entry: Entry) =>
    entry.index > (state?.lastApplied ?? 0) && entry.serial <= (state?.store.sessions.get(entry.client)?.serial ?? 0)
  const entry =
    own.find(isRepeat) ??
    own.findLast((one) => own.some(({ serial, index }) => serial === one.serial && index < one.index))
  const request = entry && requestOf(trace, entry)
  if (request) drawTwice(inquiry, request, loggedFor(trace, request), event)
}

/** Equal logs, but a state machine that reads its clock. */
const drawUnequalStores: Draw = (inquiry, event, nodes) => {
  const { trace, sketch } = inquiry
  const [id] = nodes
  const world = trace.worldAfter(event)
  const state = stateIn(world, id)
  if (!state || !world.config.mistakes.readLocalClock) return drawDivergence(inquiry, event, nodes)
  const entries = [...logIn(trace.worldBefore(event), id).slice(), ...state.log.slice()]
  const entry = entries.findLast((one) => one.index <= state.lastApplied && 'value' in one.command)
  const commit = trace.notes('committed').find(({ note }) => note.index >= (entry?.index ?? Infinity))
  if (!entry || !commit || !('key' in entry.command)) return
  const { key } = entry.command
  const theirs = valueWords(trace.worldAfter(commit), commit.process, key)
  const own = valueWords(world, id, key)
  sketch.ask('Why do equal logs give different data?')
  sketch.bars(values(key))
  sketch.arrow(trace.broughtBy(event), 'committed', { hue: termHue(entry.term) })
  sketch.mark(commit, `applies: ${theirs}`, {
    tell: `${who(commit.process)} applies ${entryWords(trace, entry)}, and adds the time on its own clock.`,
  })
  sketch.mark(event, 'reads its own clock', {
    tell: `${who(id)} applies the same entry later. The result should depend only on the log, but that rule is off.`,
    shows: valuesCard([who(commit.process), theirs], [who(id), own, DECIDES]),
    mistake: 'readLocalClock',
  })
}

const drawNoLeader: Draw = (inquiry, event) => {
  const { trace, sketch } = inquiry
  const ended = campaignsIn(trace).filter(({ over }) => over !== null && over.seq < event.seq)
  const campaign = failedCampaign(trace, ended)
  if (campaign === undefined) return
  drawFailure(inquiry, campaign, true)
  sketch.ask('Why is no leader elected?')
  sketch.mark(event, 'still no leader', {
    on: campaign.candidate,
    verdict: 'broken',
    tell: 'The other elections fail too, so there is still no leader.',
  })
}

const drawDisturbance: Draw = (inquiry, event, [id, leader]) => {
  const { trace, sketch } = inquiry
  const campaign = campaignsIn(trace).find(({ begun, isPre }) => !isPre && trace.isSameStep(begun, event))
  if (!campaign || !leader) return
  const down = trace
    .notes('steppedDown', { process: leader, after: event })
    .find(({ note }) => note.term >= campaign.term)
  const isOwn = down?.note.because === id
  if (down && isOwn) return drawDeposal(inquiry, down)
  const silence = silenceOf(trace, campaign)
  sketch.ask(`Why does ${who(id)} begin term ${campaign.term}?`)
  sketch.bars(terms(silence.first.note.term - 1, campaign.term))
  drawSilence(inquiry, silence)
  sketch.mark(event, 'a majority still hears it', {
    on: leader,
    tell: `${who(id)} is in term ${campaign.term}, although a majority hears ${who(leader)} and would have refused.`,
  })
}

const drawBrokenPromise: Draw = (inquiry, event, [leader, , client]) => {
  const { trace } = inquiry
  const log = logIn(trace.worldAfter(event), leader)
  const lost = trace.requests().find(({ id, client: own, completed }) => {
    if (own !== client || completed?.outcome.type !== 'ok' || completed.seq > event.seq) return false
    const { index, mode } = completed.outcome.served
    const entry = log.at(index - 1)
    return mode === 'log' && index > log.first && `${entry?.client}#${entry?.serial}` !== id
  })
  const [logged] = lost ? loggedFor(trace, lost) : []
  if (logged) drawLoss(inquiry, logged.entry)
}

const DRAWINGS: Record<string, Draw> = {
  'Election Safety': (inquiry, event, nodes) => drawDoubleVote(inquiry, termOf(inquiry, event), nodes, event),
  'One Vote per Term': (inquiry, event, nodes) =>
    drawDoubleVote(inquiry, termOf(inquiry, event), nodes.slice(1), event, nodes[0]),
  'Leader Append-Only': drawOverwrite,
  'Log Matching': drawDivergence,
  'Leader Completeness': (inquiry, event, [leader]) => void drawLostCommit(inquiry, event, leader),
  'State Machine Safety': drawDivergence,
  'Durable Commit': drawDurableCommit,
  'Monotonic State': drawStepBack,
  'Equal Stores': drawUnequalStores,
  'Applied Once': drawRepeat,
  'Kept Promises': drawBrokenPromise,
  'A Leader Is Elected': drawNoLeader,
  'Undisturbed Leader': drawDisturbance,
  'One Change at a Time': drawOverlap,
}

/** A broken property. The properties of answers are drawn as their request. */
export function drawViolation(
  inquiry: Inquiry<Raft>,
  event: Event<Raft>,
  { monitor, nodes }: NonNullable<Inquiry<Raft>['violation']>,
): void {
  const [first, ...others] = nodes
  const drawing = DRAWINGS[monitor]
  if (drawing && first) drawing(inquiry, event, [first, ...others])
  else if (inquiry.request) drawRequest(inquiry, inquiry.request)
}
