import {
  choice,
  type ConfigOf,
  copiesOf,
  count,
  defaultsOf,
  duration,
  formatDuration,
  ms,
  seconds,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'
import type { HashName } from './hash/hash-function.ts'
import { hashFunctions } from './hash/functions.ts'

/** The data layouts, from a single server to the ring. */
export type Layout =
  /** One server holds everything. */
  | 'single'
  /** One server takes the writes and sends them on, asynchronously; reads go to any. */
  | 'replicas'
  /** Each server holds a range of the sorted keys, without replication. */
  | 'ranges'
  /** A token ring with N copies. */
  | 'ring'

/** Cassandra's consistency levels. */
export type Level = 'ONE' | 'LOCAL_ONE' | 'QUORUM' | 'LOCAL_QUORUM' | 'EACH_QUORUM' | 'ALL'

export interface RingConfig extends ConfigOf<Settings> {
  /** The given state, as `startOf` reads it. */
  start: string
  /** The copies at each site, such as `3 2`, or empty. Their sum is `n`. */
  copies: string
  /** The consistency levels, or empty. With a level, `r` and `w` hold the fewest answers that meet it. */
  readLevel: Level | ''
  writeLevel: Level | ''
  mistakes: Readonly<typeof NO_MISTAKES>
}

export const NO_MISTAKES = {
  /** Waits for one replica, regardless of R and W. */
  weakQuorum: false,
  /** Assumes that R + W > N is linearizable. */
  quorumIsLinearizable: false,
  /** Assumes that last write wins loses no data. */
  lastWriteIsSafe: false,
  noHealing: false,
  moduloPlacement: false,
  tokensNotServers: false,
  clocksPerServer: false,
  noTombstones: false,
  dropHints: false,
  confirmBeforeDisk: false,
  lastArrivalWins: false,
}

/** The effective R and W, given the layout and enabled mistakes. */
export const answersNeeded = ({ layout, r, mistakes }: RingConfig): number =>
  layout !== 'ring' || mistakes.weakQuorum ? 1 : r
export const acksNeeded = ({ layout, w, mistakes }: RingConfig): number =>
  layout !== 'ring' || mistakes.weakQuorum ? 1 : w

/** Whether the last write wins. */
export const isLastWrite = ({ versions, mistakes }: RingConfig): boolean =>
  versions === 'lastWrite' || mistakes.lastWriteIsSafe
export const hasLevel = ({ layout, readLevel, writeLevel }: RingConfig): boolean =>
  layout === 'ring' && Boolean(readLevel || writeLevel)
/** Whether servers judge a peer by its silence rather than by one late answer. */
export const watchesSilence = (config: RingConfig): boolean => config.downAfter > 0 && hasLevel(config)
/** Whether stand-ins count towards the quorum. There are none with a level, or if the coordinator keeps the hints. */
export const isSloppy = (config: RingConfig): boolean =>
  config.sloppyQuorum && config.hints === 'next' && !hasLevel(config)
export const isHealingOn = ({ mistakes }: RingConfig): boolean => !mistakes.noHealing
export const isStreamingCopies = ({ layout, streamCopies }: RingConfig): boolean => layout === 'ring' && streamCopies

export const LEVELS: readonly Level[] = ['ONE', 'LOCAL_ONE', 'QUORUM', 'LOCAL_QUORUM', 'EACH_QUORUM', 'ALL']

/** Writing or reading, by the name of its setting. */
export type Use = 'w' | 'r'

export const LEVEL_FIELDS = { w: 'writeLevel', r: 'readLevel' } as const

export const STABILIZE_EVERY = ms(60)

const setting = settingsOf<RingConfig>()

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
  told: (value: number | string) => `set ${key.toUpperCase()} to ${value}`,
  source: 'Dynamo §4.5; Cassandra, ConsistencyLevel',
  words: { among: LEVELS, keptIn: LEVEL_FIELDS[key], notModelled: ['ANY', 'TWO', 'THREE', 'SERIAL', 'LOCAL_SERIAL'] },
  live: true,
  applies: isRing,
  refusal(config: RingConfig) {
    const most = config.copies ? `the ${config.n} copies in setup.copies` : `N, ${config.n}`
    return config[key] > config.n ? `${key.toUpperCase()} must not be above ${most}.` : null
  },
})

