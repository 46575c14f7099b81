import { Log } from '../../../kit/index.ts'

/**
 * A growing list whose items are found by key, and which is copied in constant time. All copies share one table of the
 * positions that a key has in any of them, and each copy checks those positions against its own list.
 */
export class Catalogue<T> {
  readonly #keyOf: (item: T) => string
  #items = new Log<T>()
  #positions = new Map<string, number | readonly number[]>()

  constructor(keyOf: (item: T) => string) {
    this.#keyOf = keyOf
  }

  get size(): number {
    return this.#items.length
  }

  add(item: T): void {
    const key = this.#keyOf(item)
    const position = this.#items.length
    const known = this.#positionsOf(key)
    if (!known.includes(position)) this.#positions.set(key, known.length === 0 ? position : [...known, position])
    this.#items.append(item)
  }

  /** An item with this key that passes the test. At most one may pass. */
  get(key: string, test?: (item: T) => boolean): T | undefined {
    for (const position of this.#positionsOf(key)) {
      const item = this.#items.at(position)
      if (item !== undefined && this.#keyOf(item) === key && (test?.(item) ?? true)) return item
    }
    return undefined
  }

  has(key: string): boolean {
    return this.get(key) !== undefined
  }

  copy(): Catalogue<T> {
    const copy = new Catalogue(this.#keyOf)
    copy.#items = this.#items.copy()
    copy.#positions = this.#positions
    return copy
  }

  #positionsOf(key: string): readonly number[] {
    const known = this.#positions.get(key) ?? []
    return typeof known === 'number' ? [known] : known
  }
}
