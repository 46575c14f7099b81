import type { Topic } from '../../../lab/definition/definition.ts'
import type { Kafka } from '../types.ts'

export const topics: readonly Topic<Kafka>[] = [
  {
    id: 'replication',
    title: 'Replication',
    opening: 'intro',
    includes: ({ config }) => !config.transactions && config.group === 'none',
  },
  {
    id: 'groups',
    title: 'Consumer groups',
    opening: 'intro-groups',
    includes: ({ config }) => !config.transactions && config.group !== 'none',
  },
  {
    id: 'transactions',
    title: 'Transactions',
    opening: 'intro-transactions',
    includes: ({ config }) => config.transactions,
  },
]
