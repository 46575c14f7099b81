import type { ProcessId } from '../../../../kit/index.ts'
import type { PlacedConfig } from '../membership/placed-configs.ts'
import { decodeStore, encodeStore, type Store } from '../store.ts'

/** The state after entry `index`, encoded as text for the disk and for InstallSnapshot (§7). */
export interface Snapshot {
  readonly index: number
  readonly term: number
  /** Store, sessions and configuration. */
  readonly data: string
}

/** The part of a snapshot that has been received so far. Immutable. */
export interface PartialSnapshot extends Snapshot {
  readonly from: ProcessId
}

type Members = Omit<PlacedConfig, 'index'>

export const encode = (store: Store, { config, removals }: Members): string =>
  JSON.stringify({ config, removals, store: encodeStore(store) })

export function decode(data: string): Members & { store: Store } {
  const { store, config, removals } = JSON.parse(data) as Members & { store: string }
  return { store: decodeStore(store), config, removals }
}
