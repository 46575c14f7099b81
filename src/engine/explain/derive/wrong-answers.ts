import { who } from '../../../base/names.ts'
import type { OperationRecord } from '../../../check/history.ts'
import { MOST_CELLS, type StateRow } from '../../../features/cause/diagram.ts'
import type { AnyFact } from '../../../features/cause/reasons.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { arrowOf } from './arrows.ts'
import type { Claims } from './claims.ts'
import { followDecision } from './decisions.ts'
import { endOf } from './interval.ts'
import { isRead, requestName } from './request-words.ts'
import { sequelOf } from './silence.ts'
import { draw, follow, type Found, type Spot } from './task.ts'

/* The rules for a stale read and a lost write. */

interface Confirmed {
  fact: AnyFact
  from: readonly ProcessId[]
}

/** How a request was confirmed. Returns the fact that it wrote or read, and the servers that answered it. */
function* drawConfirmed(claims: Claims, request: OperationRecord): Generator<Found, Confirmed | null> {
  const { record, reasons } = claims
  const { id, client: on, callSeq, returnSeq, what, outcome } = request
  const event = record.event(returnSeq)
  const turn = event && record.turnOf(event)
  const reply = turn && record.tripTo(turn.trigger)
  if (!event || !reply) return null
  const sent = record.trips(callSeq, event.seq, ({ process, to }) => process === on && to === reply.from).slice(-1)
  const answer = reasons.answer?.(what, outcome, claims.sceneAt(event.seq)) || null
  const fact = answer?.fact || null
  const isStored = fact && answer?.from.some((one) => claims.lastChange(one, fact.needs ?? fact, event.seq, 'gained'))
  const tell = `${requestName(record.timeline, request)} is confirmed.`
  const step = { kind: 'detail', event, on, label: 'confirmed', tell, verdict: 'fine', isFirst: true } as const
  // A write that was never stored went wrong on its own path.
  yield follow(isStored ? 0.3 : 0, { type: 'sent', trip: reply })
  yield draw(1.5, {
    arrows: [...sent, reply].map((trip) => arrowOf(claims, trip)),
    steps: [{ ...step, subject: { type: 'operation', id } }],
  })
  return fact && answer && { fact, from: answer.from }
}

/** The servers of two requests, each in a column of its own. */
function overlapCard(earlier: string, first: readonly ProcessId[], second: readonly ProcessId[]): StateRow[] {
  const all = [...first, ...second].toSorted()
  const cellsOf = (ids: readonly ProcessId[]) =>
    all.map((id) => (ids.includes(id) ? { text: who(id) } : { text: '–', look: 'lacks' as const }))
  return all.length > MOST_CELLS
    ? []
    : [
        { name: earlier, cells: cellsOf(first) },
        { name: 'read', cells: cellsOf(second) },
      ]
}

/** The write that a read missed, and where the two paths failed to meet. */
export function* explainMiss(
  claims: Claims,
  read: OperationRecord,
  write: OperationRecord,
  asker: Spot,
): Generator<Found> {
  const { record, reasons } = claims
  const confirmed = yield* drawConfirmed(claims, write)
  if (!isRead(record.timeline, write)) yield draw(0, { begins: write.callSeq })
  const answer = reasons.answer?.(read.what, read.outcome, claims.sceneAt(asker.seq))
  if (!confirmed || !answer) return
  const { fact, from } = confirmed
  const { turns } = sequelOf(claims, read, asker.seq)
  for (const [i, on] of answer.from.entries()) {
    const turn = turns.find(({ process }) => process === on)
    yield follow(0.2 + 0.2 * i, { type: 'lacks', fact, on, seq: turn ? endOf(turn) : asker.seq, asker })
  }
  const servers = record.worldAfter({ seq: read.callSeq }).ids('server')
  const stored = fact.needs ?? fact
  const holders = servers.filter((id) => claims.holds(id, stored, read.callSeq))
  if (holders.length === 0) yield* lossesOf(claims, stored, asker)
  const earlier = isRead(record.timeline, write) ? 'earlier read' : 'write'
  const isApart = answer.isQuorum === true && !from.some((id) => answer.from.includes(id))
  const tell = isApart ? `The ${earlier} and this read have no server in common.` : ''
  const shows = isApart ? overlapCard(earlier, from, answer.from) : []
  yield draw(0, {
    steps: [
      {
        kind: 'detail',
        event: asker.event,
        on: asker.on,
        label: '',
        tell,
        shows,
        isRemark: true,
        isTurningPoint: isApart,
      },
    ],
  })
}

/** The servers that had a confirmed write, and how each lost it. */
export function* explainLoss(claims: Claims, write: OperationRecord, asker: Spot): Generator<Found> {
  const fact = (yield* drawConfirmed(claims, write))?.fact
  const turn = claims.record.turnOf(asker.event)
  const decision = turn && claims.of(turn).at(-1)
  if (decision) yield followDecision(0.1, decision)
  if (fact) yield* lossesOf(claims, fact.needs ?? fact, asker)
}

function* lossesOf(claims: Claims, stored: AnyFact, asker: Spot): Generator<Found> {
  const servers = claims.record.worldAfter({ seq: asker.seq }).ids('server')
  const had = (id: ProcessId) => claims.lastChange(id, stored, asker.seq, 'gained') !== null
  const world = claims.record.worldAfter({ seq: asker.seq })
  const without = servers.filter((id) => world.status(id) === 'down' || !claims.holds(id, stored, asker.seq))
  for (const [i, on] of without.toSorted((a, b) => Number(had(b)) - Number(had(a))).entries())
    yield follow((had(on) ? 0.2 : 0.6) + 0.1 * i, { type: 'lacks', fact: stored, on, seq: asker.seq, asker })
}
