import { tableNamed } from '../sql/catalog.ts'
import { SqlError } from '../sql/errors.ts'
import { planScan } from '../sql/planner.ts'
import {
  type Column,
  constant,
  type ForeignKey,
  type KeyColumns,
  type Query,
  type Scan,
  type Term,
} from '../sql/plans.ts'
import { assigned } from '../sql/typing.ts'
import { isSame, type Values } from '../sql/values.ts'
import { committedTuples, isAtLeast, tupleAt } from './heap.ts'
import { change } from './modify.ts'
import { newCursor } from './scan.ts'
import { scopeFor, select } from './select.ts'
import type { Context, RowChange, Store, Tuple } from './types.ts'
import { differ } from './write.ts'

/*
 * Foreign keys, as in PostgreSQL's ri_triggers.c. After a statement has changed all its rows, each change is checked by a
 * query of its own, which locks the row that it finds FOR KEY SHARE. The changes of a cascade join the end of the queue.
 */

/** `parent`: a new reference needs its parent. `children`: a key is gone, and rows may reference it. */
type Check = { readonly key: ForeignKey } & (
  | { readonly of: 'parent'; readonly fresh: Tuple }
  | { readonly of: 'children'; readonly old: Tuple; readonly fresh: Tuple | null }
)

/** The cursors of a check. The slots of a statement count from 0, and the lab's trigger has -1. */
const SLOTS = { parent: -2, child: -3 }
type Side = keyof typeof SLOTS

/** Runs the checks of a statement, or goes on with them. Each is a command of the transaction; returns their number. */
export function enforceForeignKeys(context: Context): number {
  const { store, transaction, execution } = context
  const { command } = transaction
  const { snapshot, returned } = execution
  if (execution.changes.length === 0) return 0
  execution.checks ??= { done: 0, snapshot: null }
  let count = 0
  try {
    // A cascade replaces the list with a longer one.
    for (let i = 0; i < execution.changes.length; i++)
      for (const check of checksOf(store, execution.changes[i] as RowChange)) {
        if (++count <= execution.checks.done) continue
        transaction.command = command + count
        execution.snapshot = execution.checks.snapshot ?? begin(context, check)
        execution.checks = { done: count - 1, snapshot: execution.snapshot }
        run(context, check)
        execution.checks = { done: count, snapshot: null }
      }
  } finally {
    transaction.command = command
    Object.assign(execution, { snapshot, returned })
  }
  return count
}

/** Returns the check's snapshot. Children are looked for in the newest data, at every level. */
function begin({ store, transaction, execution }: Context, check: Check): number {
  for (const slot of Object.values(SLOTS)) execution.cursors[slot] = newCursor()
  return (check.of === 'parent' ? transaction.snapshot : null) ?? store.commits
}

const keyIn = ({ values }: Tuple, { columns }: KeyColumns): Values => columns.map((column) => values[column] ?? null)

const isEqual = (a: Values, b: Values): boolean => a.every((value, i) => isSame(value, b[i] ?? null))

/** Whether a tuple belongs to this side of a foreign key, and has no NULL in its columns. */
const hasKey = (tuple: Tuple, side: KeyColumns): boolean =>
  tuple.table === side.table && !keyIn(tuple, side).includes(null)

function checksOf(store: Store, ids: RowChange): Check[] {
  const old = ids.old === null ? null : tupleAt(store, ids.old)
  const fresh = ids.fresh === null ? null : tupleAt(store, ids.fresh)
  const { foreignKeys } = store.catalog
  const children = foreignKeys.flatMap((key): Check[] => {
    if (old === null || !hasKey(old, key.parent)) return []
    return fresh === null || differ(key.parent.columns, old.values, fresh.values)
      ? [{ of: 'children', key, old, fresh }]
      : []
  })
  const parents = foreignKeys.flatMap((key): Check[] => {
    if (fresh === null || !hasKey(fresh, key.child)) return []
    // A version that the transaction wrote itself may have been replaced before its check.
    const isChecked =
      old !== null && old.xmin.commit !== null && isEqual(keyIn(old, key.child), keyIn(fresh, key.child))
    return isChecked ? [] : [{ of: 'parent', key, fresh }]
  })
  return [...children, ...parents]
}

