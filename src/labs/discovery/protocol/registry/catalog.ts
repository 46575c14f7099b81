import { type Micros, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import { type KeyStore, withHistory } from '../etcd/keys.ts'
import { generationAt, numberOf, versionAt, without } from '../rules.ts'

export type Health = 'passing' | 'warning' | 'critical'

export interface Row {
  readonly id: ProcessId
  readonly service: string
  readonly machine: ProcessId
  readonly address: string
  readonly tags: readonly string[]
  readonly status: Health
  readonly lease?: string
}

/** The registry's state machine. It is never changed in place. */
export interface Catalog extends KeyStore {
  readonly index: number
  /** The index of the last change to an instance of foo, removals included. */
  readonly fooIndex: number
  readonly rows: readonly Row[]
  /** The TTL of each lease. */
  readonly leases: Readonly<Record<string, Micros>>
  readonly lostMachines: readonly ProcessId[]
  /** The newest sync of each agent, so that a delayed one is ignored. */
  readonly syncs: Readonly<Record<ProcessId, number>>
  readonly snapshot: Catalog | null
  readonly restores: number
}

export type Change =
  /** Anti-entropy: makes the machine's rows equal to the agent's. */
  | { readonly type: 'sync'; readonly machine: ProcessId; readonly seq: number; readonly row: Row | null }
  | { readonly type: 'register'; readonly row: Row }
  | { readonly type: 'deregister'; readonly id: ProcessId }
  | { readonly type: 'machine'; readonly machine: ProcessId; readonly alive: boolean }
  | { readonly type: 'grant'; readonly lease: string; readonly ttl: Micros }
  | { readonly type: 'revoke'; readonly lease: string }
  | {
      readonly type: 'put'
      readonly key: string
      readonly value: string
      readonly lease?: string
      readonly ifAbsent?: true
    }
  | { readonly type: 'save' | 'restore' }

export const MIN_TTL = seconds(2)
export const LEADER_KEY = 'foo/leader'

export const EMPTY_CATALOG: Catalog = {
  index: 1,
  fooIndex: 1,
  rows: [],
  keys: {},
  revision: 1,
  compacted: 1,
  history: [],
  leases: {},
  lostMachines: [],
  syncs: {},
  snapshot: null,
  restores: 0,
}

export const rowOf = (id: ProcessId, address: string, status: Health, service = 'foo'): Row => ({
  id,
  service,
  machine: `m${numberOf(id)}`,
  address,
  tags: [versionAt(address)],
  status,
})

/** The instances of foo. Those on a lost machine are critical, whatever their last check said. */
export const fooRows = ({ rows, lostMachines }: Catalog): Row[] =>
  rows
    .filter(({ service }) => service === 'foo')
    .map((row): Row => (lostMachines.includes(row.machine) ? { ...row, status: 'critical' } : row))

export function apply(before: Catalog, change: Change, run: { labVersion: number }): Catalog {
  if (change.type === 'save') return { ...before, snapshot: { ...before, snapshot: null } }
  if (change.type === 'restore') {
    const { snapshot, syncs, restores } = before
    // With no history left, every watcher of keys reads them afresh.
    const history = { revision: before.revision + 1, compacted: before.revision + 1, history: [] }
    if (snapshot === null) return before
    // foo's index falls, but the log's goes on rising, so the next change exceeds every index that a watcher holds.
    const index = since2.restoreKeepsIndex(run) ? before.index + 1 : snapshot.index
    return { ...snapshot, ...history, index, snapshot, syncs, restores: restores + 1 }
  }
  const after = withHistory(before, { ...before, ...changedBy(before, change), index: before.index + 1 })
  const isSame = JSON.stringify(fooRows(before)) === JSON.stringify(fooRows(after))
  return isSame ? after : { ...after, fooIndex: after.index }
}

function withRow(rows: readonly Row[], row: Row): Row[] {
  return [...rows.filter(({ id }) => id !== row.id), row].toSorted((a, b) => numberOf(a.id) - numberOf(b.id))
}

/** A delayed registration must not replace the row of the instance's successor. */
const isOutdated = (row: Row, rows: readonly Row[]): boolean =>
  rows.some(({ id, address }) => id === row.id && generationAt(address) > generationAt(row.address))

function changedBy({ rows, keys, leases, lostMachines, syncs }: Catalog, change: Change): Partial<Catalog> {
  switch (change.type) {
    case 'sync': {
      if (change.seq <= (syncs[change.machine] ?? 0)) return {}
      const others = rows.filter(({ machine }) => machine !== change.machine)
      return {
        rows: change.row === null ? others : withRow(others, change.row),
        syncs: { ...syncs, [change.machine]: change.seq },
      }
    }
    case 'register':
      return isOutdated(change.row, rows) ? {} : { rows: withRow(rows, change.row) }
    case 'deregister':
      return { rows: rows.filter(({ id }) => id !== change.id) }
    case 'machine':
      return {
        lostMachines: [
          ...lostMachines.filter((id) => id !== change.machine),
          ...(change.alive ? [] : [change.machine]),
        ],
      }
    case 'grant':
      return { leases: { ...leases, [change.lease]: Math.max(MIN_TTL, change.ttl) } }
    case 'revoke':
      return {
        leases: without(leases, change.lease),
        rows: rows.filter(({ lease }) => lease !== change.lease),
        keys: Object.fromEntries(Object.entries(keys).filter(([, { lease }]) => lease !== change.lease)),
      }
    case 'put': {
      const { key, value, lease = null, ifAbsent } = change
      const isRefused =
        (lease !== null && leases[lease] === undefined) || (ifAbsent === true && keys[key] !== undefined)
      return isRefused ? {} : { keys: { ...keys, [key]: { value, lease } } }
    }
    default:
      return {}
  }
}
