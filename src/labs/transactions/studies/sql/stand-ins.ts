import { type DataStatement, type Expression, isData, type Sql } from '../../protocol/database/sql/syntax.ts'
import { type StandIn, valueText } from '../../protocol/database/sql/values.ts'

/*
 * The lab stores dates, times and UUIDs as text, floating-point numbers as `numeric`, and has no clock. A script may use
 * them only where that gives PostgreSQL's answer.
 */

/** Values that are compared, combined or stored together. */
interface Use {
  /** An operator or a function, `store`, or `order` for a sort key or a unique column. */
  readonly by: string
  readonly values: readonly Expression[]
  /** The tables whose columns it may name, innermost first. */
  readonly tables: readonly string[]
}

type Columns = ReadonlyMap<string, ReadonlyMap<string, StandIn | undefined>>

const column = (name: string): Expression => ({ type: 'column', table: null, name })
const scalar = (select: Extract<DataStatement, { type: 'select' }>): Expression => ({
  type: 'subquery',
  kind: 'scalar',
  of: null,
  select,
})

/** The statements whose answers could differ from PostgreSQL's, and what to write instead. */
export function standInProblems<T extends { readonly sql: Sql }>(statements: readonly T[]): { at: T; text: string }[] {
  const columns: Columns = new Map(
    statements.flatMap(({ sql }) =>
      sql.type === 'createTable' ? [[sql.name, new Map(sql.columns.map((one) => [one.name, one.type.standsFor]))]] : [],
    ),
  )
  const uses = statements.map(({ sql }) =>
    usesIn(sql, columns).map((use) => ({ ...use, operands: operandsOf(use, columns) })),
  )
  const stamped = uses.flat().filter(({ by, operands }) => by === 'store' && operands.some(isNow))
  const clocked = new Set(stamped.map(({ operands }) => operands[0]?.column))
  return statements.flatMap((at, i) => {
    const [text] = (uses[i] ?? []).flatMap(({ by, operands }) => problemOf(by, operands, clocked) ?? [])
    return text === undefined ? [] : { at, text }
  })
}

function usesIn(sql: Sql, columns: Columns): Use[] {
  if (isData(sql)) return usesOfData(sql, [], columns)
  if (sql.type !== 'createTable' && sql.type !== 'addConstraints') return []
  const tables = [sql.name]
  const defaults = (sql.type === 'createTable' ? sql.columns : []).flatMap(({ name, initial }) =>
    initial === null || initial === 'serial' ? [] : stores(name, initial, tables, columns),
  )
  const constraints = sql.constraints.flatMap((one): Use[] => {
    if (one.type === 'check') return usesInside(one.condition, tables, columns)
    const keys =
      one.type === 'index' ? [] : one.columns.map((name) => ({ by: 'order', values: [column(name)], tables }))
    return [...keys, ...('where' in one && one.where ? usesInside(one.where, tables, columns) : [])]
  })
  return [...defaults, ...constraints]
}

const stores = (name: string, value: Expression, tables: Use['tables'], columns: Columns): Use[] => [
  { by: 'store', values: [column(name), value], tables },
  ...usesInside(value, tables, columns),
]

function usesOfData(sql: DataStatement, outer: Use['tables'], columns: Columns): Use[] {
  const tables = [sql.table?.name ?? '', ...outer]
  const { set = null, where = null } = sql.type === 'insert' ? (sql.onConflict ?? {}) : { set: null, ...sql }
  const outputs = (sql.type === 'select' ? sql.outputs : sql.returning).flatMap((one) => (one === '*' ? [] : one.value))
  const order = sql.type === 'select' ? sql.order.map(({ by }) => by) : []
  const uses = [
    ...[...outputs, ...order, ...(where ? [where] : [])].flatMap((one) => usesInside(one, tables, columns)),
    ...order.map((key) => ({ by: 'order', values: [key], tables })),
    ...(set ?? []).flatMap((one) => stores(one.column, one.value, tables, columns)),
  ]
  if (sql.type !== 'insert') return uses
  const { source } = sql
  const names = sql.columns ?? [...(columns.get(sql.table.name)?.keys() ?? [])]
  const rows = 'type' in source ? [source.outputs.map((one) => scalar({ ...source, outputs: [one] }))] : source
  return [...uses, ...rows.flatMap((row) => row.flatMap((value, i) => stores(names[i] ?? '', value, tables, columns)))]
}

function usesInside(expression: Expression, tables: Use['tables'], columns: Columns): Use[] {
  if (expression.type === 'cast')
    return [{ by: 'cast', values: [expression], tables }, ...usesInside(expression.of, tables, columns)]
  if (expression.type === 'subquery') {
    const inner = usesOfData(expression.select, tables, columns)
    const { of } = expression
    if (of === null) return inner
    return [
      { by: 'in', values: [of, { ...expression, kind: 'scalar' }], tables },
      ...usesInside(of, tables, columns),
      ...inner,
    ]
  }
  if (expression.type !== 'call') return []
  const own = { by: expression.name, values: expression.args, tables }
  return [own, ...expression.args.flatMap((arg) => usesInside(arg, tables, columns))]
}

