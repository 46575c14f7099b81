import { byPattern, type Predicate } from '../../../kit/index.ts'
import { serverState } from '../view-model/observe.ts'
import type { Ping } from '../types.ts'

/** The sentences that scenarios can use as conditions. */
export const predicates: readonly Predicate<Ping>[] = byPattern({
  'SERVER has counted NUMBER answers': {
    says: 'At least this many pings of the server were answered since it started.',
    holds: (world, [id, count]) => (serverState(world, id)?.answered ?? -1) >= Number(count),
  },
  'SERVER has missed NUMBER answers': {
    says: 'At least this many pings of the server were not answered in time since it started.',
    holds: (world, [id, count]) => (serverState(world, id)?.missed ?? -1) >= Number(count),
  },
  'OPERATION was answered': {
    says: 'The client was told a round-trip time. Operations are numbered by client: c1#2 is c1’s second.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'answered',
  },
})
