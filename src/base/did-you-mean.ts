import { closest, distance } from 'fastest-levenshtein'

/** The end of an error message, if the word is close to one of these names; otherwise an empty text. */
export function didYouMean(word: string, names: readonly string[]): string {
  if (names.length === 0 || word.length > MAX_NAME) return ''
  const near = names.find((name) => name.endsWith(`/${word}`)) ?? closest(word, names)
  const isClose = near.endsWith(`/${word}`) || distance(word, near) <= Math.max(2, word.length / 4)
  return isClose ? `; did you mean ${near}?` : ''
}

const MAX_NAME = 80
