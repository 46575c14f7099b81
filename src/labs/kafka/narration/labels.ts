import { byType, plural, type ProcessId, who } from '../../../kit/index.ts'
import { isTopicPartition } from '../protocol/cluster.ts'
import type { FetchReply, Message } from '../protocol/messages.ts'
import type { ProducerRecord } from '../protocol/record.ts'
import type { Operation, Outcome } from '../protocol/producer/state.ts'
import { epochHue } from '../view-model/hues.ts'
import { wordOf } from '../view-model/names.ts'

/** An operation in a few words: `ant = m3`. */
export function operationText(operation: Operation): string {
  if (operation.type !== 'send') return operation.type
  const { key, value, partition } = operation
  const line = key === null ? value : `${key}: ${value}`
  return partition === undefined ? line : `${line} → ${partition}`
}

/** An outcome in a word or two. */
export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open'; headline?: string } {
  switch (outcome.type) {
    case 'ok':
      if (outcome.offset === null) return { text: 'sent', verdict: 'ok' }
      return { text: `${outcome.partition} at ${outcome.offset}`, verdict: 'ok', headline: 'Acknowledged' }
    case 'done':
      return { text: outcome.state, verdict: 'ok' }
    case 'failed':
      return { text: 'failed', verdict: 'failed' }
    case 'unknown':
      return { text: 'unknown', verdict: 'open' }
  }
}

/** A word or two for the mark on the stage. */
export const label = byType<Message>({
  Produce: ({ records }) => (records.length === 1 ? (records[0] as ProducerRecord).value : `${records.length} records`),
  ProduceReply: ({ refusal }) => (refusal === null ? 'ok' : 'no'),
  Fetch: ({ offset }) => `fetch ${offset}`,
  FetchReply: fetchLabel,
  default: (message) => message.type,
})

/** Records and their receipts are data. Fetches, heartbeats and metadata are routine. */
export function payload(message: Message): string | null {
  const hasRecords = 'records' in message && message.records.length > 0
  return hasRecords || message.type === 'ProduceReply' ? label(message) : null
}

/** *Forward* stops where records of the topic arrive. */
export function arrival(message: Message, from: ProcessId, to: ProcessId): string | null {
  if ((message.type !== 'Produce' && message.type !== 'FetchReply') || !isTopicPartition(message.partition)) return null
  const [first, ...rest] = message.records
  if (first === undefined) return null
  const what =
    rest.length > 0 ? plural(rest.length + 1, 'record') : first.marker ? 'a marker' : `“${wordOf(first.value)}”`
  return `${who(to)} ${message.type === 'Produce' ? 'gets' : 'fetches'} ${what} from ${who(from)}`
}

function fetchLabel({ refusal, diverging, records, highWatermark }: FetchReply): string {
  if (refusal !== null) return 'no'
  if (diverging !== null) return `cut to ${diverging.end}`
  return records.length === 0 ? `HW ${highWatermark}` : plural(records.length, 'record')
}

/** Messages with records have the colour of the leader epoch. */
export function hue(message: Message): number | null {
  const last = message.type === 'FetchReply' ? message.records.at(-1) : undefined
  if (last !== undefined) return epochHue(last.epoch)
  return message.type === 'ProduceReply' && message.refusal === null ? epochHue(message.leaderEpoch) : null
}