export class CommonSettings {
  protocol = setting(choice(['dynamo', 'chord'])).with({
    default: 'dynamo',
    label: 'Protocol',
    says: 'dynamo: a store whose servers know the whole ring. chord: lookups among nodes that each know only a few others.',
    source: 'DeCandia et al. 2007; Stoica et al. 2003',
  })
}

export class StoreSettings {
  n = setting(count(1, 9)).with({
    default: 3,
    label: 'N: copies of each key',
    told: (n) => `set Copies to ${n}`,
    says: 'A key is stored on the first N servers clockwise from it.',
    source: 'Dynamo §4.3; (3, 2, 2) is its usual configuration, §6',
    live: true,
    applies: isRing,
    refusal: copiesRefusal,
  })
  r = setting(count(1, 9)).with({
    ...quorum('r'),
    default: 2,
    label: 'R: answers to a read',
    says: 'A read waits for this many replicas, or for a level such as QUORUM. If R + W > N, it meets every acknowledged write.',
  })
  w = setting(count(1, 9)).with({
    ...quorum('w'),
    default: 2,
    label: 'W: acknowledgements of a write',
    says: 'A write waits until this many replicas have it on disk, or for a level such as LOCAL_QUORUM.',
  })
  layout = setting(choice(['single', 'replicas', 'ranges', 'ring'])).with({
    default: 'ring',
    label: 'Layout',
    says: 'One server; a leader with asynchronous read replicas; ranges of keys, one server each; or the ring.',
    source: 'Kleppmann 2017, chapters 5 and 6',
  })
  splitAt = setting(text(71)).with({
    default: '',
    label: 'Ranges begin at',
    told: (letters) =>
      letters === '' ? 'made the ranges equal' : `split the keys at ${letters.toUpperCase().replaceAll(' ', ', ')}`,
    says: 'With `g n`, three servers hold the keys up to f, g to m, and n to z. Empty for equal ranges. Keys that are already stored do not move.',
    source: 'Kleppmann 2017, chapter 6',
    live: true,
    applies: ({ layout }) => layout === 'ranges',
    refusal: ({ splitAt }) =>
      /^([a-z0-9]( [a-z0-9])*)?$/i.test(splitAt)
        ? null
        : 'Write single letters or digits with spaces between them, such as g n.',
  })
  sampleData = setting(choice(['numbers', 'customers'])).with({
    default: 'numbers',
    label: 'The workload stores',
    says: 'numbers: k1, k2 and so on. customers: up to 24 names with favourite drinks.',
  })
  versions = setting(choice(['siblings', 'lastWrite'])).with({
    default: 'siblings',
    label: 'Concurrent writes',
    says: 'Kept side by side by dotted version vectors, or the last one wins by the clock of the server that was asked. Cassandra’s drivers use the client’s clock by default.',
    source: 'Dynamo §4.4; Preguiça et al. 2012; Cassandra',
    random: { start: ['siblings', 'siblings', 'lastWrite'] },
  })
  sloppyQuorum = setting(toggle).with({
    default: true,
    label: 'Sloppy quorum',
    says: 'The next server on the ring stands in for one that cannot be reached, and its answer counts.',
    source: 'Dynamo §4.6',
    live: true,
    applies: (config) => config.hints === 'next' && !hasLevel(config),
    random: { chance: 0.5, later: [true, false] },
  })
  hints = setting(choice(['next', 'coordinator'])).with({
    default: 'next',
    label: 'Who keeps a hint',
    told: (keeper) => `let ${keeper === 'next' ? 'the next server' : 'the coordinator'} keep hints`,
    says: 'next: the stand-in of a sloppy quorum; with a level, or where no such server is left, the coordinator. coordinator: it always does, nobody stands in, and quorums are strict.',
    source: 'next: Dynamo §4.6; coordinator: Cassandra, StorageProxy',
    live: true,
  })
  readRepair = setting(toggle).with({
    default: true,
    label: 'Read repair',
    says: 'After a read, replicas that answered with less are sent the rest.',
    source: 'Dynamo §5',
    live: true,
    applies: isRing,
    random: { chance: 0.7, later: [true, false] },
  })
  antiEntropyInterval = setting(duration(0, seconds(600))).with({
    default: seconds(2),
    label: 'Compare trees every',
    told: (every) =>
      every === 0 ? 'turned anti-entropy off' : `set anti-entropy to compare the copies every ${formatDuration(every)}`,
    says: 'Each server compares its Merkle tree with the next one’s this often; 0 for never.',
    source: 'Dynamo §4.7; minutes to hours in production, shortened here',
    live: true,
    random: { later: [0, ms(300)] },
  })
  tokens = setting(count(1, 1_000)).with({
    default: 8,
    label: 'Virtual nodes (tokens)',
    says: 'Virtual nodes: more of them spread the keys more evenly.',
    source: 'Dynamo §4.2; Cassandra 4: 16, before it 256',
    applies: isRing,
    random: { start: [1, 4, 16] },
  })
  hash = setting(choice(Object.keys(hashFunctions) as HashName[])).with({
    default: 'murmur3',
    label: 'Hash function',
    says: 'What turns keys and tokens into places on the circle.',
    source: 'each is named after its library',
    applies: hasReplicas,
  })
  placementSeed = setting(count(0, 4_294_967_295)).with({
    default: 0,
    label: 'Placement seed',
    says: 'It is hashed with each server’s name, so another number puts the servers at other positions. 0: the name alone.',
    applies: isRing,
  })
  racks = setting(count(0, 8)).with({
    default: 0,
    label: 'Racks',
    says: 'Servers are dealt to this many racks, and copies go to different ones; 0 for none.',
    source: 'Cassandra, NetworkTopologyStrategy',
    applies: isRing,
    random: { start: [0, 0, 2, 3] },
  })
  gossipInterval = setting(duration(ms(10), seconds(60))).with({
    default: ms(500),
    label: 'Gossip every',
    says: 'Each server tells one other what it knows of the ring this often.',
    source: 'Dynamo §4.8.1; Cassandra: 1 s',
    live: true,
    random: { later: [ms(100), ms(800)] },
  })
  handoffInterval = setting(duration(ms(10), seconds(60))).with({
    default: ms(500),
    label: 'Try to hand hints back every',
    says: 'A server that keeps hints looks this often whether their owner can be reached again.',
    source: 'Dynamo §4.6; Cassandra: 10 s',
    live: true,
    random: { later: [ms(100), seconds(2)] },
  })
  repairDelay = setting(duration(0, seconds(60))).with({
    default: 0,
    label: 'Repair a returning server after',
    says: 'Hints and anti-entropy wait this long after a silent server has answered again. Read repair does not wait.',
    live: true,
    applies: isRing,
    random: { later: [0, ms(500)] },
  })
  replicaTimeout = setting(duration(ms(1), seconds(60))).with({
    default: ms(120),
    label: 'A replica is late after',
    says: 'Then it counts as unreachable, and another is asked if it may.',
    source: 'Dynamo §4.8.3',
    live: true,
    random: { later: [ms(40), ms(300)] },
  })
  suspectFor = setting(duration(ms(1), seconds(60))).with({
    default: ms(1000),
    label: 'It is avoided for',
    says: 'For this long, or until it is heard from.',
    source: 'Dynamo §4.8.3',
    live: true,
    random: { later: [ms(100), seconds(2)] },
  })
  downAfter = setting(duration(0, seconds(60))).with({
    default: 0,
    label: 'A server is down after',
    says: 'With a level: only this long a silence marks a server as down, so a short pause is waited out. 0: one late answer does. Above 0, a wiped member also refuses to start, as in Cassandra.',
    source: 'Cassandra: phi_convict_threshold 8, about 18 s',
    applies: hasLevel,
  })
  readsAskAll = setting(toggle).with({
    default: true,
    label: 'A read asks all owners',
    says: 'Otherwise a read at a level asks only as many as it needs, and the others if one is late.',
    source: 'Dynamo §4.5; Cassandra: off',
    applies: hasLevel,
  })
  readTimeout = setting(duration(0, seconds(60))).with({
    default: 0,
    label: 'A read is given up after',
    says: 'With a level: the coordinator’s timeout for a read. 0: the same as for a write.',
    source: 'Cassandra: read_request_timeout, 5 s',
    applies: hasLevel,
  })
  requestTimeout = setting(duration(ms(1), seconds(60))).with({
    default: ms(600),
    label: 'A coordinator gives up after',
    says: 'Then the client is told how many answers there were.',
    source: 'Cassandra: write_request_timeout, 2 s',
    live: true,
    random: { later: [ms(200), seconds(1)] },
  })
  routing = setting(choice(['beside', 'owner', 'bounded', 'inTurn'])).with({
    default: 'beside',
    label: 'Whom a client asks',
    says: 'The server beside it; the first on the ring for its key; the first clockwise that it has not asked too often; or, for reads, each in turn.',
    source: 'Dynamo §6.4, client-driven coordination; Mirrokni et al. 2016',
    live: true,
    applies: hasReplicas,
    ofClients: true,
    random: { start: ['beside', 'owner', 'bounded'] },
  })
  loadBound = setting(count(101, 1000)).with({
    default: 125,
    label: 'Most requests for one server, %',
    says: 'With bounded loads a client asks no server for more than this many per cent of the mean.',
    source: 'Mirrokni et al. 2016: c = 1.25',
    live: true,
    applies: (config) => isRing(config) && config.routing === 'bounded',
    ofClients: true,
    random: { later: [101, 200] },
  })
  streamBatch = setting(count(1, 1000)).with({
    default: 8,
    label: 'Keys in a parcel',
    says: 'Ranges and hints travel in parcels of this many keys.',
    live: true,
    applies: isRing,
    random: { later: [1, 100] },
  })
  streamCopies = setting(toggle).with({
    default: false,
    label: 'Stream keys to new owners',
    says: 'Raising N sends the new copies at once, and anti-entropy leaves the keys of a join, leave or move to its stream.',
    applies: isRing,
  })
  dropMoved = setting(toggle).with({
    default: false,
    label: 'Drop keys that have moved',
    says: 'A former owner drops its copy once all owners have confirmed that they hold it.',
    source: 'Dynamo §4.9; in Cassandra, an operator runs nodetool cleanup',
    live: true,
    applies: isRing,
    random: { later: [true, false] },
  })
  clientTimeout = setting(duration(ms(1), seconds(60))).with({
    default: ms(1200),
    label: 'A client waits',
    says: 'Then it does not know what happened, and asks another server next time.',
    live: true,
    ofClients: true,
    warning(config) {
      const longest = Math.max(config.requestTimeout, hasLevel(config) ? config.readTimeout : 0)
      return config.clientTimeout < longest
        ? `a client gives up after ${formatDuration(config.clientTimeout)}, while its coordinator waits ${formatDuration(longest)}; let the client wait longer`
        : null
    },
    random: { later: [ms(300), seconds(2)] },
  })
}

