import { sizeOf, type Update, type Updates } from './messages.ts'

/** A queued update and its transmit count. Immutable. */
export interface Telling {
  readonly update: Update
  readonly times: number
  readonly bytes: number
  /** Insertion order. The newest update wins ties. */
  readonly n: number
}

/**
 * The broadcast queue for piggybacking and gossip, ordered by fewest transmits, then longest, then newest. A newer
 * update about a server replaces the older one (memberlist `queue.go`).
 */
export class Queue {
  #items: Telling[] = []
  #byName = new Map<string, Telling>()
  #count = 0

  get length(): number {
    return this.#items.length
  }
  get items(): readonly Telling[] {
    return this.#items
  }

  has(update: Update): boolean {
    return this.#byName.has(nameOf(update))
  }

  add(update: Update): void {
    const name = nameOf(update)
    const old = this.#byName.get(name)
    if (old !== undefined) this.#remove(old)
    this.#insert({ update, times: 0, bytes: sizeOf(update), n: ++this.#count })
  }

  /** Takes the due updates that fit in `bytes` and counts a transmit for each. Drops an update after `limit` transmits. */
  take(bytes: number, limit: number, isDue?: (update: Update) => boolean): Updates {
    const taken: Telling[] = []
    let free = bytes
    for (let i = 0; i < this.#items.length;) {
      const item = this.#items[i] as Telling
      if (item.bytes > free || isDue?.(item.update) === false) {
        if (free < SMALLEST) break
        i++
        continue
      }
      free -= item.bytes
      taken.push(item)
      this.#items.splice(i, 1)
      this.#byName.delete(nameOf(item.update))
    }
    for (const item of taken) if (item.times + 1 < limit) this.#insert({ ...item, times: item.times + 1 })
    return taken.map(({ update }) => update)
  }

  copy(): Queue {
    const twin = new Queue()
    twin.#items = this.#items.slice()
    twin.#byName = new Map(this.#byName)
    twin.#count = this.#count
    return twin
  }

  #insert(item: Telling): void {
    let low = 0
    let high = this.#items.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (hasPriority(this.#items[middle] as Telling, item)) low = middle + 1
      else high = middle
    }
    this.#items.splice(low, 0, item)
    this.#byName.set(nameOf(item.update), item)
  }

  #remove(item: Telling): void {
    this.#items.splice(this.#items.indexOf(item), 1)
    this.#byName.delete(nameOf(item.update))
  }
}

/** The size of the smallest possible update. */
const SMALLEST = 32

const hasPriority = (x: Telling, y: Telling): boolean =>
  x.times !== y.times ? x.times < y.times : x.bytes !== y.bytes ? x.bytes > y.bytes : x.n > y.n

const nameOf = (update: Update): string => (update.type === 'rumour' ? `rumour ${update.rumour}` : update.node)
