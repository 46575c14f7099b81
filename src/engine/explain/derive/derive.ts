import type { Violation } from '../../../check/monitor.ts'
import type { AnyReasons, Standing, Target } from '../../../features/cause/reasons.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import { asSentence } from '../../../features/situation/sentences.ts'
import type { LabTypes, OperationId, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import { wrongAnswersOf } from '../../timeline/answers-of.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { assemble } from '../diagram/assemble.ts'
import { type Asking, type LabAnswer, NO_ANSWER } from '../diagram/draw-cause.ts'
import { sentencesOf } from '../diagram/steps.ts'
import { eventOf } from '../subject-event.ts'
import { arrowsOf } from './arrows.ts'
import { Claims, type Decision } from './claims.ts'
import { followDecision, followTurn, spotOf } from './decisions.ts'
import { wayOf } from './facts.ts'
import { followCauses, followGrounds } from './follow.ts'
import { listedDecisions } from './questions.ts'
import { RunRecord } from './record.ts'
import { keyOf, questionOf } from './request-words.ts'
import { explainRequest } from './requests.ts'
import { select } from './select.ts'
import { draw, follow, type Found } from './task.ts'

/** A question, and where the search for its causes begins. `words` answer it without a diagram. */
interface Start {
  question: string
  found: Iterable<Found>
  words?: readonly string[]
  /** The stored key that it is about. */
  key?: string | undefined
}

/** The run up to the moment on screen, or up to an earlier time. */
export function claimsOf(timeline: Timeline, reasons: AnyReasons, until = Infinity): Claims {
  const sim = until < timeline.moment.at ? timeline.replayFrom(until) : null
  if (sim !== null) while (sim.step(until));
  return new Claims(new RunRecord(timeline, sim?.seq ?? timeline.seq), reasons)
}

/** Answers *Why?* from a lab's declarations. */
export function deriveCause(subject: Subject, claims: Claims, { timeline, lanes, mayDraw }: Asking): LabAnswer {
  const { record } = claims
  const start = record.end > 0 ? startOf(claims, subject) : null
  const now = record.event(record.end)
  if (!start || now === null) return NO_ANSWER
  const { question, found, words, key } = start
  if (words) return { question, steps: words.map((text) => ({ text, when: record.instantOf(now) })), diagram: null }
  const model = lanes.filter((id) => timeline.world.has(id))
  const draft = select(claims, followCauses(claims, found), { question, key, model })
  const diagram = mayDraw ? assemble(timeline, record, draft) : null
  return { question, steps: diagram?.steps ?? sentencesOf(record, draft), diagram }
}

function startOf(claims: Claims, subject: Subject): Start | null {
  const { record, reasons } = claims
  if (subject.type === 'operation') return ofRequest(claims, subject.id)
  if (subject.type === 'message') return null
  const process = subject.type === 'moment' ? subject.of : subject.type === 'process' ? subject.process : undefined
  if (process !== undefined) return ofProcess(claims, process)
  if (subject.type === 'item') {
    const all = reasons.standing?.(subject.process, claims.sceneAt(record.end)) ?? []
    const own = all.find((claim) => claim && claim.question === subject.name)
    if (own) return ofTarget(claims, own)
  }
  const event = subject.type === 'item' ? null : record.event(eventOf(record.timeline, subject)?.seq)
  const question = subject.type === 'event' ? subject.question : undefined
  const ofIt = subject.type !== 'headline' && event ? ofEvent(claims, event, question) : null
  const target = ofIt ? null : reasons.target?.(subject, claims.sceneAt(record.end))
  return ofIt ?? (target ? ofTarget(claims, target) : event && ofEvent(claims, event))
}

function ofRequest(claims: Claims, id: OperationId): Start | null {
  const { timeline, end } = claims.record
  const request = timeline.chronicle.operation(id)
  if (!request || request.callSeq > end) return null
  return {
    question: questionOf(timeline, request, end),
    found: explainRequest(claims, request),
    key: keyOf(timeline, request),
  }
}

function ofDecision(claims: Claims, decision: Decision): Start {
  const { claim, turn } = decision
  const results = claims.record.sentIn(turn).filter(({ message }) => claim.sends?.(message))
  return {
    question: claim.question,
    key: claim.key,
    found: [followDecision(0, decision), draw(0.4, { arrows: arrowsOf(claims, results) })],
  }
}

function ofTarget(claims: Claims, target: Target<LabTypes, object>): Start | null {
  const { record } = claims
  if (!('got' in target)) return ofStanding(claims, target)
  const { on, got, atOrigin, question } = target
  const gained = claims.lastChange(on, got, record.end, 'gained')
  const turn = (gained && atOrigin && wayOf(claims, got, gained).origin) || gained
  const decision = turn && claims.making(turn, got)
  return decision ? { ...ofDecision(claims, decision), ...(question && { question }) } : null
}

function ofStanding({ record }: Claims, claim: Standing<LabTypes, object>): Start | null {
  const { question, on, words, says } = claim
  const event = record.event(record.end)
  if (words) return { question, found: [], words: [...words, says] }
  return (
    event && {
      question,
      key: claim.key,
      found: [follow(0, { type: 'claim', claim, spot: { on, event, seq: event.seq, turn: null } })],
    }
  )
}

/** For a client, what became of its latest request. For a server, the most pressing claim, or else its latest decision. */
function ofProcess(claims: Claims, id: ProcessId): Start | null {
  const { record, reasons } = claims
  const { timeline, end } = record
  const scene = claims.sceneAt(end)
  if (!scene.world.has(id)) return null
  const isPressing = (claim: Standing<LabTypes, object> | false | null | undefined) => claim && !claim.isRoutine
  const target =
    reasons.target?.({ type: 'process', process: id }, scene) || reasons.standing?.(id, scene).find(isPressing)
  if (target) return ofTarget(claims, target)
  const decisions = listedDecisions(claims)
  const about = decisions.find(({ claim }) => claim.about?.includes(id))
  const own = timeline.chronicle.history.records.filter(({ client, callSeq }) => client === id && callSeq <= end)
  // There is nothing to draw yet of a request that was sent as the last one ended.
  const isFresh = (own.at(-1)?.returnSeq ?? Infinity) > end && own.at(-2)?.return === own.at(-1)?.call
  const request = own.at(isFresh ? -2 : -1)
  const isUnknown = request?.returnSeq != null && timeline.lab.outcomeText(request.outcome).verdict === 'open'
  if (about && isUnknown && about.event.seq > (request.returnSeq ?? 0)) return ofDecision(claims, about)
  if (request && claims.isClient(id)) return ofRequest(claims, request.id)
  const decision = decisions.find(({ turn }) => turn.process === id) ?? about
  return decision ? ofDecision(claims, decision) : null
}

function ofEvent(claims: Claims, event: AnyEvent, question?: string): Start | null {
  const { record } = claims
  const { timeline } = record
  const turn = record.turnOf(event)
  const trip = event.type === 'sent' ? record.trips(event.seq, event.seq, () => true)[0] : undefined
  const sends = turn && question ? record.sentIn(turn).flatMap((one) => claims.behind(one) ?? []) : []
  const decisions = turn ? claims.of(turn) : []
  const asked = [...decisions, ...sends].find(({ claim }) => claim.question === question)
  if (asked) return ofDecision(claims, asked)
  const wrong = wrongAnswersOf(timeline, record.end).find(({ seq }) => seq === event.seq)
  if (wrong) return ofRequest(claims, wrong.operation)
  const violation = timeline.chronicle.violations.find(({ seq }) => seq === event.seq)
  if (violation)
    return { question: `Why was “${violation.monitor}” broken?`, found: explainViolation(claims, violation, event) }
  if ('operation' in event) return ofRequest(claims, event.operation)
  const decision = decisions.find((one) => one.event === event) ?? (trip && claims.behind(trip)) ?? decisions.at(-1)
  return decision ? ofDecision(claims, decision) : null
}

/** The decision that broke a rule, the lab's further grounds, and the latest step at which a mistake acted. */
function* explainViolation(claims: Claims, violation: Violation, event: AnyEvent): Generator<Found> {
  const { record, reasons } = claims
  const turn = record.turnOf(event)
  const on = turn?.process ?? violation.nodes[0]
  if (on === undefined) return
  const spot = turn ? { ...spotOf(turn), event } : { on, event, seq: event.seq, turn }
  const tell = asSentence(violation.text)
  yield draw(0, { steps: [{ kind: 'subject', event, on, label: violation.monitor, tell, verdict: 'broken' }] })
  if (turn) yield* followTurn(claims, 0.3, turn)
  yield* followGrounds(claims, reasons.broken?.(violation, claims.sceneAt(spot.seq)) ?? [], spot)
  const mistaken = record.turns(0, spot.seq).filter((one) => claims.mistakesIn(one).length > 0)
  const acted = mistaken.findLast(({ process }) => violation.nodes.includes(process)) ?? mistaken.at(-1)
  if (acted) yield* followTurn(claims, 1.5, acted)
}
