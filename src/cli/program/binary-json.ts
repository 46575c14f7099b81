/**
 * Reads QuickJS's binary format for values (`JS_WriteObject` in quickjs.c). QuickJS writes it about eight times as fast
 * as JSON. Only what JSON writes without further questions is accepted: no shared or cyclic references, no bigints, no
 * boxed values.
 */

/** The result for anything else. The caller then asks QuickJS for JSON. */
export const NOT_PLAIN = Symbol('not plain data')

/** The value as it would be after `JSON.stringify` and `JSON.parse`, or `NOT_PLAIN`. */
export function readBinary(bytes: Uint8Array): unknown {
  return attempt(bytes, (reader) => reader.value(0))
}

/** Whether `readBinary` accepts these bytes. It builds nothing, so it is much faster. */
export function isPlainBinary(bytes: Uint8Array): boolean {
  return attempt(bytes, (reader) => reader.skip(0)) !== NOT_PLAIN
}

function attempt(bytes: Uint8Array, read: (reader: Reader) => unknown): unknown {
  try {
    return read(new Reader(bytes))
  } catch (error) {
    if (error === UNSUPPORTED) return NOT_PLAIN
    throw error
  }
}

const UNSUPPORTED = new Error('not plain data')
const VERSION = 5
const MAX_DEPTH = 100
const NULL = 1
const UNDEFINED = 2
const FALSE = 3
const TRUE = 4
const INT32 = 5
const FLOAT64 = 6
const STRING = 7
const OBJECT = 8
const ARRAY = 9

class Reader {
  readonly #bytes: Uint8Array
  #at = 0
  /** The table of keys that precedes the value. */
  readonly #keys: string[] = []

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    if (this.#byte() !== VERSION) throw UNSUPPORTED
    for (let left = this.#unsigned(); left > 0; left--) this.#keys.push(this.#string())
    // Assigning this key would set the prototype.
    if (this.#keys.includes('__proto__')) throw UNSUPPORTED
  }

  value(depth: number): unknown {
    const tag = this.#byte()
    if (tag === INT32) {
      const zigzag = this.#unsigned()
      return (zigzag >>> 1) ^ -(zigzag & 1)
    }
    if (tag === STRING) return this.#string()
    if (tag === OBJECT && depth < MAX_DEPTH) return this.#object(depth + 1)
    if (tag === ARRAY && depth < MAX_DEPTH) return this.#array(depth + 1)
    if (tag === FLOAT64) return this.#float()
    if (tag === TRUE || tag === FALSE) return tag === TRUE
    if (tag === NULL) return null
    if (tag === UNDEFINED) return undefined
    throw UNSUPPORTED
  }

  skip(depth: number): void {
    const tag = this.#byte()
    if (tag === INT32) this.#unsigned()
    else if (tag === STRING) {
      const head = this.#unsigned()
      this.#at += (head >>> 1) << (head & 1)
    } else if ((tag === OBJECT || tag === ARRAY) && depth < MAX_DEPTH) {
      for (let left = this.#unsigned(); left > 0; left--) {
        if (tag === OBJECT) this.#unsigned()
        this.skip(depth + 1)
      }
    } else if (tag === FLOAT64) this.#at += 8
    else if (tag < NULL || tag > TRUE) throw UNSUPPORTED
  }

  #object(depth: number): object {
    const object: Record<string, unknown> = {}
    for (let left = this.#unsigned(); left > 0; left--) {
      // The lowest bit marks a key that is a number. Other keys count from 1 in the table.
      const key = this.#unsigned()
      const value = this.value(depth)
      if (value !== undefined) object[key & 1 ? key >>> 1 : (this.#keys[(key >>> 1) - 1] as string)] = value
    }
    return object
  }

  #array(depth: number): unknown[] {
    const array: unknown[] = []
    for (let left = this.#unsigned(); left > 0; left--) array.push(this.value(depth) ?? null)
    return array
  }

  /** The lowest bit of the length marks a string with two bytes per character. */
  #string(): string {
    const head = this.#unsigned()
    let text = ''
    for (let left = head >>> 1; left > 0; left--)
      text += String.fromCharCode(head & 1 ? this.#byte() | (this.#byte() << 8) : this.#byte())
    return text
  }

  /** JSON writes null for NaN and the infinities, and 0 for -0. */
  #float(): number | null {
    for (let i = 0; i < 8; i++) FLOAT.setUint8(i, this.#byte())
    const value = FLOAT.getFloat64(0, true)
    return Number.isFinite(value) ? value + 0 : null
  }

  /** LEB128: seven bits per byte, the lowest first. */
  #unsigned(): number {
    let value = 0
    for (let shift = 0; ; shift += 7) {
      const byte = this.#byte()
      value |= (byte & 0x7f) << shift
      if (byte < 0x80) return value >>> 0
    }
  }

  #byte(): number {
    const byte = this.#bytes[this.#at++]
    if (byte === undefined) throw UNSUPPORTED
    return byte
  }
}

const FLOAT = new DataView(new ArrayBuffer(8))
