import { nameIds, plural, who, writeText } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Item } from '../protocol/store/shelf.ts'
import type { Versions } from '../protocol/store/versions.ts'
import type { ChordMessage } from '../protocol/chord/types.ts'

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
export function outcomeText(outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open' } {
  switch (outcome.type) {
    case 'read':
      return { text: values(outcome.values), verdict: 'ok' }
    case 'written':
      return {
        text: outcome.values.length > 1 ? `written, beside ${outcome.values.length - 1}` : 'written',
        verdict: 'ok',
      }
    case 'found':
      return { text: plural(outcome.keys.length, 'key'), verdict: 'ok' }
    case 'failed':
      return { text: nameIds(outcome.why), verdict: 'failed' }
    case 'unknown':
      return { text: nameIds(outcome.why), verdict: 'open' }
  }
}

/** The values of a read, as text. */
export const values = (all: readonly string[]): string => (all.length === 0 ? 'nothing' : all.join(' and '))

/** A word or two for the mark on the stage. */
export function label(message: Message): string {
  switch (message.type) {
    case 'Get':
    case 'ReadReplica':
      return `get ${message.key}`
    case 'Put':
      return message.value === null ? `delete ${message.key}` : writeText(message.key, message.value)
    case 'GetReply':
    case 'ReplicaValue':
      return valuesText(message.versions)
    case 'PutReply':
      return 'written'
    case 'PutAccepted':
      return 'accepted'
    case 'Refusal':
      return message.maybe ? 'timed out' : 'refused'
    case 'WriteReplica':
      return message.hintFor !== null
        ? `hint for ${who(message.hintFor)}`
        : message.repair
          ? 'repair'
          : `store ${message.key}`
    case 'ReplicaStored':
      return 'stored'
    case 'HandOff':
      return message.items.length === 1 ? (message.items[0] as Item).key : `${message.items.length} keys`
    case 'HandOffStored':
      return 'kept'
    case 'Find':
      return `find ${message.value}`
    case 'Found':
      return `${message.keys.length} found`
    case 'Gossip':
      return 'ring'
    case 'StreamRequest':
      return 'my ranges?'
    case 'CheckCopies':
      return `have ${plural(message.copies.length, 'key')}?`
    case 'CopiesChecked':
      return `have ${message.held.length}`
    case 'Tree':
      return `tree ${message.depth}`
    case 'Exchange':
      return `${message.items.length} keys`
    default:
      return chordLabel(message)
  }
}

function chordLabel(message: ChordMessage): string {
  if (message.type === 'FindSuccessor') return `who has ${message.query.id}?`
  if (message.type === 'FoundSuccessor') return `n${message.successor} has ${message.query.id}`
  if (message.type === 'Predecessor') return message.predecessor === null ? 'none' : `n${message.predecessor}`
  return { GetPredecessor: 'predecessor?', Notify: 'notify', Ping: 'alive?', Ack: 'ack' }[message.type]
}

/** The data on a message's pill. */
export function payload(message: Message): string | null {
  switch (message.type) {
    case 'Get':
    case 'ReadReplica':
      return `${message.key}?`
    case 'Put':
      return message.value === null ? `delete ${message.key}` : `${message.key} = ${message.value}`
    case 'WriteReplica':
      return `${message.key} = ${valuesText(message.versions)}`
    case 'PutReply':
    case 'ReplicaStored':
      return 'ok'
    case 'GetReply':
    case 'ReplicaValue':
    case 'Refusal':
    case 'Find':
    case 'Found':
      return label(message)
    case 'FindSuccessor':
    case 'FoundSuccessor':
      return message.query.purpose === 'lookup' || message.query.purpose === 'join' ? label(message) : null
    case 'HandOff':
    case 'Exchange':
      return message.items.length > 1 ? `${message.items.length} keys` : itemText(message.items[0])
    default:
      return null
  }
}

const itemText = (item: Item | undefined): string | null =>
  item === undefined ? null : `${item.key} = ${valuesText(item.versions)}`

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
