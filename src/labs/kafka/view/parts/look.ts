import { hueColor } from '../../../../ui/hue.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import type { KafkaView, TrafficView } from '../../view-model/view-types.ts'
import { wordOf } from '../names.ts'
import { fitText } from './fit-text.ts'
import { hueOf } from './paper-lines.ts'

/** The pill of records, or of the answer to a write. */
export function recordsLook(view: KafkaView, traffic: TrafficView): Look {
  const { type, values } = traffic
  if (type === 'ack') return { text: 'ok', color: 'var(--ok)', hollow: true }
  if (type === 'refusal') return { text: 'refused', color: 'var(--bad)', hollow: true }
  const hue = hueOf(view, traffic)
  const [word] = fitText(wordOf(values[0] ?? ''), 80, 14).lines
  const more = values.length > 8 ? ' and more' : values.length > 1 ? ` +${values.length - 1}` : ''
  return { text: word + more, color: hue === null ? 'var(--ink)' : hueColor(hue) }
}
