import type { LabResults } from '../../../kit/index.ts'
import type { Transactions } from '../types.ts'
import { databaseResults } from './database/results.ts'
import { shopResults } from './shop/results.ts'

export const results: LabResults<Transactions> = ({ view: { database, shop }, context, world }) => [
  ...(database ? databaseResults(database, context) : []),
  ...(shop ? shopResults({ shop, world: context.world, config: world.config }) : []),
]
