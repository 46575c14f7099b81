import type { AnyFact } from '../../../features/cause/reasons.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Claims, Decision } from './claims.ts'
import { endOf, type Turn } from './interval.ts'
import { draw, follow, type Found, type Spot } from './task.ts'

export const spotOf = (turn: Turn): Spot => ({ on: turn.process, event: turn.trigger, seq: endOf(turn), turn })

/** The subject by which a decision can be asked about. */
export const subjectOf = ({ event, claim }: Decision): Subject => ({
  type: 'event',
  seq: event.seq,
  question: claim.question,
})

export const followDecision = (cost: number, decision: Decision, isTurningPoint = false): Found =>
  follow(cost, {
    type: 'claim',
    claim: decision.claim,
    spot: spotOf(decision.turn),
    subject: subjectOf(decision),
    isTurningPoint,
  })

/** Follows a handler's last decision or, if it made none, whatever ran it. */
export function* followTurn(claims: Claims, cost: number, turn: Turn, fact?: AnyFact): Generator<Found> {
  const decision = claims.making(turn, fact)
  if (decision) yield followDecision(cost, decision)
  else if (claims.of(turn).length === 0) yield follow(cost, { type: 'trigger', turn })
}

/** The rule for a planted mistake: the step at which it acted. */
export function mistakeSteps(claims: Claims, turn: Turn): Found[] {
  const { trigger: event, process: on } = turn
  return claims
    .mistakesIn(turn)
    .map(({ name, says }) =>
      draw(0.01, { steps: [{ kind: 'mistake', event, on, label: '', tell: says, verdict: 'broken', mistake: name }] }),
    )
}
