import type { Micros, ProcessId } from '../../../kit/index.ts'
import type { Catalog, Change, Health, Row } from './registry/catalog.ts'
import type { Mode } from './config.ts'
import type { KeyNews } from './etcd/keys.ts'
import type { Filter } from './registry/select.ts'

/** Stands for the first `length` entries of the log. `term` is that of the last one. */
export type Snapshot = Readonly<{ length: number; term: number; catalog: Catalog }>

export interface LogEntry {
  readonly term: number
  readonly changes: readonly Change[]
  /** The request to answer when the entry is committed. */
  readonly request: Write | Query | null
}

export type Result = 'ok' | 'refused' | 'error' | 'timeout' | 'nobody' | 'disabled' | 'denied' | 'limited'

/** A follower passes these to its leader with its own name as `via`, and passes the answer back to `origin`. */
export type Write = Readonly<{
  type: 'Write'
  origin: ProcessId
  id: number
  changes: readonly Change[]
  via?: ProcessId
}>
/** With an index above 0, it blocks until foo's index is higher. */
export type Query = Readonly<{
  type: 'Query'
  origin: ProcessId
  id: number
  index: number
  mode: Mode
  filter: Filter
  via?: ProcessId
  /** From the answer that gave `index`. It stands in for a connection, which ends when its leader stops leading. */
  leadership?: number
}>
export type Request = Readonly<{ type: 'Request'; origin: ProcessId; id: number; address: string; service: string }>
export type KeepAlive = Readonly<{ type: 'KeepAlive'; origin: ProcessId; lease: string; via?: ProcessId }>
/** A helper passes the leader's probe on to `machine`, and the answer back to `origin`. */
export type Indirect = Readonly<{ type: 'IndirectProbe' | 'IndirectAlive'; origin: ProcessId; machine: ProcessId }>

/** The registry's responses. `origin` is set on the way to a follower that passes it on. */
export type Response = Readonly<
  | { type: 'Written' | 'Waiting'; id: number; origin?: ProcessId }
  | {
      type: 'Answer'
      id: number
      index: number
      rows: readonly Row[]
      keys: Catalog['keys']
      lastContact: Micros
      origin?: ProcessId
      leadership?: number
    }
  | { type: 'Renewed'; lease: string; ok: boolean; hasLeader: boolean; origin?: ProcessId }
>

export type Message = Readonly<
  | { type: 'RequestVote'; term: number; length: number; lastTerm: number }
  | { type: 'Vote'; term: number }
  | {
      type: 'Append'
      term: number
      after: number
      afterTerm: number
      entries: readonly LogEntry[]
      /** For a follower that needs entries which the leader has compacted. */
      snapshot: Snapshot | null
      commit: number
      sentAt: Micros
    }
  | { type: 'Appended'; term: number; ok: boolean; length: number; sentAt: Micros }
  | Write
  | Query
  | KeepAlive
  | Response
  | { type: 'Watch'; revision: number }
  | ({ type: 'Events' } & KeyNews)
  | { type: 'Probe' | 'Alive' | 'ReadMachine' | 'ServerUp' }
  | Indirect
  | { type: 'MachineRows'; rows: readonly Row[] }
  /** Without a row, it deregisters. `order` rises with each wish of the instances on one machine. */
  | { type: 'Register'; id: number; row: Row | null; order?: number }
  | { type: 'Check'; id: number; address: string }
  | { type: 'CheckReply'; id: number; address: string; status: Health }
  | { type: 'Heartbeat'; address: string; status: Health }
  | Request
  | { type: 'Reply'; origin: ProcessId; id: number; address: string; service: string; result: Result }
  | { type: 'Discover' | 'Enrol' | 'Full' | 'ReadPlan' }
  | { type: 'Offer' | 'Accept' | 'Ack'; address: string; registry: ProcessId }
  | { type: 'Members'; members: readonly ProcessId[] }
  | { type: 'Plan' | 'CleanUp'; plan: number }
  | { type: 'ApplyPlan'; plan: number; expected: number }
>

/** An estimate of the bytes on the wire. */
export function size(message: Message): number {
  if ('rows' in message) return 64 + 200 * message.rows.length
  if (message.type === 'Events') return 64 + 50 * message.events.length
  if (message.type !== 'Append') return 64
  return 64 + 200 * (message.entries.length + (message.snapshot?.catalog.rows.length ?? 0))
}
