import { DecodeError, type Field, MAX_DEPTH, type Path, type Piece, type Scalar } from './schema.ts'

declare const TextEncoder: new () => { encode(text: string): Uint8Array }
declare const TextDecoder: new (label: 'utf-8', how: object) => { decode(bytes: Uint8Array): string }

/** One field as it lies in the bytes. It begins `at`; its value is [from, to). */
export interface Item {
  readonly number: number
  /** Always 2 in TLV, where every value has a length. */
  readonly wireType: number
  readonly at: number
  readonly from: number
  readonly to: number
}

/** What differs between the two binary formats. */
export interface Framing {
  /** Whether default values are left out and lists of numbers are packed. */
  readonly compact: boolean
  /** The wire type of a scalar, or of a composite (null). */
  wireType(type: Scalar | null): number
  /** The bytes before a value of this length. */
  header(field: Field, wireType: number, length: number, path: Path): Piece[]
  writeWhole(value: bigint): number[]
  /** An unsigned 64-bit number. */
  readWhole(bytes: Uint8Array, item: Item): bigint
  split(bytes: Uint8Array, from: number, to: number): Item[]
}

export const VARINT = 0
export const LENGTH = 2
/** An obsolete form of a nested message. Its value runs up to and including the tag that ends it. */
export const GROUP = 3
const GROUP_END = 4
export const MAX_FIELD_NUMBER = 536_870_911
/** A TLV length of this value is followed by the real length, in four bytes. */
const LONG = 0xffff

export const protobuf: Framing = {
  compact: true,
  wireType: (type) => (type === null || type === 'string' ? LENGTH : type === 'double' ? 1 : VARINT),
  header(field, wireType, length, path) {
    const value = field.number * 8 + wireType
    const tag: Piece = { role: 'tag', bytes: varint(BigInt(value)), path, field, value }
    if (wireType !== LENGTH) return [tag]
    return [tag, { role: 'length', bytes: varint(BigInt(length)), path, field, value: length }]
  },
  writeWhole: varint,
  readWhole(bytes, { from, to }) {
    let value = 0n
    for (let i = to - 1; i >= from; i--) value = (value << 7n) | BigInt((bytes[i] as number) & 127)
    return BigInt.asUintN(64, value)
  },
  split(bytes, from, to) {
    const items: Item[] = []
    for (let at = from; at < to; at = (items.at(-1) as Item).to) items.push(protobufItem(bytes, at, to))
    return items
  },
}

export const tlv: Framing = {
  compact: false,
  wireType: () => LENGTH,
  header(field, _wireType, length, path) {
    const bytes = length < LONG ? bigEndian(BigInt(length), 2) : [255, 255, ...bigEndian(BigInt(length), 4)]
    return [
      { role: 'type', bytes: [field.number], path, field, value: field.number },
      { role: 'length', bytes, path, field, value: length },
    ]
  },
  writeWhole: (value) => bigEndian(value, 1),
  readWhole(bytes, { from, to }) {
    if (to === from || to - from > 8) throw new DecodeError(from, `a number takes 1 to 8 bytes, found ${to - from}`)
    return readBigEndian(bytes, from, to)
  },
  split(bytes, from, to) {
    const items: Item[] = []
    for (let at = from; at < to; at = (items.at(-1) as Item).to) {
      const isLong = at + 3 <= to && bytes[at + 1] === 255 && bytes[at + 2] === 255
      const start = at + (isLong ? 7 : 3)
      if (start > to) throw new DecodeError(at + 1, 'the bytes end inside a length')
      const length = Number(readBigEndian(bytes, at + (isLong ? 3 : 1), start))
      items.push(itemOf(bytes[at] as number, LENGTH, at, start, length, to))
    }
    return items
  },
}

