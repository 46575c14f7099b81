// A run begins as if the system had been running for a while. That state is on the disks, and a wipe erases it.
import type { Env } from '../../../kit/index.ts'
import { since2, since5 } from '../legacy/versions.ts'
import type { Discovery } from '../types.ts'
import { withHistory } from './etcd/keys.ts'
import { type Catalog, EMPTY_CATALOG, LEADER_KEY, MIN_TTL, type Row, rowOf } from './registry/catalog.ts'
import { leaseRulesOf } from './registration.ts'
import type { Snapshot } from './messages.ts'
import { addressOf } from './rules.ts'

export type Founding = Pick<Env<Discovery>, 'self' | 'config' | 'labVersion' | 'founders'>

/** Whether the run begins with its first instances registered and passing. */
export const isWarm = (env: Founding): boolean =>
  !env.config.coldStart && (env.config.registration === 'agent' || since2.startsWarmWithLeases(env))

export const firstRows = (env: Founding): Row[] =>
  env.founders('instance').map((id) => rowOf(id, addressOf(id, 0), 'passing'))

function warmCatalog(env: Founding): Catalog {
  const rows = firstRows(env)
  const { registration } = env.config
  if (registration === 'agent') return { ...EMPTY_CATALOG, rows }
  const [first] = rows
  const ttl = leaseRulesOf(env.config).ttl(env.config)
  const catalog: Catalog = {
    ...EMPTY_CATALOG,
    rows: rows.map((row) => ({ ...row, lease: row.address })),
    leases: Object.fromEntries(rows.map(({ address }) => [address, Math.max(MIN_TTL, ttl)])),
    keys: first && registration === 'lease' ? { [LEADER_KEY]: { value: first.id, lease: first.address } } : {},
  }
  return since5.givesFirstKeyRevision(env) ? withHistory(EMPTY_CATALOG, catalog) : catalog
}

export const NO_SNAPSHOT: Snapshot = { length: 0, term: 0, catalog: EMPTY_CATALOG }

/** The filled catalogue counts as the log's first entry, so that a leader sends it to a server that has lost it. */
export const firstSnapshot = (env: Founding): Snapshot =>
  isWarm(env) ? { length: since2.startsFromDisk(env) ? 1 : 0, term: 0, catalog: warmCatalog(env) } : NO_SNAPSHOT
