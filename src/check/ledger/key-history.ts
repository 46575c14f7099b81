import type { Chain } from './chain.ts'
import { proofOfStale } from './stale-read.ts'
import type { Access } from './store-access.ts'

/** What the ledger remembers of one key, to tell whether a read of it is stale. It is never changed. */
export interface KeyHistory {
  /** The confirmed writes and the reads that can still prove something, in the order of their answers. */
  readonly recent: readonly Access[]
  /** The event by which all the writes that were dropped from `recent` had ended. Null if there are none. */
  readonly droppedBy: number | null
  /** The writes whose outcome is unknown. They can take effect at any time, so all of them are kept. */
  readonly unknown: Chain<Access>
}

export const NO_HISTORY: KeyHistory = { recent: [], droppedBy: null, unknown: null }

/** Up to this length, nothing is dropped. Only then can a value that nobody wrote be told from an old one. */
const SHORT = 6
/** Afterwards, every checkpoint holds at least this many operations of each key. */
const FEWEST = 3
/** A key keeps this many reads. Each can only prove that another read went back to an older value. */
const MOST_READS = 8
/** More writes are needed only while a request stays open for very long. */
const MOST_WRITES = 256

/** @param horizon The event at which the oldest open request began. */
export function withAccess(history: KeyHistory, access: Access, horizon: number): KeyHistory {
  const { droppedBy, unknown } = history
  if (access.end === Infinity) return { ...history, unknown: { item: access, rest: unknown } }
  const recent = [...history.recent, access]
  if (recent.length <= (droppedBy === null ? SHORT : FEWEST)) return { recent, droppedBy, unknown }
  // Every read that is still to come begins after this write, which so replaces all that had ended before it.
  const base = recent.findLast(({ does, end }) => does === 'write' && end < Math.min(horizon, access.call))
  const reads = recent.filter(({ does }) => does === 'read')
  const writes = recent.filter(({ does }) => does !== 'read')
  const writesFrom = Math.max(base?.call ?? 0, writes.at(-MOST_WRITES - 1)?.end ?? 0)
  const readsFrom = Math.max(writesFrom, reads.at(-MOST_READS - 1)?.end ?? 0)
  return {
    recent: recent.filter(({ does, end }) => end > (does === 'read' ? readsFrom : writesFrom)),
    droppedBy: writes.findLast(({ end }) => end <= writesFrom)?.end ?? droppedBy,
    unknown,
  }
}

/**
 * The operation that proves a read stale, or null.
 * @param open The writes to its key that have not ended.
 */
export function proofAgainst(read: Access, history: KeyHistory, open: readonly Access[]): Access | null {
  // A long outage leaves many unknown writes. Only a read that seems stale has to be compared with all of them.
  return proofAmong(read, history, open, false) && proofAmong(read, history, open, true)
}

function proofAmong(read: Access, history: KeyHistory, open: readonly Access[], isThorough: boolean): Access | null {
  const { recent, droppedBy, unknown } = history
  const others = [...recent, ...open]
  const isText = others.some(({ does }) => does === 'append')
  const isWritten = (value: string | undefined) => others.some((one) => one.does === 'write' && one.values[0] === value)
  const seen = [read, ...recent].flatMap(({ does, values }) => (does === 'read' ? values : []))
  let isExplained = seen.every(isWritten)
  for (let link = unknown; link !== null; link = link.rest) {
    if (isExplained && !isThorough) break
    const { does, values } = link.item
    if (!isText && does !== 'append' && !values.every((value) => seen.includes(value))) continue
    others.push(link.item)
    isExplained = seen.every(isWritten)
  }
  // What no kept write explains is from a dropped one. For a read that finds nothing, that would be a delete.
  const sources = read.values.length === 0 ? [[]] : read.values.map((value) => [value])
  if (droppedBy !== null)
    for (const values of sources.filter(([value]) => !isWritten(value)))
      others.push({ ...read, does: 'write', values, call: 0, end: droppedBy, settled: droppedBy })
  return proofOfStale(
    read,
    others.toSorted((a, b) => a.call - b.call),
  )
}

/**
 * The usual case: it returns the last write, which overlapped no other operation that is kept. Such a read
 * proves nothing that the write does not, so it need not be kept.
 */
export function isPlainlyFresh({ values }: Access, { recent }: KeyHistory): boolean {
  const last = recent.at(-1)
  if (last?.does !== 'write' || values.length > 1 || last.values[0] !== values[0]) return false
  return (recent.at(-2)?.end ?? 0) < last.call
}
