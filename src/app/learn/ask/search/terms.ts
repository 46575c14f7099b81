import { stemmer } from 'stemmer'
import { STOP_WORDS, SYNONYMS } from './vocabulary.ts'

/** The words of a text in lower case, without accents and punctuation. */
export const wordsOf = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? []

/** The stemmer would give “busy” the stem of “business”. */
const stems = new Map([['busy', 'busy']])

/** The stemmer knows only American endings. */
function stemOf(word: string): string {
  const stem =
    stems.get(word) ??
    stemmer(
      word
        .replace(/(?<=.{4})is(?=(e[sd]?|ers?|ing|ation\w*|ab\w+)$)/, 'iz')
        .replace(/lys(?=(e[sd]?|ers?|ing)$)/, 'lyz')
        .replace(/(?<=.{3})our(?!c)/, 'or')
        .replace(/tr(?:e(s?)|(?<=centr)(ed|ing))$/, 'ter$1$2')
        .replace(/(?<=.{3})logue(?=s?$)/, 'log')
        .replace('dgement', 'dgment'),
    )
  stems.set(word, stem)
  return stem
}

const STOPS = new Set(wordsOf(STOP_WORDS))
const LONGEST_SYNONYM = 3
const OURS = new Map(
  Object.entries(SYNONYMS).flatMap(([ours, others]) =>
    others.split(',').map((other) => [wordsOf(other).map(stemOf).join(' '), wordsOf(ours)] as const),
  ),
)

/** What a text is indexed and searched by: its stems, with our word for each synonym and without stop words. */
export function termsOf(text: string): string[] {
  const words = wordsOf(text)
  const stemmed = words.map(stemOf)
  const ours: string[] = []
  for (let at = 0; at < words.length;) {
    const synonym = (count: number) => OURS.get(stemmed.slice(at, at + count).join(' '))
    let length = LONGEST_SYNONYM
    while (length > 1 && synonym(length) === undefined) length--
    ours.push(...(synonym(length) ?? words.slice(at, at + 1)))
    at += length
  }
  return ours.filter((word) => !STOPS.has(word)).map(stemOf)
}

/** Each two neighbours as one term, so that “vector clock” counts for more than its words apart. */
export const pairsOf = (terms: readonly string[]): string[] => terms.slice(1).map((term, i) => `${terms[i]}_${term}`)

/** Whether `terms` has all of `phrase` in a row. */
export const hasPhrase = (terms: readonly string[], phrase: readonly string[]): boolean =>
  phrase.length > 0 && ` ${terms.join(' ')} `.includes(` ${phrase.join(' ')} `)

/** Whether a text is no more than the start of a question, such as “what happ”. */
export const isOnlyBegun = (text: string): boolean =>
  wordsOf(text).every((word) => [...STOPS].some((stop) => stop.startsWith(word)))
