import type { ConsumerView, ExposedView, KafkaView, ProducerView, RequestView } from '../../view-model/view-types.ts'
import { latestOf, wordOf } from '../../view-model/names.ts'
import { topicOf } from '../../view-model/chosen.ts'

export interface BoardLine {
  key: string
  word: string
  /** `void` is a lost record that was sent again, `gap` one that never arrives, and `stamp` the state of a transaction. */
  state: 'ok' | 'waiting' | 'lost' | 'void' | 'failed' | 'read' | 'gap' | 'stamp'
  /** Beside the word, and the same for a small board. */
  note?: readonly [long: string, short: string]
}

/** The newest lines that fit. The latest loss stays pinned, and the user's before the poem's. */
export function newest(lines: readonly BoardLine[], count: number): readonly BoardLine[] {
  if (count <= 0) return []
  const shown = lines.slice(-count)
  const losses = lines.filter(({ state }) => state === 'lost' || state === 'gap')
  const loss = losses.findLast(({ word }) => !/^line \d+$/.test(word)) ?? losses.at(-1)
  return loss === undefined || shown.includes(loss) ? shown : [loss, ...shown.slice(1)]
}

/** Whether the producer of a lost record has sent the same value again. */
export const isSentAgain = ({ producers }: KafkaView, loss: ExposedView): boolean =>
  producers.some(
    ({ id, requests }) =>
      id === loss.producer && requests.some(({ line, value }) => line > loss.line && value === loss.value),
  )

/** A producer's records with their outcomes. A lost record stays, even after the producer has forgotten it. */
export function receiptsOf(view: KafkaView, { id, requests }: ProducerView, lost: readonly ExposedView[]): BoardLine[] {
  const losses = lost.filter(({ producer }) => producer === id)
  const kept = requests.filter(({ line }) => !losses.some((one) => one.line === line))
  const hasOne = topicOf(view).length === 1
  return [...kept, ...losses]
    .toSorted((a, b) => a.line - b.line)
    .flatMap((one, i, all): BoardLine[] => {
      const base = { key: String(one.line), word: wordOf(one.value) }
      if (!('state' in one)) return [{ ...base, ...lossOf(view, one) }]
      const isRetry = one.state === 'ok' && losses.some((loss) => loss.line < one.line && loss.value === one.value)
      const retry = isRetry && { note: [`acks=${one.acks}`, one.acks === 'all' ? 'all' : ''] as const }
      const line = { ...base, ...outcomeOf(one, hasOne), ...retry }
      const isLast = !all.slice(i + 1).some((next) => 'state' in next && next.transaction === one.transaction)
      const ended = isLast ? view.transactions?.latest.find(({ name }) => name === one.transaction) : undefined
      return ended ? [line, { key: ended.name, word: ended.state, state: 'stamp' }] : [line]
    })
}

function lossOf(view: KafkaView, loss: ExposedView): Pick<BoardLine, 'state' | 'note'> {
  if (isSentAgain(view, loss)) return { state: 'void', note: [`acks=${loss.acks}: lost`, 'lost'] }
  return loss.acks === '0' ? { state: 'failed', note: ['lost', 'lost'] } : { state: 'lost', note: ['but lost', 'lost'] }
}

function outcomeOf({ state, offset, partition }: RequestView, hasOne: boolean): Pick<BoardLine, 'state' | 'note'> {
  if (state === 'failed' || state === 'unknown')
    return { state: 'failed', note: [state, state === 'failed' ? state : '?'] }
  if (state !== 'ok') return { state: 'waiting', note: ['waiting', 'waits'] }
  if (offset === null) return { state: 'waiting', note: ['no ack', 'sent'] }
  return hasOne ? { state: 'ok' } : { state: 'ok', note: [`in ${partition}`, partition] }
}

/** The records that a consumer has read, with a gap where the latest lost one belongs. */
export function readBy({ recent, readings }: ConsumerView, lost: readonly ExposedView[]): BoardLine[] {
  const lines = recent.map(
    ({ partition, offset, epoch, value }): BoardLine => ({
      key: `${partition} ${offset} ${epoch}`,
      word: wordOf(value),
      state: 'read',
    }),
  )
  const loss = latestOf(lost.filter(({ partition }) => readings.some((one) => one.partition === partition)))
  const isOf = (one: (typeof recent)[number]) => one.producer === loss?.producer
  if (loss === undefined || recent.some((one) => isOf(one) && one.line === loss.line)) return unique(lines)
  const place = recent.findLastIndex((one) => isOf(one) && one.line < loss.line) + 1
  return unique(lines.toSpliced(place, 0, { key: 'gap', word: `${wordOf(loss.value)}: lost`, state: 'gap' }))
}

/** A consumer may get a record twice. */
const unique = (lines: readonly BoardLine[]): BoardLine[] =>
  lines.map((line, i) => ({
    ...line,
    key: `${line.key} ${lines.slice(0, i).filter((one) => one.key === line.key).length}`,
  }))
