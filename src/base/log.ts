import { assert } from './assert.ts'

/** Items are stored in blocks of 2^`BITS`. */
const BITS = 7
const BLOCK = 1 << BITS
const WITHIN = BLOCK - 1

/**
 * A sequence that supports append, truncation and dropping a prefix, and is copied in constant time. Each copy is a
 * view onto shared blocks. An append writes in place if the last block ends where this view ends. Otherwise the view
 * first copies its list of blocks and the last block, so no view sees another's changes.
 *
 * Positions count from 0, and do not change when a prefix is dropped.
 */
export class Log<T> {
  #blocks: T[][]
  /** The position of the first block's first item, which may already be dropped. */
  #offset: number
  #first: number
  #length: number

  /** Copies an array of items, or shares the blocks of another log in constant time. */
  constructor(from?: readonly T[] | Log<T>) {
    if (from instanceof Log) {
      this.#blocks = from.#blocks
      this.#offset = from.#offset
      this.#first = from.#first
      this.#length = from.#length
    } else {
      this.#blocks = from === undefined ? [] : blocksOf(from)
      this.#offset = 0
      this.#first = 0
      this.#length = from?.length ?? 0
    }
  }

  /** The position after the last item. Dropped items count. */
  get length(): number {
    return this.#length
  }

  /** The position of the first item that was not dropped; equal to `length` if there is none. */
  get first(): number {
    return this.#first
  }

  /** The item at `position`; undefined if it was dropped or does not exist. */
  at(position: number): T | undefined {
    return position >= this.#first && position < this.#length ? this.#item(position - this.#offset) : undefined
  }

  last(): T | undefined {
    return this.at(this.#length - 1)
  }

  append(item: T): void {
    const place = this.#length - this.#offset
    const blocks = this.#blocks
    const block = place >> BITS
    const within = place & WITHIN
    if (within === 0 ? blocks.length !== block : blocks.length !== block + 1 || blocks[block]?.length !== within)
      this.#own()
    if (within === 0) this.#blocks.push([item])
    else (this.#blocks[block] as T[]).push(item)
    this.#length++
  }

  /** Removes the items from position `length` on. */
  truncate(length: number): void {
    const held = `${this.#length} items`
    assert(length >= 0 && length <= this.#length, `cannot cut ${held} to ${length}`)
    assert(length >= this.#first, `cannot cut ${held} to ${length}: the first ${this.#first} were dropped`)
    this.#length = length
  }

  /**
   * Drops the items before `position`. Blocks are released once half of them are unused, which keeps the cost constant
   * per item.
   */
  dropBefore(position: number): void {
    assert(position <= this.#length, `cannot drop ${position} of ${this.#length} items`)
    if (position <= this.#first) return
    this.#first = position
    const gone = (position - this.#offset) >> BITS
    if (gone === 0 || gone * 2 < this.#blocks.length) return
    this.#blocks = this.#blocks.slice(gone)
    this.#offset += gone << BITS
  }

  /** Removes all items and continues at `position`. */
  restartAt(position: number): void {
    this.#blocks = []
    this.#offset = position
    this.#first = position
    this.#length = position
  }

  /** Another view of the same items, in constant time. */
  copy(): Log<T> {
    return new Log<T>(this)
  }

  /** The existing items from position `from` up to, but not including, `to`. */
  slice(from = 0, to = this.#length): T[] {
    const items: T[] = []
    const end = Math.min(to, this.#length) - this.#offset
    for (let place = Math.max(this.#first, from) - this.#offset; place < end; place++) items.push(this.#item(place))
    return items
  }

  /** The length of the prefix whose items are identical to `other`'s. Dropped items count as equal. */
  sharedPrefix(other: Log<T>): number {
    const shorter = Math.min(this.#length, other.#length)
    if (this.#blocks === other.#blocks) return shorter
    let same = Math.min(shorter, Math.max(this.#first, other.#first))
    while (same < shorter) {
      const here = same - this.#offset
      const there = same - other.#offset
      const left = BLOCK - (here & WITHIN)
      const isAligned = ((here ^ there) & WITHIN) === 0
      if (isAligned && isSameBlock(this.#blocks[here >> BITS] as T[], other.#blocks[there >> BITS] as T[])) same += left
      else if (this.#item(here) !== other.#item(there)) return same
      else same++
    }
    return shorter
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let place = this.#first - this.#offset; place < this.#length - this.#offset; place++) yield this.#item(place)
  }

  #item(place: number): T {
    return (this.#blocks[place >> BITS] as T[])[place & WITHIN] as T
  }

  #own(): void {
    const place = this.#length - this.#offset
    const whole = place >> BITS
    const rest = place & WITHIN
    const blocks = this.#blocks.slice(0, whole)
    if (rest > 0) blocks.push((this.#blocks[whole] as T[]).slice(0, rest))
    this.#blocks = blocks
  }
}

const equalBlocks = new WeakMap<object, WeakSet<object>>()

/** A full block never changes, so two equal ones are compared only once. */
function isSameBlock<T>(a: readonly T[], b: readonly T[]): boolean {
  if (a === b) return true
  if (a.length < BLOCK || b.length < BLOCK) return false
  if (equalBlocks.get(a)?.has(b)) return true
  const isEqual = a.every((item, place) => item === b[place])
  if (isEqual) equalBlocks.set(a, (equalBlocks.get(a) ?? new WeakSet()).add(b))
  return isEqual
}

function blocksOf<T>(items: readonly T[]): T[][] {
  const blocks: T[][] = []
  for (let from = 0; from < items.length; from += BLOCK) blocks.push(items.slice(from, from + BLOCK))
  return blocks
}
