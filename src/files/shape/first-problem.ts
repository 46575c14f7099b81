/** The problem of the first item that has one, or null. */
export function firstProblem<T, Problem>(
  items: readonly T[],
  problemOf: (item: T, i: number) => Problem | null,
): Problem | null {
  for (const [i, item] of items.entries()) {
    const problem = problemOf(item, i)
    if (problem !== null) return problem
  }
  return null
}
