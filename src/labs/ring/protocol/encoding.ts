import type { Ring } from '../types.ts'
import type { Versions, VersionVector } from './store/versions.ts'
import type { RingView } from './store/view.ts'

/** The size in bytes: a fixed header plus the contents. */
export function size(message: Ring['message']): number {
  switch (message.type) {
    case 'Get':
    case 'ReadReplica':
      return 48 + message.key.length
    case 'Put':
      return 64 + message.key.length + (message.value?.length ?? 0) + clockBytes(message.context)
    case 'GetReply':
    case 'PutReply':
      return 48 + versionsBytes(message.versions)
    case 'PutAccepted':
    case 'Refusal':
    case 'HandOffStored':
    case 'GetPredecessor':
    case 'Notify':
    case 'Ping':
    case 'Ack':
      return 48
    case 'ReplicaStored':
      return 48 + (message.view === null ? 0 : viewBytes(message.view))
    case 'ReplicaValue':
    case 'WriteReplica':
      return 48 + message.key.length + versionsBytes(message.versions)
    case 'HandOff':
    case 'Exchange':
      return 48 + message.items.reduce((sum, item) => sum + item.key.length + versionsBytes(item.versions), 0)
    case 'CheckCopies':
      return 48 + message.copies.reduce((sum, { key, clock }) => sum + key.length + clockBytes(clock), 0)
    case 'CopiesChecked':
      return 48 + [...message.held, ...message.missing].join('').length
    case 'Find':
      return 48 + message.value.length
    case 'Found':
      return 48 + message.keys.join('').length
    case 'StreamRequest':
      return 48 + (message.view === undefined ? 0 : viewBytes(message.view))
    case 'Gossip':
      return 48 + viewBytes(message.view) + clockBytes(message.heartbeats ?? {})
    case 'FindSuccessor':
    case 'FoundSuccessor':
      return 56 + 4 * message.query.path.length
    case 'Predecessor':
      return 52 + 4 * message.successors.length
    case 'Tree':
      return 48 + 5 * message.nodes.length
  }
}

const clockBytes = (clock: VersionVector): number => 12 * Object.keys(clock).length

const viewBytes = (view: RingView): number =>
  Object.values(view).reduce((sum, member) => sum + 16 + 4 * member.tokens.length, 0)

const versionsBytes = ({ clock, siblings }: Versions): number =>
  clockBytes(clock) + siblings.reduce((sum, { value }) => sum + 24 + (value?.length ?? 0), 0)
