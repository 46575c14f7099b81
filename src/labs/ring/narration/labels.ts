import { byType, nameIds, type OutcomeWords, plural, who, writeText } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Item } from '../protocol/store/shelf.ts'
import type { Versions } from '../protocol/store/versions.ts'

type Message = Ring['message']

/** An operation in a few words. */
export function operationText(what: Operation): string {
  const via = what.via === undefined ? '' : ` via ${who(what.via)}`
  switch (what.type) {
    case 'get':
      return `get ${what.key}${via}`
    case 'put':
      return `${writeText(what.key, what.value)}${what.blind === true ? ' (blind)' : ''}${via}`
    case 'delete':
      return `delete ${what.key}${via}`
    case 'find':
      return `find ${what.value}`
  }
}

/** A short label for an outcome. */
export const outcomeText = byType<Outcome, OutcomeWords>({
  read: (outcome) => ({ text: values(outcome.values), verdict: 'ok' }),
  written: (outcome) => ({
    text: outcome.values.length > 1 ? `written, beside ${outcome.values.length - 1}` : 'written',
    verdict: 'ok',
  }),
  found: ({ keys }) => ({ text: plural(keys.length, 'key'), verdict: 'ok' }),
  failed: ({ why }) => ({ text: nameIds(why), verdict: 'failed' }),
  unknown: ({ why }) => ({ text: nameIds(why), verdict: 'open' }),
})

/** The values of a read, as text. */
export const values = (all: readonly string[]): string => (all.length === 0 ? 'nothing' : all.join(' and '))

/** A word or two for the mark on the stage. */
export const label = byType<Message>({
  Get: ({ key }) => `get ${key}`,
  ReadReplica: ({ key }) => `get ${key}`,
  Put: ({ value, key }) => (value === null ? `delete ${key}` : writeText(key, value)),
  GetReply: ({ versions }) => valuesText(versions),
  ReplicaValue: ({ versions }) => valuesText(versions),
  PutReply: 'written',
  PutAccepted: 'accepted',
  Refusal: ({ maybe, unavailable }) => (maybe ? 'timed out' : unavailable ? 'refused' : 'failed'),
  WriteReplica: ({ hintFor, repair, key }) =>
    hintFor !== null ? `hint for ${who(hintFor)}` : repair ? 'repair' : `store ${key}`,
  ReplicaStored: 'stored',
  HandOff: ({ items }) => (items.length === 1 ? (items[0] as Item).key : `${items.length} keys`),
  HandOffStored: 'kept',
  Find: ({ value }) => `find ${value}`,
  Found: ({ keys }) => `${keys.length} found`,
  Gossip: 'ring',
  StreamRequest: 'my ranges?',
  CheckCopies: ({ copies }) => `have ${plural(copies.length, 'key')}?`,
  CopiesChecked: ({ held }) => `have ${held.length}`,
  Tree: ({ depth }) => `tree ${depth}`,
  Exchange: ({ items }) => `${items.length} keys`,
  FindSuccessor: ({ query }) => `who has ${query.id}?`,
  FoundSuccessor: ({ successor, query }) => `n${successor} has ${query.id}`,
  Predecessor: ({ predecessor }) => (predecessor === null ? 'none' : `n${predecessor}`),
  GetPredecessor: 'predecessor?',
  Notify: 'notify',
  Ping: 'alive?',
  Ack: 'ack',
})

const itemText = ({ key, versions }: Pick<Item, 'key' | 'versions'>): string => `${key} = ${valuesText(versions)}`

const itemsText = ({ items }: { items: readonly Item[] }): string | null =>
  items.length > 1 ? `${items.length} keys` : items[0] ? itemText(items[0]) : null

const queryText = (message: Extract<Message, { query: object }>): string | null =>
  message.query.purpose === 'lookup' || message.query.purpose === 'join' ? label(message) : null

/** The data on a message's pill. */
export const payload = byType<Message, string | null>({
  Get: ({ key }) => `${key}?`,
  ReadReplica: ({ key }) => `${key}?`,
  Put: ({ key, value }) => (value === null ? `delete ${key}` : `${key} = ${value}`),
  WriteReplica: itemText,
  PutReply: 'ok',
  ReplicaStored: 'ok',
  GetReply: label,
  ReplicaValue: label,
  Refusal: label,
  Find: label,
  Found: label,
  FindSuccessor: queryText,
  FoundSuccessor: queryText,
  HandOff: itemsText,
  Exchange: itemsText,
  default: null,
})

/** `5`, or `5 | 6` for siblings, or `none`. */
export function valuesText(versions: Versions): string {
  const values = versions.siblings.flatMap((version) => (version.value === null ? [] : [version.value]))
  return values.length === 0 ? 'none' : values.join(' | ')
}

/** The one write that a message carries. */
export function writeIn(message: Message): { key: string; value: string } | undefined {
  if (message.type === 'Put') return message.value === null ? undefined : { key: message.key, value: message.value }
  const isSingle = (message.type === 'HandOff' || message.type === 'Exchange') && message.items.length === 1
  const item = isSingle ? message.items[0] : message.type === 'WriteReplica' ? message : undefined
  return item && { key: item.key, value: valuesText(item.versions) }
}
