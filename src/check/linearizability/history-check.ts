import { getOrInsert } from '../../base/collections/maps.ts'
import { Evidence } from '../evidence.ts'
import type { Model, Operation } from '../operation.ts'
import { canonical } from '../plain.ts'
import { Search } from './search.ts'
import type { Unusable } from './unusable.ts'

export type Verdict = 'ok' | 'illegal' | 'unknown'

export interface HistoryVerdict {
  /** `illegal` if any partition is illegal, `ok` if all are ok, and otherwise `unknown`. */
  verdict: Verdict
  /** Operations that were tried, over all partitions. */
  steps: number
  /** One for each key, in order of first appearance; a single one, of key null, for a model without keys. */
  partitions: Partition[]
  /** The answers that could not be judged. Their keys are never `ok`. Absent if there are none. */
  ignored?: Unusable[]
}

/** The result for one key. Operations are identified by their index in the history. */
export type Partition =
  /** A valid order. Omits operations that never returned and are not needed. */
  | { key: unknown; verdict: 'ok'; order: number[] }
  /** The longest valid order, and the earliest-returning operation that does not fit. */
  | { key: unknown; verdict: 'illegal'; longest: number[]; stuck: number }
  /** The steps ran out, or an answer could not be judged. The longest order so far. */
  | { key: unknown; verdict: 'unknown'; longest: number[]; stuck: null }

export interface CheckOptions {
  /** The most operations to try, over all partitions; 10 million if left out. */
  maxSteps?: number
}

/** The search over all keys, in turns. It trusts its operations, so a user's history goes through `checkHistory`. */
export class HistoryCheck<S, In, Out> {
  readonly #model: Model<S, In, Out>
  readonly #operations: readonly Operation<In, Out>[]
  readonly #parts: Part<S, In, Out>[]
  /** By the places of their operations. */
  readonly #ignored: Map<number, Unusable>
  /** The history in which each operation that has an answer has returned, at the latest at the end of time. */
  #answered: readonly Operation<In, Out>[] | null = null
  #steps = 0
  #left: number
  /** Unfinished partitions of the current round and of the next. */
  #round: Part<S, In, Out>[]
  #waiting: Part<S, In, Out>[] = []

