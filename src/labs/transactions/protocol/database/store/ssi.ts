import { matches } from './heap.ts'
import { Conflict } from './signals.ts'
import type { Context, ReadLock, Store, Transaction, TransactionId, Tuple } from './types.ts'

/*
 * Serializable snapshot isolation (Cahill, Röhm & Fekete 2008; PostgreSQL's README-SSI and predicate.c). A conflict
 * `from → to` means that `from` read what `to` changed while both ran, so `from` must come first. Every cycle has a dangerous
 * structure: two conflicts in a row, `in → pivot → out`, where `out` commits first.
 */

/** With more tuple locks than this, PostgreSQL locks their page (max_pred_locks_per_page). A table here is one page. */
const TUPLE_LOCKS_PER_PAGE = 2

const isTracked = ({ rules, transaction }: Context): boolean =>
  rules.method === 'versions' && transaction.level === 'serializable' && rules.snapshotForSerializable !== true

/** The transaction's snapshot decides who ran at the same time, also while a foreign key is checked with a newer one. */
const firstSnapshot = ({ transaction, execution }: Context): number => transaction.snapshot ?? execution.snapshot

const failure = (by: TransactionId): Conflict =>
  new Conflict('dangerous', by, 'could not serialize access due to read/write dependencies among transactions')

export function lockForReading(context: Context, lock: ReadLock): void {
  if (!isTracked(context)) return
  const { transaction } = context
  const text = JSON.stringify(lock)
  if (transaction.readLocks.some((one) => one.type === lock.type && JSON.stringify(one) === text)) return
  const locks = [...transaction.readLocks, lock]
  const others = locks.filter(({ type, table }) => type !== 'tuple' || table !== lock.table)
  const isPromoted = locks.length - others.length > TUPLE_LOCKS_PER_PAGE
  transaction.readLocks = isPromoted ? [...others, { type: 'page', table: lock.table }] : locks
}

/** Called for each tuple that a scan looks at. Records a conflict to the writer whose change the scan cannot see. */
export function checkRead(context: Context, tuple: Tuple, isVisible: boolean): void {
  if (!isTracked(context)) return
  const { store, transaction: reader } = context
  const snapshot = firstSnapshot(context)
  if (reader.doomedBy !== null) throw failure(reader.doomedBy)
  const stamp = isVisible ? tuple.xmax : tuple.xmin
  if (stamp === null || (stamp.commit ?? Infinity) <= snapshot) return
  const writer = store.transactions.find(({ id }) => id === stamp.by)
  if (writer === undefined || writer === reader || writer.level !== 'serializable' || writer.doomedBy !== null) return
  // A read-only transaction can be ordered before a committed writer, unless it sees what that writer had to precede.
  const seesOut = writer.earliestOut !== null && writer.earliestOut.commit <= snapshot
  if (!reader.readOnly || writer.commit === null || seesOut) addConflict(context, reader, writer)
}

/** Called before a row is inserted, updated or deleted. Records conflicts from those who have read it. */
export function checkWrite(context: Context, old: Tuple | null, fresh: Pick<Tuple, 'table' | 'key' | 'values'> | null) {
  const versions = [old, fresh].filter((one) => one !== null)
  const table = versions[0]?.table
  const isOnOld = (lock: ReadLock): boolean => lock.type === 'tuple' && lock.tuple === old?.id
  conflictsIn(context, isOnOld)
  conflictsIn(context, (lock) => lock.type === 'page' && lock.table === old?.table)
  conflictsIn(context, (lock) =>
    lock.type === 'condition'
      ? versions.some((one) => matches(lock.where, one.key, one))
      : lock.type === 'table' && lock.table === table,
  )
  // The write lock protects the row from here on.
  context.transaction.readLocks = context.transaction.readLocks.filter((lock) => !isOnOld(lock))
}

