import { plural, type ProcessId, who } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { payload, valuesText } from './labels.ts'

const REASONS = {
  hint: 'which kept it as a hint',
  join: 'because the ring changes',
  leave: 'because the ring changes',
  copies: 'because N was raised',
  leftover: 'which is no longer an owner',
}

/** Tells the arrival of a message that carries a request, a value or an answer. */
export function arrival(message: Ring['message'], from: ProcessId, to: ProcessId): string | null {
  const data = payload(message)
  switch (message.type) {
    case 'Get':
    case 'ReadReplica':
      return `${who(from)} asks ${who(to)} for ${message.key}`
    case 'WriteReplica':
      if (message.repair) return `${who(to)} receives ${data} from ${who(from)}, as a read repair`
      return `${who(to)} receives ${data} from ${who(from)}${message.hintFor === null ? '' : `, as a hint for ${who(message.hintFor)}`}`
    case 'ReplicaStored':
      return `${who(to)} learns that ${who(from)} has stored the write`
    case 'ReplicaValue':
      return `${who(to)} learns that ${who(from)} has ${message.key} = ${valuesText(message.versions)}`
    case 'HandOff':
      return data && `${who(to)} receives ${data} from ${who(from)}, ${REASONS[message.why]}`
    case 'Exchange':
      return data && `${who(to)} receives ${data} from ${who(from)} by anti-entropy`
    case 'Found':
      return `${who(to)} learns that ${who(from)} has found ${plural(message.keys.length, 'key')}`
    case 'FindSuccessor':
      return data && `${who(from)} asks ${who(to)} who has ${message.query.id}`
    case 'FoundSuccessor':
      return data && `${who(to)} learns that ${data}`
    case 'Put':
    case 'Find':
      return `${who(to)} receives ${data} from ${who(from)}`
    default:
      return null
  }
}
