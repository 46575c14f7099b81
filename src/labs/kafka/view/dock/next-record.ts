import type { Send } from '../../protocol/producer/state.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { chosenPartition } from '../chosen.ts'

const SENTENCE = 'The quick brown fox jumps over the lazy dog and runs far away'.split(' ')

/** The record that *Send* offers: the next word of a sentence, or with transactions the two halves of a transfer in turn. */
export function nextRecord(view: KafkaView): Send {
  const last = view.producers[0]?.requests.findLast(({ isPoem }) => !isPoem)?.value ?? ''
  const [, stem = '', digits = ''] = /^(\D*)(\d*)$/.exec(last) ?? []
  const topic = view.partitions.filter(({ isInternal }) => !isInternal)
  if (view.transactions !== null) {
    if (stem === 'Ann −') return { type: 'send', key: null, value: `Bob +${digits}`, partition: topic[1]?.id ?? 'p0' }
    return { type: 'send', key: null, value: `Ann −${stem === 'Bob +' ? Number(digits) + 10 : 10}`, partition: 'p0' }
  }
  const chosen = chosenPartition(view)
  const value = digits === '' ? (SENTENCE[SENTENCE.indexOf(last) + 1] ?? 'm1') : stem + (Number(digits) + 1)
  return { type: 'send', key: null, value, partition: chosen.isInternal ? 'p0' : chosen.id }
}
