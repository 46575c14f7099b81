import {
  choice,
  copiesOf,
  count,
  duration,
  formatDuration,
  type Micros,
  ms,
  seconds,
  type Setting,
  text,
  toggle,
} from '../../../kit/index.ts'
import { hasLevel, type RingConfig } from '../protocol/config.ts'
import { hashFunctions } from '../protocol/hash/functions.ts'
import type { Ring } from '../types.ts'
import { LEVEL_FIELDS, LEVELS, type Use } from '../protocol/levels.ts'

const isRing = ({ layout }: RingConfig): boolean => layout === 'ring'
const hasReplicas = ({ layout }: RingConfig): boolean => layout === 'ring' || layout === 'replicas'

function copiesRefusal(config: RingConfig): string | null {
  const { n, r, w, copies } = config
  const sum = copiesOf(config).reduce((a, b) => a + b, 0)
  if (copies && n !== sum) return `The copies at the sites add up to ${sum}, so change those instead.`
  return !copies && n < Math.max(r, w) ? `N must be at least R and W, ${Math.max(r, w)}.` : null
}

/** What R and W have in common. */
const quorum = (key: Use) => ({
  key,
  told: (value: number | string) => `set ${key.toUpperCase()} to ${value}`,
  source: 'Dynamo §4.5; Cassandra, ConsistencyLevel',
  kind: count(1, 9),
  words: { among: LEVELS, keptIn: LEVEL_FIELDS[key], notModelled: ['ANY', 'TWO', 'THREE', 'SERIAL', 'LOCAL_SERIAL'] },
  live: true,
  applies: isRing,
  refusal(config: RingConfig) {
    const most = config.copies ? `the ${config.n} copies in setup.copies` : `N, ${config.n}`
    return config[key] > config.n ? `${key.toUpperCase()} must not be above ${most}.` : null
  },
})

export const PROTOCOL: Setting<Ring> = {
  key: 'protocol',
  label: 'Protocol',
  says: 'dynamo: a store whose servers know the whole ring. chord: lookups among nodes that each know only a few others.',
  source: 'DeCandia et al. 2007; Stoica et al. 2003',
  kind: choice(['dynamo', 'chord']),
  live: false,
}

