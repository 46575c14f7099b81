import { type HistoryReader, models } from '../../../kit/index.ts'
import { operationText } from '../narration/labels.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'

/**
 * Models the store as a single-copy key-value store, which it does not promise to be. The checker therefore exposes
 * stale reads and lost writes. Siblings never match a single-copy value.
 */
export const history: HistoryReader<Operation, Outcome> = {
  model: models.keyValue,
  promises: 'eventual',
  input(what) {
    // The model has no search. It counts as a read of a key that nobody can write, so it constrains nothing.
    if (what.type === 'find') return { type: 'get', key: `find ${what.value}` }
    return what.type === 'put' ? { type: 'put', key: what.key, value: what.value } : { type: what.type, key: what.key }
  },
  answer(outcome) {
    switch (outcome.type) {
      case 'read':
        return {
          type: 'returned',
          output: outcome.values.length > 1 ? { siblings: outcome.values } : (outcome.values[0] ?? null),
        }
      case 'found':
        return { type: 'returned', output: null }
      case 'written':
        return { type: 'returned', output: true }
      // A duplicated request may still reach a server that owns the key by then.
      case 'failed':
        return { type: outcome.unavailable?.isFinal ? 'never' : 'unknown' }
      case 'unknown':
        return { type: 'unknown' }
    }
  },
  describe: operationText,
}
