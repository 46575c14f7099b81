import type { World } from '../../../kit/index.ts'
import type { Views } from '../protocol/state.ts'
import { corpusOf, trueCount, wordsBetween } from '../protocol/text/corpus.ts'
import { totalOf } from '../protocol/text/words.ts'
import type { Flow } from '../types.ts'
import { linesBegun, runningSpout, storeOf } from './states.ts'
import { arrivingLines } from './tickets.ts'
import type { LogLine } from './view-types.ts'

const CHECKED_WORDS = 30

export const timesIn = (words: readonly string[] | undefined, word: string): number =>
  words?.filter((one) => one === word).length ?? 0
export const batchCount = ({ batch }: Views, word: string): number =>
  totalOf(batch.rows.filter(([other]) => other === word))

/** Each line of Lambda's log, with what its layer has counted of one word. */
export function logOf(world: World<Flow>, word: string, appended: number): LogLine[] {
  const corpus = corpusOf(world)
  const store = storeOf(world)
  const begun = linesBegun(world)
  const arriving = arrivingLines(world)
  const missesCapitals = batchCount(store, word) < trueCount(corpus, word, store.batch.lines)
  return corpus.lines.slice(0, Math.max(appended, begun)).map((text, line) => {
    const layer = line < store.batch.lines ? 'batch' : line < begun ? 'speed' : 'unread'
    const truth = timesIn(corpus.words[line], word)
    const inBatch = () =>
      missesCapitals && truth > 0 ? timesIn(wordsBetween(corpus, line, line + 1, true), word) : truth
    const count = layer === 'batch' ? inBatch() : (store.recent.get(`${line} ${word}`)?.count ?? 0)
    const isOpen = layer === 'speed' && !isDone(world, line)
    const isMissing = count < truth && layer !== 'unread' && !(isOpen && arriving.includes(line))
    return { number: line + 1, text: text.slice(0, 60), layer, count, truth, isOpen, isMissing }
  })
}

const isDone = (world: World<Flow>, line: number): boolean =>
  line < Math.max(runningSpout(world)?.next ?? 0, storeOf(world).saved) &&
  runningSpout(world)?.pending.some((open) => open.line === line) !== true

/** How far a word's count is too high, or too low if negative, apart from words that the stream will still bring. */
export function errorOf(world: World<Flow>, views: Views, word: string): number {
  const corpus = corpusOf(world)
  const begun = linesBegun(world)
  let error = batchCount(views, word) - trueCount(corpus, word, views.batch.lines)
  for (let line = views.batch.lines; line < begun; line++) {
    const extra = (views.recent.get(`${line} ${word}`)?.count ?? 0) - timesIn(corpus.words[line], word)
    if (extra > 0 || isDone(world, line)) error += extra
  }
  return error
}

/** A common word whose wrong count the latest batch view has put right. */
export function repairedWord(world: World<Flow>): string | undefined {
  const store = storeOf(world)
  return corpusOf(world)
    .commonest.slice(0, CHECKED_WORDS)
    .find(([word]) => errorOf(world, store.replaced ?? store, word) !== 0 && errorOf(world, store, word) === 0)?.[0]
}
