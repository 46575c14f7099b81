import { who } from '../../../base/names.ts'
import { roughDuration } from '../../../base/units.ts'
import type { OperationRecord } from '../../../check/history.ts'
import { arrowOf } from './arrows.ts'
import type { Claims } from './claims.ts'
import { toProcess } from './faults.ts'
import { isRead, judged, keyOf, requestName } from './request-words.ts'
import { explainSilence } from './silence.ts'
import { draw, follow, type Found, type Spot } from './task.ts'
import { explainLoss, explainMiss } from './wrong-answers.ts'

/** The rule for a client's request: its answer, or the lack of one. */
export function* explainRequest(claims: Claims, request: OperationRecord): Generator<Found> {
  const { record } = claims
  const { timeline, end } = record
  const { client } = request
  const answer = judged(timeline, request, end)
  const completed = answer ? record.event(request.returnSeq) : null
  const turn = completed && record.turnOf(completed)
  if (!answer || !completed || !turn) return yield* explainOpen(claims, request)
  const verdict = answer.promise === 'kept' ? 'fine' : answer.promise
  const event = record.event(answer.seq) ?? completed
  const on = answer.verdict === 'lost' && 'process' in event ? event.process : client
  const spot = { on, event, seq: answer.seq, turn }
  const tell = answer.verdict === 'right' ? `${answer.text} That took ${roughDuration(answer.took ?? 0)}.` : answer.text
  yield draw(0, { steps: [{ kind: 'subject', event, on, label: answer.title, tell, verdict }] })
  if (answer.verdict === 'lost') return yield* explainLoss(claims, request, spot)
  if (turn.trigger.type === 'expired') return yield* explainSilence(claims, request, spot)
  const against = answer.against === null ? null : timeline.chronicle.operation(answer.against)
  if (against) yield* explainMiss(claims, request, against, spot)
  else if (answer.verdict === 'right' && isRead(timeline, request))
    yield* [...explainValue(claims, request, spot), ...explainUnconfirmed(claims, request)]
  yield follow(against ? 0.1 : 0, { type: 'trigger', turn })
}

/** The write whose value a read has returned. */
function* explainValue(claims: Claims, request: OperationRecord, asker: Spot): Generator<Found> {
  const answer = claims.reasons.answer?.(request.what, request.outcome, claims.sceneAt(asker.seq))
  const fact = answer && answer.fact && (answer.fact.needs ?? answer.fact)
  const on = answer && fact && answer.from.find((id) => claims.holds(id, fact, asker.seq))
  if (fact && on) yield follow(0.3, { type: 'has', fact, on, seq: asker.seq, asker })
}

/** Whether a request is open comes from the ledger. */
function* explainOpen(claims: Claims, request: OperationRecord): Generator<Found> {
  const { record } = claims
  const { client: on, callSeq } = request
  const crash = record.lastCommand(record.end, toProcess(on, 'crash'))
  const isAbandoned = !record.timeline.ledger.isOpen(request.id) && crash !== null && crash.seq > callSeq
  const event = record.event(isAbandoned ? crash.seq : record.end)
  if (event === null) return
  const name = requestName(record.timeline, request)
  const tell = isAbandoned
    ? `${who(on)} crashes before any answer, and never learns what became of it.`
    : `${name} has had no answer for ${roughDuration(record.timeline.moment.at - request.call)}.`
  yield draw(0, { steps: [{ kind: 'subject', event, on, label: 'no answer', tell }] })
  if (!isAbandoned) return yield* explainSilence(claims, request, { on, event, seq: event.seq, turn: null })
  const [trip] = record.trips(callSeq, event.seq, ({ process }) => process === on)
  if (trip) yield* [draw(0, { arrows: [arrowOf(claims, trip)] }), follow(0.5, { type: 'sent', trip })]
}

/** The last write before a read, if it was not confirmed. The reader may have expected its value. */
function* explainUnconfirmed(claims: Claims, read: OperationRecord): Generator<Found> {
  const { record } = claims
  const { timeline } = record
  const isWrite = (one: OperationRecord) => keyOf(timeline, one) === keyOf(timeline, read) && !isRead(timeline, one)
  const write = timeline.chronicle.history.records.findLast((one) => one.callSeq < read.callSeq && isWrite(one))
  const answer = write && judged(timeline, write, read.callSeq)
  const event = record.event(answer?.seq)
  const turn = event && record.turnOf(event)
  if (!write || !event || !turn || (answer?.verdict !== 'unknown' && answer?.verdict !== 'refused')) return
  const on = write.client
  const subject = { type: 'operation', id: write.id } as const
  yield draw(0.1, { steps: [{ kind: 'cause', event, on, label: 'not confirmed', tell: answer.text, subject }] })
  const causes =
    turn.trigger.type === 'expired'
      ? explainSilence(claims, write, { on, event, seq: event.seq, turn })
      : [follow(0, { type: 'trigger', turn })]
  for (const found of causes) yield { ...found, cost: found.cost + 0.5 }
}
