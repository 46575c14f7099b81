import type { Versions } from '../protocol/store/versions.ts'
import type { Ring } from '../types.ts'

/** What the stage needs to know of a message. */
export interface Facts {
  /** The id that a Chord lookup asks for. */
  lookup?: number
  versions?: Versions | undefined
  isRepair?: boolean
  /** The keys whose values it brings to a server. */
  keys?: readonly string[]
  /** Why it carries values that no request is waiting for, or to a server that does not own them. */
  errand?: string | undefined
  /** The level of the Merkle tree whose hashes it carries. */
  depth?: number
}

const ERRANDS = { hint: 'hint', join: 'moves', leave: 'moves', copies: 'copy', leftover: 'moves' }

export function facts(message: Ring['message']): Facts | undefined {
  if (message.type === 'WriteReplica')
    return {
      versions: message.versions,
      isRepair: message.repair,
      keys: [message.key],
      errand: message.hintFor ? `hint for ${message.hintFor}` : undefined,
    }
  if (message.type === 'ReplicaValue' || message.type === 'GetReply') return { versions: message.versions }
  if (message.type === 'FindSuccessor' || message.type === 'FoundSuccessor') return { lookup: message.query.id }
  if ('items' in message)
    return {
      versions: message.items.length === 1 ? message.items[0]?.versions : undefined,
      keys: message.items.map(({ key }) => key),
      errand: message.type === 'Exchange' ? 'repair' : ERRANDS[message.why],
    }
  return message.type === 'Tree' ? { depth: message.depth } : undefined
}
