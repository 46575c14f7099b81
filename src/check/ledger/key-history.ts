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
/** Only a read that stays open for very long can need more operations than this. */
const LONGEST = 256

/** @param horizon The event at which the oldest open request began. */
export function withAccess(history: KeyHistory, access: Access, horizon: number): KeyHistory {
  const { droppedBy, unknown } = history
  if (access.end === Infinity) return { ...history, unknown: { item: access, rest: unknown } }
  const recent = [...history.recent, access]
  if (recent.length <= SHORT) return { recent, droppedBy, unknown }
  // Every read that is still to come begins after this write, which so replaces all that had ended before it.
  const base = recent.findLast(({ does, end }) => does === 'write' && end < Math.min(horizon, access.call))
  const first = Math.max(recent.length - LONGEST, base ? recent.findIndex(({ end }) => end > base.call) : 0)
  const dropped = recent.findLast(({ does }, i) => i < first && does !== 'read')
  return { recent: recent.slice(first), droppedBy: dropped?.end ?? droppedBy, unknown }
}

/**
 * The operation that proves a read stale, or null.
 * @param open The writes to its key that have not ended.
 */
export function proofAgainst(read: Access, history: KeyHistory, open: readonly Access[]): Access | null {
  const { recent, droppedBy, unknown } = history
  const others = [...recent, ...open]
  const seen = new Set([read, ...recent].flatMap(({ does, values }) => (does === 'read' ? values : [])))
  const isText = recent.some(({ does }) => does === 'append')
  for (let link = unknown; link !== null; link = link.rest) {
    const { does, values } = link.item
    if (isText || does === 'append' || values.every((value) => seen.has(value))) others.push(link.item)
  }
  const unexplained = read.values.filter(
    (value) => !others.some((one) => one.does === 'write' && one.values[0] === value),
  )
  if (droppedBy !== null)
    for (const value of unexplained)
      others.push({ ...read, does: 'write', values: [value], call: 0, end: droppedBy, settled: droppedBy })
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
