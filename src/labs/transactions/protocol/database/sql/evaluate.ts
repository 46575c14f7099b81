import { must } from '../../../../../kit/index.ts'
import { compute, meets } from '../statements/expression.ts'
import { calculate, rescale } from './decimal.ts'
import { SqlError } from './errors.ts'
import type { Aggregate, Query, Term } from './plans.ts'
import {
  compare,
  convert,
  decimal,
  exact,
  integer,
  isSame,
  type TypeName,
  type Value,
  type Values,
  valueText,
} from './values.ts'

export interface Scope {
  /** The current row of each slot. */
  readonly rows: Values[]
  /** Runs a subquery. Absent where terms have none. */
  readonly run?: (query: Query) => readonly Values[]
}

export const holds = (terms: readonly Term[], scope: Scope): boolean =>
  terms.every((term) => evaluate(term, scope) === true)

/** Throws `SqlError`, for example on a division by zero. */
export function evaluate(term: Term, scope: Scope): Value {
  switch (term.type) {
    case 'constant':
      return term.value
    case 'column':
      return scope.rows[term.slot]?.[term.column] ?? null
    case 'cast':
      return convert(evaluate(term.args[0], scope), term.to, term.isExplicit)
    case 'subquery':
      return subquery(term, scope)
    case 'short':
      return short(term, scope)
    case 'call':
      return LAZY.has(term.name)
        ? lazy(term.name, term.args, scope)
        : apply(term.name, valuesOf(term.args, scope), term.of)
  }
}

export const valuesOf = (terms: readonly Term[], scope: Scope): Value[] => terms.map((term) => evaluate(term, scope))

function subquery({ kind, query, args }: Extract<Term, { type: 'subquery' }>, scope: Scope): Value {
  const found = must(scope.run, 'a scope for subqueries')(query).map(([value]) => value ?? null)
  if (kind === 'exists') return found.length > 0
  if (kind === 'in') return apply('in', [...valuesOf(args, scope), ...found], 'boolean')
  if (found.length > 1) throw new SqlError('21000', 'more than one row returned by a subquery used as an expression')
  return found[0] ?? null
}

function short({ text, args, of }: Extract<Term, { type: 'short' }>, scope: Scope): Value {
  const [id, value] = valuesOf(args, scope)
  const row = typeof value === 'number' ? { id: valueText(id ?? null), value } : null
  if (of === 'boolean') return row !== null && meets(text, row)
  const result = row === null ? null : compute(text, row)
  if (result === null) throw new SqlError('P0001', `“${text}” gives no whole number for every row`)
  return result
}

const LAZY = new Set(['and', 'or', 'case', 'coalesce'])

/** These evaluate only the arguments that they need. */
function lazy(name: string, args: readonly Term[], scope: Scope): Value {
  const at = (i: number): Value => evaluate(args[i] as Term, scope)
  if (name === 'case') {
    for (let i = 0; i + 1 < args.length; i += 2) if (at(i) === true) return at(i + 1)
    return at(args.length - 1)
  }
  let sawNull = false
  for (const i of args.keys()) {
    const value = at(i)
    if (value === null) sawNull = true
    else if (name === 'coalesce' || value === (name === 'or')) return value
  }
  return sawNull ? null : name === 'and'
}

function apply(name: string, args: readonly Value[], type: TypeName): Value {
  const [a = null, b = null] = args
  switch (name) {
    case 'is null':
      return a === null
    case 'is true':
    case 'is false':
      return a === (name === 'is true')
    case 'is distinct from':
      return !isSame(a, b)
    case 'nullif':
      return isSame(a, b) ? null : a
    case 'in':
      if (a !== null && args.slice(1).some((one) => isSame(a, one))) return true
      return args.length > 1 && args.includes(null) ? null : false
    case 'greatest':
    case 'least':
      return extreme(args, name === 'greatest' ? 1 : -1)
    default:
      return args.includes(null) ? null : strict(name, a, b, type)
  }
}

