/** An immutable list, newest first. Adding an item shares the rest, so a checkpoint copies nothing. */
export type Chain<T> = { readonly item: T; readonly rest: Chain<T> } | null

/** Oldest first. */
export function itemsOf<T>(chain: Chain<T>): T[] {
  const items: T[] = []
  for (let link = chain; link !== null; link = link.rest) items.push(link.item)
  return items.toReversed()
}

/** @param items Oldest first. */
export const chainOf = <T>(items: readonly T[]): Chain<T> =>
  items.reduce<Chain<T>>((rest, item) => ({ item, rest }), null)