export class ChordSettings {
  fingers = setting(toggle).with({
    default: true,
    label: 'Use the finger table',
    told: (on) => `turned the fingers ${on ? 'on' : 'off'}`,
    says: 'Without it, a lookup walks from successor to successor.',
    source: 'Chord §IV-C, §IV-D',
    live: true,
    control: { type: 'switch', label: 'Fingers' },
    random: { later: [true, false] },
  })
  stabilizeInterval = setting(duration(0, seconds(60))).with({
    default: ms(250),
    label: 'Stabilise every',
    told: (every) => (every === 0 ? 'stopped the stabilisation' : 'let all nodes stabilise regularly'),
    says: 'A node checks its neighbours and refreshes one finger this often; 0 for only when you tell it to.',
    source: 'Chord §IV-E',
    live: true,
    refusal: ({ stabilizeInterval }) =>
      stabilizeInterval > 0 && stabilizeInterval < ms(10) ? 'Choose 0, or at least 10 ms.' : null,
    control: {
      type: 'switch',
      id: 'stabilize',
      label: 'Stabilise',
      title: 'Every node regularly checks its neighbours and one finger',
      values: [0, STABILIZE_EVERY],
    },
    random: { later: [0, ms(100)] },
  })
  successors = setting(count(1, 8)).with({
    default: 3,
    label: 'Length of the successor list',
    says: 'If its successor fails, a node takes the next one on this list.',
    source: 'Chord §IV-E',
  })
  peerTimeout = setting(duration(ms(1), seconds(60))).with({
    default: ms(200),
    label: 'A node counts as failed after',
    says: 'A node that has not answered for this long is dropped from the tables.',
    live: true,
    random: { later: [ms(100), ms(400)] },
  })
}

type Settings = CommonSettings & StoreSettings & ChordSettings

export const DEFAULT_CONFIG: RingConfig = {
  ...defaultsOf(CommonSettings),
  ...defaultsOf(StoreSettings),
  ...defaultsOf(ChordSettings),
  start: '',
  copies: '',
  readLevel: '',
  writeLevel: '',
  mistakes: NO_MISTAKES,
}
