import { type Answer, type HistoryReader, models } from '../../../kit/index.ts'
import { operationText } from '../narration/labels.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Result } from '../protocol/store.ts'

/** Raft promises its clients that the key-value store behaves like a single copy (thesis §6.3). */
export const history: HistoryReader<Operation, Outcome> = {
  model: models.keyValue,
  promises: 'linearizable',
  cluster: (outcome) => (outcome.type === 'ok' ? outcome.cluster : undefined),
  input: ({ command }) => (command.type === 'noop' ? { type: 'get', key: '' } : command),
  answer: (outcome) => answers[outcome.type](outcome as never),
  describe: operationText,
}

const answers: { [K in Outcome['type']]: (outcome: Extract<Outcome, { type: K }>) => Answer } = {
  ok: ({ result }) => ({ type: 'returned', output: output(result) }),
  failed: () => ({ type: 'never' }),
  unknown: () => ({ type: 'unknown' }),
}

function output(result: Result): unknown {
  if (result.type === 'value') return result.value
  return result.type === 'swapped' ? result.swapped : true
}
