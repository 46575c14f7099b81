import { isMapping } from '../../base/formats/json.ts'
import {
  assemble,
  type Composite,
  defaultOf,
  type Field,
  isMap,
  isMissing,
  MAX_DEPTH,
  type Path,
  pathText,
  type Plain,
  type Schema,
  WHOLE_LIMIT,
} from './schema.ts'

/** A value that does not fit its schema. */
export class Misfit extends TypeError {
  readonly path: Path

  constructor(path: Path, problem: string) {
    super(`${pathText(path) || 'the message'}: ${problem}`)
    this.path = path
  }
}

/** `tolerant` ignores unknown names and `strict` refuses them. Both give a missing field its default; `exact` does not. */
export type Strictness = 'tolerant' | 'strict' | 'exact'

interface Checker {
  schema: Schema
  strictness: Strictness
}

/** Reads a plain value, such as parsed JSON, as a message of the schema. Throws a `Misfit`. */
export const conform = (schema: Schema, value: unknown, strictness: Strictness): Plain =>
  single({ schema, strictness }, 'Envelope', value, [], 0) as Plain

const isWhole = (value: unknown): boolean =>
  Number.isInteger(value) && (value as number) < WHOLE_LIMIT && (value as number) >= -WHOLE_LIMIT

const SCALARS: Readonly<Record<string, readonly [string, (value: unknown) => boolean]>> = {
  int64: ['a whole number of 64 bits', isWhole],
  sint64: ['a whole number of 64 bits', isWhole],
  double: ['a number', Number.isFinite],
  bool: ['true or false', (value) => typeof value === 'boolean'],
  string: ['a Unicode text', (value) => typeof value === 'string' && !/\p{Surrogate}/u.test(value)],
}

function expected(path: Path, what: string, value: unknown): never {
  const found = Array.isArray(value) ? 'a list' : isMapping(value) ? 'an object' : String(value).slice(0, 40)
  throw new Misfit(path, `expected ${what}, found ${typeof value === 'string' ? `“${found}”` : found}`)
}

function single(checker: Checker, name: string, value: unknown, path: Path, depth: number): unknown {
  const type = checker.schema[name]
  if (type === undefined) {
    const [what, fits] = SCALARS[name] as (typeof SCALARS)[string]
    return fits(value) ? value : expected(path, what, value)
  }
  if (type.kind === 'enum')
    return type.values.includes(value as string) ? value : expected(path, `one of ${type.values.join(', ')}`, value)
  if (depth > MAX_DEPTH) throw new Misfit([], `messages may be nested at most ${MAX_DEPTH} deep`)
  const { kind, fields } = type
  if (kind === 'box') return fieldValue(checker, fields[0] as Field, value, path, depth)
  if (kind === 'tuple' || kind === 'entry') {
    if (!Array.isArray(value) || value.length !== fields.length) expected(path, `a list of ${fields.length}`, value)
    return fields.map((one, i) => fieldValue(checker, one, value[i], kind === 'entry' ? path : [...path, i], depth))
  }
  if (!isMapping(value)) expected(path, 'an object', value)
  if (kind === 'record') return record(checker, type, value, path, depth)
  const chosen = fields.find((one) => one.name === value['type'])
  if (chosen !== undefined) return single(checker, chosen.type, value, path, depth + 1)
  return expected([...path, 'type'], `one of ${fields.map((one) => one.name).join(', ')}`, value['type'])
}

function record(checker: Checker, type: Composite, value: Plain, path: Path, depth: number): unknown {
  const names = type.fields.map(({ name }) => name)
  if (type.tag !== undefined && value['type'] !== type.tag) expected([...path, 'type'], type.tag, value['type'])
  const isKnown = (key: string) => names.includes(key) || (key === 'type' && type.tag !== undefined)
  const other = Object.keys(value).find((key) => !isKnown(key) && value[key] !== undefined)
  if (other !== undefined && checker.strictness !== 'tolerant')
    throw new Misfit([...path, other], `unknown field; expected only ${names.join(', ') || 'type'}`)
  const values = type.fields.map((field) => {
    const own = Object.hasOwn(value, field.name) ? value[field.name] : undefined
    return fieldValue(checker, field, own, [...path, field.name], depth)
  })
  return assemble(type, values)
}

function fieldValue(checker: Checker, field: Field, value: unknown, path: Path, depth: number): unknown {
  if (value === undefined) {
    const usual =
      checker.strictness === 'exact' && field.absent !== 'undefined' ? value : defaultOf(checker.schema, field)
    if (usual === undefined && (field.absent === 'null' || isMissing(field, usual)))
      throw new Misfit(path, 'is missing')
    return usual
  }
  if (value === null && field.absent === 'null') return null
  const one = (part: unknown, at: Path): unknown => single(checker, field.type, part, at, depth + 1)
  if (!field.repeated) return one(value, path)
  if (!isMap(checker.schema, field))
    return Array.isArray(value)
      ? Array.from(value, (part, i) => one(part, [...path, i]))
      : expected(path, 'a list', value)
  if (!isMapping(value)) expected(path, 'an object', value)
  return Object.fromEntries(Object.entries(value).map((entry) => one(entry, [...path, entry[0]]) as [string, unknown]))
}
