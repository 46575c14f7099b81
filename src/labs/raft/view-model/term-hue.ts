/** Blue, green, violet, gold and pink. Red would read as a failure. */
const HUES = [1, 3, 7, 5, 4]

/** The usual hue of a term. Term 0 is grey. */
export const termHue = (term: number): number => HUES[(term - 1) % HUES.length] ?? 0

/** Orange is close to red, teal to blue, and a deeper tone to its own. They are used only where two terms would look alike. */
const SPARE = [2, ...HUES, 4.5, 2.5, 1.5, 3.5, 6, 7.5, 5.5, 6.5]

/**
 * The hues of the terms that are on stage together. A later term gives way to an earlier one with its hue, and one that
 * is only `passing`, without a leader or an entry, to both. With more terms than hues, the oldest repeat a hue.
 */
export function distinctHues(lasting: readonly number[], passing: readonly number[]): (term: number) => number {
  const hues = new Map<number, number>()
  const terms = new Set([lasting, passing].flatMap((some) => some.filter(Boolean).toSorted((a, b) => a - b)))
  for (const term of [...terms].slice(-SPARE.length)) {
    const taken = [...hues.values()]
    hues.set(term, [termHue(term), ...SPARE].find((hue) => !taken.includes(hue)) ?? termHue(term))
  }
  return (term) => hues.get(term) ?? termHue(term)
}
