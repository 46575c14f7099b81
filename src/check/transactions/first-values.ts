import { type Edn, isMap, readEdn } from '../formats/edn.ts'
import { mayBeAssumed, readInitial } from '../linearizability/first-value.ts'
import { keyText } from './read.ts'
import { type FirstValues, idOf, isOverLists, type Transaction, writersOf } from './transaction.ts'
import { fail, ok, type Result } from '../../base/result.ts'

/** Parses typed first values: one for all keys, or a map such as `{x 10, y 20}`, whose other keys start empty. */
export function readFirstValues(text: string, all: readonly Transaction[]): Result<FirstValues> {
  const seen = all.flatMap(({ steps }) => steps.map(({ value }) => value))
  const json = /^\s*\{\s*"[^"]*"\s*:/.test(text) ? readEdn(text, 'json') : null
  const given = (json?.ok ? json.value[0]?.value : readInitial(text, seen)) as Edn
  const byKey = new Map(isMap(given) ? Object.entries(given).map(([key, value]) => [keyText(key), value]) : [])
  const keys = new Set(all.flatMap(({ steps }) => steps.map(({ key }) => key)))
  const stray = [...byKey.keys()].find((key) => !keys.has(key))
  if (stray !== undefined) return fail(`expected keys that the transactions use, found “${stray}”`)
  if (
    isOverLists(all) &&
    (isMap(given) ? [...byKey.values()] : [given]).some((one) => one !== null && !Array.isArray(one))
  )
    return fail(`expected lists such as [1 2], as the transactions append, found “${text}”`)
  return ok((key) => (isMap(given) ? (byKey.get(key) ?? null) : given))
}

/**
 * A read of 0 may have returned a register's first value, also if somebody writes 0. Returns the first values under that
 * assumption, or null if no such value is written. In real time, a read that begins after a confirmed write cannot.
 */
export function rewrittenFirstValues(all: readonly Transaction[], inRealTime: boolean): FirstValues | null {
  if (isOverLists(all)) return null
  const writers = writersOf(all)
  const committed = all.filter(({ outcome }) => outcome === 'committed')
  const overwrittenAt = new Map<string, number>()
  for (const { steps, return: end } of inRealTime ? committed : [])
    for (const { does, key } of steps)
      if (does === 'write') overwrittenAt.set(key, Math.min(end, overwrittenAt.get(key) ?? Infinity))
  const reads = committed
    .flatMap(({ call, steps }) => steps.filter(({ key }) => call < (overwrittenAt.get(key) ?? Infinity)))
    .filter(({ does, value }) => does === 'read' && mayBeAssumed(value))
  const written = reads.filter(({ key, value }) => writers.get(key)?.has(idOf(value)))
  const unwritten = reads.filter(({ key, value }) => !writers.get(key)?.has(idOf(value)))
  // A value that nobody wrote must be the first.
  const byKey = new Map([...written, ...unwritten].map(({ key, value }) => [key, value]))
  return written.length === 0 ? null : (key) => byKey.get(key) ?? null
}