/** The store's settings, with their ranges and sources. */
export const SETTINGS: readonly Setting<Ring>[] = [
  {
    key: 'n',
    label: 'N: copies of each key',
    told: (n: number) => `set Copies to ${n}`,
    says: 'A key is stored on the first N servers clockwise from it.',
    source: 'Dynamo §4.3; (3, 2, 2) is its usual configuration, §6',
    kind: count(1, 9),
    live: true,
    applies: isRing,
    refusal: copiesRefusal,
  },
  {
    ...quorum('r'),
    label: 'R: answers to a read',
    says: 'A read waits for this many replicas, or for a level such as QUORUM. If R + W > N, it meets every acknowledged write.',
  },
  {
    ...quorum('w'),
    label: 'W: acknowledgements of a write',
    says: 'A write waits until this many replicas have it on disk, or for a level such as LOCAL_QUORUM.',
  },
  {
    key: 'layout',
    label: 'Layout',
    says: 'One server; a leader with asynchronous read replicas; ranges of keys, one server each; or the ring.',
    source: 'Kleppmann 2017, chapters 5 and 6',
    kind: choice(['single', 'replicas', 'ranges', 'ring']),
    live: false,
  },
  {
    key: 'splitAt',
    label: 'Ranges begin at',
    told: (letters: string) =>
      letters === '' ? 'made the ranges equal' : `split the keys at ${letters.toUpperCase().replaceAll(' ', ', ')}`,
    says: 'With `g n`, three servers hold the keys up to f, g to m, and n to z. Empty for equal ranges. Keys that are already stored do not move.',
    source: 'Kleppmann 2017, chapter 6',
    kind: text(71),
    live: true,
    applies: ({ layout }) => layout === 'ranges',
    refusal: ({ splitAt }) =>
      /^([a-z0-9]( [a-z0-9])*)?$/i.test(splitAt)
        ? null
        : 'Write single letters or digits with spaces between them, such as g n.',
  },
  {
    key: 'sampleData',
    label: 'The workload stores',
    says: 'numbers: k1, k2 and so on. customers: up to 24 names with favourite drinks.',
    source: 'this lab',
    kind: choice(['numbers', 'customers']),
    live: false,
  },
  {
    key: 'versions',
    label: 'Concurrent writes',
    says: 'Kept side by side by dotted version vectors, or the last one wins by the clock of the server that was asked. Cassandra’s drivers use the client’s clock by default.',
    source: 'Dynamo §4.4; Preguiça et al. 2012; Cassandra',
    kind: choice(['siblings', 'lastWrite']),
    live: false,
  },
  {
    key: 'sloppyQuorum',
    label: 'Sloppy quorum',
    says: 'The next server on the ring stands in for one that cannot be reached, and its answer counts.',
    source: 'Dynamo §4.6',
    kind: toggle,
    live: true,
    applies: (config) => config.hints === 'next' && !hasLevel(config),
  },
  {
    key: 'hints',
    label: 'Who keeps a hint',
    told: (keeper: string) => `let ${keeper === 'next' ? 'the next server' : 'the coordinator'} keep hints`,
    says: 'next: the stand-in of a sloppy quorum; with a level, or where no such server is left, the coordinator. coordinator: it always does, nobody stands in, and quorums are strict.',
    source: 'next: Dynamo §4.6; coordinator: Cassandra, StorageProxy',
    kind: choice(['next', 'coordinator']),
    live: true,
  },
  {
    key: 'readRepair',
    label: 'Read repair',
    says: 'After a read, replicas that answered with less are sent the rest.',
    source: 'Dynamo §5',
    kind: toggle,
    live: true,
    applies: isRing,
  },
  {
    key: 'antiEntropyInterval',
    label: 'Compare trees every',
    told: (every: Micros) =>
      every === 0 ? 'turned anti-entropy off' : `set anti-entropy to compare the copies every ${formatDuration(every)}`,
    says: 'Each server compares its Merkle tree with the next one’s this often; 0 for never.',
    source: 'Dynamo §4.7; minutes to hours in production, shortened here',
    kind: duration(0, seconds(600)),
    live: true,
  },
  {
    key: 'tokens',
    label: 'Virtual nodes (tokens)',
    says: 'Virtual nodes: more of them spread the keys more evenly.',
    source: 'Dynamo §4.2; Cassandra 4: 16, before it 256',
    kind: count(1, 256),
    live: false,
    applies: isRing,
  },
  {
    key: 'hash',
    label: 'Hash function',
    says: 'What turns keys and tokens into places on the circle.',
    source: 'each is named after its library',
    kind: choice(Object.keys(hashFunctions)),
    live: false,
    applies: hasReplicas,
  },
  {
    key: 'placementSeed',
    label: 'Placement seed',
    says: 'It is hashed with each server’s name, so another number puts the servers at other positions. 0: the name alone.',
    source: 'this lab',
    kind: count(0, 4_294_967_295),
    live: false,
    applies: isRing,
  },
  {
    key: 'racks',
    label: 'Racks',
    says: 'Servers are dealt to this many racks, and copies go to different ones; 0 for none.',
    source: 'Cassandra, NetworkTopologyStrategy',
    kind: count(0, 8),
    live: false,
    applies: isRing,
  },
  {
    key: 'gossipInterval',
    label: 'Gossip every',
    says: 'Each server tells one other what it knows of the ring this often.',
    source: 'Dynamo §4.8.1; Cassandra: 1 s',
    kind: duration(ms(10), seconds(60)),
    live: true,
  },
  {
    key: 'handoffInterval',
    label: 'Try to hand hints back every',
    says: 'A server that keeps hints looks this often whether their owner can be reached again.',
    source: 'Dynamo §4.6; Cassandra: 10 s',
    kind: duration(ms(10), seconds(60)),
    live: true,
  },
  {
    key: 'repairDelay',
    label: 'Repair a returning server after',
    says: 'Hints and anti-entropy wait this long after a silent server has answered again. Read repair does not wait.',
    source: 'this lab',
    kind: duration(0, seconds(60)),
    live: true,
    applies: isRing,
  },
  {
    key: 'replicaTimeout',
    label: 'A replica is late after',
    says: 'Then it counts as unreachable, and another is asked if it may.',
    source: 'Dynamo §4.8.3',
    kind: duration(ms(1), seconds(60)),
    live: true,
  },
  {
    key: 'suspectFor',
    label: 'It is avoided for',
    says: 'For this long, or until it is heard from.',
    source: 'Dynamo §4.8.3',
    kind: duration(ms(1), seconds(60)),
    live: true,
  },
  {
    key: 'downAfter',
    label: 'A server is down after',
    says: 'With a level: only this long a silence marks a server as down, so a short pause is waited out. 0: one late answer does. Above 0, a wiped member also refuses to start, as in Cassandra.',
    source: 'Cassandra: phi_convict_threshold 8, about 18 s',
    kind: duration(0, seconds(60)),
    live: false,
    applies: hasLevel,
  },
  {
    key: 'readsAskAll',
    label: 'A read asks all owners',
    says: 'Otherwise a read at a level asks only as many as it needs, and the others if one is late.',
    source: 'Dynamo §4.5; Cassandra: off',
    kind: toggle,
    live: false,
    applies: hasLevel,
  },
  {
    key: 'readTimeout',
    label: 'A read is given up after',
    says: 'With a level: the coordinator’s timeout for a read. 0: the same as for a write.',
    source: 'Cassandra: read_request_timeout, 5 s',
    kind: duration(0, seconds(60)),
    live: false,
    applies: hasLevel,
  },
  {
    key: 'requestTimeout',
    label: 'A coordinator gives up after',
    says: 'Then the client is told how many answers there were.',
    source: 'Cassandra: write_request_timeout, 2 s',
    kind: duration(ms(1), seconds(60)),
    live: true,
  },
  {
    key: 'routing',
    label: 'Whom a client asks',
    says: 'The server beside it; the first on the ring for its key; the first clockwise that it has not asked too often; or, for reads, each in turn.',
    source: 'Dynamo §6.4, client-driven coordination; Mirrokni et al. 2016',
    kind: choice(['beside', 'owner', 'bounded', 'inTurn']),
    live: true,
    applies: hasReplicas,
    ofClients: true,
  },
  {
    key: 'loadBound',
    label: 'Most requests for one server, %',
    says: 'With bounded loads a client asks no server for more than this many per cent of the mean.',
    source: 'Mirrokni et al. 2016: c = 1.25',
    kind: count(101, 1000),
    live: true,
    applies: (config) => isRing(config) && config.routing === 'bounded',
    ofClients: true,
  },
  {
    key: 'streamBatch',
    label: 'Keys in a parcel',
    says: 'Ranges and hints travel in parcels of this many keys.',
    source: 'this lab',
    kind: count(1, 1000),
    live: true,
    applies: isRing,
  },
  {
    key: 'streamCopies',
    label: 'Stream keys to new owners',
    says: 'Raising N sends the new copies at once, and anti-entropy leaves the keys of a join, leave or move to its stream.',
    source: 'this lab',
    kind: toggle,
    live: false,
    applies: isRing,
  },
  {
    key: 'dropMoved',
    label: 'Drop keys that have moved',
    says: 'A former owner drops its copy once all owners have confirmed that they hold it.',
    source: 'Dynamo §4.9; in Cassandra, an operator runs nodetool cleanup',
    kind: toggle,
    live: true,
    applies: isRing,
  },
  {
    key: 'clientTimeout',
    label: 'A client waits',
    says: 'Then it does not know what happened, and asks another server next time.',
    source: 'this lab',
    kind: duration(ms(1), seconds(60)),
    live: true,
    ofClients: true,
    warning(config) {
      const longest = Math.max(config.requestTimeout, hasLevel(config) ? config.readTimeout : 0)
      return config.clientTimeout < longest
        ? `a client gives up after ${formatDuration(config.clientTimeout)}, while its coordinator waits ${formatDuration(longest)}; let the client wait longer`
        : null
    },
  },
]
