import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import type { Ring } from '../types.ts'

const replicaAway = {
  servers: 3,
  setup: { config: { layout: 'replicas', antiEntropyInterval: '300ms' }, workload: { rate: 50, keys: 20 } },
  script: [
    { at: '100ms', do: { crash: 'n2' } },
    { at: '1500ms', do: { restart: 'n2' } },
  ],
  until: '4s',
}
const fourthServer = {
  servers: 3,
  setup: { config: { tokens: 1 }, workload: { rate: 100, keys: 60 } },
  script: [{ at: '1s', do: { join: 'n4' } }],
  until: '6s',
}

export const effects: SettingEffect<Ring>[] = [
  {
    run: { servers: 3, setup: { config: { layout: 'ranges' }, workload: { rate: 20 } }, until: '1s' },
    change: { splitAt: 'x y' },
  },
  { run: replicaAway, change: { hash: 'fnv1a-finished', suspectFor: 1000 } },
  {
    run: 'chord-a-node-fails',
    change: { fingers: false, successors: 1, peerTimeout: 1000, stabilizeInterval: 50_000 },
  },
  { run: { ...replicaAway, setup: { workload: { rate: 20 } } }, change: { repairDelay: 2_000_000 } },
  {
    run: { ...replicaAway, setup: { preset: 'cassandra-5', config: { r: 'ALL' }, workload: { rate: 20 } } },
    change: { downAfter: 100_000, readTimeout: 200_000 },
  },
  { run: { ...replicaAway, setup: { preset: 'cassandra-5', workload: { rate: 20 } } }, change: { readsAskAll: true } },
  { run: fourthServer, change: { streamBatch: 1, streamCopies: true, dropMoved: true } },
]
