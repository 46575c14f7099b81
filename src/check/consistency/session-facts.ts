import { getOrInsert } from '../../base/collections/maps.ts'
import type { Fact } from './fact.ts'
import { asked, type Asked } from '../formats/input.ts'
import type { Operation } from '../operation.ts'
import { canonical } from '../plain.ts'
import { SameWrites } from '../linearizability/same-writes.ts'
import { flag, isNothing, valuesRead } from '../store-models.ts'

export interface Facts {
  /** Indexed like the history. */
  all: readonly Fact[]
  /** Reads of a value for which no write had been invoked. */
  unwritten: readonly Fact[]
  /** Reads that may have come from several writes, and operations on keys that are appended to. */
  leftOut: number
}

/** Whether all operations are those of a store, and none of a mutex. */
export function isStore(operations: readonly Operation[]): boolean {
  return operations.every(({ input }) => !['acquire', 'release'].includes(asked(input).type))
}

/** Derives what each store operation read and wrote. `first` is the initial value of every key. */
export function sessionFacts(operations: readonly Operation[], first?: unknown): Facts {
  const inputs = operations.map(({ input }) => asked(input))
  const all = operations.map((operation, place) => factOf(operation, inputs[place] as StoreInput, place))
  const appended = new Set(inputs.flatMap((input) => (input.type === 'append' ? [keyOf(input)] : [])))
  const writes = new Map<string, SameWrites>()
  for (const fact of all) {
    if (fact.written === null) continue
    const name = nameOf(fact.key, fact.written)
    const same = getOrInsert(writes, name, () => new SameWrites())
    same.add(fact)
  }
  for (const same of writes.values()) same.sort()
  const facts = { all, unwritten: [] as Fact[], leftOut: 0, first: isNothing(first) ? null : canonical(first) }
  for (const fact of all) {
    if (appended.has(fact.key)) fact.read = null
    if (appended.has(fact.key)) facts.leftOut++
    else if (fact.read !== null) trace(fact, fact.read, writes, facts)
  }
  for (const { from, end } of all) for (const write of from) write.effective = Math.min(write.effective, end)
  for (const fact of all) if (fact.read !== null) fact.horizon = horizonOf(fact, fact.read, writes)
  return facts
}

type StoreInput = Exclude<Asked, { type: 'acquire' | 'release' }>

function factOf(operation: Operation, input: StoreInput, place: number): Fact {
  const { client, call, return: end, output } = operation
  const written = writtenBy(operation, input)
  const isOpen = end === null || (input.type === 'cas' && flag(output) === undefined)
  const done = isOpen ? Number.POSITIVE_INFINITY : end
  return {
    place,
    client,
    key: keyOf(input),
    call,
    end: done,
    writes: written !== null,
    written,
    effective: done,
    read: isOpen ? null : readBy(input, output),
    from: [],
    horizon: Number.POSITIVE_INFINITY,
  }
}

function readBy(input: StoreInput, output: unknown): string[] | null {
  if (input.type === 'read') return output === undefined ? null : valuesRead(output).map(canonical)
  if (input.type !== 'cas' || flag(output) !== true) return null
  return isNothing(input.expected) ? [] : [canonical(input.expected)]
}

function writtenBy({ output }: Operation, input: StoreInput): string | null {
  switch (input.type) {
    case 'delete':
      return NOTHING
    case 'write':
      return isNothing(input.value) ? NOTHING : canonical(input.value)
    case 'cas':
      return flag(output) === false ? null : isNothing(input.value) ? NOTHING : canonical(input.value)
    default:
      return null
  }
}

interface Tracing extends Facts {
  unwritten: Fact[]
  /** The first value of every key; null for none. */
  first: string | null
}

/** Finds the writes that a read came from. */
function trace(fact: Fact, read: readonly string[], writes: Map<string, SameWrites>, facts: Tracing): void {
  const sources = read.map((value) => sourcesOf(fact, value, writes))
  const isFirst = (i: number): boolean => read[i] === facts.first
  if (read.length === 0) {
    if (sourcesOf(fact, NOTHING, writes).count > 0) facts.leftOut++
  } else if (sources.some(({ count }, i) => count === 0 && !isFirst(i))) {
    // Also covers a compare-and-swap that observed an unwritten value. Only its read is reported.
    facts.unwritten.push(fact)
    fact.read = null
  } else if (sources.some(({ count }, i) => count > (isFirst(i) ? 0 : 1))) facts.leftOut++
  else fact.from = sources.flatMap(({ only }) => only ?? [])
}

const sourcesOf = (fact: Fact, value: string, writes: Map<string, SameWrites>) =>
  writes.get(nameOf(fact.key, value))?.sources(fact) ?? { count: 0, only: null }

function horizonOf(fact: Fact, read: readonly string[], writes: Map<string, SameWrites>): number {
  let horizon = Number.NEGATIVE_INFINITY
  for (const value of read.length === 0 ? [NOTHING] : read)
    horizon = Math.max(horizon, writes.get(nameOf(fact.key, value))?.lastEffect(fact) ?? horizon)
  return horizon
}

const NOTHING = ''
const keyOf = (input: StoreInput): string => canonical(input.key ?? null)
const nameOf = (key: string, value: string): string => `${key}\u0000${value}`
