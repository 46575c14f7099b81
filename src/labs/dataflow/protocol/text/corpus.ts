import { utf8ToBytes } from '@noble/hashes/utils.js'
import { RAVEN } from './raven.ts'
import { addUp, commonestFirst, pairsOf, type Row, scan, wordsOf } from './words.ts'

export const LINES_PER_BLOCK = 6
export const MAX_TEXT_BYTES = 250_000
const MAX_LINES = 18 * LINES_PER_BLOCK

/** The input, cut into lines and blocks, with its true counts. */
export interface Corpus {
  readonly lines: readonly string[]
  readonly words: readonly (readonly string[])[]
  readonly blocks: number
  readonly truth: ReadonlyMap<string, number>
  readonly commonest: readonly Row[]
  /** The line of each occurrence of a word. */
  readonly places: ReadonlyMap<string, readonly number[]>
}

const parsed = new Map<string, Corpus>()

/** An empty text stands for the poem. */
export function corpusOf({ text }: { readonly text: string }): Corpus {
  const known = parsed.get(text)
  if (known !== undefined) return known
  const lines = linesOf(text === '' ? RAVEN : text)
  const words = lines.map((line) => wordsOf(line))
  const truth = addUp(pairsOf(words.flat()))
  const places = new Map([...truth.keys()].map((word) => [word, [] as number[]]))
  for (const [line, list] of words.entries()) for (const word of list) places.get(word)?.push(line)
  const blocks = Math.ceil(lines.length / LINES_PER_BLOCK)
  const corpus = { lines, words, blocks, truth, commonest: commonestFirst(truth), places }
  if (parsed.size > 4) parsed.clear()
  parsed.set(text, corpus)
  return corpus
}

/** Keeps the text's own lines if they are few and short. Otherwise cuts it into lines with equally many words. */
function linesOf(text: string): string[] {
  const own = text.split(/\r\n?|\n/).filter((line) => scan(line).length > 0)
  if (own.length <= MAX_LINES && own.every((line) => line.length <= 200)) return own.map((line) => line.trim())
  const found = scan(text)
  const each = Math.max(10, Math.ceil(found.length / MAX_LINES))
  const starts = found.filter((_, i) => i % each === 0).map(({ at }) => at)
  return starts.map((at, i) =>
    text
      .slice(at, starts[i + 1])
      .replaceAll(/[\r\n\t ]+/g, ' ')
      .trim(),
  )
}

/** The words of the lines `from` up to, but not including, `to`. */
export function wordsBetween(corpus: Corpus, from: number, to: number, keepCapitals = false): string[] {
  if (!keepCapitals) return corpus.words.slice(from, to).flat()
  return corpus.lines.slice(from, to).flatMap((line) => wordsOf(line, true))
}

/** How often a word occurs in the first `lines` lines. */
export const trueCount = (corpus: Corpus, word: string, lines: number): number =>
  corpus.places.get(word)?.filter((line) => line < lines).length ?? 0

/** Why a user's text cannot be counted, or null. */
export function textProblem(text: string): string | null {
  const bytes = utf8ToBytes(text).length
  if (bytes > MAX_TEXT_BYTES)
    return `expected at most 250 kB of text, found ${Math.ceil(bytes / 1000)} kB; use a part of it`
  return scan(text).length === 0 ? 'expected a text with at least one word, found none' : null
}
