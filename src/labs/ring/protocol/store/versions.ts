import { since4, since7 } from '../../legacy/versions.ts'
import { utf8, type Versioned } from '../../../../kit/index.ts'

/**
 * A replica's state for one key: the versions that nothing has superseded (siblings), and a version vector of every
 * write it has seen. Each version has a dot that identifies its write. Two writes through one coordinator therefore
 * stay concurrent if neither client saw the other's (dotted version vectors, Preguiça, Baquero, Almeida, Fonte &
 * Gonçalves 2012; Riak KV since 2.0).
 */
export interface Versions {
  readonly clock: VersionVector
  readonly siblings: readonly Version[]
}

/** For each actor, how many of its events are covered. */
export type VersionVector = Readonly<Record<string, number>>

export interface Dot {
  readonly by: string
  readonly n: number
}

export interface Version {
  readonly dot: Dot
  /** Null is a tombstone. */
  readonly value: string | null
  /** The clock of the server that the client asked, in microseconds. Decides under last write wins. */
  readonly stamp: number
}

/** A write's version and its client's causal context. */
export interface KnownWrite {
  readonly version: Version
  readonly context: VersionVector
}

export const NOTHING: Versions = { clock: {}, siblings: [] }

/** Whether the version vector includes this dot. */
export const covers = (clock: VersionVector, dot: Dot): boolean => (clock[dot.by] ?? 0) >= dot.n

/** Whether `a` covers all that `b` does. */
export function descends(a: VersionVector, b: VersionVector): boolean {
  for (const by in b) if ((a[by] ?? 0) < (b[by] as number)) return false
  return true
}

/** The pointwise maximum of two version vectors. */
export function joinClocks(a: VersionVector, b: VersionVector): VersionVector {
  if (descends(a, b)) return a
  if (descends(b, a)) return b
  const joined: Record<string, number> = { ...a }
  for (const by in b) joined[by] = Math.max(joined[by] ?? 0, b[by] as number)
  return joined
}

/** Merges two states of an object. A version is kept unless the other side has seen and superseded it. */
export function merge(a: Versions, b: Versions): Versions {
  if (a === b || b.siblings.length + Object.keys(b.clock).length === 0) return a
  const left = a.siblings.filter((v) => has(b, v.dot) || !covers(b.clock, v.dot))
  const right = b.siblings.filter((v) => !has(a, v.dot) && !covers(a.clock, v.dot))
  const clock = joinClocks(a.clock, b.clock)
  if (right.length === 0 && left.length === a.siblings.length && clock === a.clock) return a
  return { clock, siblings: [...left, ...right].toSorted(byDot) }
}

/** Merges under last write wins: only the latest version is kept. */
export function mergeLast(a: Versions, b: Versions, at: Versioned): Versions {
  const merged = merge(a, b)
  const candidates = [...a.siblings, ...b.siblings]
  if (candidates.length < 2) return merged
  const last = candidates.reduce((x, y) => (isLater(y, x, at) ? y : x))
  if (merged.siblings.length === 1 && sameDot((merged.siblings[0] as Version).dot, last.dot)) return merged
  return { clock: merged.clock, siblings: [last] }
}

/** Whether `a` beats `b` under last write wins: by timestamp, then value, then dot. */
export function isLater(a: Version, b: Version, at: Versioned): boolean {
  if (a.stamp !== b.stamp) return a.stamp > b.stamp
  if (since4.breaksTiesByValue(at) && a.value !== b.value) {
    return a.value === null || (b.value !== null && utf8.compare(a.value, b.value) > 0)
  }
  return a.dot.by === b.dot.by ? a.dot.n > b.dot.n : a.dot.by > b.dot.by
}

/**
 * A write with causal `context`. It supersedes the versions that the context covers; the rest become its siblings.
 * `actor` must hold the object, so that the clock counts all its events on this key.
 */
export function write(
  current: Versions,
  context: VersionVector,
  value: string | null,
  actor: string,
  stamp: number,
): Versions {
  const dot = { by: actor, n: (current.clock[actor] ?? 0) + 1 }
  const rest = current.siblings.filter((v) => !covers(context, v.dot))
  const clock = { ...joinClocks(current.clock, context), [actor]: dot.n }
  return { clock, siblings: [...rest, { dot, value, stamp }].toSorted(byDot) }
}

/**
 * Like `write`, with a plain per-server version vector and no dots. The new vector covers all of the coordinator's
 * events, so it appears to supersede writes that the client never saw.
 */
export function writeWithoutDot(
  current: Versions,
  context: VersionVector,
  value: string | null,
  actor: string,
  stamp: number,
): Versions {
  const all = { ...context, [actor]: current.clock[actor] ?? 0 }
  return write(current, all, value, actor, stamp)
}

/** A write under last write wins. It ignores the client's context. */
export function writeLast(
  current: Versions,
  value: string | null,
  actor: string,
  stamp: number,
  at: Versioned,
): Versions {
  const written = write(current, current.clock, value, actor, stamp)
  return mergeLast(current, written, at)
}

/** The values that a reader sees: without the tombstones, and sorted by their dots. */
export const valuesOf = ({ siblings }: Versions): string[] =>
  siblings.flatMap((v) => (v.value === null ? [] : [v.value]))

/** Whether both hold the same versions and have seen the same. */
export function sameVersions(a: Versions, b: Versions): boolean {
  return (
    a === b ||
    (a.siblings.length === b.siblings.length &&
      a.siblings.every((v, i) => sameDot(v.dot, (b.siblings[i] as Version).dot)) &&
      descends(a.clock, b.clock) &&
      descends(b.clock, a.clock))
  )
}

export const sameDot = (a: Dot, b: Dot): boolean => a.by === b.by && a.n === b.n

/** A write that was forwarded to two owners has two dots, but one timestamp and value. */
export const sameWrite = (a: Version, b: Version, at: Versioned): boolean =>
  sameDot(a.dot, b.dot) || (since7.triesNextCoordinator(at) && a.stamp === b.stamp && a.value === b.value)

/** `n3:2`, as people write a dot. */
export const dotText = ({ by, n }: Dot): string => `${by}:${n}`

/** `[n1:2, n3:1]`, as people write a version vector. */
export const vectorText = (vector: VersionVector): string =>
  `[${actorsOf([vector])
    .map((by) => `${by}:${vector[by]}`)
    .join(', ')}]`

/** The names of all entries of these vectors, `n2` before `n10`. */
export const actorsOf = (vectors: readonly VersionVector[]): string[] =>
  [...new Set(vectors.flatMap((vector) => Object.keys(vector)))].toSorted(
    (a, b) => a.length - b.length || (a < b ? -1 : 1),
  )

/** A timestamp in milliseconds: `t=85`. */
export const stampText = ({ stamp }: Version): string => `t=${Math.floor(stamp / 1000)}`

const has = (object: Versions, dot: Dot): boolean => object.siblings.some((v) => sameDot(v.dot, dot))

const byDot = (a: Version, b: Version): number =>
  a.dot.by === b.dot.by ? a.dot.n - b.dot.n : a.dot.by < b.dot.by ? -1 : 1
