import { SqlError } from '../sql/errors.ts'
import { evaluate } from '../sql/evaluate.ts'
import type { Index, Table } from '../sql/plans.ts'
import { isSame, type Values, valueText } from '../sql/values.ts'
import { MAX_ROWS } from '../statements/rows.ts'
import { scopeWith, tupleAt, tuplesOf } from './heap.ts'
import { lockOf } from './locks.ts'
import { keyFor } from './row-keys.ts'
import { assignXid } from './row-locks.ts'
import { waitFor } from './signals.ts'
import { checkIndexWrite, checkWrite } from './ssi.ts'
import { keepRead, lockNewVersion } from './two-phase-locking.ts'
import type { Context, Stamp, Tuple } from './types.ts'

/** Deleted rows count, because the dependency graph needs them. */
const MAX_SQL_ROWS = 200

/** NOT NULL and CHECK. A check that gives NULL passes. */
export function checkConstraints({ name, columns, checks }: Table, values: Values): void {
  const missing = columns.find(({ notNull }, i) => notNull && values[i] === null)
  if (missing !== undefined)
    throw new SqlError(
      '23502',
      `null value in column "${missing.name}" of relation "${name}" violates not-null constraint`,
    )
  const broken = checks.find(({ condition }) => evaluate(condition, scopeWith(0, values)) === false)
  if (broken !== undefined)
    throw new SqlError('23514', `new row for relation "${name}" violates check constraint "${broken.name}"`)
}

/** The columns of the unique indexes. A change to one needs the strongest row lock. */
export const keyColumns = ({ indexes }: Table): number[] =>
  indexes.flatMap(({ isUnique, where, columns }) => (isUnique && where === null ? columns : []))

export const differ = (columns: readonly number[], a: Values, b: Values): boolean =>
  columns.some((i) => (a[i] === null) !== (b[i] === null) || valueText(a[i] ?? null) !== valueText(b[i] ?? null))

const isIn = ({ where }: Index, values: Values): boolean =>
  where === null || evaluate(where, scopeWith(0, values)) === true

function stamp(context: Context): Stamp {
  const { store, transaction } = context
  assignXid(context)
  transaction.wrote = true
  return { by: transaction.id, command: transaction.command, write: ++store.counter, commit: null }
}

function recordWrite({ execution }: Context, row: string, { by, write }: Stamp, tuple: Tuple | null): void {
  const value = tuple && { table: tuple.table, values: tuple.values }
  execution.events = [...execution.events, { type: 'wrote', by, row, write, value }]
}

function queueChecks({ store, execution }: Context, old: Tuple | undefined, fresh: Tuple | undefined): void {
  if (store.catalog.foreignKeys.length > 0)
    execution.changes = [...execution.changes, { old: old?.id ?? null, fresh: fresh?.id ?? null }]
}

/** Deletes a tuple that the transaction has locked. */
export function deleteTuple(context: Context, old: Tuple): void {
  checkWrite(context, old, null)
  const xmax = stamp(context)
  Object.assign(old, { xmax, keysChanged: true })
  recordWrite(context, old.key, xmax, null)
  queueChecks(context, old, undefined)
}

/** Stores a new row, or a new version of a locked one. `finishIndexes` must follow. */
export function storeTuple(
  context: Context,
  table: Table,
  values: Values,
  old: Tuple | null,
  arbiters: readonly number[] = [],
) {
  const { store, rules, execution } = context
  const key = keyFor(store, table, values, old)
  const others = tuplesOf(store, table.name)
  const place = others.find((one) => one.key === key)?.place
  const most = store.catalog.isDefault ? MAX_ROWS : MAX_SQL_ROWS
  if (place === undefined && new Set(others.map((one) => one.key)).size >= most)
    throw new SqlError('54000', `the table is limited to ${most} rows`)
  if (rules.method === 'locks') lockNewVersion(context, key, { table: table.name, values }, old)
  checkWrite(context, old, { table: table.name, key, values })
  const xmin = stamp(context)
  const id = xmin.write
  const keepsEntries =
    old !== null &&
    table.indexes.every(
      (one) => !differ(one.columns, old.values, values) && isIn(one, old.values) === isIn(one, values),
    )
  store.tuples.push({
    id,
    table: table.name,
    key,
    place: place ?? id,
    row: old?.row ?? id,
    root: keepsEntries ? old.root : id,
    values,
    xmin,
    xmax: null,
    next: null,
    keysChanged: false,
    indexed: keepsEntries ? table.indexes.length : 0,
  })
  execution.unindexed = { tuple: id, arbiters }
  if (old === null) return
  Object.assign(old, { xmax: xmin, next: id, keysChanged: lockOf(store, xmin.by, old.row)?.mode === 'update' })
  // A new primary key is another row to the dependency graph.
  if (old.key !== key) recordWrite(context, old.key, xmin, null)
}

/**
 * Adds the stored tuple to each index, and waits where an equal key is uncommitted. Returns it; or null if it met a row in
 * an arbiter of ON CONFLICT, and was taken back.
 */
export function finishIndexes(context: Context, table: Table): Tuple | null {
  const { store, execution } = context
  const { tuple: id = 0, arbiters = [] } = execution.unindexed ?? {}
  const tuple = tupleAt(store, id)
  for (; tuple.indexed < table.indexes.length; tuple.indexed++) {
    const index = table.indexes[tuple.indexed] as Index
    if (!isIn(index, tuple.values)) continue
    if (arbiters.includes(tuple.indexed) && equalKeys(context, table, tuple.indexed, tuple.values).length > 0) {
      store.tuples = store.tuples.filter((one) => one !== tuple)
      execution.unindexed = null
      return null
    }
    const duplicate = findDuplicate(context, table, tuple.indexed, tuple.values)
    // A serialization failure takes precedence, so that a retry can see the row.
    checkIndexWrite(context, table.name, tuple.indexed)
    if (duplicate !== null)
      throw new SqlError('23505', `duplicate key value violates unique constraint "${index.name}"`)
  }
  execution.unindexed = null
  // A wait may have put other writes to the key before this one.
  tuple.xmin = { ...tuple.xmin, write: ++store.counter }
  recordWrite(context, tuple.key, tuple.xmin, tuple)
  queueChecks(
    context,
    store.tuples.find(({ next }) => next === id),
    tuple,
  )
  return tuple
}

/** The tuples in a unique index with the same key that exist, or may exist once running transactions have ended. */
function equalKeys({ store, transaction }: Context, table: Table, position: number, values: Values): Tuple[] {
  const index = table.indexes[position] as Index
  if (!index.isUnique || !isIn(index, values) || index.columns.some((i) => values[i] === null)) return []
  return tuplesOf(store, table.name).filter(
    (one) =>
      one.indexed > position &&
      (one.xmax === null || (one.xmax.commit === null && one.xmax.by !== transaction.id)) &&
      index.columns.every((i) => isSame(one.values[i] ?? null, values[i] ?? null)) &&
      isIn(index, one.values),
  )
}

/** The row with the same key in a unique index, whatever the snapshot. Waits while another transaction decides that. */
export function findDuplicate(context: Context, table: Table, position: number, values: Values): Tuple | null {
  const [tuple = null] = equalKeys(context, table, position, values)
  if (tuple === null) return null
  const open = [tuple.xmin, tuple.xmax].find((one) => one?.commit === null && one.by !== context.transaction.id)
  if (open) throw waitFor(open.by, tuple.key, 'unique')
  if (context.rules.method === 'locks') keepRead(context, tuple.key)
  return tuple
}
