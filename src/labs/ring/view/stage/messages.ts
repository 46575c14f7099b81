import { type Flying, nameIds } from '../../../../kit/index.ts'
import type { Look } from '../../../../ui/index.ts'
import type { Facts } from '../../view-model/facts.ts'
import { versionedText } from '../../view-model/vectors.ts'

export const WRITE = 'var(--blue)'
export const READ = 'var(--pink)'
export const REPAIR = 'var(--green)'

const LOOKS: Readonly<Record<string, Look>> = {
  Put: { color: WRITE },
  WriteReplica: { color: WRITE },
  PutReply: { color: WRITE, hollow: true },
  ReplicaStored: { color: WRITE, hollow: true },
  Get: { color: READ },
  ReadReplica: { color: READ },
  Find: { color: READ },
  GetReply: { color: READ, hollow: true },
  ReplicaValue: { color: READ, hollow: true },
  Found: { color: READ, hollow: true },
  Refusal: { color: 'var(--warn)' },
  HandOff: { color: REPAIR },
  Exchange: { color: REPAIR },
  Tree: { color: 'var(--line-strong)' },
}

/** Writes are blue, reads pink and repairs green. Replies are outlined. Gossip is hidden. */
export function lookOf({ type, facts, payload }: Flying): Look | null {
  const { isRepair }: Facts = facts ?? {}
  const look = LOOKS[type]
  if (look === undefined || (type === 'HandOff' && payload === null)) return null
  if (isRepair) return { color: REPAIR, text: `repair: ${payload}` }
  return { ...look, text: payload ?? undefined }
}

const REPLIES = new Set(['PutReply', 'ReplicaStored', 'ReadReplica', 'ReplicaValue', 'Tree'])

/** In Copies, a value travels with its version. Without replies, only requests, the clients' answers and copies travel. */
export function copyLookOf(flight: Flying, hasReplies: boolean, versioning: Versioning): Look | null {
  const look = hasReplies || !REPLIES.has(flight.type) ? lookOf(flight) : null
  const { versions }: Facts = flight.facts ?? {}
  return look && versions && versioning ? { ...look, text: versionedText(versions, versioning === 'stamps') } : look
}

/** Which versions a picture draws. */
export type Versioning = 'stamps' | 'vectors' | null

/** Hints, repairs and moving keys travel with their names. Comparisons of hashes are not drawn. */
export function errandLookOf(flight: Flying): Look | null {
  const look = flight.type === 'Tree' ? null : lookOf(flight)
  const { errand, keys = [] }: Facts = flight.facts ?? {}
  if (!look || !errand || !flight.payload) return look
  const names = keys.length > 2 ? `${keys[0]} and ${keys.length - 1} more` : keys.join(', ')
  return { color: 'var(--green)', text: `${nameIds(errand)}: ${keys.length > 1 ? names : flight.payload}` }
}
