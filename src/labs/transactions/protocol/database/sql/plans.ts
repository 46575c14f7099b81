import type { ReferentialAction, Select, SubqueryKind } from './syntax.ts'
import type { ColumnType, TypeName, Value } from './values.ts'

/**
 * An expression whose names and types are resolved. Each table that a statement reads has a `slot` for its current row. The
 * terms of a table's own constraints use slot 0.
 */
export type Term = { readonly of: TypeName } & (
  | { readonly type: 'constant'; readonly value: Value }
  | { readonly type: 'column'; readonly slot: number; readonly column: number }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Term[] }
  | { readonly type: 'cast'; readonly args: readonly [Term]; readonly to: ColumnType; readonly isExplicit: boolean }
  | { readonly type: 'subquery'; readonly kind: SubqueryKind; readonly args: readonly Term[]; readonly query: Query }
  /** An expression of the short statement language over `args`: the row's id and value. */
  | { readonly type: 'short'; readonly text: string; readonly args: readonly Term[] }
)

export interface Table {
  readonly name: string
  readonly columns: readonly Column[]
  /** In the order of creation, which is the order in which they are checked. */
  readonly indexes: readonly Index[]
  readonly checks: readonly { readonly name: string; readonly condition: Term }[]
  readonly primaryKey: readonly number[] | null
}

export interface Column {
  readonly name: string
  readonly type: ColumnType
  readonly notNull: boolean
  readonly initial: Term | 'serial'
  /** GENERATED ALWAYS: no statement may give it a value. */
  readonly isGenerated?: boolean
}

/** Each row of `child` that has no NULL in its columns needs a row of `parent` with the same values. */
export interface ForeignKey {
  readonly name: string
  readonly child: KeyColumns
  readonly parent: KeyColumns
  readonly onDelete: ReferentialAction
  readonly onUpdate: ReferentialAction
}

export interface KeyColumns {
  readonly table: string
  readonly columns: readonly number[]
}

export interface Index {
  readonly name: string
  readonly columns: readonly number[]
  readonly isUnique: boolean
  /** The condition of a partial index. */
  readonly where: Term | null
}

export interface Catalog {
  readonly tables: readonly Table[]
  /** In the order of creation, which is the order in which they are checked. */
  readonly foreignKeys: readonly ForeignKey[]
  /** The one table is that of the setting `rows`, and answers to any name. */
  readonly isDefault: boolean
}

/** How a statement finds its rows. */
export interface Scan {
  readonly table: Table
  readonly slot: number
  /** Conditions that mention no column of the table. They are tested once, before the scan. */
  readonly gate: readonly Term[]
  readonly filter: readonly Term[]
  readonly access: Access
  /** With versions, it returns the rows in the order that the query asks for. */
  readonly isSorted: boolean
}

export type Access =
  | { readonly type: 'sequential' }
  /** `index` visits rows one by one in the order of the index; `bitmap` fetches all at once in the order of the table. */
  | {
      readonly type: 'index' | 'bitmap'
      readonly indexes: readonly number[]
      readonly conditions: readonly Term[]
      readonly descending: boolean
    }
  /** A short statement. It visits the rows it names, or all for null, and locks exactly its condition. */
  | { readonly type: 'exact'; readonly keys: readonly string[] | null }

export interface NamedTerm {
  readonly name: string
  readonly term: Term
}

export interface SortKey {
  readonly term: Term
  readonly descending: boolean
  readonly nullsFirst: boolean
}

export interface Aggregate {
  readonly name: string
  /** Null for `count(*)`. */
  readonly arg: Term | null
  readonly distinct: boolean
}

export interface Query {
  readonly type: 'select'
  /** Identifies the query in its statement, and holds the results of its aggregates. */
  readonly slot: number
  /** Null without FROM. */
  readonly scan: Scan | null
  /** The conditions of a query without FROM. */
  readonly gate: readonly Term[]
  readonly aggregates: readonly Aggregate[]
  readonly outputs: readonly NamedTerm[]
  readonly order: readonly SortKey[]
  readonly limit: number | null
  readonly lock: Select['lock']
  /** It uses the current row of an outer statement, so it runs again for each. */
  readonly isCorrelated: boolean
}

/** The new value of each column that an update sets. */
export type Assignments = readonly { readonly column: number; readonly term: Term }[]

export interface InsertPlan {
  readonly type: 'insert'
  readonly table: Table
  /** `slot` holds the stored row; `proposed` holds the row of `source`, and then EXCLUDED. */
  readonly slot: number
  readonly proposed: number
  readonly source: Query | null
  /** The terms of all columns: for each row of VALUES, or once for all rows of `source`. */
  readonly rows: readonly (readonly Column['initial'][])[]
  readonly onConflict: {
    readonly arbiters: readonly number[]
    readonly set: Assignments | null
    readonly where: Term | null
  } | null
  readonly outputs: readonly NamedTerm[]
}

export interface ChangePlan {
  readonly type: 'update' | 'delete'
  readonly scan: Scan
  readonly set: Assignments
  readonly outputs: readonly NamedTerm[]
  /** A short statement that writes a constant to a named row reads nothing. */
  readonly isBlind?: boolean
}

export type QueryPlan = Query | InsertPlan | ChangePlan

export const constant = (value: Value, of: TypeName): Term => ({ type: 'constant', value, of })

/** The slots that a term reads, other than those of its own subqueries. */
export function slotsOf(term: Term): number[] {
  if (term.type === 'constant') return []
  if (term.type === 'column') return [term.slot]
  return [...term.args.flatMap(slotsOf), ...(term.type === 'subquery' ? outerSlots(term.query) : [])]
}

/** The slots of outer statements that a query reads. */
export function outerSlots(query: Omit<Query, 'isCorrelated'>): number[] {
  const { scan, gate, aggregates, outputs, order, slot } = query
  const terms = [
    ...(scan === null ? gate : [...scan.gate, ...scan.filter]),
    ...aggregates.flatMap(({ arg }) => arg ?? []),
    ...[...outputs, ...order].map(({ term }) => term),
  ]
  return terms.flatMap(slotsOf).filter((one) => one !== slot && one !== scan?.slot)
}
