import type { Send } from '../protocol/producer/state.ts'
import type { KafkaView } from './view-types.ts'
import { lostRecords } from './predict-crash.ts'
import { chosenPartition, topicOf } from './chosen.ts'
import { nextBoot } from './boots.ts'

const SENTENCE = 'The quick brown fox jumps over the lazy dog and runs far away'.split(' ')

/** The record that *Send* offers: the next word of a sentence, or the one just lost. With transactions it is the next boot. */
export function nextRecord(view: KafkaView): Send {
  const last = view.producers[0]?.requests.findLast(({ isPoem }) => !isPoem)
  const previous = last?.value ?? ''
  if (view.transactions !== null) {
    const value = nextBoot(view, previous)
    const second = topicOf(view)[1]?.id ?? 'p0'
    return { type: 'send', key: null, value, partition: value.endsWith('left') ? 'p0' : second }
  }
  const [, stem = '', digits = ''] = /^(\D*)(\d*)$/.exec(previous) ?? []
  const next = digits === '' ? (SENTENCE[SENTENCE.indexOf(previous) + 1] ?? 'm1') : stem + (Number(digits) + 1)
  const isLost = lostRecords(view).some(({ line, value }) => line === last?.line && value === previous)
  const chosen = chosenPartition(view)
  return { type: 'send', key: null, value: isLost ? previous : next, partition: chosen.isInternal ? 'p0' : chosen.id }
}