  constructor(
    model: Model<S, In, Out>,
    operations: readonly Operation<In, Out>[],
    options: CheckOptions = {},
    ignored: readonly Unusable[] = [],
  ) {
    this.#model = model
    this.#operations = operations
    this.#left = readBudget(options.maxSteps, operations.length)
    this.#ignored = new Map(ignored.map((one) => [one.operation, one]))
    this.#parts = partitions(model, operations).map((part) => ({
      ...part,
      search: null,
      order: null,
      evidence: null,
      found: null,
    }))
    this.#round = this.#parts.toReversed()
  }

  get done(): boolean {
    return this.#left <= 0 || (this.#round.length === 0 && this.#waiting.length === 0)
  }

  finish(): HistoryVerdict {
    while (!this.done) this.work()
    return this.result()
  }

  /** One partition's turn. */
  work(): void {
    if (this.done) return
    if (this.#round.length === 0) {
      this.#round = this.#waiting.toReversed()
      this.#waiting = []
    }
    const part = this.#round.pop() as Part<S, In, Out>
    const budget = Math.min(TURN, this.#left)
    const taken = part.evidence === null ? this.#judge(part, budget) : this.#explain(part, part.evidence, budget)
    this.#steps += taken
    this.#left -= taken
    if (part.found === null) this.#waiting.push(part)
  }

  #judge(part: Part<S, In, Out>, budget: number): number {
    const search = this.#searchOf(part)
    const steps = search.run(budget)
    if (search.verdict === 'ok' || (search.verdict === 'illegal' && part.order !== null)) this.#accept(part, search)
    else if (search.verdict === 'illegal') {
      part.evidence = new Evidence(this.#model, this.#operations, part.places, search.failedAt())
      part.search = null
      // The verdict is decided. Leave a limited budget for finding other bad keys.
      this.#left = Math.min(this.#left, Math.max(AFTERMATH, AFTERMATH_EACH * this.#operations.length))
    }
    return steps
  }

  /** An order is found. It leaves out the answers of operations without a return, so a second search tries those. */
  #accept(part: Part<S, In, Out>, search: Search<S, In, Out>): void {
    const { key, places } = part
    const isLate = (place: number): boolean => this.#ignored.has(place) && this.#operations[place]?.return === null
    if (part.order === null && places.some(isLate)) {
      part.order = search.longest()
      this.#answered ??= this.#operations.map((one, place) => (isLate(place) ? { ...one, return: Infinity } : one))
      part.search = new Search(this.#model, this.#answered, places, { lookAhead: true, traced: true })
      return
    }
    if (search.verdict === 'ok') for (const place of places.filter(isLate)) this.#ignored.delete(place)
    const order = part.order ?? search.longest()
    const isWhole = !places.some((place) => this.#ignored.has(place))
    this.#close(
      part,
      isWhole ? { key, verdict: 'ok', order } : { key, verdict: 'unknown', longest: order, stuck: null },
    )
  }

  #explain(part: Part<S, In, Out>, evidence: Evidence<S, In, Out>, budget: number): number {
    const steps = evidence.run(budget)
    if (evidence.found !== null) this.#close(part, { key: part.key, verdict: 'illegal', ...evidence.found })
    return steps
  }

  /** Stores the result and frees the search's memory. */
  #close(part: Part<S, In, Out>, found: Partition): void {
    part.found = found
    part.search = part.evidence = null
  }

  #searchOf(part: Part<S, In, Out>): Search<S, In, Out> {
    part.search ??= new Search(this.#model, this.#operations, part.places, { lookAhead: true, traced: true })
    return part.search
  }

  /** A partition's result so far. */
  #partition(part: Part<S, In, Out>): Partition {
    const { key, found, evidence } = part
    if (found !== null) return found
    if (evidence !== null) return { key, verdict: 'illegal', ...evidence.soFar() }
    return { key, verdict: 'unknown', longest: part.order ?? part.search?.best() ?? [], stuck: null }
  }

  result(): HistoryVerdict {
    const found = this.#parts.map((part) => this.#partition(part))
    const has = (verdict: Verdict): boolean => found.some((one) => one.verdict === verdict)
    return {
      verdict: has('illegal') ? 'illegal' : has('unknown') ? 'unknown' : 'ok',
      steps: this.#steps,
      partitions: found,
      ...(this.#ignored.size > 0 && { ignored: [...this.#ignored.values()] }),
    }
  }
}

/** Steps of a partition before the next one has its turn. */
const TURN = 1_000
/** Remaining step budget after a violation: the minimum, and the amount per operation. */
const AFTERMATH = 200_000
const AFTERMATH_EACH = 20
const MAX_STEPS = 10_000_000
const MAX_STEPS_EACH = 100

interface Part<S, In, Out> {
  key: unknown
  places: readonly number[]
  /** Null before its first turn. */
  search: Search<S, In, Out> | null
  /** The order that the first search found, while a second one runs. */
  order: number[] | null
  /** Set when the partition is found to be illegal. */
  evidence: Evidence<S, In, Out> | null
  found: Partition | null
}

function partitions<S, In, Out>(
  model: Model<S, In, Out>,
  operations: readonly Operation<In, Out>[],
): { key: unknown; places: number[] }[] {
  const found = new Map<unknown, { key: unknown; places: number[] }>()
  for (const [place, { input }] of operations.entries()) {
    const key = model.key?.(input) ?? null
    const name = typeof key === 'object' && key !== null ? canonical(key) : key
    getOrInsert(found, name, () => ({ key, places: [] })).places.push(place)
  }
  return [...found.values()]
}

function readBudget(maxSteps: number | undefined, operations: number): number {
  if (maxSteps === undefined) return Math.max(MAX_STEPS, MAX_STEPS_EACH * operations)
  if (typeof maxSteps === 'number' && maxSteps >= 0) return maxSteps
  throw new TypeError(`maxSteps: expected a number of steps from 0, found ${String(maxSteps)}`)
}
