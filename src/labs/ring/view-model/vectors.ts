import { nameIds, who } from '../../../kit/index.ts'
import {
  actorsOf,
  covers,
  descends,
  type Dot,
  sameDot,
  stampText,
  vectorText,
  type Version,
  type Versions,
  type VersionVector,
  type KnownWrite,
} from '../protocol/store/versions.ts'
import type { ClientView, KeyView } from './view-types.ts'

export const signOf = (a = 0, b = 0): string => (a < b ? '<' : a > b ? '>' : '=')

/** Two vectors entry by entry: `n1: 2 > 1, n3: 0 < 1`. */
export const entriesText = (a: VersionVector, b: VersionVector): string =>
  actorsOf([a, b])
    .map((by) => `${who(by)}: ${a[by] ?? 0} ${signOf(a[by], b[by])} ${b[by] ?? 0}`)
    .join(', ')

/** A copy's timestamp or vector; empty if there is no copy. */
export const versionText = ({ clock, siblings: [first] }: Versions, lastWrite: boolean): string =>
  first === undefined ? '' : lastWrite ? stampText(first) : nameIds(vectorText(clock))

/** `mocha t=85`, or `latte | tea [n1:1, n3:1]`. */
export const versionedText = (versions: Versions, lastWrite: boolean): string =>
  versions.siblings.length === 0
    ? 'nothing'
    : `${versions.siblings.map(({ value }) => value ?? 'deleted').join(' | ')} ${versionText(versions, lastWrite)}`

/** A value's own vector: what its writer had seen, and its dot. */
export const vectorOf = ({ context, version: { dot } }: KnownWrite): VersionVector => ({ ...context, [dot.by]: dot.n })

/** Whether its coordinator made earlier writes that its writer had not seen. Its entry then overstates what it replaces. */
export const hasGap = ({ context, version: { dot } }: KnownWrite): boolean => (context[dot.by] ?? 0) < dot.n - 1

export const writeOf = ({ writes }: KeyView, version: Version): KnownWrite =>
  writes?.find((one) => sameDot(one.version.dot, version.dot)) ?? { version, context: {} }

/** A value's vector. After a gap its dot stands apart: `[n1:1] + n1:3`. */
export function ownVectorText(write: KnownWrite): string {
  const { by, n }: Dot = write.version.dot
  return nameIds(
    hasGap(write) ? `${vectorText({ [by]: 0, ...write.context })} + ${by}:${n}` : vectorText(vectorOf(write)),
  )
}

/** The vector that a client sent with the write just confirmed, if the reply told it of other writes. */
export function seenBeforeConflict({ receipt, seen }: ClientView, keys: readonly KeyView[]): VersionVector | null {
  if (receipt === null || seen === null) return null
  const { what, outcome } = receipt
  if (what.type !== 'put' || outcome.type !== 'written') return null
  const write = keys
    .find(({ key }) => key === what.key)
    ?.writes?.find(({ version }) => sameDot(version.dot, outcome.dot))
  return write && (hasGap(write) || !descends(vectorOf(write), seen)) ? write.context : null
}

const replaces = (later: KnownWrite, { version }: KnownWrite): boolean =>
  !sameDot(later.version.dot, version.dot) && covers(later.context, version.dot)

const newestOf = (all: readonly KnownWrite[]) => all.filter((one) => !all.some((other) => replaces(other, one)))

/** Two concurrent values, or the newest value with the one or two that it replaces. */
export interface Comparison {
  type: 'concurrent' | 'replaces'
  earlier: readonly KnownWrite[]
  later: KnownWrite
}

export function comparisonOf(key: KeyView): Comparison | null {
  const writes = key.writes ?? []
  const held = writes.filter(({ version }) =>
    key.copies.some(({ versions }) => versions.siblings.some(({ dot }) => sameDot(dot, version.dot))),
  )
  const [later, rival] = newestOf(held).toReversed()
  if (later === undefined) return null
  if (rival !== undefined) return { type: 'concurrent', earlier: [rival], later }
  const earlier = newestOf(writes.filter((one) => replaces(later, one))).slice(-2)
  return earlier.length === 0 ? null : { type: 'replaces', earlier, later }
}
