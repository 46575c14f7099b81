/** Each item once, in the order in which they first occur. */
export const distinct = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)]

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
