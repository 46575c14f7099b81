import type { Access } from './store-access.ts'

/**
 * The operation that proves a read stale, or null. It is a newer write that was acknowledged before the read began, or
 * else an earlier read that saw one. A write that overlaps the read proves nothing.
 *
 * @param others The operations on the read's key.
 */
export function proofOfStale(read: Access, others: readonly Access[]): Access | null {
  const begun = others.filter(({ call }) => call <= read.end)
  const before = begun.filter(({ end }) => end < read.call)
  if (begun.some(({ does }) => does === 'append')) return missedAppend(read, begun, before)
  const writes = begun.filter(({ does }) => does === 'write')
  const sources = writes.filter((write) => isSourceOf(write, read))
  // Something other than a client wrote the value, or its write is no longer in the history.
  if (read.values.some((value) => !sources.some(({ values }) => values[0] === value))) return null
  const settled = Math.max(-Infinity, ...sources.map((source) => settledAt(source, writes, before)))
  const later = before.filter(({ call }) => call > settled)
  const isNewer = (other: Access) => other.values.some((value) => !read.values.includes(value))
  const seen = later.findLast((one) => one.does === 'read' && isNewer(one) && mayFollow(one, sources, writes))
  return later.findLast((one) => one.does === 'write') ?? seen ?? null
}

const isSourceOf = ({ values: [written] }: Access, { values }: Access): boolean =>
  written === undefined ? values.length === 0 : values.includes(written)

/** The event by which a write had certainly taken effect: it was acknowledged, or a read saw it. */
function settledAt(write: Access, writes: readonly Access[], before: readonly Access[]): number {
  const [value] = write.values
  const isOnly = value !== undefined && writes.every((other) => other === write || other.values[0] !== value)
  const readers = isOnly ? before.filter((one) => one.does === 'read' && one.values.includes(value)) : []
  return Math.min(write.settled, ...readers.map(({ end }) => end))
}

/** False if that read saw only writes that had ended before a source began: then it was the stale one. */
function mayFollow(earlier: Access, sources: readonly Access[], writes: readonly Access[]): boolean {
  const newest = Math.max(-Infinity, ...sources.map(({ call }) => call))
  return writes.some((write) => !sources.includes(write) && isSourceOf(write, earlier) && write.end >= newest)
}

/** The last acknowledged change that a read of appended text does not contain, unless a write may have replaced it. */
function missedAppend(read: Access, begun: readonly Access[], before: readonly Access[]): Access | null {
  const text = read.values.join('')
  const isKept = (change: Access) =>
    !begun.some((other) => other !== change && other.does === 'write' && other.end >= change.call)
  const changes = before.filter(({ does }) => does === 'append' || does === 'write')
  return changes.findLast((change) => !text.includes(change.values.join('')) && isKept(change)) ?? null
}
