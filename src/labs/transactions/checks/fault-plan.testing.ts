import type { Coverage, FaultPlan } from '../../../kit/testing/fault-runs.ts'
import type { Transactions } from '../types.ts'
import { databaseScript } from './database/fault-script.testing.ts'
import { shopScript } from './shop/fault-script.testing.ts'

/** Shares of all runs. Half of them use the database, and the other half the shop. */
const MIN_COVERAGE: Coverage = {
  'a statement waits': { counter: 'waits', share: 0.45 },
  'a deadlock': { counter: 'deadlock', share: 0.075 },
  'a write conflict': { counter: 'changed', share: 0.075 },
  'a dangerous structure': { counter: 'dangerous', share: 0.005 },
  'a transaction lost in a crash': { counter: 'lost', share: 0.15 },
  'a commit with an unknown outcome': { counter: 'unknown commit', share: 0.05 },
  'a participant commits': { counter: 'participant commits', share: 0.15 },
  'a participant aborts': { counter: 'participant aborts', share: 0.1 },
  'a participant in doubt': { counter: 'inDoubt', share: 0.025 },
  'a saga retries a step': { counter: 'repeated', share: 0.15 },
  'a saga compensates a step': { counter: 'stepUndone', share: 0.1 },
  'a barista times out': { counter: 'gone', share: 0.1 },
  'a drink is written off': { counter: 'writtenOff', share: 0.01 },
  'three customers are served': { counter: 'served', times: 3, share: 0.15 },
}

/** Odd seeds use the database and even seeds the shop, unless the caller sets `layout`. */
export const plan: FaultPlan<Transactions> = {
  stream: 'transactions chaos',
  harsh: { mayWipe: () => false },
  minCoverage: MIN_COVERAGE,
  // A transaction inserts a key that was deleted after its snapshot, and then searches.
  failedSeeds: [20271805],
  script(draw) {
    const layout = draw.config.layout ?? (draw.seed % 2 === 0 ? 'shop' : 'database')
    return layout === 'shop' ? shopScript(draw) : databaseScript(draw)
  },
}
