// Copying a whole frame out of the worker would be a third of the page's script time, so only its changes are sent.

/** Every host has it, but the engine is compiled without any host’s types. */
declare function structuredClone<T>(value: T): T

type Fields = Record<string, unknown>

/** A primitive is the new value, a list holds the new value, and a record holds a patch for each changed key. */
export type Patch = string | number | bigint | boolean | null | undefined | [unknown] | { [key: string]: Patch }

/** Follows a sequence of values. Each call returns what `applyPatch` needs to turn the previous one into this one. */
export function patcher(): (now: object) => Patch {
  // A copy, because the engine may change its state in place.
  let known: unknown
  return (now) => {
    const found = diff(known, now)
    const patch = found === SAME ? {} : found
    known = applyPatch(known, structuredClone(patch))
    return patch
  }
}

/** The new value. Its unchanged parts are those of `before`, which stays as it is. */
export function applyPatch(before: unknown, patch: Patch): unknown {
  if (typeof patch !== 'object' || patch === null) return patch
  if (Array.isArray(patch)) return patch[0]
  const now = (Array.isArray(before) ? [...before] : { ...(before as Fields) }) as Fields
  for (const key in patch) now[key] = applyPatch(now[key], patch[key])
  return now
}

const SAME = Symbol('same')

function diff(before: unknown, now: unknown): Patch | typeof SAME {
  if (typeof now !== 'object' || now === null) return Object.is(before, now) ? SAME : (now as Patch)
  if (Array.isArray(now)) return Array.isArray(before) ? diffList(before, now) : [now]
  if (!isRecord(before) || !isRecord(now)) return [now]
  const known = Object.keys(before)
  const keys = Object.keys(now)
  if (known.length !== keys.length || keys.some((key, i) => key !== known[i] || key === '__proto__')) return [now]
  let patch: Record<string, Patch> | undefined
  for (const key of keys) {
    const part = diff(before[key], now[key])
    if (part !== SAME) (patch ??= {})[key] = part
  }
  return patch ?? SAME
}

function diffList(before: readonly unknown[], now: readonly unknown[]): Patch | typeof SAME {
  let patch: Record<string, Patch> | undefined = before.length === now.length ? undefined : { length: now.length }
  for (const [i, item] of now.entries()) {
    const part = diff(i < before.length ? before[i] : SAME, item)
    if (part !== SAME) (patch ??= {})[i] = part
  }
  return patch ?? SAME
}

const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
