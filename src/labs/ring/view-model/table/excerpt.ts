import type { KeyView, RingLabView, ServerView } from '../view-types.ts'

/** The `count` items that rank highest, in their own order. */
function highest<T>(items: readonly T[], count: number, rankOf: (item: T) => number): readonly T[] {
  if (items.length <= count) return items
  const ranked = items.map((item) => ({ item, rank: rankOf(item) })).toSorted((a, b) => b.rank - a.rank)
  const kept = new Set(ranked.slice(0, count).map(({ item }) => item))
  return items.filter((item) => kept.has(item))
}

/** The stored keys, the lost ones and the chosen one, by hash. */
export function keysByHash({ keys, lost }: RingLabView, chosen: KeyView | null): KeyView[] {
  const byName = new Map([...lost, ...keys, ...(chosen ? [chosen] : [])].map((one) => [one.key, one]))
  return [...byName.values()].toSorted((a, b) => a.place - b.place)
}

const writtenAt = ({ copies }: KeyView): number =>
  Math.max(0, ...copies.flatMap(({ versions }) => versions.siblings.map(({ stamp }) => stamp)))

/** The rows that fit: the chosen key, the moved or else the lost ones, those whose copies differ, and then the latest written. */
export function keysInView(keys: readonly KeyView[], count: number, chosen: KeyView | null, view: RingLabView) {
  const moved = new Set((view.change?.transfers ?? view.lost).map(({ key }) => key))
  const latest = Math.max(1, ...keys.map(writtenAt))
  return highest(keys, count, (one) =>
    one.key === chosen?.key ? 4 : moved.has(one.key) ? 3 : one.agreed ? writtenAt(one) / latest : 2,
  )
}

/** The servers that have a column: all but those that have left and hold nothing that matters. */
export const storingServers = (view: RingLabView): ServerView[] =>
  view.servers.filter(
    ({ id, member, keys, hints }) =>
      !view.removed.includes(id) && (member !== 'left' || keys + hints.length > 0 || id === view.change?.server),
  )

/** The columns that fit: first those of the chosen key and of the latest change. */
export function serversInView(
  servers: readonly ServerView[],
  count: number,
  chosen: KeyView | null,
  { change }: RingLabView,
) {
  const involved = new Set([
    ...(change?.parts.map(({ server }) => server) ?? []),
    ...(change?.transfers.flatMap(({ from, to }) => [from, to]) ?? []),
    ...(chosen?.copies.map(({ server }) => server) ?? []),
  ])
  return highest(servers, count, ({ id, keys }) =>
    chosen?.owners.includes(id) ? 3 : involved.has(id) ? 2 : Math.min(1, keys),
  )
}
