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
  answer(outcome, { command }): Answer {
    if (outcome.type === 'ok') return { type: 'returned', output: output(outcome.result, command.type) }
    return { type: outcome.type === 'failed' ? 'never' : 'unknown' }
  },
  describe: operationText,
}

/** An edited reply may have any result, but a write is only acknowledged. */
function output(result: Result, asked: Operation['command']['type']): unknown {
  if (asked === 'put' || asked === 'append' || asked === 'delete') return true
  if (result.type === 'value') return result.value
  return result.type === 'swapped' ? result.swapped : true
}
