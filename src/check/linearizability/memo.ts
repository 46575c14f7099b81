import { mix } from '../../base/hash.ts'

/**
 * The configurations that a search has visited (Lowe 2017): the set of placed operations and the resulting state. It is
 * exact. In call order, a prefix of the returned operations is placed and a suffix is not, so only the words between
 * them are stored.
 */
export class Memo {
  /**
   * The entries, back to back: state, index of the first word, two word counts (returned and open operations), and the
   * words.
   */
  #arena = new Uint32Array(128)
  #used = 0
  /** An entry's offset plus one; 0 for a free slot. */
  #slots = new Uint32Array(32)
  #hashes = new Int32Array(32)
  #count = 0

  get size(): number {
    return this.#count
  }

  /** Adds a configuration; false if it is known. `hash` is of `placed` and `open` alone. */
  add(state: number, hash: number, placed: Words, open: Words): boolean {
    const at = this.#used
    this.#write(state, placed, open)
    const h = mix(hash, state)
    const mask = this.#slots.length - 1
    let slot = h & mask
    for (; this.#slots[slot] !== 0; slot = (slot + 1) & mask) {
      if (this.#hashes[slot] === h && this.#isEntry((this.#slots[slot] as number) - 1, at)) {
        this.#used = at
        return false
      }
    }
    this.#slots[slot] = at + 1
    this.#hashes[slot] = h
    if (++this.#count * 2 > this.#slots.length) this.#grow()
    return true
  }

  #write(state: number, placed: Words, open: Words): void {
    const length = HEAD + (placed.end - placed.begin) + (open.end - open.begin)
    if (this.#used + length > this.#arena.length) {
      const larger = new Uint32Array(2 * this.#arena.length + length)
      larger.set(this.#arena)
      this.#arena = larger
    }
    const arena = this.#arena
    let at = this.#used
    arena[at++] = state
    arena[at++] = placed.begin
    arena[at++] = placed.end - placed.begin
    arena[at++] = open.end - open.begin
    for (let i = placed.begin; i < placed.end; i++) arena[at++] = placed.words[i] as number
    for (let i = open.begin; i < open.end; i++) arena[at++] = open.words[i] as number
    this.#used = at
  }

  /** Whether the entry at `known` equals the one just written at `at`. */
  #isEntry(known: number, at: number): boolean {
    const arena = this.#arena
    const length = this.#used - at
    for (let i = 0; i < length; i++) if (arena[known + i] !== arena[at + i]) return false
    return true
  }

  #grow(): void {
    const slots = this.#slots
    const hashes = this.#hashes
    this.#slots = new Uint32Array(2 * slots.length)
    this.#hashes = new Int32Array(2 * slots.length)
    const mask = this.#slots.length - 1
    for (const [i, entry] of slots.entries()) {
      if (entry === 0) continue
      let slot = (hashes[i] as number) & mask
      while (this.#slots[slot] !== 0) slot = (slot + 1) & mask
      this.#slots[slot] = entry
      this.#hashes[slot] = hashes[i] as number
    }
  }
}

const HEAD = 4

/** A bit set, and the range of its words between the leading ones and the trailing zeros. */
export interface Words {
  words: Uint32Array
  begin: number
  end: number
}
