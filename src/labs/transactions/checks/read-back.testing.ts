import type { ReadBack } from '../../../kit/testing/read-back.ts'
import type { Transactions } from '../types.ts'
import { rowsReadBack } from './database/read-back.testing.ts'
import { ordersReadBack } from './shop/read-back.testing.ts'

const of = ({ world }: Parameters<ReadBack<Transactions>['told']>[0]) =>
  (world.config.layout === 'database' ? rowsReadBack : ordersReadBack) as ReadBack<Transactions>

export const readBack: ReadBack<Transactions> = {
  write: (run, random, value) => of(run).write(run, random, value),
  told: (run) => of(run).told(run),
  settle: (run) => of(run).settle(run),
  read: (run, key) => of(run).read(run, key),
}
