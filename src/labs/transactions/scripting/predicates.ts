import { byPattern, type Predicate } from '../../../kit/index.ts'
import type { Transactions } from '../types.ts'

/** The conditions that both the database and the shop have. */
export const predicates: readonly Predicate<Transactions>[] = byPattern({
  'OPERATION is unknown': {
    says: 'The answer to a commit or an order was lost: it may have happened.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'unknown',
  },
})
