import type { Ground } from '../../../features/cause/reasons.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { arrowOf, explainMissed } from './arrows.ts'
import type { Claims } from './claims.ts'
import { mistakeSteps } from './decisions.ts'
import { explainAway, explainHas, explainLacks } from './facts.ts'
import { faultStep, toProcess } from './faults.ts'
import { explainQuorum } from './quorums.ts'
import { timesInARow } from './repeats.ts'
import { draw, follow, type Found, type Parts, type Spot, type Task } from './task.ts'
import { explainSent, explainTimeout, explainTrigger } from './triggers.ts'

/** Parts of a diagram, and how far they lie from the question. */
export interface Ranked {
  rank: number
  parts: Parts
}

/** Nothing further from the question is followed. */
const MOST_RANK = 7
const MOST_TASKS = 80

/** Follows causes backwards, the nearest first, and returns all that could be drawn in that order. */
export function followCauses(claims: Claims, start: Iterable<Found>): Ranked[] {
  const drawn: Ranked[] = []
  const open: { rank: number; task: Task }[] = []
  const done = new Set<string>()
  const take = (base: number, all: Iterable<Found>) => {
    for (const found of all)
      if ('parts' in found) drawn.push({ rank: base + found.cost, parts: found.parts })
      else if (base + found.cost <= MOST_RANK) open.push({ rank: base + found.cost, task: found.task })
    open.sort((a, b) => a.rank - b.rank)
  }
  take(0, start)
  for (let next = open.shift(); next !== undefined && done.size < MOST_TASKS; next = open.shift()) {
    if (done.has(keyOf(next.task))) continue
    done.add(keyOf(next.task))
    take(next.rank, causesOf(claims, next.task))
  }
  return drawn.toSorted((a, b) => a.rank - b.rank)
}

function keyOf(task: Task): string {
  switch (task.type) {
    case 'claim':
      return `${task.spot.on} ${task.claim.series ?? task.claim.question}`
    case 'trigger':
    case 'timeout':
      return `${task.type} ${task.turn.trigger.seq}`
    case 'sent':
      return `sent ${task.trip.sent.seq}`
    case 'missed':
      return `missed ${task.trips[0]?.sent.seq}`
    case 'quorum':
      return `quorum ${task.asker.on} ${task.quorum.isMet && task.asker.seq}`
    default:
      return `${task.type} ${task.on} ${task.fact.name}`
  }
}

function causesOf(claims: Claims, task: Task): Iterable<Found> {
  switch (task.type) {
    case 'claim':
      return explainClaim(claims, task)
    case 'trigger':
      return [...mistakeSteps(claims, task.turn), ...explainTrigger(claims, task)]
    case 'timeout':
      return explainTimeout(claims, task)
    case 'sent':
      return explainSent(claims, task)
    case 'missed':
      return explainMissed(claims, task)
    case 'quorum':
      return explainQuorum(claims, task)
    case 'has':
      return explainHas(claims, task)
    case 'lacks':
    case 'lost':
      return explainLacks(claims, task)
  }
}

function* explainClaim(claims: Claims, task: Task & { type: 'claim' }): Generator<Found> {
  const { claim, spot, subject, isTurningPoint = false } = task
  const { label, says, card, verdict = null, grounds = [{ type: 'trigger' }] } = claim
  const { on, event, turn } = spot
  const times = (claim.again && timesInARow(claims, claim, spot)) ?? 1
  const tell = claim.again && times > 1 ? claim.again(times) : says
  const kind = claim.isRoutine ? 'detail' : 'cause'
  yield draw(0, {
    steps: [
      {
        kind,
        event,
        on,
        label,
        tell,
        verdict,
        isTurningPoint: isTurningPoint || card !== undefined,
        ...(card && { shows: card }),
        ...(subject && { subject }),
      },
    ],
  })
  const trip = turn && claims.record.tripTo(turn.trigger)
  const carried = grounds
    .flatMap((one) => (one && 'fact' in one ? one.fact : []))
    .find((fact) => trip && fact.isIn?.(trip.message))
  if (trip) yield draw(carried ? 0.4 : 0.7, { arrows: [arrowOf(claims, trip, carried)] })
  if (turn) yield* mistakeSteps(claims, turn)
  yield* followGrounds(claims, grounds, spot)
}

export function* followGrounds(
  claims: Claims,
  grounds: readonly (Ground<LabTypes, object> | false | null | undefined)[],
  spot: Spot,
): Generator<Found> {
  const { on, seq, turn } = spot
  for (const [i, ground] of grounds.filter((one) => !!one).entries()) {
    const cost = 0.5 + 0.75 * Math.min(i, 2)
    if (ground.type === 'trigger') yield* turn ? [follow(cost, { type: 'trigger', turn })] : []
    else if (ground.type === 'quorum') yield follow(cost, { type: 'quorum', quorum: ground.quorum, asker: spot })
    else if ('fact' in ground) yield follow(cost, { ...ground, on: ground.on ?? on, seq, asker: spot })
    else if (ground.type === 'away') yield* explainAway(claims, cost, ground.of, spot)
    else {
      const changes = ground.of.map((id) => claims.record.lastCommand(seq, toProcess(id, 'clock')))
      yield* faultStep(cost, changes, { near: on })
    }
  }
}
