import { canonical } from '../plain.ts'

/** A store or mutex request in the normalised form that the models use. */
export type Asked =
  | { type: 'read'; key: unknown }
  | { type: 'write' | 'append'; key: unknown; value: unknown }
  | { type: 'delete'; key: unknown }
  | { type: 'cas'; key: unknown; expected: unknown; value: unknown }
  | { type: 'acquire' | 'release'; key: unknown; owner: unknown }

const NAMES = new Map<string, Asked['type']>(
  Object.entries({
    read: 'read',
    get: 'read',
    write: 'write',
    put: 'write',
    set: 'write',
    append: 'append',
    delete: 'delete',
    del: 'delete',
    remove: 'delete',
    cas: 'cas',
    compareandset: 'cas',
    compareandswap: 'cas',
    acquire: 'acquire',
    lock: 'acquire',
    release: 'release',
    unlock: 'release',
  }),
)

/**
 * Normalises an input. The operation is named by `type` (or `op`, `f`, `kind`), with `key` and `value`. A cas has
 * `expected` (or `from`, `old`) and `value` (or `to`, `new`), or both as a two-item `value`. Also accepts `['cas', 1,
 * 2]` and `'lock'`. Normalised inputs are returned unchanged. Throws a TypeError for invalid input.
 */
export function asked(input: unknown): Asked {
  if (input instanceof Read) return input
  const fields = Array.isArray(input) ? fromList(input) : typeof input === 'string' ? { type: input } : record(input)
  const name = fields['type'] ?? fields['op'] ?? fields['f'] ?? fields['kind']
  const type = typeof name === 'string' ? typeNamed(name) : undefined
  const key = keyIn(fields)
  switch (type) {
    case 'read':
    case 'delete':
      return new Read(type, key)
    case 'write':
    case 'append':
      return new Read(type, key, fields['value'] ?? first(fields, ['value', 'val', 'v']))
    case 'cas': {
      const { expected, value } = pair(fields)
      return new Read(type, key, value, expected)
    }
    case 'acquire':
    case 'release':
      return new Read(type, key, undefined, undefined, first(fields, ['owner', 'client', 'by']))
    default:
      throw new TypeError(`input: expected what it does as its “type”, such as "read" or "write", found ${show(input)}`)
  }
}

/** An input's key, or undefined. */
export function keyIn(input: unknown): unknown {
  const { key, k } = record(input)
  return key === undefined ? k : key
}

/** The fields of an input that are not what it writes. */
export const INPUT_FIELDS = ['type', 'op', 'f', 'kind', 'key', 'k', 'expected', 'from', 'old']

/** The operation type for a name such as `put` or `:compare-and-set`, or undefined. */
export const typeNamed = (name: string): Asked['type'] | undefined => NAMES.get(name) ?? NAMES.get(plain(name))

/** A normalised input. One class keeps property access in the search monomorphic. */
class Read {
  readonly type: Asked['type']
  readonly key: unknown
  readonly value: unknown
  readonly expected: unknown
  readonly owner: unknown

  constructor(type: Asked['type'], key: unknown, value?: unknown, expected?: unknown, owner?: unknown) {
    this.type = type
    this.key = key
    this.value = value
    this.expected = expected
    this.owner = owner
  }
}

/** An input as plain data, whether it is normalised or not. */
export const plainInput = (input: unknown): unknown => (input instanceof Read ? Object.values(input) : input)

/** Model functions that accept normalised input. */
const readers = new WeakSet<object>()

/** Marks a function as accepting normalised input. */
export function takesRead<F extends object>(understands: F): F {
  readers.add(understands)
  return understands
}

/** Whether a model takes the inputs and outputs of the built-in ones. */
export const isBuiltIn = ({ step }: { step: object }): boolean => readers.has(step)

/** Normalises the input if the function accepts that, to avoid doing so at every search step. */
export function readFor(understands: object, input: unknown): unknown {
  return readers.has(understands) ? asked(input) : input
}

/** Normalises the input if both `step` and `foresee` accept that. */
export function readForModel({ step, foresee }: { step: object; foresee?: object }, input: unknown): unknown {
  return readers.has(step) && (foresee === undefined || readers.has(foresee)) ? asked(input) : input
}

const plain = (name: string): string => name.replace(/^:/, '').replaceAll(/[-_ ]/g, '').toLowerCase()

function pair(fields: Fields): { expected: unknown; value: unknown } {
  const value = first(fields, ['value', 'to', 'new', 'val', 'v'])
  const expected = ['expected', 'from', 'old'].find((name) => name in fields)
  if (expected !== undefined) return { expected: fields[expected], value }
  if (Array.isArray(value) && value.length === 2) return { expected: value[0], value: value[1] }
  throw new TypeError(`input: expected a cas with “expected” and “value”, found ${show(fields)}`)
}

type Fields = Record<string, unknown>

const record = (input: unknown): Fields => (typeof input === 'object' && input !== null ? (input as Fields) : {})

function fromList([type, ...rest]: unknown[]): Fields {
  return rest.length > 1 ? { type, value: rest } : { type, value: rest[0] }
}

function first(fields: Fields, names: readonly string[]): unknown {
  const name = names.find((each) => fields[each] !== undefined)
  return name === undefined ? undefined : fields[name]
}

const show = (value: unknown): string => (value === undefined ? 'nothing' : canonical(value))