/** The results of `compare` for which each comparison holds. */
export const COMPARISONS: ReadonlyMap<string, readonly number[]> = new Map(
  Object.entries({ '=': [0], '<>': [-1, 1], '<': [-1], '<=': [-1, 0], '>': [1], '>=': [0, 1] }),
)

/** Functions that give NULL for NULL. */
function strict(name: string, a: Value, b: Value, type: TypeName): Value {
  const comparison = COMPARISONS.get(name)
  if (comparison !== undefined) return comparison.includes(compare(a, b))
  switch (name) {
    case 'not':
      return a === false
    case 'negate':
      return arithmetic('-', 0, a, type)
    case 'abs':
      return compare(a, 0) < 0 ? arithmetic('-', 0, a, type) : a
    case 'round':
      if (Number(b) < 0 || Number(b) > 100) throw new SqlError('22023', 'ROUND keeps 0 to 100 digits')
      return decimal(rescale(exact(a), Number(b)))
    case '||':
      return convert(`${a as string}${b as string}`, { name: 'text' })
    case 'lower':
      return (a as string).toLowerCase()
    case 'upper':
      return (a as string).toUpperCase()
    case 'length':
      return Array.from(a as string).length
    case 'like':
      return isLike(a as string, b as string)
    case 'ilike':
      return isLike((a as string).toLowerCase(), (b as string).toLowerCase())
    default:
      return arithmetic(name === 'mod' ? '%' : name, a, b, type)
  }
}

function arithmetic(sign: string, a: Value, b: Value, type: TypeName): Value {
  if ((sign === '/' || sign === '%') && compare(b, 0) === 0) throw new SqlError('22012', 'division by zero')
  if (type === 'numeric') return decimal(calculate(sign, exact(a), exact(b)))
  const x = a as number
  const y = b as number
  if (sign === '/') return integer((x - (x % y)) / y, type)
  return integer(sign === '+' ? x + y : sign === '-' ? x - y : sign === '*' ? x * y : x % y, type)
}

/** Tracks every prefix of the text that the pattern so far can match, so that no pattern takes long. */
function isLike(text: string, pattern: string): boolean {
  const characters = Array.from(text)
  let ends = [0]
  for (const [part] of pattern.matchAll(/\\?./gsu)) {
    const first = ends[0] ?? characters.length + 1
    ends =
      part === '%'
        ? Array.from({ length: characters.length + 1 - first }, (_, i) => first + i)
        : ends
            .filter((end) => end < characters.length && (part === '_' || characters[end] === part.replace(/^\\/, '')))
            .map((end) => end + 1)
  }
  return ends.includes(characters.length)
}

/** Of equal values, the later one is kept, as in PostgreSQL's `min` and `max`. */
const extreme = (values: readonly Value[], sign: number): Value =>
  values.reduce((best, one) => (one !== null && (best === null || compare(one, best) * sign >= 0) ? one : best), null)

/** An aggregate over the values of its argument, one per row. */
export function aggregate({ name, arg, distinct }: Aggregate, all: readonly Value[]): Value {
  const values = all.filter(
    (value, i) => value !== null && (!distinct || all.findIndex((one) => isSame(one, value)) === i),
  )
  if (name === 'count') return values.length
  if (name === 'min' || name === 'max') return extreme(values, name === 'max' ? 1 : -1)
  if (values.length === 0) return null
  const type = aggregateType(name, arg?.of ?? 'integer')
  const sum = values.reduce((total, value) => arithmetic('+', total, value, type), 0)
  return name === 'sum' ? sum : arithmetic('/', sum, values.length, type)
}

export function aggregateType(name: string, of: TypeName): TypeName {
  if (name === 'min' || name === 'max') return of
  return name === 'count' || (name === 'sum' && of !== 'bigint' && of !== 'numeric') ? 'bigint' : 'numeric'
}
