import type { OperationRecord } from '../../../check/history.ts'
import { causeOf } from '../../../features/narration/explain.ts'
import type { OperationId, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import { arrowOf, isLost } from './arrows.ts'
import type { Claims } from './claims.ts'
import { followDecision } from './decisions.ts'
import { faultStep, stopDuring } from './faults.ts'
import type { AnyTrip, Turn } from './interval.ts'
import { draw, follow, type Found, type Spot } from './task.ts'

/* The rule for a request without an answer. */

/** The handlers and messages that a request led to, up to an event. Of timers, only those that await an answer count. */
export function sequelOf({ record }: Claims, { callSeq }: OperationRecord, seq: number) {
  const turns = new Set<Turn | null>()
  const trips: AnyTrip[] = []
  const arrivals = new Set([callSeq])
  const isRetry = ({ trigger }: Turn) =>
    trigger.type === 'expired' &&
    trigger.awaits?.asked !== undefined &&
    turns.has(record.turnAt(causeOf(trigger, 'timer')))
  for (const turn of record.turns(callSeq, seq)) {
    if (!arrivals.has(turn.trigger.seq) && !isRetry(turn)) continue
    const sent = record.sentIn(turn).filter((trip) => trip.sent.seq <= seq)
    turns.add(turn)
    trips.push(...sent)
    for (const { arrival } of sent) arrivals.add(arrival)
  }
  return { turns: [...turns].filter((turn) => turn !== null), trips }
}

/** Follows a request forwards, to where it got stuck. */
export function* explainSilence(claims: Claims, request: OperationRecord, { seq, event }: Spot): Generator<Found> {
  const { record } = claims
  const { client } = request
  const { turns, trips } = sequelOf(claims, request, seq)
  const [first] = trips
  if (first === undefined) return
  yield draw(0.1, { arrows: [arrowOf(claims, first)] })
  yield follow(2, { type: 'sent', trip: first })
  const reached = [...new Set(turns.map(({ process }) => process))].filter((id) => !claims.isClient(id))
  const retries = turns.filter(({ process }) => process === client).map(({ trigger }) => trigger)
  const waits = firstOf([event, ...retries.toReversed()], (at) =>
    reached.flatMap((id) => waitsOf(claims, id, request.id, at)),
  )
  const [wait] = waits
  if (wait) yield* waits.map((one, i) => follow(0.2 + 2 * i, one))
  const stops = wait ? [stopDuring(record, wait.spot.on, request.callSeq, seq)?.begun] : []
  yield* faultStep(0.1, stops, { near: client })
  const ofClient = trips.filter(({ from, to }) => from === client || to === client)
  const lost = (ofClient.some(isLost) || wait ? ofClient : trips).filter(isLost)
  const missed = lost.length > 0 || wait ? lost : trips.filter(({ arrival }) => arrival > seq).slice(0, 1)
  const isAnswer = missed.some(({ to }) => to === client)
  const told = isAnswer ? missed.filter(({ to }) => to === client) : missed
  yield follow(wait ? 2.5 : 0.3, { type: 'missed', trips: told, seq })
  if (told[0] && told[0] !== first) yield follow(wait ? 4 : 1, { type: 'sent', trip: told[0] })
  const refusal = ofClient.findLast(({ to, arrival }) => to === client && arrival <= seq)
  const decision = refusal ? claims.behind(refusal) : null
  if (!refusal || !decision || wait) return
  yield draw(0.4, { arrows: [arrowOf(claims, refusal)] })
  yield followDecision(0.4, decision)
}

function firstOf<Item, Result>(items: readonly Item[], search: (item: Item) => Result[]): Result[] {
  for (const item of items) {
    const found = search(item)
    if (found.length > 0) return found
  }
  return []
}

/** The claims by which a server keeps a request waiting: at an event, or just before it stopped. */
function waitsOf(claims: Claims, id: ProcessId, request: OperationId, now: AnyEvent) {
  const { seq } = now
  const { record, reasons } = claims
  const stop = stopDuring(record, id, seq, seq)?.begun
  const event = stop ?? now
  const last = stop ? stop.seq - 1 : seq
  const all = reasons.standing?.(id, claims.sceneAt(last)) ?? []
  return all.flatMap((claim) =>
    claim && claim.delays === request
      ? { type: 'claim' as const, claim, spot: { on: id, event, seq: last, turn: null } }
      : [],
  )
}
