/** Each item once, in the order in which they first occur. */
export const distinct = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)]

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)

export function joinBytes(parts: readonly ArrayLike<number>[]): Uint8Array {
  const all = new Uint8Array(sum(parts.map(({ length }) => length)))
  let at = 0
  for (const part of parts) {
    all.set(part, at)
    at += part.length
  }
  return all
}
