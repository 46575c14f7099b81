import { draw, exp, firstWhere, ln, stream, u64, utf8 } from '../../../../kit/index.ts'
import type { HashFunction } from '../../protocol/hash/hash-function.ts'

/** Keys to place, and how often each is asked for. */
export type KeySource =
  /** Typed, pasted or from a file. */
  | { type: 'list'; keys: readonly string[] }
  /** `count` different keys, each as often as any other. */
  | { type: 'uniform'; count: number }
  /** `count` requests for `distinct` keys, the k-th of them as often as 1/k^exponent (Zipf). */
  | { type: 'zipf'; count: number; distinct: number; exponent: number; seed: number }

export interface KeySet {
  readonly size: number
  key(i: number): string
  /** How many requests key `i` has. */
  readonly requests: Uint32Array
  readonly total: number
}

const MOST_KEYS = 1_000_000

/** Builds the keys of a source. Throws a `RangeError` that names the invalid field. */
export function keySet(source: KeySource): KeySet {
  switch (source.type) {
    case 'list': {
      demand('keys', source.keys.length)
      return { ...ones(source.keys.length), key: (i) => source.keys[i] as string }
    }
    case 'uniform': {
      demand('count', source.count)
      return { ...ones(source.count), key: (i) => `key-${i}` }
    }
    case 'zipf': {
      demand('count', source.count)
      demand('distinct', source.distinct)
      if (!(source.exponent >= 0 && source.exponent <= 5)) {
        throw new RangeError(`exponent: expected a number from 0 to 5, found ${source.exponent}`)
      }
      return { size: source.distinct, key: (i) => `key-${i}`, requests: zipf(source), total: source.count }
    }
  }
}

/** Each key's hash as two 32-bit halves, shared by all partitioners that use that hash function. */
export interface HashedKeys {
  readonly hi: Int32Array
  readonly lo: Int32Array
}

/** Hashes all keys in batches, yielding the progress. */
export function* hashKeys(keys: KeySet, by: HashFunction): Generator<number, HashedKeys> {
  const hi = new Int32Array(keys.size)
  const lo = new Int32Array(keys.size)
  for (let i = 0; i < keys.size; i++) {
    const bytes = utf8.encoded(keys.key(i))
    by.run(bytes, utf8.size.bytes)
    hi[i] = u64.out.hi
    lo[i] = u64.out.lo
    if ((i & STRETCH) === STRETCH) yield i + 1
  }
  return { hi, lo }
}

/** Work runs in batches of 2^14 keys, and can be cancelled between batches. */
export const STRETCH = 16383

function ones(size: number): { size: number; requests: Uint32Array; total: number } {
  return { size, requests: new Uint32Array(size).fill(1), total: size }
}

/** Draws from the cumulated weights by bisection. */
function zipf({ count, distinct, exponent, seed }: Extract<KeySource, { type: 'zipf' }>): Uint32Array {
  const upTo = new Float64Array(distinct)
  let sum = 0
  for (let i = 0; i < distinct; i++) {
    sum += exp(-exponent * ln(i + 1))
    upTo[i] = sum
  }
  const from = stream(seed, 'zipf')
  const requests = new Uint32Array(distinct)
  for (let n = 0; n < count; n++) {
    const i = firstAbove(upTo, (draw(from, n) / 4294967296) * sum)
    requests[i] = (requests[i] as number) + 1
  }
  return requests
}

function firstAbove(upTo: Float64Array, x: number): number {
  return firstWhere(0, upTo.length - 1, (i) => (upTo[i] as number) > x)
}

function demand(field: string, value: number): void {
  if (!(Number.isInteger(value) && value >= 1 && value <= MOST_KEYS)) {
    throw new RangeError(`${field}: expected a whole number from 1 to ${MOST_KEYS}, found ${value}`)
  }
}
