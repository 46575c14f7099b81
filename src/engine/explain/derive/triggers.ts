import { groupsOf } from '../../../base/collections.ts'
import { roughDuration } from '../../../base/units.ts'
import { who } from '../../../base/names.ts'
import { causeOf } from '../../../features/narration/explain.ts'
import type { Command } from '../../../kernel/command.ts'
import type { Awaited, LabTypes } from '../../../kernel/types.ts'
import { arrowOf, arrowsOf, isLost } from './arrows.ts'
import { type Claims } from './claims.ts'
import { followDecision, followTurn } from './decisions.ts'
import { commandBehind, faultStep, stopDuring } from './faults.ts'
import type { AnyTrip, Turn } from './interval.ts'
import { draw, follow, type Found, type Task } from './task.ts'

/* The rules for why a handler ran: a message, a command, its disk or a timeout. */

export function* explainTrigger(claims: Claims, { turn }: Task & { type: 'trigger' }): Generator<Found> {
  const { record } = claims
  const { trigger, process: on } = turn
  const trip = record.tripTo(trigger)
  const command = commandBehind(record, record.event(causeOf(trigger, 'command')))
  if (trip !== null) {
    yield draw(0, { arrows: [arrowOf(claims, trip)] })
    yield follow(0.4, { type: 'sent', trip })
  }
  if (trigger.type === 'invoked') {
    const tell = `${who(on)} asks: ${record.timeline.lab.operationText(trigger.what)}.`
    return yield draw(0, { steps: [{ kind: 'detail', event: trigger, on, label: '', tell }] })
  }
  if (command !== null) return yield* faultStep(0, [command], { near: on })
  if (trigger.type === 'expired' && trigger.awaits !== null) return yield follow(0, { type: 'timeout', turn })
  const earlier = record.turnAt(causeOf(trigger, trigger.type === 'synced' ? 'disk' : 'timer'))
  const isTick = trigger.type === 'expired' && claims.of(earlier ?? turn).length === 0
  if (earlier !== null && !isTick) yield* followTurn(claims, 0.5, earlier)
}

export function* explainSent(claims: Claims, { trip }: Task & { type: 'sent' }): Generator<Found> {
  const decision = claims.behind(trip)
  const turn = claims.record.turnOf(trip.sent)
  if (decision !== null) yield followDecision(0, decision)
  else if (turn !== null) yield follow(0, { type: 'trigger', turn })
}

const awaitedBy = ({ trigger }: Turn): Awaited | null => (trigger.type === 'expired' ? trigger.awaits : null)

/** The turns that set a timer, earliest first. A wait may have several stages, as a probe does. */
function stagesOf(claims: Claims, turn: Turn): Turn[] {
  const setter = claims.record.turnAt(causeOf(turn.trigger, 'timer'))
  if (setter === null) return []
  const from = awaitedBy(setter)?.from
  const isStage = from !== undefined && from === awaitedBy(turn)?.from && claims.of(setter).length === 0
  return isStage ? [...stagesOf(claims, setter), setter] : [setter]
}

const MOST_HOPS = 4

/** A request, and the requests and answers that it led to. */
function pathOf(claims: Claims, trip: AnyTrip, { types, asked = [] }: Awaited, seq: number): AnyTrip[] {
  const path = [trip]
  for (let last = trip; last.end && last.arrival <= seq && last.to !== trip.from && path.length < MOST_HOPS;) {
    const turn = claims.record.turnOf(last.end)
    const sent = turn ? claims.record.sentIn(turn) : []
    const next = sent.find(({ message: { type } }) => types.includes(type) || asked.includes(type))
    if (next === undefined) break
    path.push((last = next))
  }
  return path
}

