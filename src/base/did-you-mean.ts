import { closest, distance } from 'fastest-levenshtein'

/** The end of an error message, if the word is close to one of these names; otherwise an empty text. */
export function didYouMean(word: string, names: readonly string[]): string {
  if (names.length === 0 || word.length > MAX_NAME) return ''
  const cased = inCaseOf(word, names)
  if (cased !== word) return `; did you mean ${cased}?`
  const near = names.find((name) => name.endsWith(`/${word}`)) ?? closest(word, names)
  const isClose = near.endsWith(`/${word}`) || distance(word, near) <= Math.max(2, word.length / 4)
  return isClose ? `; did you mean ${near}?` : ''
}

const MAX_NAME = 80

/** The name that differs from the word only in case, or else the word. */
export const inCaseOf = (word: string, names: readonly string[]): string =>
  names.includes(word) ? word : (names.find((name) => name.toLowerCase() === word.toLowerCase()) ?? word)

const lettersOf = (word: string): string => word.split('').toSorted().join('')

/** One wrong letter, the wrong case, or letters in the wrong order. `labQueue` is no slip of `labQuery`. */
export function isSlipOf(word: string, name: string): boolean {
  const typed = word.toLowerCase()
  const meant = name.toLowerCase()
  return distance(typed, meant) <= 1 || lettersOf(typed) === lettersOf(meant)
}