function run(context: Context, check: Check): void {
  const { key, fresh } = check
  if (check.of === 'parent') {
    const isCurrent = check.fresh.xmax === null
    if (isCurrent && !exists(context, key, 'parent', keyIn(check.fresh, key.child))) throw noParent(key)
    return
  }
  const gone = keyIn(check.old, key.parent)
  const action = fresh === null ? key.onDelete : key.onUpdate
  if (action === 'set null') return changeChildren(context, key, gone, [])
  if (action === 'cascade') return changeChildren(context, key, gone, fresh && keyIn(fresh, key.parent))
  // NO ACTION, unlike RESTRICT, accepts another row that has taken over the key.
  if (action === 'no action' && exists(context, key, 'parent', gone)) return
  if (exists(context, key, 'child', gone))
    throw new SqlError(
      '23503',
      `update or delete on table "${key.parent.table}" violates foreign key constraint "${key.name}" on table "${key.child.table}"`,
    )
}

const noParent = ({ name, child }: ForeignKey, line: number | null = null): SqlError =>
  new SqlError('23503', `insert or update on table "${child.table}" violates foreign key constraint "${name}"`, line)

function scanFor({ catalog }: Store, key: ForeignKey, side: Side, values: Values): Scan {
  const table = tableNamed(catalog, key[side].table)
  const args = key[side].columns.map((column, i): Term => {
    const of = (table.columns[column] as Column).type.name
    return {
      type: 'call',
      name: '=',
      args: [{ type: 'column', slot: SLOTS[side], column, of }, constant(values[i] ?? null, of)],
      of: 'boolean',
    }
  })
  return planScan(table, SLOTS[side], { type: 'call', name: 'and', args, of: 'boolean' })
}

/** With locks, as in SQL Server, a check is an ordinary read that never sees uncommitted rows. */
function exists(context: Context, key: ForeignKey, side: Side, values: Values): boolean {
  const { store, rules, transaction, execution } = context
  const query: Query = {
    type: 'select',
    slot: SLOTS[side],
    scan: scanFor(store, key, side, values),
    gate: [],
    aggregates: [],
    outputs: [],
    order: [],
    limit: 1,
    lock: rules.method === 'versions' ? { mode: 'key share', policy: 'wait' } : null,
    isCorrelated: false,
  }
  const isDirty = rules.method === 'locks' && !isAtLeast(transaction, 'read committed')
  const reader: Context = isDirty ? { ...context, transaction: { ...transaction, level: 'read committed' } } : context
  const { events } = execution
  const rows = select(reader, query, scopeFor(reader))
  // The dependency graph knows no columns. As a read, the check would seem to depend on every update of the row.
  execution.events = events
  return rows.length > 0
}

/** Deletes the children for null, and otherwise sets their columns to `to`, or to NULL where it has no value. */
function changeChildren(context: Context, key: ForeignKey, from: Values, to: Values | null): void {
  const scan = scanFor(context.store, key, 'child', from)
  const set = key.child.columns.map((column, i) => ({
    column,
    term: assigned(constant(to?.[i] ?? null, 'unknown'), scan.table.columns[column] as Column),
  }))
  change(context, { type: to === null ? 'delete' : 'update', scan, set, outputs: [], isBlind: true }, scopeFor(context))
}

/** Checks a foreign key that is added to filled tables. Throws `SqlError` with this line. */
export function checkExistingRows(store: Store, key: ForeignKey, line: number): void {
  const tuples = committedTuples(store)
  const keysOf = (side: KeyColumns): Values[] =>
    tuples.filter((one) => hasKey(one, side)).map((one) => keyIn(one, side))
  const parents = keysOf(key.parent)
  if (!keysOf(key.child).every((child) => parents.some((parent) => isEqual(child, parent)))) throw noParent(key, line)
}
