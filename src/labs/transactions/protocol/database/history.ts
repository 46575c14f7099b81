import type { Edge } from '../../../../kit/index.ts'
import { committedTuples, matches } from './store/heap.ts'
import type { Condition, RowVersion, Seen, Store, TransactionEvent, TransactionId } from './store/types.ts'
import { meets } from './statements/expression.ts'
import type { Level } from './statements/statement.ts'

/** The reads and writes from which dependencies are derived. Immutable. */
export interface History {
  /** The number of events so far. */
  readonly events: number
  /** A transaction moves to the end of the list when it ends, so that a long one is not forgotten first. */
  readonly transactions: readonly Traced[]
  /** Two of them ran at the same time. Without that there can be no anomaly. */
  readonly overlap: boolean
  /** By row, in the order of writing; the last one may be uncommitted. */
  readonly versions: ReadonlyMap<string, readonly Written[]>
}

export interface Traced {
  readonly id: TransactionId
  readonly level: Level
  readonly state: 'running' | 'committed' | 'aborted'
  readonly reads: readonly Searched[]
}

interface Searched {
  readonly where: Condition | string
  readonly saw: readonly Seen[]
  /** It was the n-th event. */
  readonly n: number
}

interface Written {
  readonly by: TransactionId
  readonly write: number
  readonly value: RowVersion | number | null
  readonly n: number
}

/** A committed row with which a history starts. */
export interface InitialRow {
  readonly id: string
  readonly versions: readonly Omit<Written, 'n'>[]
}

export const initialRows = (store: Store): InitialRow[] =>
  committedTuples(store).map(({ key, table, values, xmin: { by, write } }) => ({
    id: key,
    versions: [{ by, write, value: { table, values } }],
  }))

/** With the number of the event that made it. */
export interface Dependency extends Edge {
  readonly from: TransactionId
  readonly to: TransactionId
  readonly since: number
}

/** An empty history that starts from these rows. */
export function emptyHistory(rows: readonly InitialRow[]): History {
  const versions = rows.map(({ id, versions: all }) => [id, all.map((one) => writtenOf(one, 0))] as const)
  return { events: 0, overlap: false, transactions: [], versions: new Map(versions) }
}

const writtenOf = ({ by, write, value }: Omit<Written, 'n'>, n: number): Written => ({ by, write, value, n })

/** Adds these events, and keeps only the last `ended` ended transactions. */
export function remember(history: History, events: readonly TransactionEvent[], ended: number): History {
  const next = events.reduce(follow, history)
  return events.some(({ type }) => type === 'committed' || type === 'aborted') ? forget(next, ended) : next
}

function follow(history: History, event: TransactionEvent): History {
  const n = history.events + 1
  const { transactions, versions } = changed(history, event, n)
  const overlap =
    history.overlap ||
    (event.type === 'began' && history.transactions.some(({ id, state }) => state === 'running' && id !== event.by))
  return { events: n, overlap, transactions, versions }
}

function changed(
  { transactions, versions }: History,
  event: TransactionEvent,
  n: number,
): Pick<History, 'transactions' | 'versions'> {
  const change = (to: (one: Traced) => Traced): History['transactions'] =>
    transactions.map((one) => (one.id === event.by ? to(one) : one))
  const ended = (state: Traced['state']): History['transactions'] => {
    const own = transactions.find(({ id }) => id === event.by)
    return own === undefined ? transactions : [...transactions.filter((one) => one !== own), { ...own, state }]
  }
  switch (event.type) {
    case 'began': {
      // SET TRANSACTION begins it again, at another level.
      if (transactions.some(({ id }) => id === event.by))
        return { transactions: change((one) => ({ ...one, level: event.level })), versions }
      const fresh: Traced = { id: event.by, level: event.level, state: 'running', reads: [] }
      return { transactions: [...transactions, fresh], versions }
    }
    case 'read':
      return {
        transactions: change((one) => ({ ...one, reads: [...one.reads, { where: event.where, saw: event.saw, n }] })),
        versions,
      }
    case 'wrote': {
      // Only a transaction's last write to a row is a version.
      const others = (versions.get(event.row) ?? []).filter(({ by }) => by !== event.by)
      return { transactions, versions: new Map(versions).set(event.row, [...others, writtenOf(event, n)]) }
    }
    case 'committed':
      return { transactions: ended('committed'), versions }
    case 'aborted': {
      const left = [...versions].map(([row, all]) => [row, all.filter(({ by }) => by !== event.by)] as const)
      return { transactions: ended('aborted'), versions: new Map(left) }
    }
  }
}

/** Drops all ended transactions but the last `ended`. */
export function forget(history: History, ended: number): History {
  let surplus = -ended
  for (const { state } of history.transactions) if (state !== 'running') surplus++
  if (surplus <= 0) return history
  const transactions = history.transactions.filter(({ state }) => state === 'running' || surplus-- <= 0)
  const versions = new Map<string, readonly Written[]>()
  // Each row keeps its newest forgotten version, as the predecessor of those that remain.
  for (const [row, all] of history.versions) {
    const first = all.findIndex(({ by }) => transactions.some(({ id }) => id === by))
    versions.set(row, all.slice(first === -1 ? -1 : Math.max(0, first - 1)))
  }
  return { events: history.events, overlap: history.overlap && transactions.length > 0, transactions, versions }
}

