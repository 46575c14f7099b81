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
