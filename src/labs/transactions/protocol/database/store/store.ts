import type { Versioned } from '../../../../../kit/index.ts'
import { withoutUnenforced } from '../../../legacy/v2.ts'
import { NEWEST, since3 } from '../../../legacy/versions.ts'
import { DEFAULT_CATALOG, define, NO_TABLES } from '../sql/catalog.ts'
import { caught, SqlError, unsupported } from '../sql/errors.ts'
import { parseSql, splitStatements } from '../sql/parse.ts'
import type { Catalog, ForeignKey } from '../sql/plans.ts'
import { isData, isDefinition, type Sql } from '../sql/syntax.ts'
import { readRows } from '../statements/rows.ts'
import type { Statement } from '../statements/statement.ts'
import { checkExistingRows } from './foreign-keys.ts'
import { committedTuples } from './heap.ts'
import { execute } from './transactions.ts'
import type { Store, StoredData } from './types.ts'

/** The writer of the initial rows. */
export const START = 'start'

/** The tables that a run begins with: those of `schema`, or else one table with `rows`. */
export interface InitialData {
  readonly rows: string
  readonly schema?: string
}

const opened = new Map<string, Store>()

/** A new store. Throws `SqlError` if the schema is invalid; the setting refuses such a schema. */
export function openStore({ rows, schema = '' }: InitialData, run: Versioned = NEWEST): Store {
  const name = schema === '' ? `rows ${rows}` : `${since3.enforcesConstraints(run)} ${schema}`
  if (opened.size > 20) opened.clear()
  const inserts = (): Step[] =>
    readRows(rows).map(({ id, value }) => ({ statement: { type: 'insert', row: id, value }, foreignKeys: [] }))
  const store =
    opened.get(name) ?? (schema === '' ? filled(DEFAULT_CATALOG, inserts()) : setUp(splitStatements(schema), run))
  opened.set(name, store)
  return copyStore(store)
}

export function schemaProblem(schema: string, run: Versioned): SqlError | null {
  const store = caught(() => openStore({ rows: '', schema }, run))
  return store instanceof SqlError ? store : null
}

/** A statement of the setup, or null for a definition, and the foreign keys that exist after it. */
interface Step {
  statement: Statement | null
  readonly foreignKeys: readonly ForeignKey[]
}

/**
 * Defines the tables, then runs the other statements. So a constraint also covers the rows inserted before it. A foreign
 * key applies from its own place on, because a dump fills its tables in any order first. The `line` of an error is the
 * position of its statement.
 */
export function setUp(texts: readonly string[], run: Versioned = NEWEST): Store {
  let catalog = NO_TABLES
  const steps: (Step & { table: string })[] = []
  for (const [i, text] of texts.entries()) {
    const sql = parseSql(text)
    const next = sql instanceof SqlError ? sql : caught(() => afterDefinition(catalog, sql, run))
    if (next instanceof SqlError) throw new SqlError(next.code, next.message, i)
    catalog = next
    if (sql instanceof SqlError) continue
    steps.push({
      statement: isData(sql) ? { type: 'sql', text } : null,
      table: isData(sql) ? (sql.table?.name ?? '') : '',
      foreignKeys: catalog.foreignKeys,
    })
    if (sql.type === 'dropTables') for (const step of steps) if (sql.names.includes(step.table)) step.statement = null
  }
  return filled(catalog, steps)
}

function afterDefinition(catalog: Catalog, sql: Sql, run: Versioned): Catalog {
  if (isDefinition(sql)) return define(catalog, since3.enforcesConstraints(run) ? sql : withoutUnenforced(sql))
  if (isData(sql)) return catalog
  throw unsupported('expected CREATE TABLE, CREATE INDEX or INSERT')
}

function filled(catalog: Catalog, steps: readonly Step[]): Store {
  const store = reopen({ ...catalog, foreignKeys: [] }, { tuples: [], sequences: {}, counter: 0, commits: 0 })
  for (const [i, step] of steps.entries()) {
    const foreignKeys = step.foreignKeys.filter((key) => catalog.foreignKeys.includes(key))
    for (const key of foreignKeys) if (!store.catalog.foreignKeys.includes(key)) checkExistingRows(store, key, i)
    Object.assign(store, { catalog: { ...catalog, foreignKeys } })
    const { statement } = step
    if (statement === null) continue
    const [done] = execute(
      store,
      { level: 'read committed', method: 'versions' },
      { transaction: START, alone: true, statement },
    )
    if (done?.answer.type === 'aborted') throw new SqlError(done.answer.code ?? '', done.answer.message ?? '', i)
  }
  return reopen(catalog, storedData(store))
}

/** The durable part of a store: the newest committed version of each row. */
export function storedData(store: Store): StoredData {
  const { sequences, counter, commits } = store
  const tuples = committedTuples(store)
    .toSorted((a, b) => a.id - b.id)
    .map((tuple) => ({ ...tuple, xmax: null, next: null, keysChanged: false }))
  return { tuples, sequences, counter, commits }
}

/** A store after a restart: uncommitted work is gone. */
export const reopen = (catalog: Catalog, { tuples, sequences, counter, commits }: StoredData): Store => ({
  catalog,
  tuples: tuples.map((tuple) => ({ ...tuple })),
  sequences,
  counter,
  commits,
  transactions: [],
  locks: [],
  conditions: [],
  waits: [],
  conflicts: [],
})

export const copyStore = (store: Store): Store => ({
  ...store,
  tuples: store.tuples.map((tuple) => ({ ...tuple })),
  transactions: store.transactions.map((transaction) => ({ ...transaction })),
  waits: store.waits.map((execution) => ({
    ...execution,
    cursors: Object.fromEntries(Object.entries(execution.cursors).map(([slot, cursor]) => [slot, { ...cursor }])),
  })),
})
