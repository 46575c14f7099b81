import { isMapping } from '../../base/formats/json.ts'
import { type Composite, type Field, MAX_DEPTH, type Plain, type Schema, WHOLE_LIMIT } from '../codec/schema.ts'

/** A TLV type is one byte. */
const MAX_FIELDS = 255

/** The JSON has no schema in one of the binary formats. */
export class NoSchema extends Error {}

const kindOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'list' : typeof value)
const isAlike = (values: readonly unknown[]): boolean => new Set(values.map(kindOf)).size <= 1

/**
 * A schema for any JSON value, as one would write it by hand: fields are numbered in the order in which they appear,
 * and the objects of a list share one type. A list whose items share none has a field for each. Throws `NoSchema`.
 */
export function inferSchema(value: unknown): Schema {
  const types: Record<string, Composite> = {}
  const root = isMapping(value) ? recordOf(types, [value], 0) : boxOf(types, [value], 0)
  return { ...types, Envelope: root as Composite }
}

type Types = Record<string, Composite>

/* Each function gets all the values that one place holds, and returns null if they have no common type. */

function recordOf(types: Types, objects: readonly Plain[], depth: number): Composite | null {
  const columns = new Map<string, unknown[]>()
  for (const [name, value] of objects.flatMap((one) => Object.entries(one)))
    if (columns.get(name)?.push(value) === undefined) columns.set(name, [value])
  return compositeOf(types, 'record', [...columns], depth)
}

const boxOf = (types: Types, values: readonly unknown[], depth: number): Composite | null =>
  compositeOf(types, 'box', [['value', values]], depth)

function compositeOf(
  types: Types,
  kind: Composite['kind'],
  columns: readonly (readonly [string, readonly unknown[]])[],
  depth: number,
): Composite | null {
  if (depth > MAX_DEPTH) throw new NoSchema(`messages may be nested at most ${MAX_DEPTH} deep`)
  if (columns.length > MAX_FIELDS)
    throw new NoSchema(`TLV allows ${MAX_FIELDS} fields in an object or a mixed list, found ${columns.length}`)
  const fields: Field[] = []
  for (const [name, values] of columns) {
    const shape = shapeOf(types, values, depth + 1)
    if (shape === null) return null
    fields.push({ name, number: fields.length + 1, ...shape })
  }
  return { kind, fields }
}

function shapeOf(types: Types, all: readonly unknown[], depth: number): Omit<Field, 'name' | 'number'> | null {
  const values = all.filter((value) => value !== null)
  const optional = values.length < all.length && { absent: 'null' as const }
  if (!isAlike(values)) return null
  const isList = Array.isArray(values[0])
  const items: readonly unknown[] = isList ? values.flat() : values
  const type = isAlike(items) && !items.includes(null) ? typeOf(types, items, depth) : null
  if (type !== null) return { type, ...(isList && { repeated: true }), ...optional }
  if (!isList || values.length > 1) return null
  const columns = items.map((item, i) => [`item${i + 1}`, [item]] as const)
  return { type: named(types, compositeOf(types, 'tuple', columns, depth)) as string, ...optional }
}

function typeOf(types: Types, values: readonly unknown[], depth: number): string | null {
  const [first] = values
  if (Array.isArray(first)) return named(types, boxOf(types, values, depth))
  if (isMapping(first)) return named(types, recordOf(types, values as Plain[], depth))
  if (typeof first !== 'number') return typeof first === 'boolean' ? 'bool' : 'string'
  const numbers = values as number[]
  if (!numbers.every(Number.isFinite)) throw new NoSchema('a number is too large for a double')
  if (!numbers.every((one) => Number.isInteger(one) && Math.abs(one) < WHOLE_LIMIT)) return 'double'
  return numbers.some((one) => one < 0) ? 'sint64' : 'int64'
}

const counts = new WeakMap<Types, number>()

function named(types: Types, type: Composite | null): string | null {
  if (type === null) return null
  const number = (counts.get(types) ?? 0) + 1
  counts.set(types, number)
  types[`Message${number}`] = type
  return `Message${number}`
}
