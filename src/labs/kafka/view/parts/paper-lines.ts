import { epochHue, transactionHue } from '../../view-model/hues.ts'
import type { ConsumerView, ExposedView, KafkaView, ProducerView, RequestView } from '../../view-model/view-types.ts'
import { wordOf } from '../names.ts'
import type { PaperLine } from './Paper.tsx'

/** With transactions, colour stands for the transaction. Otherwise it stands for the leader epoch. */
export function hueOf(view: KafkaView, { epoch, transaction }: Pick<RequestView, 'epoch' | 'transaction'>) {
  if (view.transactions !== null) return transaction === null ? null : transactionHue(transaction)
  return epoch === null ? null : epochHue(epoch)
}

/** A producer's records with their outcomes. A lost record stays, even after the producer has forgotten it. */
export function receiptsOf(view: KafkaView, { id, requests }: ProducerView, lost: readonly ExposedView[]): PaperLine[] {
  const losses = lost.filter(({ producer }) => producer === id)
  const kept = requests.filter(({ line }) => !losses.some((one) => one.line === line))
  const hasOne = view.partitions.filter(({ isInternal }) => !isInternal).length === 1
  return [...kept, ...losses]
    .toSorted((a, b) => a.line - b.line)
    .flatMap((one, i, all): PaperLine[] => {
      const base = { key: String(one.line), word: wordOf(one.value) }
      if (!('state' in one)) return [{ ...base, hue: null, state: 'lost', note: ['but lost', 'lost'] }]
      const line = { ...base, hue: hueOf(view, one), ...outcomeOf(one, hasOne) }
      const isLast = !all.slice(i + 1).some((next) => 'state' in next && next.transaction === one.transaction)
      const ended = isLast ? view.transactions?.latest.find(({ name }) => name === one.transaction) : undefined
      return ended ? [line, { key: ended.name, word: ended.state, hue: line.hue, state: 'stamp' }] : [line]
    })
}

function outcomeOf({ state, offset, partition }: RequestView, hasOne: boolean): Pick<PaperLine, 'state' | 'note'> {
  if (state === 'failed' || state === 'unknown')
    return { state: 'failed', note: [state, state === 'failed' ? state : '?'] }
  if (state !== 'ok') return { state: 'waiting', note: ['waiting', 'waits'] }
  if (offset === null) return { state: 'waiting', note: ['no receipt', 'sent'] }
  return { state: 'ok', note: hasOne ? [`offset ${offset}`, String(offset)] : [`in ${partition}`, partition] }
}

/** The records that a consumer has read, with a gap where the latest lost one belongs. */
export function readBy(view: KafkaView, { recent, readings }: ConsumerView, lost: readonly ExposedView[]): PaperLine[] {
  const lines = recent.map((one): PaperLine => {
    const key = `${one.partition} ${one.offset} ${one.epoch}`
    return { key, word: wordOf(one.value), hue: hueOf(view, one), state: 'read' }
  })
  const loss = lost.findLast(({ partition }) => readings.some((one) => one.partition === partition))
  const isOf = (one: (typeof recent)[number]) => one.producer === loss?.producer
  if (loss === undefined || recent.some((one) => isOf(one) && one.line === loss.line)) return unique(lines)
  const place = recent.findLastIndex((one) => isOf(one) && one.line < loss.line) + 1
  return unique(lines.toSpliced(place, 0, { key: 'gap', word: 'never arrives', hue: null, state: 'gap' }))
}

/** A consumer may get a record twice. */
const unique = (lines: readonly PaperLine[]): PaperLine[] =>
  lines.map((line, i) => ({
    ...line,
    key: `${line.key} ${lines.slice(0, i).filter((one) => one.key === line.key).length}`,
  }))
