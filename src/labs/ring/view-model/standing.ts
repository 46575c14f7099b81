import { type ProcessId, who } from '../../../kit/index.ts'
import { covers, isLater, type Versions } from '../protocol/store/versions.ts'
import type { KeyView, RingLabView } from './view-types.ts'

/**
 * How a server's copy of a key compares with the others. `behind`: another copy strictly supersedes it. `concurrent`:
 * it and another copy each have a version that the other has not seen.
 */
type Standing = 'current' | 'behind' | 'concurrent' | 'missing'

/** The conflict resolution rule. */
export type Order = Pick<RingLabView, 'lastWrite' | 'labVersion'>

export const copyOf = (key: KeyView, server: ProcessId): Versions | null =>
  key.copies.find((copy) => copy.server === server && copy.hintFor === null)?.versions ?? null

/** Whether a change of the ring that is under way makes this server an owner. */
export const becomesOwner = ({ owners, coming, nextOwners }: KeyView, server: ProcessId): boolean =>
  !owners.includes(server) && [coming, nextOwners].some((ids) => ids?.includes(server))

export const isLost = ({ key }: KeyView, { lost }: RingLabView): boolean => lost.some((one) => one.key === key)

/** Compares with all other copies, including hints. Under last write wins, copies are never concurrent. */
export function standingOf(key: KeyView, server: ProcessId, order: Order): Standing {
  const own = copyOf(key, server)
  if (own === null) return 'missing'
  const others = key.copies.map(({ versions }) => versions)
  if (order.lastWrite) {
    const isOld = others.some(({ siblings }) =>
      siblings.some((other) => own.siblings.every((mine) => isLater(other, mine, order))),
    )
    return isOld ? 'behind' : 'current'
  }
  const news = others.filter(({ siblings }) => siblings.some(({ dot }) => !covers(own.clock, dot)))
  if (news.length === 0) return 'current'
  return news.some(({ clock }) => own.siblings.every(({ dot }) => covers(clock, dot))) ? 'behind' : 'concurrent'
}

/** Whether its copy and another were written without seeing each other, whichever the rule lets win. */
export const isInConflict = (key: KeyView, server: ProcessId, order: Order): boolean =>
  standingOf(key, server, { ...order, lastWrite: false }) === 'concurrent'

/** `5`, or `5 | 6` for siblings; a deletion is `†`, and nothing at all `–`. */
export function valuesText(versions: Versions | null): string {
  if (versions === null || versions.siblings.length === 0) return '–'
  return versions.siblings.map(({ value }) => value ?? '†').join(' | ')
}

/** `n1:3 n2:1`, the version vector as people write it. */
export const clockText = ({ clock }: Versions): string =>
  Object.entries(clock)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([by, n]) => `${who(by)}:${n}`)
    .join(' ')
