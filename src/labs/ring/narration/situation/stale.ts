import { type Situation, who } from '../../../../kit/index.ts'
import type { Outcome } from '../../protocol/operations.ts'
import { clip, list, type Now } from './words.ts'

/** A read that returned an old value: who confirmed the write, and who answered instead. */
export function aboutStaleRead(
  now: Now,
  key: string,
  { from, values }: Extract<Outcome, { type: 'read' }>,
): Situation | null {
  const { view, request, answers } = now
  const stale = answers.find(({ operation, verdict }) => operation === request?.id && verdict === 'stale')
  if (stale === undefined) return null
  const overlap = view.n - view.w + 1
  const told: Situation = {
    state: 'calm',
    tone: 'allowed',
    text: stale.text.length < 100 ? stale.text : `${who(stale.client)} got an old value of ${clip(key)}.`,
    why: `Only ${list(from)} answered, without the newest value.`,
    suggestions: [view.r < overlap && { control: `r=${overlap}`, label: `Raise R to ${overlap}` }],
  }
  const write = view.clients.find(({ written }) => written?.operation === stale.against)?.written?.outcome
  if (write?.type !== 'written' || write.acks.some((id) => from.includes(id))) return told
  const got = values[0] === undefined ? 'nothing' : `the old ${clip(values[0])}`
  const text = `${who(stale.client)} got ${got}. The write reached ${list(write.acks)}, but the read only ${list(from)}.`
  if (stale.promise === 'broken' || view.layout !== 'ring' || text.length > 100) return told
  // Without words of its own, *Why?* traces the answer back to the fault that caused it.
  return { ...told, text, tells: stale, why: undefined }
}