/** The rule for a timeout: the messages that would have ended the wait, and the fault that stopped them. */
export function* explainTimeout(claims: Claims, { turn }: Task & { type: 'timeout' }): Generator<Found> {
  const { record } = claims
  const { trigger, process } = turn
  const awaited = awaitedBy(turn)
  const stages = stagesOf(claims, turn)
  const [setter] = stages
  if (awaited === null || setter === undefined) return
  const label = `waits ${roughDuration(trigger.at - setter.trigger.at)}`
  yield draw(0, { waits: [{ process, from: setter.trigger, to: trigger, label }] })
  yield* awaited.asked ? unanswered(claims, turn, stages, awaited) : unheard(claims, turn, setter, awaited)
  const omissions = trigger.causes.filter(({ kind }) => kind === 'omission')
  const commands = omissions.map(({ seq }) => commandBehind(record, record.event(seq)))
  yield* faultStep(0.3, commands, { near: process })
  const drift = record.lastCommand(
    trigger.seq,
    (one) => one.type === 'clock' && one.process === process && one.driftPpm !== undefined,
  )
  yield* faultStep(1, [drift], { near: process })
}

function* unanswered(claims: Claims, turn: Turn, stages: readonly Turn[], awaited: Awaited): Generator<Found> {
  const { seq } = turn.trigger
  const isAsked = ({ to, message }: AnyTrip) => awaited.asked?.includes(message.type) && to === (awaited.from ?? to)
  const requests = stages.flatMap((stage, i) => claims.record.sentIn(stage).filter((trip) => i > 0 || isAsked(trip)))
  const paths = requests.map((trip) => pathOf(claims, trip, awaited, seq))
  const failed = paths.filter((path) => !path.some(({ to, arrival }) => to === turn.process && arrival <= seq))
  const ends = failed.flatMap((path) => path.slice(-1))
  const main = ends.find(({ arrival }) => arrival > seq)
  const alike = ends.filter((one) => one.arrival > seq && one.from === main?.from && one.sent.at === main.sent.at)
  if (main) yield follow(0, { type: 'missed', trips: alike, seq })
  // One path stands for all that have as many hops.
  for (const [i, [path]] of groupsOf(failed, ({ length }) => length).entries())
    yield draw(i === 0 ? 0 : 0.6, { arrows: path.map((trip) => arrowOf(claims, trip)) })
  if (requests[0]) yield follow(2, { type: 'sent', trip: requests[0] })
}

function* unheard(claims: Claims, turn: Turn, setter: Turn, { from, types }: Awaited): Generator<Found> {
  const { record } = claims
  const { seq } = turn.trigger
  const last = record.tripTo(setter.trigger)
  const trips = record.trips(
    last?.sent.seq ?? setter.trigger.seq,
    seq,
    (sent) => sent.to === turn.process && sent.process === (from ?? sent.process) && types.includes(sent.message.type),
  )
  const lost = trips.filter(isLost)
  const missed = lost.length > 0 ? lost : trips.filter(({ arrival }) => arrival > seq).slice(0, 1)
  if (last && types.includes(last.message.type)) {
    const tell = `${who(turn.process)} last hears from ${who(last.from)} here, after ${roughDuration(setter.trigger.at - last.sent.at)} on the way, and starts its timer again.`
    yield draw(0.4, { arrows: arrowsOf(claims, [last]) })
    yield draw(1, { steps: [{ kind: 'detail', event: setter.trigger, on: turn.process, label: '', tell }] })
  }
  yield follow(0, { type: 'missed', trips: missed, seq })
  const event = record.event(seq - 1)
  if (!event || from === undefined || missed.length > 0 || stopDuring(record, from, setter.trigger.seq, seq)) return
  const tell = `${who(from)} runs, but sends ${who(turn.process)} nothing in that time.`
  const isSlowed = (one: Command<LabTypes>) =>
    (one.type === 'disk' || one.type === 'slow') && (one.process ?? from) === from
  yield draw(0.2, { steps: [{ kind: 'cause', event, on: from, label: 'is silent', tell }] })
  yield* faultStep(0.3, [record.lastCommand(seq, isSlowed)], { near: from })
}