function protobufItem(bytes: Uint8Array, at: number, end: number, groups: readonly number[] = []): Item {
  const from = varintEnd(bytes, at, end)
  const tag = protobuf.readWhole(bytes, { from: at, to: from } as Item)
  const number = Number(tag >> 3n)
  const wireType = Number(tag & 7n)
  if (number < 1 || number > MAX_FIELD_NUMBER)
    throw new DecodeError(at, `expected a field number from 1 to ${MAX_FIELD_NUMBER}, found ${tag >> 3n}`)
  if (wireType === VARINT) return { number, wireType, at, from, to: varintEnd(bytes, from, end) }
  if (wireType === 1 || wireType === 5) return itemOf(number, wireType, at, from, wireType === 1 ? 8 : 4, end)
  if (wireType === GROUP) return { number, wireType, at, from, to: groupEnd(bytes, from, end, [...groups, number]) }
  if (wireType === GROUP_END && groups.at(-1) === number) return { number, wireType, at, from, to: from }
  if (wireType === GROUP_END) throw new DecodeError(at, `group ${number} ends here, but has not begun`)
  if (wireType !== LENGTH) throw new DecodeError(at, `expected a wire type from 0 to 5, found ${wireType}`)
  const to = varintEnd(bytes, from, end)
  return itemOf(number, wireType, at, to, Number(protobuf.readWhole(bytes, { from, to } as Item)), end)
}

/** The offset after the end of the innermost of the open `groups`. */
function groupEnd(bytes: Uint8Array, from: number, end: number, groups: readonly number[]): number {
  if (groups.length > MAX_DEPTH) throw new DecodeError(from, `messages may be nested at most ${MAX_DEPTH} deep`)
  for (let at = from; at < end;) {
    const { wireType, to } = protobufItem(bytes, at, end, groups)
    if (wireType === GROUP_END) return to
    at = to
  }
  throw new DecodeError(from, `the bytes end inside group ${groups.at(-1)}`)
}

function itemOf(number: number, wireType: number, at: number, from: number, length: number, end: number): Item {
  if (length <= end - from) return { number, wireType, at, from, to: from + length }
  const left = end - from === 1 ? '1 is' : `${end - from} are`
  throw new DecodeError(at, `field ${number} needs ${length} ${length === 1 ? 'byte' : 'bytes'}, but ${left} left`)
}

/** The offset after the varint that begins at `from`. */
export function varintEnd(bytes: Uint8Array, from: number, end: number): number {
  for (let at = from; at < from + 10; at++) {
    if (at >= end) throw new DecodeError(from, 'the bytes end inside a varint')
    if ((bytes[at] as number) < 128) return at + 1
  }
  throw new DecodeError(from, 'a varint takes at most 10 bytes')
}

function varint(value: bigint): number[] {
  const bytes: number[] = []
  let rest = value
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128)
  bytes.push(Number(rest))
  return bytes
}

function bigEndian(value: bigint, least: number): number[] {
  const bytes: number[] = []
  for (let rest = value; rest > 0n || bytes.length < least; rest >>= 8n) bytes.unshift(Number(rest & 255n))
  return bytes
}

function readBigEndian(bytes: Uint8Array, from: number, to: number): bigint {
  let value = 0n
  for (let i = from; i < to; i++) value = (value << 8n) | BigInt(bytes[i] as number)
  return value
}

export const zigzag = (value: bigint): bigint => (value < 0n ? -2n * value - 1n : 2n * value)
export const unzigzag = (value: bigint): bigint => (value >> 1n) ^ -(value & 1n)

const encoder = new TextEncoder()
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
const lenient = new TextDecoder('utf-8', { ignoreBOM: true })

export const writeText = (text: string): Uint8Array => encoder.encode(text)

/** Replaces invalid bytes. */
export const readAnyText = (bytes: Uint8Array): string => lenient.decode(bytes)

export function readText(bytes: Uint8Array, from: number, to: number): string {
  const part = bytes.subarray(from, to)
  try {
    return strict.decode(part)
  } catch {
    const repaired = writeText(readAnyText(part))
    const first = part.findIndex((byte, i) => byte !== repaired[i])
    throw new DecodeError(from + Math.max(0, first), 'the text is not valid UTF-8')
  }
}
