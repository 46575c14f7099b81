/**
 * The first whole number from `from` up to `to` that passes a test, by binary search. All numbers after one that passes
 * must pass too. `to` itself is not tested, and is the result if none passes.
 */
export function firstWhere(from: number, to: number, passes: (number: number) => boolean): number {
  let low = from
  let high = to
  while (low < high) {
    const middle = (low + high) >>> 1
    if (passes(middle)) high = middle
    else low = middle + 1
  }
  return low
}
