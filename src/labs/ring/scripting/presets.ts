import { ms, type Preset, seconds } from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import type { Ring } from '../types.ts'

const CALM = { latency: { type: 'uniform', min: ms(15), max: ms(35) }, loss: 0, duplication: 0 } as const

/** How Cassandra 5 works by default, whatever the keyspace and the levels. */
export const CASSANDRA_5 = {
  sloppyQuorum: false,
  hints: 'coordinator',
  versions: 'lastWrite',
  tokens: 16,
  readRepair: true,
  readsAskAll: false,
  antiEntropyInterval: 0,
  gossipInterval: seconds(1),
  handoffInterval: seconds(10),
  // With a heartbeat every second, phi reaches the threshold of 8 after 8 ln 10 seconds.
  downAfter: seconds(18),
  suspectFor: seconds(2),
  requestTimeout: seconds(2),
  readTimeout: seconds(5),
  clientTimeout: seconds(6),
} as const satisfies Partial<RingConfig>

export const PRESETS: readonly Preset<Ring>[] = [
  {
    name: 'dynamo',
    label: 'Dynamo',
    says: 'Three copies, two answers, two acknowledgements, sloppy quorums, siblings.',
    source: 'DeCandia et al. 2007 §6',
    config: { layout: 'ring', n: 3, r: 2, w: 2, sloppyQuorum: true, hints: 'next', versions: 'siblings' },
    network: CALM,
  },
  {
    name: 'cassandra-5',
    label: 'Cassandra 5',
    says: 'Three copies at LOCAL_ONE, with Cassandra’s timeouts. Only hints and reads repair a copy, until you run a repair.',
    source: 'Cassandra 5, cassandra.yaml',
    config: { ...CASSANDRA_5, layout: 'ring', n: 3, r: 1, w: 1, readLevel: 'LOCAL_ONE', writeLevel: 'LOCAL_ONE' },
  },
  {
    name: 'cassandra',
    label: 'Cassandra, simplified',
    says: 'Three copies, one answer is enough, the last write wins. Unlike Cassandra, it has short timeouts and repairs itself.',
    source: 'Cassandra, consistency level ONE',
    config: { layout: 'ring', n: 3, r: 1, w: 1, sloppyQuorum: false, hints: 'coordinator', versions: 'lastWrite' },
    network: CALM,
  },
  {
    name: 'one-server',
    label: 'Ladder 1: one server',
    says: 'All keys on one server: nothing to disagree about, and nothing left when it is down.',
    config: { layout: 'single', versions: 'siblings' },
    network: CALM,
  },
  {
    name: 'read-replicas',
    label: 'Ladder 2: read replicas',
    says: 'One server takes the writes and sends them on; reads go to any, and may be stale.',
    config: { layout: 'replicas', versions: 'siblings' },
    network: CALM,
  },
  {
    name: 'ranges',
    label: 'Ladder 3: ranges',
    says: 'Each server holds a range of the keys: more room and more work done, and one copy of each.',
    config: { layout: 'ranges', versions: 'siblings' },
    network: CALM,
  },
  {
    name: 'ring',
    label: 'Ladder 4: the ring',
    says: 'Every key on three of the servers, none of them special.',
    config: { layout: 'ring', n: 3, r: 2, w: 2, versions: 'siblings' },
    network: CALM,
  },
  {
    name: 'chord',
    label: 'Chord',
    says: 'Lookups use the fingers, and every node stabilises by itself.',
    source: 'Stoica et al. 2003, Figures 5 and 6',
    config: { protocol: 'chord', fingers: true, stabilizeInterval: ms(60) },
  },
  {
    name: 'chord-successors',
    label: 'Successors only',
    says: 'A lookup walks round the ring, from each node to the next.',
    source: 'Stoica et al. 2003, Figure 3',
    config: { protocol: 'chord', fingers: false, stabilizeInterval: ms(60) },
  },
  {
    name: 'chord-by-hand',
    label: 'Stabilise by hand',
    says: 'Pointers stay outdated until you let a node stabilise.',
    config: { protocol: 'chord', fingers: true, stabilizeInterval: 0 },
  },
]
