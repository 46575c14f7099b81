import type { ProcessId } from '../../../../kit/index.ts'
import { clusterIdOf } from '../recovery/cluster.ts'
import type { ServerState } from '../state.ts'
import type { PlacedConfig } from './placed-configs.ts'

/**
 * Tells a newcomer from the removed member whose name it has, like etcd's member id. It names the entry that removed
 * that member, or has the index 0 if forcing the cluster did. The first member of a name has no identity. Immutable.
 */
export interface Identity {
  readonly cluster: number
  readonly index: number
  readonly term: number
}

export const isSameIdentity = (a: Identity | null, b: Identity | null): boolean =>
  a?.cluster === b?.cluster && a?.index === b?.index && a?.term === b?.term

/**
 * Whether a configuration, by default the one in effect, means this server by its name. A configuration from before the
 * removal means the old member, whose votes and entries the newcomer does not have.
 */
export function knows(self: ServerState, id: ProcessId, identity: Identity | null, placed?: PlacedConfig): boolean {
  if (identity === null) return true
  if (identity.cluster !== clusterIdOf(self)) return identity.cluster < clusterIdOf(self)
  const { removals } = placed ?? self.configs.find(({ config }) => config === self.config) ?? {}
  return (removals?.[id]?.index ?? 0) >= identity.index
}
