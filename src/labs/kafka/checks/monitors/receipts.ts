import type { Event, OperationId, World, WrongAnswer } from '../../../../kit/index.ts'
import type { LogRecord } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'

export type Sent = Pick<LogRecord, 'producer' | 'line' | 'value'>

/** A request to send that its producer has reported as done. */
type Receipt = Sent & { readonly operation: OperationId }

/** The part of a monitor's memory that blames a request for what consumers did with its record. Both lists are replaced, never changed. */
export interface Judged {
  receipts: readonly Receipt[]
  wrong: readonly WrongAnswer[]
}

const MAX_RECEIPTS = 64
const MAX_WRONG = 12

export const nothingJudged = (): Judged => ({ receipts: [], wrong: [] })

/** Keeps the receipt of a finished request. */
export function keepReceipt(memory: Judged, event: Event<Kafka>, world: World<Kafka>): void {
  if (event.type !== 'completed' || event.outcome.type !== 'ok') return
  const { operation, process } = event
  const state = world.state(process)
  if (state?.kind !== 'producer') return
  // The records of a transaction carry its transactional id in place of the producer's name.
  const { id = process, queue = [], ended = [] } = state.transactor ?? {}
  const sent = [
    ...state.finished.map(({ line }) => ({ ...line, producer: process })),
    ...[...ended, ...queue].flatMap(({ writes }) => writes.map((one) => ({ ...one, producer: id }))),
  ].find((one) => one.operation === operation)
  if (sent === undefined) return
  memory.receipts = [...memory.receipts.slice(1 - MAX_RECEIPTS), { ...sent, operation }]
}

export const isSameSend = (a: Sent | undefined, b: Sent): boolean =>
  a?.producer === b.producer && a.line === b.line && a.value === b.value

/** Marks the request that sent this record as wrong. The poem's records have no request. */
export function blame(
  memory: Judged,
  record: Sent,
  { seq, at }: Event<Kafka>,
  verdict: Omit<WrongAnswer, 'operation' | 'seq' | 'at'>,
): void {
  const operation = memory.receipts.findLast((one) => isSameSend(one, record))?.operation
  if (operation === undefined || memory.wrong.some((one) => one.operation === operation)) return
  memory.wrong = [...memory.wrong.slice(1 - MAX_WRONG), { ...verdict, operation, seq, at }]
}
