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
export function arrival(message: Ring['message'], sender: ProcessId, receiver: ProcessId): string | null {
  const [from, to, data] = [who(sender), who(receiver), payload(message)]
  switch (message.type) {
    case 'Get':
    case 'ReadReplica':
      return `${from} asks ${to} for ${message.key}`
    case 'WriteReplica':
      if (message.repair) return `${to} receives ${data} from ${from}, as a read repair`
      return `${to} receives ${data} from ${from}${message.hintFor === null ? '' : `, as a hint for ${message.hintFor}`}`
    case 'ReplicaStored':
      return `${to} learns that ${from} has stored the write`
    case 'ReplicaValue':
      return `${to} learns that ${from} has ${message.key} = ${valuesText(message.versions)}`
    case 'HandOff':
      return data && `${to} receives ${data} from ${from}, ${REASONS[message.why]}`
    case 'Exchange':
      return data && `${to} receives ${data} from ${from} by anti-entropy`
    case 'Found':
      return `${to} learns that ${from} has found ${plural(message.keys.length, 'key')}`
    case 'FindSuccessor':
      return data && `${from} asks ${to} who has ${message.query.id}`
    case 'FoundSuccessor':
      return data && `${to} learns that ${data}`
    case 'Put':
    case 'Find':
      return `${to} receives ${data} from ${from}`
    default:
      return null
  }
}
