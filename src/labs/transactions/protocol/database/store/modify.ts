import { SqlError } from '../sql/errors.ts'
import { evaluate, type Scope } from '../sql/evaluate.ts'
import type { Assignments, ChangePlan, Column, InsertPlan, Table } from '../sql/plans.ts'
import type { RowLockMode } from '../sql/syntax.ts'
import { convert, type Value, type Values } from '../sql/values.ts'
import { isVisible, snapshotOf, tupleAt } from './heap.ts'
import { assignXid, keepsSnapshot, lockTuple } from './row-locks.ts'
import { at, conditionOf, currentTuple, lockCurrent, recordRead, type Scanning } from './scan.ts'
import { cursorAt, outputsOf, select } from './select.ts'
import { concurrentChange } from './signals.ts'
import { lockKey } from './two-phase-locking.ts'
import type { Context, Stamp, Tuple } from './types.ts'
import { checkConstraints, deleteTuple, differ, findDuplicate, finishIndexes, keyColumns, storeTuple } from './write.ts'

/* INSERT, UPDATE and DELETE, in the order of steps of PostgreSQL's nodeModifyTable.c. Each goes on where it had to wait. */

/** UPDATE and DELETE. */
export function change(context: Context, plan: ChangePlan, scope: Scope): void {
  const { transaction, execution } = context
  const { scan, outputs } = plan
  const scanning: Scanning = { context, scan, cursor: cursorAt(context, scan.slot), scope, purpose: 'change' }
  const report = (tuple: Tuple): void => {
    execution.returned = [...execution.returned, outputsOf(outputs, at(scanning, tuple))]
  }
  for (;;) {
    if (execution.unindexed !== null) report(finishIndexes(context, scan.table) as Tuple)
    const found = currentTuple(scanning)
    if (found === null) break
    const tuple =
      context.rules.method === 'locks' ? found : lockCurrent(scanning, (one) => modeFor(scanning, plan, one), 'wait')
    // Only the action of a foreign key finds rows that are newer than the transaction's snapshot.
    if (tuple !== null && keepsSnapshot(context) && (tuple.xmin.commit ?? 0) > (transaction.snapshot ?? Infinity))
      throw concurrentChange(tuple.xmin.by)
    if (tuple !== null && plan.type === 'update')
      storeTuple(context, scan.table, updated(scan.table, tuple, plan.set, at(scanning, tuple)), tuple)
    else if (tuple !== null) {
      deleteTuple(context, tuple)
      report(tuple)
    }
    scanning.cursor.current = null
  }
  recordRead(scanning, conditionOf(scanning), plan.isBlind)
}

/** The new row is computed and checked before the lock is requested, so a constraint can fail without a wait. */
function modeFor(scanning: Scanning, { type, scan, set }: ChangePlan, tuple: Tuple): RowLockMode {
  const values = type === 'delete' ? null : updated(scan.table, tuple, set, at(scanning, tuple))
  assignXid(scanning.context)
  return values === null || differ(keyColumns(scan.table), tuple.values, values) ? 'update' : 'no key update'
}

function updated(table: Table, old: Tuple, set: Assignments, scope: Scope): Values {
  const values = [...old.values]
  for (const { column, term } of set) values[column] = evaluate(term, scope)
  checkConstraints(table, values)
  return values
}

export function insert(context: Context, plan: InsertPlan, scope: Scope): void {
  const { execution } = context
  const sources = plan.source === null ? null : select(context, plan.source, scope)
  for (; execution.inserted < (sources ?? plan.rows).length; execution.inserted++) {
    scope.rows[plan.proposed] = sources?.[execution.inserted] ?? []
    execution.proposed ??= propose(context, plan, scope)
    scope.rows[plan.proposed] = execution.proposed
    const tuple = insertRow(context, plan, execution.proposed, scope)
    if (tuple !== null) {
      scope.rows[plan.slot] = tuple.values
      execution.returned = [...execution.returned, outputsOf(plan.outputs, scope)]
    }
    execution.proposed = null
  }
}

function propose(context: Context, { table, rows, source }: InsertPlan, scope: Scope): Values {
  const terms = rows[source === null ? context.execution.inserted : 0] ?? []
  // A list of several rows computes each row before it draws serial numbers. A single row goes column by column.
  const given = rows.length > 1 ? terms.map((term) => (term === 'serial' ? null : evaluate(term, scope))) : null
  const values = terms.map((term, i) => {
    if (term === 'serial') return nextSerial(context, table, i)
    return given === null ? evaluate(term, scope) : (given[i] ?? null)
  })
  checkConstraints(table, values)
  return values
}

/** A rollback does not give the number back. */
function nextSerial({ store }: Context, table: Table, position: number): Value {
  const { name, type } = table.columns[position] as Column
  const sequence = `${table.name}.${name}`
  const next = (store.sequences[sequence] ?? 0) + 1
  store.sequences = { ...store.sequences, [sequence]: next }
  return convert(next, type)
}

/** The inserted or updated tuple; null if ON CONFLICT left the row as it is. */
function insertRow(context: Context, plan: InsertPlan, values: Values, scope: Scope): Tuple | null {
  const { store, execution } = context
  const arbiters = plan.onConflict?.arbiters ?? []
  for (;;) {
    const stored = execution.unindexed === null ? null : finishIndexes(context, plan.table)
    if (stored !== null) return stored
    for (const index of arbiters)
      execution.conflicting ??= findDuplicate(context, plan.table, index, values)?.id ?? null
    if (execution.conflicting === null) storeTuple(context, plan.table, values, null, arbiters)
    else {
      const isKept = resolveConflict(context, plan, tupleAt(store, execution.conflicting), scope) === 'kept'
      execution.conflicting = null
      if (isKept) return null
    }
  }
}

function resolveConflict(context: Context, plan: InsertPlan, tuple: Tuple, scope: Scope): 'kept' | 'updated' | 'retry' {
  const { transaction, execution } = context
  const { set = null, where = null } = plan.onConflict ?? {}
  const isOwn = tuple.xmin.commit === null
  if (set !== null) {
    if (isOwn && tuple.xmin.command === transaction.command)
      throw new SqlError('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time')
    if (!lockConflicting(context, plan.table, tuple, set)) return 'retry'
  }
  if (keepsSnapshot(context) && !isOwn && !isVisible(tuple, snapshotOf(context))) throw concurrentChange(tuple.xmin.by)
  scope.rows[plan.slot] = tuple.values
  const isUpdated = set !== null && (where === null || evaluate(where, scope) === true)
  if (isUpdated) storeTuple(context, plan.table, updated(plan.table, tuple, set, scope), tuple)
  const read = { table: tuple.table, slot: 0, terms: [], keys: [tuple.key], onlyExistence: set === null }
  const saw = [{ row: tuple.key, by: tuple.xmin.by, write: tuple.xmin.write }]
  execution.events = [...execution.events, { type: 'read', by: transaction.id, where: read, saw }]
  return isUpdated ? 'updated' : 'kept'
}

/** False if the row changed during the wait. */
function lockConflicting(context: Context, table: Table, tuple: Tuple, set: Assignments): boolean {
  if (context.rules.method === 'locks') {
    lockKey(context, tuple.key, 'update')
    return true
  }
  const setsKey = set.some(({ column }) => keyColumns(table).includes(column))
  if (lockTuple(context, tuple, setsKey ? 'update' : 'no key update') === 'locked') return true
  if (keepsSnapshot(context))
    throw concurrentChange((tuple.xmax as Stamp).by, tuple.next === null ? 'delete' : 'update')
  return false
}
