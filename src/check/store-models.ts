import { asked, type Asked, keyIn, takesRead } from './formats/input.ts'
import type { Foresight, Model } from './operation.ts'
import { same } from './plain.ts'

/**
 * A value, or undefined for none. A read outputs the value or `{ value }`, with null for none. A compare-and-swap
 * outputs a boolean, `{ ok }` or `{ swapped }`.
 */
export type Value = unknown

/** Read and write. */
export const register: Model<Value, unknown, unknown> = store('register', ['read', 'write'])

/** Read, write and compare-and-swap. */
export const casRegister: Model<Value, unknown, unknown> = store('cas-register', ['read', 'write', 'cas'])

/**
 * Independent keys with put, get, append, delete and compare-and-swap (expecting null means absent). Append
 * concatenates strings and adds other values to a list. Reading an absent key may return an empty string.
 */
export const keyValue: Model<Value, unknown, unknown> = store('key-value', ['read', 'write', 'append', 'delete', 'cas'])

function store(name: string, types: readonly Asked['type'][]): Model<Value, unknown, unknown> {
  return {
    init: () => undefined,
    key: keyIn,
    step: takesRead((state: Value, input: unknown, output: unknown) => {
      const what = asked(input)
      if (!types.includes(what.type)) throw new TypeError(`a ${name} does not understand “${what.type}”`)
      return step(state, what, output)
    }),
    foresee: takesRead((input: unknown, output: unknown) => foresee(asked(input), output)),
  }
}

function foresee(what: Asked, output: unknown): Foresight<Value> {
  const only = (value: unknown) => ({ state: value ?? undefined })
  switch (what.type) {
    case 'read': {
      const told = answer(output)
      if (told === undefined) return { reads: true, needs: null, gives: null, depends: null }
      // Could mean an absent key or an empty string.
      if (told === '') return { reads: true, needs: null, gives: null }
      return { reads: true, needs: only(told), gives: null, depends: { on: only(told), how: 'needs' } }
    }
    case 'write':
      return { reads: false, needs: null, gives: only(what.value), sets: true, depends: null }
    case 'delete':
      return { reads: false, needs: null, gives: only(undefined), sets: true, depends: null }
    case 'cas': {
      const swapped = flag(output)
      const on = only(what.expected)
      if (swapped === false) return { reads: true, needs: null, gives: null, depends: { on, how: 'avoids' } }
      const sets = swapped === true
      return { reads: false, needs: sets ? on : null, gives: only(what.value), sets, depends: { on, how: 'needs' } }
    }
    default:
      return { reads: false, needs: null, gives: null }
  }
}

// Returns null if the operation is illegal in this state.
function step(state: Value, what: Asked, output: unknown): unknown {
  switch (what.type) {
    case 'read':
      return output === undefined || isReadAs(state, answer(output)) ? state : null
    case 'write':
      return what.value ?? undefined
    case 'append':
      return append(state, what.value)
    case 'delete':
      return undefined
    case 'cas': {
      const fits = holds(state, what.expected)
      const swapped = flag(output)
      if (swapped !== undefined && swapped !== fits) return null
      return fits ? (what.value ?? undefined) : state
    }
    default:
      return state
  }
}

/** Null and undefined stand for no value. */
function holds(state: Value, value: unknown): boolean {
  return state === undefined ? value === null || value === undefined : same(state, value)
}

/** Some stores return an empty string for an absent key. */
const isReadAs = (state: Value, told: unknown): boolean => holds(state, told) || (state === undefined && told === '')

function append(state: Value, value: unknown): Value {
  if (Array.isArray(state)) return [...state, value]
  if (typeof value === 'string' && (state === undefined || typeof state === 'string')) return (state ?? '') + value
  return state === undefined ? [value] : [state, value]
}

/** Unwraps `{ value: 5 }` to 5. */
function answer(output: unknown): unknown {
  if (typeof output !== 'object' || output === null || Array.isArray(output) || !('value' in output)) return output
  return output.value
}

/** The values that a read returned: none, one, or several as `{ siblings: [...] }`. */
export function valuesRead(output: unknown): unknown[] {
  if (typeof output === 'object' && output !== null && 'siblings' in output && Array.isArray(output.siblings))
    return output.siblings.filter((value) => !isNothing(value))
  const told = answer(output)
  return isNothing(told) ? [] : [told]
}

/** Whether the value means absent. Only for contexts where it cannot be a written value. */
export const isNothing = (value: unknown): boolean => value === null || value === undefined || value === ''

/** Whether it swapped, or undefined if the output does not say. */
export function flag(output: unknown): boolean | undefined {
  if (typeof output === 'boolean') return output
  if (typeof output !== 'object' || output === null) return undefined
  const { ok, swapped, success } = output as Record<string, unknown>
  const found = swapped ?? ok ?? success
  return typeof found === 'boolean' ? found : undefined
}
