import { type Id, isSameId } from './ids.ts'

export interface Char {
  readonly id: Id
  readonly char: string
  /** The character that its insertion named. */
  readonly left: Id | null
  /** The operations that deleted it. A deleted character stays as a tombstone, because others may still name it. */
  readonly deletedBy: readonly Id[]
}

export const isVisible = ({ deletedBy }: Char): boolean => deletedBy.length === 0

interface Block {
  readonly chars: readonly Char[]
  readonly counters: readonly number[]
  readonly visible: readonly Char[]
  readonly text: string
}

const BLOCK = 64

function blockOf(chars: readonly Char[]): Block {
  const visible = chars.filter(isVisible)
  const text = visible.reduce((all, { char }) => all + char, '')
  return { chars, counters: chars.map(({ id }) => id.counter), visible, text }
}

/** An immutable list of characters. It is kept in blocks, so that an edit neither copies nor reads every tombstone. */
export class CharList {
  static readonly EMPTY = new CharList([blockOf([])], 0)
  readonly #blocks: readonly Block[]
  /** With tombstones. */
  readonly length: number
  #all: readonly Char[] | undefined
  #visible: readonly Char[] | undefined
  #text: string | undefined

  private constructor(blocks: readonly Block[], length: number) {
    this.#blocks = blocks
    this.length = length
  }

  get all(): readonly Char[] {
    return (this.#all ??= this.#blocks.flatMap(({ chars }) => chars))
  }

  get visible(): readonly Char[] {
    if (this.#visible !== undefined) return this.#visible
    const visible: Char[] = []
    for (const block of this.#blocks) for (const char of block.visible) visible.push(char)
    return (this.#visible = visible)
  }

  get text(): string {
    return (this.#text ??= this.#blocks.reduce((all, { text }) => all + text, ''))
  }

  at(index: number): Char | undefined {
    const [block, within] = this.#find(index)
    return this.#blocks[block]?.chars[within]
  }

  /** −1 if there is no such character. */
  indexOf(id: Id): number {
    let start = 0
    for (const { chars, counters } of this.#blocks) {
      const within = counters.includes(id.counter) ? chars.findIndex((char) => isSameId(char.id, id)) : -1
      if (within >= 0) return start + within
      start += chars.length
    }
    return -1
  }

  /** Inserts a character, or replaces one. */
  toSpliced(index: number, replaced: 0 | 1, char: Char): CharList {
    const [block, within] = this.#find(index)
    const chars = (this.#blocks[block] as Block).chars.toSpliced(within, replaced, char)
    const parts = chars.length > BLOCK ? [chars.slice(0, BLOCK / 2), chars.slice(BLOCK / 2)] : [chars]
    return new CharList(this.#blocks.toSpliced(block, 1, ...parts.map(blockOf)), this.length + 1 - replaced)
  }

  /** The block of an index, and its place in there. The end belongs to the last block. */
  #find(index: number): [number, number] {
    let block = 0
    let within = index
    for (; block < this.#blocks.length - 1; block++) {
      const { length } = (this.#blocks[block] as Block).chars
      if (within < length) break
      within -= length
    }
    return [block, within]
  }
}