/** Called before an entry is added to an index. A scan locks the whole leaf page, and a small index has only one. */
export function checkIndexWrite(context: Context, table: string, index: number): void {
  conflictsIn(context, (lock) => lock.type === 'index' && lock.table === table && lock.index === index)
}

function conflictsIn(context: Context, covers: (lock: ReadLock) => boolean): void {
  if (!isTracked(context)) return
  const { store, transaction: writer } = context
  if (writer.doomedBy !== null) throw failure(writer.doomedBy)
  for (const reader of store.transactions) {
    const overlaps = (reader.commit ?? Infinity) > firstSnapshot(context)
    if (reader !== writer && overlaps && reader.doomedBy === null && reader.readLocks.some(covers))
      addConflict(context, reader, writer)
  }
}

function addConflict({ store, transaction }: Context, reader: Transaction, writer: Transaction): void {
  if (store.conflicts.some(({ from, to }) => from === reader.id && to === writer.id)) return
  const out = outOfStructure(store, reader, writer)
  if (out !== null) {
    // The writer fails, unless it has committed. Another session fails when it next reads, writes or commits.
    if (writer === transaction || writer.commit !== null) throw failure(out)
    writer.doomedBy = out
  }
  store.conflicts = [...store.conflicts, { from: reader.id, to: writer.id }]
}

/** If the conflict `reader → writer` completes a dangerous structure: the transaction in it that committed first. */
function outOfStructure(store: Store, reader: Transaction, writer: Transaction): TransactionId | null {
  if (writer.earliestOut !== null) return writer.earliestOut.by
  const out = writersAfter(store, writer).find((one) => commitsFirst(one, reader) && commitsFirst(one, writer))
  if (out !== undefined) return out.id
  const isPivot = readersBefore(store, reader).some((one) => one.doomedBy === null && commitsFirst(writer, one))
  return isPivot && !reader.readOnly ? writer.id : null
}

/** A read-only transaction is in danger only if its snapshot includes the commit of `out`. */
const commitsFirst = (out: Transaction, other: Transaction): boolean =>
  out.commit !== null &&
  out.commit <= (other.commit ?? Infinity) &&
  (!other.readOnly || out.commit <= (other.snapshot ?? 0))

const writersAfter = ({ conflicts, transactions }: Store, { id }: Transaction): Transaction[] =>
  conflicts.flatMap(({ from, to }) => (from === id ? transactions.filter((one) => one.id === to) : []))

const readersBefore = ({ conflicts, transactions }: Store, { id }: Transaction): Transaction[] =>
  conflicts.flatMap(({ from, to }) => (to === id ? transactions.filter((one) => one.id === from) : []))

/** Called before a commit. The transaction is about to commit first, which dooms the pivots that lead to it. */
export function checkCommit(context: Context): void {
  const { store, transaction } = context
  if (transaction.doomedBy !== null) throw failure(transaction.doomedBy)
  const isAlive = (one: Transaction): boolean => one.commit === null && one.doomedBy === null
  for (const pivot of readersBefore(store, transaction))
    if (
      isAlive(pivot) &&
      readersBefore(store, pivot).some((one) => one === transaction || (isAlive(one) && !one.readOnly))
    )
      pivot.doomedBy = transaction.id
  transaction.readOnly = !transaction.wrote
  if (transaction.readOnly) return
  for (const { id, commit } of writersAfter(store, transaction))
    if (commit !== null && commit < (transaction.earliestOut?.commit ?? Infinity))
      transaction.earliestOut = { by: id, commit }
}

/** Drops the committed transactions that no running one overlaps. */
export function forgetCommitted(store: Store, oldest: number): void {
  const overlapping = new Set(
    store.transactions.filter(({ commit }) => (commit ?? Infinity) > oldest).map(({ id }) => id),
  )
  store.transactions = store.transactions.filter(({ id }) => overlapping.has(id))
  store.conflicts = store.conflicts.filter(({ from, to }) => overlapping.has(from) && overlapping.has(to))
}
