import { create, type StoreApi, type UseBoundStore } from 'zustand'
import { merged, type OnReplaced, type Shape } from './shapes.ts'
import { type Place, PREFIX, readText, writeText } from './storage.ts'
import { noteUnsaved, useTrouble } from './trouble.ts'

export interface Kind<T> {
  /** Its key in the storage, after `netsplit.`. */
  key: string
  /** What the page calls it, as in "This browser cannot keep your course". */
  name: string
  shape: Shape<T>
  /** The default is `browser`. */
  place?: Place
  /** If it cannot be stored, the browser asks before the user leaves the page. */
  isWork?: boolean
}

/** What the storage held at one moment. */
interface Snapshot<T> {
  key: string
  text: string | null
  json: unknown
  value: T
}

/** While a key holds unreadable data, that stays in place, and new data goes to the key with this ending. */
const SPARE = '.spare'
/** Data from a backup file waits under this ending until the code of its kind has loaded. A second backup gets it twice. */
export const OPENED = '.opened'

/** Such data that the storage has refused, by key. */
export const openedInMemory = new Map<string, string>()

const loaded = new Set<Pick<StoredValue<unknown>, 'latest' | 'hasUnsaved'>>()

export function refreshAll(): void {
  for (const one of loaded) one.latest()
}

/** A value on screen, kept in step with its key in the storage and so with the other tabs. */
export class StoredValue<T> {
  /** A zustand store of the value. Read it, but change it only with `set`. */
  readonly use: UseBoundStore<StoreApi<{ value: T }>>
  readonly #kind: Required<Kind<T>>
  readonly #onReplaced: OnReplaced
  /** The value on screen differs from this one only by changes that are not stored. */
  #seen: Snapshot<T>
  /** The snapshot on which this tab's last write was based. */
  #beforeWrite: Snapshot<T> | null = null

  constructor(kind: Kind<T>, onReplaced: OnReplaced) {
    const { key, shape } = kind
    this.#kind = { place: 'browser', isWork: false, ...kind }
    this.#onReplaced = onReplaced
    this.#seen = { key, text: null, json: undefined, value: shape.empty }
    this.use = create(() => ({ value: shape.empty }))
    loaded.add(this)
    this.latest()
    globalThis.addEventListener?.('storage', (event) => this.#follow(event))
    // A page that comes back from the back-forward cache has missed the events.
    globalThis.addEventListener?.('pageshow', () => this.latest())
  }

  /** The value on screen. */
  get value(): T {
    return this.use.getState().value
  }

  get hasUnsaved(): boolean {
    return this.value !== this.#seen.value
  }

  /** The value with all changes of other tabs, including those whose event has not arrived yet. */
  latest(): T {
    this.#sync(this.value)
    const { key } = this.#kind
    for (let waiting = key + OPENED; this.#takeIn(waiting);) waiting += OPENED
    if (this.#seen.key === key) this.#takeIn(key + SPARE)
    return this.value
  }

  /**
   * Shows and stores the change from `base` to `next`. Pass `base` if an editor has its own copy, which may be older
   * than `value`. Returns false if the storage refuses; the page then says so, and tries again with the next change.
   */
  set(next: T, base = this.value): boolean {
    if (!this.#sync(base === this.value ? next : this.#withChange(base, next))) return false
    // This write may have made room.
    for (const other of loaded) if (other.hasUnsaved) other.latest()
    return true
  }

  /** The value on screen, with the change from `base` to `next`. */
  #withChange(base: T, next: T): T {
    const { shape } = this.#kind
    return this.#read(
      shape.merge(this.value === shape.empty ? undefined : this.value, base, next, [], this.#onReplaced),
    )
  }

  #read(json: unknown): T {
    const { shape } = this.#kind
    return json === undefined ? shape.empty : shape.read(json)
  }

  #sync(mine: T): boolean {
    const { key, name, shape, place, isWork } = this.#kind
    const seen = this.#seen
    const found = this.#load()
    this.#seen = found
    if (mine === seen.value) {
      noteUnsaved(key, null)
      this.#show(found.value)
      return true
    }
    const json = merged(shape, found.json, seen.value, mine, [], this.#onReplaced)
    const text = JSON.stringify(json) ?? null
    const value = found === seen ? mine : this.#read(json)
    const isStored = text === found.text || writeText(place, found.key, text)
    if (isStored) this.#seen = { key: found.key, text, json, value }
    if (isStored && text !== found.text) this.#beforeWrite = found
    noteUnsaved(key, isStored ? null : { place, key, name, isWork, text: text ?? 'null' })
    this.#show(value)
    return isStored
  }

  #show(value: T): void {
    if (value !== this.value) this.use.setState({ value })
  }

  #load(): Snapshot<T> {
    const { place, name } = this.#kind
    for (let { key } = this.#kind; ; key += SPARE) {
      const text = readText(place, key)
      if (key === this.#seen.key && text === this.#seen.text) return this.#seen
      const found = this.#parse(key, text)
      if (found === null) continue
      // Said until the user has begun anew.
      if (text === null && key.endsWith(SPARE)) useTrouble.setState({ unreadable: name })
      return found
    }
  }

  /** Null if the text is unreadable. */
  #parse(key: string, text: string | null): Snapshot<T> | null {
    const { shape } = this.#kind
    if (text === null) return { key, text, json: undefined, value: shape.empty }
    try {
      const json: unknown = JSON.parse(text)
      return shape.fits(json) ? { key, text, json, value: shape.read(json) } : null
    } catch {
      return null
    }
  }

  /** Adds the data under another key to the value, and removes that key. Returns whether the key had any. */
  #takeIn(key: string): boolean {
    const { place, shape, name } = this.#kind
    const text = openedInMemory.get(key) ?? readText(place, key)
    if (text === null) return false
    const found = this.#parse(key, text)
    if (found === null && openedInMemory.has(key)) useTrouble.setState({ unreadable: name })
    openedInMemory.delete(key)
    if (found === null) return true
    // Its room may be needed for the write.
    writeText(place, key, null)
    if (!this.#sync(this.#withChange(shape.empty, found.value))) writeText(place, key, text)
    return true
  }

  #follow({ key, oldValue, newValue }: StorageEvent): void {
    if (key !== null && !key.startsWith(PREFIX + this.#kind.key)) return
    const before = this.#beforeWrite
    const { key: own, text } = this.#seen
    // Tabs see each other's writes after a short delay. If both wrote in that time, this tab's write has erased the other.
    const hasErased = key === PREFIX + own && before?.text === oldValue && readText(this.#kind.place, own) === text
    const theirs = hasErased && newValue !== null && newValue !== text ? this.#parse(own, newValue) : null
    if (before !== null && theirs !== null)
      this.set(this.#read(merged(this.#kind.shape, theirs.json, before.value, this.value, [], this.#onReplaced)))
    this.latest()
  }
}
