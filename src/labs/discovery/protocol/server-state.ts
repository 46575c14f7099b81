import { type Micros, ms } from '../../../base/units.ts'
import type { Env, ProcessId } from '../../../kernel/types.ts'
import type { Discovery } from '../types.ts'
import type { Catalog } from './catalog.ts'
import type { LogEntry, Query } from './messages.ts'

/** Fields are replaced, never changed in place. Times are on the server's own clock. */
export interface ServerState {
  kind: 'server'
  role: 'follower' | 'candidate' | 'leader'
  term: number
  votedFor: ProcessId | null
  votes: readonly ProcessId[]
  leader: ProcessId | null
  /** When it last heard from its leader, or became the leader. */
  contactAt: Micros
  log: readonly LogEntry[]
  commit: number
  /** Whether it leads and has committed an entry of its own term. */
  ready: boolean
  peers: Readonly<Record<ProcessId, { next: number; match: number; heardAt: Micros }>>
  catalog: Catalog
  /** The blocking query of each watcher. */
  waits: Readonly<Record<ProcessId, { query: Query; until: Micros }>>
  /** When each lease expires, and when each silent machine counts as lost. */
  leaseEnds: Readonly<Record<string, Micros>>
  machineEnds: Readonly<Record<ProcessId, Micros>>
  /** Renewals since the last round of eviction. */
  renewals: number
  ticks: number
}

export const TICK = ms(500)
export const LEADER_LEASE = ms(2500)

export const isMajority = (count: number, env: Env<Discovery>): boolean => count * 2 > env.founders('server').length

/** Whether a majority has followed this leader recently, so that no other can have been elected. */
export function holdsLease(self: ServerState, env: Env<Discovery>): boolean {
  const recent = Object.values(self.peers).filter(({ heardAt }) => env.elapsed() - heardAt < LEADER_LEASE)
  return self.role === 'leader' && isMajority(recent.length + 1, env)
}
