import { type HistoryReader, models, monitor, type OperationId, writeText } from '../../../kit/index.ts'
import type { Operation, Outcome } from '../protocol/state.ts'
import type { Election } from '../types.ts'

export const operationText = (what: Operation): string =>
  what.type === 'write' ? writeText(what.key, what.value) : `read ${what.key}`

export const history: HistoryReader<Operation, Outcome> = {
  model: models.keyValue,
  promises: 'eventual',
  input: (what) =>
    what.type === 'write' ? { type: 'put', key: what.key, value: what.value } : { type: 'get', key: what.key },
  answer(outcome) {
    if (outcome.type === 'saved') return { type: 'returned', output: true }
    if (outcome.type === 'value') return { type: 'returned', output: outcome.value }
    return { type: outcome.type === 'noLeader' ? 'never' : 'unknown' }
  },
  describe: operationText,
}

/** For each key, the last acknowledged write and those that any leader saved after it, in that order. */
type Latest = readonly { key: string; operation: OperationId }[]

/** It never reports a violation. It keeps the order of the writes, by which the ledger tells replaced from lost. */
export const savedWritesStay = monitor<Election, { latest: Latest }, Latest>({
  name: 'Saved Writes Stay',
  says: 'An acknowledged write stays on some server until a later write replaces it.',
  source: 'this lab',
  on: ['noted', 'completed'],
  begin: () => ({ latest: [] }),
  shows: ({ latest }) => latest,
  unpromised: ({ latest }) =>
    latest.length === 0 ? null : 'The bully algorithm picks the highest id, not the server with the newest data.',

  watch(memory, event) {
    const { latest } = memory
    if (event.type === 'noted' && event.note.type === 'saved') {
      const { key, operation } = event.note
      memory.latest = [...latest, { key, operation }]
    } else if (event.type === 'completed' && event.outcome.type === 'saved') {
      const place = latest.findIndex((one) => one.operation === event.operation)
      memory.latest = latest.filter(({ key }, i) => i >= place || key !== latest[place]?.key)
    }
    return null
  },
})
