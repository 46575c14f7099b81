import {
  type Event,
  type Inquiry,
  type ProcessId,
  type Requested,
  type Trip,
  valueRow,
  who,
} from '../../../../../kit/index.ts'
import type { ReadMode } from '../../../protocol/messages.ts'
import { majorityOf } from '../../../protocol/quorum.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { resultText, withOwner } from '../../labels.ts'
import { MISSING, serversCard } from '../cards.ts'
import { obstacleOf, opening } from '../faults.ts'
import { MOST_LOOKS } from '../logs/copies.ts'
import {
  clipped,
  commandWords,
  earliest,
  entryWords,
  isWriteEntry,
  keyOf,
  latest,
  logIn,
  requestWords,
  stateIn,
  votersIn,
} from '../lookups.ts'
import { drawAsking, lastTryAt, markNoAnswer, requestsOf, whyNoResult } from './asking.ts'

export const HOW: Record<ReadMode, readonly [label: string, sentence: string]> = {
  dirty: ['does not check', 'answers from its own copy, without asking anybody'],
  lease: ['trusts its lease', 'answers from its own copy, because by its clock its lease still holds'],
  readIndex: ['answers', 'answers from its own copy'],
  followerRead: ['has applied that much', 'answers when it has applied the entry that the leader named'],
  log: ['answers', 'answers from its own log'],
}

/** A read that bypasses the log. False if no server has taken it. */
export function drawRead(inquiry: Inquiry<Raft>, request: Requested<Raft>): boolean {
  const { trace, sketch } = inquiry
  const { client, completed } = request
  if (request.what.command.type !== 'get') return false
  const answer = completed?.outcome.type === 'ok' ? completed.outcome : undefined
  const reply = answer && completed && trace.broughtBy(completed)
  const arrivals = requestsOf(trace, request).filter(({ fate }) => fate === 'arrived')
  const isHeld = ({ to, end, message }: Trip<Raft, 'ClientRequest'>) => {
    const state = end && stateIn(trace.worldAfter(end), to)
    const held = [...(state?.reads ?? []), ...(state?.parked ?? [])]
    return held.some((one) => one.client === client && one.serial === message.serial)
  }
  const taken = reply ? lastTryAt(trace, request, reply.from, reply.sent) : arrivals.slice(0, MOST_LOOKS).find(isHeld)
  if (!taken?.end) return false
  const until = reply?.sent ?? completed ?? trace.end
  drawAsking(inquiry, request, { leader: taken.to, event: taken.end }, null)
  const own = { message: { client, serial: taken.message.serial }, sentAfter: taken.arrival, sentBefore: until }
  const question = trace.firstTrip('ReadIndex', own)
  const index = trace.firstTrip('ReadIndexReply', own)
  sketch.arrow(question, 'what is committed?')
  sketch.arrow(index, `entry ${index?.message.index}`)
  const asked = question ?? taken
  const isChecked =
    asked.end !== null && asked.fate === 'arrived' && drawCheck(inquiry, asked.to, asked.end, index?.sent ?? until)
  if (answer && reply) {
    const [label, sentence] = HOW[answer.served.mode]
    if (!isChecked || question) sketch.mark(reply.sent, label, { tell: `${who(reply.from)} ${sentence}.` })
    markValue(inquiry, request)
    return true
  }
  const { causes, clause } = obstacleOf(inquiry, [question, index], trace.worldAfter(until))
  sketch.fault(causes)
  markNoAnswer(inquiry, request, opening(clause))
  sketch.ask(whyNoResult(request))
  return true
}