/** The dependencies among committed transactions (Adya, Liskov & O’Neil 2000). `withRunning` counts running ones as committed. */
export function dependencies(history: History, withRunning = false): Dependency[] {
  const counted = history.transactions.filter(
    ({ state }) => state === 'committed' || (withRunning && state === 'running'),
  )
  if (counted.length < 2) return []
  const counts = (by: TransactionId): boolean => counted.some(({ id }) => id === by)
  const edges: Dependency[] = []
  const add = (edge: Dependency): void => {
    const { from, to, kind, key } = edge
    if (from === to || !counts(from) || !counts(to)) return
    // One edge per kind and row; a read of the row itself wins over a search that would have found it.
    const same = edges.findIndex((one) => one.from === from && one.to === to && one.kind === kind && one.key === key)
    if (same === -1) edges.push(edge)
    else if (edges[same]?.condition !== false) edges[same] = edge
  }
  for (const [key, written] of history.versions) {
    if (!written.some(({ by }) => counts(by))) continue
    const all = written.filter(({ by }) => counts(by) || !isKnown(history, by))
    for (const [i, { by, n }] of all.slice(1).entries()) {
      const before = all[i] as Written
      // A key that is inserted again is a new row: it overwrites nothing, but the deletion would have found it.
      const kind = before.value === null ? ({ kind: 'rw', condition: true } as const) : ({ kind: 'ww' } as const)
      add({ from: before.by, to: by, ...kind, key, since: n })
    }
    for (const { id, reads } of counted) for (const read of reads) edgesOfRead(id, read, key, all).forEach(add)
  }
  return edges
}

/** No transaction is running. */
export const isIdle = (history: History): boolean => history.transactions.every(({ state }) => state !== 'running')

const isKnown = (history: History, by: TransactionId): boolean => history.transactions.some(({ id }) => id === by)

/** Whether a search finds this version of a row. */
export function finds(where: Searched['where'], key: string, value: Written['value']): boolean {
  if (typeof where === 'string') return typeof value === 'number' && meets(where, { id: key, value })
  return typeof value === 'object' && value !== null && matches(where, key, value)
}

/** Between a search and the writers of a row, whether the search matched it or not. */
function edgesOfRead(
  reader: TransactionId,
  { where, saw, n }: Searched,
  key: string,
  versions: readonly Written[],
): Dependency[] {
  const isFound = ({ value }: Written): boolean => finds(where, key, value)
  const seen = saw.find(({ row }) => row === key)
  const place = seen === undefined ? -1 : versions.findLastIndex(({ write }) => write <= seen.write)
  const now = versions[place]
  const found = now !== undefined && isFound(now)
  // The version that matched, or the change that made the row stop matching.
  const source = found
    ? now
    : versions.slice(0, place + 1).findLast((_, i, all) => i > 0 && isFound(all[i - 1] as Written))
  // An insert ignores the snapshot, so a reader can see its own new row without seeing the deletion of the old one.
  const seesOwnInsert =
    seen?.by === reader && versions[versions.findIndex(({ by }) => by === reader) - 1]?.value === null
  const later = versions.slice(place + 1)
  const onlyExistence = typeof where !== 'string' && where.onlyExistence === true
  const change = found ? later.find(({ value }) => !onlyExistence || value === null) : later.find(isFound)
  return [
    ...(source === undefined || seesOwnInsert
      ? []
      : [{ from: source.by, to: reader, kind: 'wr', key, since: n } as const]),
    ...(change === undefined
      ? []
      : [{ from: reader, to: change.by, kind: 'rw', key, condition: !found, since: Math.max(n, change.n) } as const]),
  ]
}

/** A read of an aborted write (G1a) or of an intermediate write (G1b). */
export function dirtyRead(
  history: History,
  reader: Traced,
): { name: 'G1a' | 'G1b'; by: TransactionId; row: string } | null {
  for (const { saw } of reader.reads)
    for (const { row, by, write } of saw) {
      const writer = by === reader.id ? undefined : history.transactions.find(({ id }) => id === by)
      if (writer?.state === 'aborted') return { name: 'G1a', by, row }
      const isReplaced =
        history.versions.get(row)?.some((version) => version.by === by && version.write > write) === true
      if (writer !== undefined && isReplaced) return { name: 'G1b', by, row }
    }
  return null
}

/** The first dirty read of a transaction that has not aborted itself. */
export function anyDirtyRead(history: History): { name: string; letter: string; says: string } | null {
  for (const reader of history.transactions) {
    const dirty = reader.state === 'aborted' ? null : dirtyRead(history, reader)
    if (dirty === null) continue
    const says = `${reader.id} read a value of ${dirty.row} that ${dirty.by} never committed`
    return { name: 'dirty read', letter: dirty.name, says }
  }
  return null
}
