import { readEdn } from '../formats/edn.ts'
import { type Asked, asked } from '../formats/input.ts'
import type { Operation } from '../operation.ts'
import { canonical } from '../plain.ts'
import { flag, valuesRead } from '../store-models.ts'

/** A value that every key seems to hold at first, and the operation that shows it. */
export interface FirstValue {
  value: unknown
  place: number
}

/** Only nil, 0 or an empty value is taken as a first value unasked. Any other may be one that the store made up. */
export const mayBeAssumed = (value: unknown): boolean =>
  ['null', '0', '"0"', '""', '[]', '{}'].includes(canonical(value))

/** The first value that a history is judged with, unless the user gives one. */
export const assumedOf = (first: FirstValue | null): FirstValue | null =>
  first !== null && mayBeAssumed(first.value) ? first : null

/** A value observed before any write could have produced it. */
interface Sight extends FirstValue {
  end: number
}

/** What is known of the writes of a key. */
interface Writes {
  /** When the first write completed. Later reads say nothing about the initial value. */
  done: number
  /** When a write of each value was first invoked. */
  asked: Map<string, number>
  appends: boolean
}

/**
 * Infers the store's initial value: one observed before any write completed and before a write of it was invoked.
 * Returns null if no key shows one, keys disagree, or they started empty. Writes in `failed` also rule out their value.
 */
export function inferFirstValue(
  operations: readonly Operation[],
  failed: readonly Operation[] = [],
): FirstValue | null {
  const writes = new Map<string, Writes>()
  for (const operation of [...operations, ...failed]) note(writes, operation, asked(operation.input))
  const first = new Map<string, Sight>()
  for (const [place, operation] of operations.entries()) {
    const what = asked(operation.input)
    const key = keyOf(what)
    const sight = sightOf(operation, what, writes.get(key), place)
    const before = first.get(key)
    if (sight !== null && (before === undefined || sight.end < before.end)) first.set(key, sight)
  }
  const [one, ...others] = first.values()
  if (one === undefined || one.value === null) return null
  return others.every(({ value }) => canonical(value) === canonical(one.value))
    ? { value: one.value, place: one.place }
    : null
}

function note(writes: Map<string, Writes>, { call, return: end }: Operation, what: Asked): void {
  if (what.type === 'read' || what.type === 'acquire' || what.type === 'release') return
  const key = keyOf(what)
  const known = writes.get(key) ?? { done: Number.POSITIVE_INFINITY, asked: new Map<string, number>(), appends: false }
  writes.set(key, known)
  known.done = Math.min(known.done, end ?? Number.POSITIVE_INFINITY)
  known.appends ||= what.type === 'append'
  const value = canonical('value' in what ? (what.value ?? null) : null)
  known.asked.set(value, Math.min(known.asked.get(value) ?? Number.POSITIVE_INFINITY, call))
}

function sightOf(operation: Operation, what: Asked, writes: Writes | undefined, place: number): Sight | null {
  const { call, return: end } = operation
  const value = valueSeen(operation, what)
  if (end === null || value === undefined) return null
  if (writes !== undefined) {
    const isOverwritten = writes.done < call
    const isWritten = (writes.asked.get(canonical(value)) ?? Number.POSITIVE_INFINITY) <= end
    if (writes.appends || isOverwritten || isWritten) return null
  }
  return { value, place, end }
}

/** Null for an absent key, undefined if the operation reveals no value. */
function valueSeen({ output }: Operation, what: Asked): unknown {
  if (what.type === 'cas') return flag(output) === true ? (what.expected ?? null) : undefined
  if (what.type !== 'read' || output === undefined) return undefined
  const values = valuesRead(output)
  return values.length > 1 ? undefined : (values[0] ?? null)
}

const keyOf = (what: Asked): string => canonical(what.key ?? null)

/** Parses a typed initial value: `0`, `nil`, `"a"` or `a`. A number is read as a string if `seen` has it as one. */
export function readInitial(text: string, seen: readonly unknown[]): unknown {
  const read = readEdn(`[${text}]`)
  const value = read.ok && read.value.length === 1 ? read.value[0]?.value : text
  if (typeof value !== 'number') return value
  return seen.includes(text) && !seen.includes(value) ? text : value
}

/** The values that operations write or see. */
export const valuesIn = (operations: readonly Operation[]): unknown[] =>
  operations.flatMap((operation) => {
    const what = asked(operation.input)
    const seen = valueSeen(operation, what)
    return 'value' in what ? [what.value, seen] : [seen]
  })
