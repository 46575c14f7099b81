import { shorten } from '../../../base/text/shorten.ts'
import { conform, Misfit } from '../../../wire/codec/conform.ts'
import { encode, encodeJson } from '../../../wire/codec/encode.ts'
import {
  type Composite,
  compositeOf,
  type Field,
  type Format,
  FORMATS,
  lengthOf,
  type Path,
  type Piece,
  type Plain,
  type Schema,
} from '../../../wire/codec/schema.ts'
import { inferSchema, NoSchema } from '../../../wire/inspect/infer-schema.ts'
import type { Transit } from '../../../wire/wire.ts'

export interface Placed extends Piece {
  readonly offset: number
}

export interface Strip {
  format: Format
  pieces: readonly Placed[]
  length: number
}

/** A message in each format that can hold it. */
export interface Encoded {
  schema: Schema | null
  message: unknown
  /** The names of the fields that have a colour, and the numbers that the schema gives them. */
  fields: readonly string[]
  numbered: readonly Field[]
  strips: readonly Strip[]
  /** Why it has only JSON. */
  note: string | null
}

const jsonOnly = (message: unknown, fields: readonly string[], note: string): Encoded => ({
  schema: null,
  message,
  fields,
  numbered: [],
  note,
  strips: [place('json', encodeJson(message))],
})

/** A lab's message. One without a schema, or edited so that it does not fit, has JSON only. */
export function encodedOf(of: { schema: Schema | null; message: Plain; transit?: Transit | null }): Encoded {
  const { schema, transit } = of
  if (schema === null)
    return jsonOnly(of.message, fieldsOf(of.message), 'A program has no schema, so its messages are JSON only.')
  try {
    const message = conform(schema, of.message, 'strict')
    const strips = FORMATS.map((format) =>
      place(format, encode(schema, message, format, format === transit?.format ? transit.unknown : []), ['type']),
    )
    const type = String(message['type'])
    const own = compositeOf(schema, 'Envelope')?.fields.filter(({ name }) => name === type) ?? []
    const numbered = [...own, ...(compositeOf(schema, type)?.fields ?? [])]
    return { schema, message, fields: fieldsOf(message), numbered, strips, note: null }
  } catch (error) {
    if (!(error instanceof Misfit)) throw error
    const note = `This message does not fit the schema, so it is JSON only (${error.message}).`
    return jsonOnly(of.message, fieldsOf(of.message), note)
  }
}

/** Each value becomes several pieces in each format, so more would hold up the page. */
const MAX_OWN_LENGTH = 100_000

/** Any JSON value, with a schema that is derived from it. */
export function encodeOwn(message: unknown): Encoded {
  const { length } = JSON.stringify(message)
  if (length > MAX_OWN_LENGTH) {
    const note = `At most ${MAX_OWN_LENGTH.toLocaleString('en')} characters of JSON are compared, and this has ${length.toLocaleString('en')}.`
    return { ...jsonOnly(null, [], note), strips: [] }
  }
  try {
    const schema = inferSchema(message)
    const root = compositeOf(schema, 'Envelope') as Composite
    const strips = FORMATS.map((format) => place(format, encode(schema, message as Plain, format)))
    const fields = root.kind === 'record' ? root.fields.map(({ name }) => name) : []
    return { schema, message, fields, numbered: root.fields, strips, note: null }
  } catch (error) {
    if (!(error instanceof NoSchema)) throw error
    return jsonOnly(message, [], `It has no schema, because ${error.message}.`)
  }
}

/** `outermost` is the field that a binary format's outermost header stands for. */
function place(format: Format, pieces: readonly Piece[], outermost: Path = []): Strip {
  let end = 0
  const placed = pieces.map((piece): Placed => {
    end += piece.bytes.length
    const path = format !== 'json' && piece.path.length === 0 && piece.role !== 'syntax' ? outermost : piece.path
    return { ...piece, path, offset: end - piece.bytes.length }
  })
  return { format, pieces: placed, length: lengthOf(pieces) }
}

/** Whether a byte of this piece holds data. The quotes around a JSON text do not. */
export const isPayload = ({ role, value, field, bytes }: Piece, i: number): boolean =>
  role === 'value' && (field !== undefined || typeof value !== 'string' || (i > 0 && i < bytes.length - 1))

export const isWithin = (path: Path, outer: Path): boolean => outer.every((step, i) => path[i] === step)

export const valueAt = (message: unknown, path: Path): unknown =>
  path.reduce((value, step) => (value as Plain | null | undefined)?.[step], message)

const HUES = ['blue', 'green', 'pink', 'gold', 'violet', 'teal', 'orange']

const fieldsOf = (message: Plain): string[] =>
  Object.keys(message).filter((name) => name !== 'type' && message[name] !== undefined)

/** The CSS variables that colour a field. */
export function hueOf(fields: readonly string[], [name]: Path): Record<string, string> {
  const hue = HUES[(typeof name === 'number' ? name : fields.indexOf(name as string)) % HUES.length] ?? 'grey'
  return { '--hue': `var(--${hue})`, '--hue-soft': `var(--${hue}-soft)` }
}

export function shortText(value: unknown): string {
  if (Array.isArray(value))
    return value.length === 0 ? 'none' : `${value.length} ${value.length === 1 ? 'item' : 'items'}`
  if (typeof value === 'object' && value !== null) return '{…}'
  return shorten(value === '' ? '""' : String(value), 16)
}

export const characterOf = (byte: number): string => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '·')

export const bytesText = (count: number): string => (count === 1 ? 'byte' : 'bytes')
