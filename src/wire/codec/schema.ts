import { joinBytes } from '../../base/collections/lists.ts'

export const FORMATS = ['json', 'tlv', 'protobuf'] as const
export type Format = (typeof FORMATS)[number]

export const FORMAT_NAMES: Readonly<Record<Format, string>> = { json: 'JSON', tlv: 'TLV', protobuf: 'Protocol Buffers' }

/** The types of a lab's messages, by name. `Envelope` has one case for each message type. */
export type Schema = Readonly<Record<string, Composite | Enum>>

export const SCALARS = ['int64', 'sint64', 'double', 'bool', 'string'] as const
export type Scalar = (typeof SCALARS)[number]

export interface Field {
  readonly name: string
  readonly number: number
  /** A scalar, or the name of a type in the schema. */
  readonly type: string
  readonly repeated?: true
  /** Set if the field is optional: what the message holds when it is not sent. */
  readonly absent?: 'null' | 'undefined'
}

/** Each is a `message` in a .proto file. They differ in the value that they stand for. */
export interface Composite {
  /**
   * `record`: an object. `tuple`: an array of fixed length. `oneof`: one of its fields, chosen by the value's `type`.
   * `entry`: a key and its value; a repeated field of entries is an object. `box`: the value of its only field, for
   * what a field cannot hold directly, such as a list of lists.
   */
  readonly kind: 'record' | 'tuple' | 'oneof' | 'entry' | 'box'
  /** A record's constant `type`. */
  readonly tag?: string
  /** In the order of their numbers. */
  readonly fields: readonly Field[]
  /** The numbers of removed fields, which are never used again. */
  readonly reserved?: readonly number[]
}

export interface Enum {
  readonly kind: 'enum'
  readonly values: readonly string[]
}

/** Leads to a part of a message: `['entries', 0, 'term']`. */
export type Path = readonly (string | number)[]

export type Plain = Record<string, unknown>

/** Bytes that belong together. An encoded message is a list of them. */
export interface Piece {
  readonly bytes: Uint8Array | readonly number[]
  readonly role: 'name' | 'syntax' | 'type' | 'tag' | 'length' | 'value'
  readonly path: Path
  readonly field?: Field
  /** What the bytes stand for: a value, or the number in a type, tag or length. */
  readonly value?: unknown
}

/** 2^63. */
export const WHOLE_LIMIT = 9_223_372_036_854_775_808
/** gRPC's default limit. */
export const MAX_BYTES = 4_194_304
/** The default limit of Google's protobuf libraries. */
export const MAX_DEPTH = 100

/** Bytes that cannot be decoded. The message names the offset and the problem. */
export class DecodeError extends Error {
  override name = 'DecodeError'
  /** Counted from 0. */
  readonly offset: number
  readonly problem: string

  constructor(offset: number, problem: string, options?: { cause: 'syntax' }) {
    super(`offset ${offset}: ${problem}`, options)
    this.offset = offset
    this.problem = problem
  }
}

export function compositeOf(schema: Schema, type: string): Composite | null {
  const found = schema[type]
  return found === undefined || found.kind === 'enum' ? null : found
}

export function enumOf(schema: Schema, type: string): readonly string[] | null {
  const found = schema[type]
  return found?.kind === 'enum' ? found.values : null
}

export const isMap = (schema: Schema, { type }: Field): boolean => schema[type]?.kind === 'entry'

/** The value of a field that was not sent. Undefined for a `oneof`, which has no default. */
export function defaultOf(schema: Schema, field: Field): unknown {
  if (field.absent !== undefined) return field.absent === 'null' ? null : undefined
  if (field.repeated) return isMap(schema, field) ? {} : []
  const found = schema[field.type]
  if (found === undefined) return field.type === 'string' ? '' : field.type === 'bool' ? false : 0
  if (found.kind === 'enum') return found.values[0]
  if (found.kind === 'oneof') return undefined
  const values = found.fields.map((one) => defaultOf(schema, one))
  return found.fields.some((one, i) => isMissing(one, values[i])) ? undefined : assemble(found, values)
}

export const isMissing = (field: Field, value: unknown): boolean => value === undefined && field.absent === undefined

/** Builds the value of a composite other than a `oneof` from the values of its fields. */
export function assemble({ kind, tag, fields }: Composite, values: readonly unknown[]): unknown {
  if (kind === 'box') return values[0]
  if (kind !== 'record') return values
  const record: Plain = tag === undefined ? {} : { type: tag }
  for (const [i, { name }] of fields.entries()) if (values[i] !== undefined) record[name] = values[i]
  return record
}

export const pathText = (path: Path): string =>
  path.map((step, i) => (typeof step === 'number' ? `[${step}]` : i === 0 ? step : `.${step}`)).join('')

export const lengthOf = (pieces: readonly Piece[]): number => pieces.reduce((sum, { bytes }) => sum + bytes.length, 0)

export const bytesOf = (pieces: readonly Piece[]): Uint8Array => joinBytes(pieces.map(({ bytes }) => bytes))