interface Operand {
  readonly type?: StandIn | undefined
  /** `table.name` */
  readonly column?: string
  readonly literal?: Extract<Expression, { type: 'literal' }>
}

/** Calls whose result has the type of their arguments. */
const PASSING = /^(?:[-+*]|negate|abs|sum|min|max|coalesce|nullif|greatest|least|case)$/

/** The columns, casts and literals that decide the values of a use. */
function operandsOf({ values, tables }: Omit<Use, 'by'>, columns: Columns): Operand[] {
  const inside = (parts: readonly Expression[], within = tables) =>
    operandsOf({ values: parts, tables: within }, columns)
  return values.flatMap((value): Operand[] => {
    if (value.type === 'literal') return [{ literal: value }]
    if (value.type === 'call') return PASSING.test(value.name) ? inside(value.args) : []
    if (value.type === 'cast') return value.to.standsFor ? [{ type: value.to.standsFor }, ...inside([value.of])] : []
    if (value.type === 'column') {
      const table = tables.find((name) => columns.get(name)?.has(value.name) ?? true) ?? ''
      return [{ type: columns.get(table)?.get(value.name), column: `${table}.${value.name}` }]
    }
    if (value.type !== 'subquery' || value.kind !== 'scalar') return []
    const { outputs, table } = value.select
    return inside(
      outputs.flatMap((one) => (one === '*' ? [] : one.value)),
      [table?.name ?? '', ...tables],
    )
  })
}

const isNow = ({ literal }: Operand): boolean => literal?.isNow === true

/** Text in these forms compares as the values do. */
const DATE = String.raw`\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])`
const TIME = String.raw`(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{0,5}[1-9])?`
const FORMS = {
  date: [new RegExp(`^${DATE}$`), '2024-01-31'],
  time: [new RegExp(`^${TIME}$`), '09:30:00'],
  timestamp: [new RegExp(`^${DATE} ${TIME}$`), '2024-01-31 09:30:00'],
  uuid: [/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/, 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'],
} as const

function problemOf(by: string, operands: readonly Operand[], clocked: ReadonlySet<string | undefined>): string | null {
  if (by === 'is null' || by === 'count') return null
  const [type, other] = new Set(operands.flatMap((one) => one.type ?? []))
  const read = by === 'store' ? operands.slice(1) : operands
  const stale = read.find((one) => one.column !== undefined && clocked.has(one.column))
  if (stale !== undefined)
    return `${stale.column} holds the current time, which is a constant here, so it can only be shown; store fixed times`
  if (operands.some(isNow) && (by !== 'store' || (type ?? 'timestamp') !== 'timestamp'))
    return 'the current time is a constant here, so it can only be stored in a timestamp; write a fixed time'
  if (type === undefined) return null
  if (other !== undefined) return `a ${type} cannot be used with a ${other} here; give them one type`
  const literals = operands.flatMap(({ literal }) => (literal && literal.value !== null ? literal : []))
  if (type === 'float') return floatProblem(by, literals)
  if (/^(?:[-+]|i?like|lower|upper|length)$/.test(by)) return `${by.toUpperCase()} is not supported for a ${type}`
  const [form, example] = FORMS[type]
  const wrong = literals.find(({ value }) => typeof value !== 'string' || !form.test(value) || !isInCalendar(value))
  return wrong
    ? `a ${type} is compared as text here, so write “${valueText(wrong.value)}” in the form '${example}'`
    : null
}

/** True for a text that is no date. */
function isInCalendar(text: string): boolean {
  const [year = 0, month = 1, day = 1] = /^\d{4}-\d\d-\d\d/.exec(text)?.[0].split('-').map(Number) ?? []
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  return day <= (month === 2 ? 28 + Number(isLeap) : [4, 6, 9, 11].includes(month) ? 30 : 31)
}

/** Sums and products of numbers such as 100 or 12.5 are the same in binary. */
function floatProblem(by: string, literals: readonly NonNullable<Operand['literal']>[]): string | null {
  const numbers = literals.map(({ value }) => valueText(value))
  const inexact = numbers.find((text) => Math.fround(Number(text)) !== Number(text))
  const what = /^(?:[/%]|mod|avg|round)$/.test(by) ? `the result of ${by.toUpperCase()}` : inexact
  return what === undefined
    ? null
    : `floating-point numbers are exact here, so ${what} could differ from PostgreSQL’s; use the type numeric`
}
