import { utf8ToBytes } from '@noble/hashes/utils.js'
import { scanV1 } from '../../legacy/v1.ts'
import { since2 } from '../../legacy/versions.ts'
import { RAVEN } from './raven.ts'
import { addUp, commonestFirst, pairsOf, type Row, scan } from './words.ts'

const MAX_BLOCKS = 18
const MAX_LINES_PER_BLOCK = 6
export const MAX_TEXT_BYTES = 250_000
const MAX_LINES = MAX_BLOCKS * MAX_LINES_PER_BLOCK

/** The input, cut into lines and blocks, with its true counts. */
export interface Corpus {
  readonly scan: typeof scan
  readonly lines: readonly string[]
  readonly words: readonly (readonly string[])[]
  readonly blocks: number
  readonly linesPerBlock: number
  readonly truth: ReadonlyMap<string, number>
  readonly commonest: readonly Row[]
  /** The line of each occurrence of a word. */
  readonly places: ReadonlyMap<string, readonly number[]>
}

const parsed = new Map<string, { corpus: Corpus; isSpread: boolean }>()

export const scannerOf = (run: { readonly labVersion: number }): typeof scan =>
  since2.segmentsWords(run) ? scan : scanV1
const wordsIn = (tokens: readonly { word: string }[]): string[] => tokens.map(({ word }) => word)

/** An empty text stands for the poem. */
export function corpusOf(run: { readonly config: { readonly text: string }; readonly labVersion: number }): Corpus {
  const { text } = run.config
  const scanner = scannerOf(run)
  const isSpread = since2.spreadsText(run)
  const known = parsed.get(text)
  if (known?.corpus.scan === scanner && known.isSpread === isSpread) return known.corpus
  const lines = linesOf(text === '' ? RAVEN : text, scanner)
  const words = lines.map((line) => wordsIn(scanner(line)))
  const truth = addUp(pairsOf(words.flat()))
  const places = new Map([...truth.keys()].map((word) => [word, [] as number[]]))
  for (const [line, list] of words.entries()) for (const word of list) places.get(word)?.push(line)
  const linesPerBlock = isSpread ? Math.ceil(lines.length / MAX_BLOCKS) : MAX_LINES_PER_BLOCK
  const blocks = Math.ceil(lines.length / linesPerBlock)
  const corpus = { scan: scanner, lines, words, blocks, linesPerBlock, truth, commonest: commonestFirst(truth), places }
  if (parsed.size > 4) parsed.clear()
  parsed.set(text, { corpus, isSpread })
  return corpus
}

export const poem = (): Corpus => corpusOf({ config: { text: '' }, labVersion: Infinity })

/** Keeps the text's own lines if they are few and short. Otherwise cuts it into lines with equally many words. */
function linesOf(text: string, scanner: typeof scan): string[] {
  const own = text.split(/\r\n?|\n/).filter((line) => scanner(line).length > 0)
  if (own.length === 0) return ['']
  if (own.length <= MAX_LINES && own.every((line) => line.length <= 200)) return own.map((line) => line.trim())
  const found = scanner(text)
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
  return corpus.lines.slice(from, to).flatMap((line) => wordsIn(corpus.scan(line, true)))
}

/** How often a word occurs in the first `lines` lines. */
export const trueCount = (corpus: Corpus, word: string, lines: number): number =>
  corpus.places.get(word)?.filter((line) => line < lines).length ?? 0

/** Why a user's text cannot be counted, or null. It accepts every text that a saved run may have. */
export function textProblem(text: string): string | null {
  const bytes = utf8ToBytes(text).length
  if (bytes > MAX_TEXT_BYTES)
    return `expected at most 250 kB of text, found ${Math.ceil(bytes / 1000)} kB; use a part of it`
  return scanV1(text).length === 0 ? 'expected a text with at least one word, found none' : null
}
