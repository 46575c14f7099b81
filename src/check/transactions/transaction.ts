import { getOrInsert } from '../../base/collections/maps.ts'
import { type Edn, ednText } from '../formats/edn.ts'
import { canonical } from '../plain.ts'
import type { AnomalyName, Edge } from './graph.ts'

/** One read or write of a transaction. */
export interface Step {
  does: 'read' | 'write' | 'append'
  key: string
  /** The value written or read; null if the read found nothing. */
  value: Edn
}

export interface Transaction {
  process: string
  /** The file names no process, so it belongs to no session. */
  isAnonymous?: boolean
  steps: readonly Step[]
  /** `unknown`: the client never learnt whether it committed. */
  outcome: 'committed' | 'aborted' | 'unknown'
  /** Event indices: −1 if the call is missing, Infinity if the outcome is unknown. */
  call: number
  return: number
  /** The lines of its beginning and of its end. */
  lines: readonly [number | null, number | null]
}

/** What each key holds before the first transaction. */
export type FirstValues = (key: string) => Edn

/** Whether the keys are lists. A register may hold a list too, but it is written. */
export function isOverLists(all: readonly Transaction[]): boolean {
  const has = (test: (step: Step) => boolean): boolean => all.some(({ steps }) => steps.some(test))
  const isOfRegister = ({ does, value }: Step) => does === 'write' || (value !== null && !Array.isArray(value))
  return has(({ does }) => does === 'append') || (has(({ value }) => Array.isArray(value)) && !has(isOfRegister))
}

/** An edge with its proof. Transactions are identified by their index. */
export interface Dependency extends Edge {
  from: number
  to: number
  /** What `from` wrote or read; null for nothing. */
  before?: Edn
  /** What `to` wrote or read. */
  after?: Edn
  /** The order that proves it, if reads and writes alone do not. */
  by?: Order
}

/** An order of transactions that stronger levels respect: by real time, or within each process. */
export type Order = 'realtime' | 'session'

/** An anomaly that needs no cycle. */
export interface Misread {
  name: MisreadName
  /** The anomaly that decides which levels exclude it. */
  like: AnomalyName
  /** The transactions involved, called T1, T2 and so on in `why`. */
  transactions: number[]
  why: string
  /** How often it was seen. */
  count: number
  /** Edges to draw, if any. */
  edges: readonly Dependency[]
}

export type MisreadName =
  | 'G1a'
  | 'G1b'
  | 'internal'
  | 'future-read'
  | 'garbage-read'
  | 'duplicate-elements'
  | 'incompatible-order'
  | 'dirty-update'
  | 'lost-update'
  | 'cyclic-versions'

/** A key whose versions have no known total order, with two that could be in either order. */
export interface Unordered {
  key: string
  versions: number
  pair: readonly [Edn, Edn]
}

/** The dependencies and anomalies inferred from a history. */
export interface Inference {
  edges: Dependency[]
  misreads: Misread[]
  unordered: Unordered[]
  /** Values that were read but never written, and are taken to be first values. Empty if those are given. */
  assumed: { key: string; value: Edn }[]
  /** Values that were read and have several writers, so that it is unknown which write was seen. */
  repeated: { key: string; value: Edn }[]
  /** Whether edges were left out because there were too many. */
  isPartial: boolean
}

/** Below this number of edges, none is left out. */
export const MANY_EDGES = 200_000

/** Who wrote a value, and whether it wrote another one to the same key afterwards. */
export interface Writer {
  transaction: number
  isFinal: boolean
}

/** A `Map` key for a value: equal values have equal ids. */
export const idOf = (value: Edn): unknown =>
  typeof value === 'object' && value !== null ? `\0${canonical(value)}` : value

/** For each key, the writer of each value; null if there were several. */
export type Writers = ReadonlyMap<string, ReadonlyMap<unknown, Writer | null>>

/** An aborted transaction counts only if no other wrote the value, as its retry would. */
export function writersOf(all: readonly Transaction[]): Writers {
  const keys = new Map<string, Map<unknown, Writer | null>>()
  for (const [transaction, { steps, outcome }] of all.entries()) {
    const last = new Map<string, Writer>()
    for (const { does, key, value } of steps) {
      if (does === 'read') continue
      const writers = getOrInsert(keys, key, () => new Map())
      const id = idOf(value)
      const other = writers.get(id)
      const writer = { transaction, isFinal: true }
      const isRewrite = does === 'write' && other?.transaction === transaction
      const isAlone = other === undefined || isRewrite || all[other?.transaction ?? -1]?.outcome === 'aborted'
      if (outcome !== 'aborted' || other === undefined) writers.set(id, isAlone ? writer : null)
      const earlier = last.get(key)
      if (earlier !== undefined) earlier.isFinal = false
      last.set(key, writer)
    }
  }
  return keys
}

/** Collects misreads: the first of each kind, and how many there are. */
export class Misreads {
  readonly #found = new Map<string, Misread>()

  add(
    name: MisreadName,
    like: AnomalyName,
    transactions: number[],
    why: () => string,
    edges: readonly Dependency[] = [],
  ): void {
    const id = `${name} ${like}`
    const same = this.#found.get(id)
    if (same === undefined) this.#found.set(id, { name, like, transactions, why: why(), count: 1, edges })
    else same.count++
  }

  list(): Misread[] {
    return [...this.#found.values()]
  }
}

/** `nothing`, `3`, `[1 2]`, `[… 14 15 16]` */
export function versionText(value: Edn | undefined): string {
  if (value === undefined || value === null || (Array.isArray(value) && value.length === 0)) return 'nothing'
  return Array.isArray(value) && value.length > 8 ? `[… ${value.slice(-6).map(ednText).join(' ')}]` : ednText(value)
}