/** ReadIndex: the round of heartbeats with which a leader checks that it still leads. False if there was none. */
function drawCheck(inquiry: Inquiry<Raft>, leader: ProcessId, asked: Event<Raft>, until: Event<Raft>): boolean {
  const { trace, sketch } = inquiry
  const state = stateIn(trace.worldAfter(asked), leader)
  const beats = trace.trips('AppendEntries', { from: leader, sentAfter: asked, sentBefore: until })
  const round = beats.filter((trip, i) => i < 20 && beats.findIndex(({ to }) => to === trip.to) === i)
  if (round.length === 0 || state?.role !== 'leader') return false
  const replies = trace.trips('AppendEntriesReply', { to: leader, sentAfter: asked, sentBefore: until })
  const acks = round.map(({ to, message }) => {
    const own = replies.filter((ack) => ack.from === to && ack.message.round >= message.round)
    return own.find(({ arrival }) => arrival < until.seq) ?? own[0]
  })
  const voters = votersIn(trace.worldAfter(asked), leader)
  const isYes = (ack: (typeof acks)[number]) => ack?.message.term === state.currentTerm && ack.arrival < until.seq
  const yes = voters.filter((id) => id === leader || acks.some((ack) => ack?.from === id && isYes(ack)))
  const isEnough = yes.length >= majorityOf(voters.length)
  const hue = termHue(state.currentTerm)
  for (const [i, beat] of round.entries()) {
    if (isEnough && !isYes(acks[i])) continue
    sketch.arrow(beat, 'do I still lead?', { hue })
    sketch.arrow(acks[i], acks[i]?.message.term === state.currentTerm ? 'yes' : 'no')
  }
  const count = `${yes.length} of ${voters.length}`
  const ends = round.map((beat, i) => (isEnough && !isYes(acks[i]) ? null : (acks[i] ?? beat).end))
  const last = earliest(until, latest(asked, ...ends))
  const obstacle = obstacleOf(inquiry, isEnough ? [] : [...round, ...acks], trace.worldAfter(last))
  const mustCommit = state.commitIndex < state.noopIndex && !trace.world.config.mistakes.readIndexTooEarly
  const proviso = mustCommit ? ' It must also commit an entry of its own term first.' : ''
  sketch.fault(obstacle.causes)
  sketch.mark(last, isEnough ? `${count}: still leads` : `only ${count}, needs ${majorityOf(voters.length)}`, {
    on: leader,
    tell: `${opening(obstacle.clause)}${who(leader)} may answer only when a majority confirms that it still leads, and ${count} do.${proviso}`,
    shows: serversCard(['confirm', yes, { hue }], ['do not', voters.filter((id) => !yes.includes(id)), MISSING]),
  })
  return true
}

/** The answer to a read, with the write that it reflects. */
export function markValue({ trace, sketch }: Inquiry<Raft>, request: Requested<Raft>): void {
  const { client, completed, verdict } = request
  const reply = completed && trace.broughtBy(completed)
  if (completed?.outcome.type !== 'ok' || !reply) return
  const { result, served } = completed.outcome
  const key = keyOf(request)
  const value = clipped(resultText(result))
  const log = logIn(trace.worldAfter(reply.sent), reply.from)
  const write = log
    .slice(log.first, served.index)
    .findLast((one) => isWriteEntry(one) && 'key' in one.command && one.command.key === key)
  const isUnwritten = write === undefined && log.first === 0
  const none = isUnwritten ? ` No entry before it writes ${key}.` : ''
  const source = write
    ? ` The last write before it is ${withOwner(write.client, requestWords(write.command))}, entry ${write.index}.`
    : none
  if (write && trace.world.config.mistakes.readLocalClock)
    sketch.mark(reply.sent, 'has added its own clock', {
      tell: `${who(reply.from)} has applied ${entryWords(trace, write)} with the time on its own clock. The result should depend only on the log.`,
      mistake: 'readLocalClock',
    })
  sketch.ask(`Why does ${who(client)} read ${value}?`)
  sketch.arrow(reply, value, { verdict: verdict ?? 'fine' })
  sketch.mark(completed, `reads ${value}`, {
    verdict: verdict ?? 'fine',
    tell: `${who(client)} reads ${value === 'nothing' ? `no value for ${key}` : `${key} = ${value}`}.${source}`,
    shows: write
      ? [valueRow('last write', commandWords(write.command), 'decides', termHue(write.term))]
      : isUnwritten && [valueRow('last write', 'none', 'lacks')],
  })
}
