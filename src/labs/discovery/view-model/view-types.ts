import type { Micros } from '../../../base/units.ts'
import type { ProcessId, Status } from '../../../kernel/types.ts'
import type { Health } from '../protocol/catalog.ts'
import type { DiscoveryConfig, Lookup } from '../protocol/config.ts'
import type { Result } from '../protocol/messages.ts'

export interface DiscoveryView {
  lookup: Lookup
  demo: DiscoveryConfig['demo']
  dnsTtl: Micros
  servers: readonly { id: ProcessId; status: Status; leads: boolean }[]
  /** What the callers copy from: the catalogue, or the addresses in the code. */
  source: readonly { address: string; status: Health; stale: boolean }[]
  index: number
  keys: readonly { key: string; value: string }[]
  callers: readonly ListView[]
  balancers: readonly ListView[]
  instances: readonly InstanceView[]
  hosts: readonly { id: ProcessId; status: Status; stage: string }[]
}

export interface ListView {
  id: ProcessId
  status: Status
  list: readonly { address: string; results: readonly Result[]; stale: boolean; ejected: boolean }[]
  /** Whole seconds until the next lookup, and the share of the period that this is. Null without a period. */
  refresh: { seconds: number; share: number } | null
  silent: boolean
  lookups: number
  failed: number
  succeeded: number
}

export interface InstanceView {
  id: ProcessId
  status: Status
  address: string
  running: boolean
  /** In a few words: `running`, `died 9 s ago`. */
  says: string
  /** Null if the instance registers without one. */
  agent: { id: ProcessId; status: Status; check: Health | null } | null
}
