import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  ms,
  seconds,
  settingsOf,
  toggle,
} from '../../../kit/index.ts'

/** All times are microseconds of a process's own clock. */
export interface KafkaConfig extends ConfigOf<Settings> {
  mistakes: Readonly<typeof noMistakes>
}

export const ACKS = ['all', '1', '0'] as const
export type Acks = (typeof ACKS)[number]

/** Deliberate bugs; `mistakes.ts` describes them. */
export const noMistakes = {
  truncateToHighWatermark: false,
  truncateByEpochOnce: false,
  joinAtHighWatermark: false,
  noMaximalIsr: false,
  staleBrokerJoins: false,
  lastReplicaStanding: false,
  unfencedFetch: false,
  electFencedLastLeader: false,
  noSequences: false,
  readToTheEnd: false,
  assignBeforeRelease: false,
  sameEpochNextTransaction: false,
}

const setting = settingsOf<KafkaConfig>()

const TIME = duration(ms(1), seconds(600))
const TIME_OR_ZERO = duration(0, seconds(600))

const hasGroup = ({ group }: KafkaConfig): boolean => group !== 'none'
const hasTransactions = ({ transactions }: KafkaConfig): boolean => transactions

/** The page always shows the first three. */
export class Settings {
  acks = setting(choice(ACKS)).with({
    default: 'all',
    label: 'acks',
    says: 'A write waits for every in-sync replica (all), the leader alone (1), or nothing (0). A scenario may choose for each write.',
    source: 'Kafka: acks, “all” since 3.0',
    perRequest: { field: 'acks', option: 'acks' },
    live: true,
    ofClients: true,
    random: { start: ['all', 'all', 'all', '1'] },
  })
  minInsync = setting(count(1, 6)).with({
    default: 2,
    label: 'min.insync.replicas',
    says: 'With fewer in sync, writes with acks=all are refused and nothing more is committed.',
    source: 'Kafka: min.insync.replicas, 1',
    live: true,
    random: { start: [1, 2, 2] },
  })
  crash = setting(choice(['process', 'power'])).with({
    default: 'process',
    label: 'Kind of crash',
    says: 'After a process crash the page cache survives. After a power failure, records that were not flushed are gone. It applies when the broker restarts.',
    source: 'Kafka’s design: brokers acknowledge before they flush',
    live: true,
    random: { start: ['process', 'power'] },
  })
  partitions = setting(count(1, 12)).with({
    default: 3,
    label: 'Partitions',
    says: 'Partitions of the topic “lines”. The key of a record picks its partition.',
    source: 'Kafka: num.partitions, 1',
    random: { start: [1, 1, 3] },
  })
  replicas = setting(count(1, 6)).with({
    default: 3,
    label: 'Replication factor',
    says: 'Copies of each partition, at most one on each broker.',
    source: 'Kafka: default.replication.factor, 1',
  })
  unclean = setting(toggle).with({
    default: false,
    label: 'Unclean elections',
    says: 'If no complete copy is available, any replica may lead. Records that it lacks are lost.',
    source: 'Kafka: unclean.leader.election.enable, false',
    live: true,
  })
  uncleanEvery = setting(TIME).with({
    default: ms(30_000),
    label: 'Unclean check every',
    says: 'How often the controller tries an unclean election for partitions that have no leader.',
    source: 'Kafka: unclean.leader.election.interval.ms, 5 min; 30 s here',
    live: true,
    applies: ({ unclean }) => unclean,
  })
  preferredLeaders = setting(toggle).with({
    default: true,
    label: 'Preferred leaders',
    says: 'The controller gives each partition back to its first replica once that is in sync again.',
    source: 'Kafka: auto.leader.rebalance.enable, true',
    live: true,
  })
  preferredEvery = setting(TIME).with({
    default: ms(30_000),
    label: 'Preferred check every',
    says: 'How often the controller looks for partitions that their first replica does not lead.',
    source: 'Kafka: leader.imbalance.check.interval.seconds, 300; 30 s here',
    live: true,
    applies: ({ preferredLeaders }) => preferredLeaders,
  })
  fetchWait = setting(TIME).with({
    default: ms(50),
    label: 'A fetch waits',
    says: 'A fetch that finds no new record is answered after this long.',
    source: 'Kafka: replica.fetch.wait.max.ms, 500 ms; 50 ms here',
    live: true,
  })
  fetchBackoff = setting(TIME).with({
    default: ms(100),
    label: 'Fetch backoff',
    says: 'A broker that was refused, or had no answer, asks again after this long.',
    source: 'Kafka: replica.fetch.backoff.ms, 1 s; 100 ms here',
    live: true,
  })
  lagMax = setting(TIME).with({
    default: ms(3000),
    label: 'Longest follower lag',
    says: 'A follower that has not caught up for this long leaves the in-sync replicas.',
    source: 'Kafka: replica.lag.time.max.ms, 30 s; 3 s here',
    live: true,
  })
  heartbeatEvery = setting(TIME).with({
    default: ms(200),
    label: 'Heartbeat every',
    says: 'How often each broker sends a heartbeat to the controller.',
    source: 'Kafka: broker.heartbeat.interval.ms, 2 s; 200 ms here',
    live: true,
  })
  sessionTimeout = setting(TIME).with({
    default: ms(900),
    label: 'Fenced after',
    says: 'After this long without a heartbeat, the controller replaces a broker as leader and removes it from every ISR.',
    source: 'Kafka: broker.session.timeout.ms, 9 s; 900 ms here',
    live: true,
  })
  checkpointEvery = setting(TIME).with({
    default: ms(500),
    label: 'High watermark saved every',
    says: 'After a crash a broker remembers the last one that it saved.',
    source: 'Kafka: replica.high.watermark.checkpoint.interval.ms, 5 s; 500 ms here',
    live: true,
  })
  flushEvery = setting(TIME).with({
    default: ms(3000),
    label: 'Flush every',
    says: 'A power failure loses the records since the last flush.',
    source: 'Kafka: log.flush.interval.ms, left to the operating system; 3 s here',
    live: true,
  })
  firstRebalance = setting(TIME_OR_ZERO).with({
    default: ms(300),
    label: 'First members wait',
    says: 'An empty group waits this long for more members, and once more whenever one arrives.',
    source: 'Kafka: group.initial.rebalance.delay.ms, 3 s; 300 ms here',
    live: true,
    applies: ({ group }) => group === 'classic',
  })
  linger = setting(TIME_OR_ZERO).with({
    default: ms(0.5),
    label: 'A batch waits',
    says: 'A producer waits this long for more records of the same partition, unless the batch is full.',
    source: 'Kafka: linger.ms, 5 ms since 4.0, 0 before; 500 µs here',
    live: true,
    ofClients: true,
  })
  batchSize = setting(count(1, 1_000_000)).with({
    default: 16_384,
    label: 'Bytes in a batch',
    says: 'A full batch is sent at once. Records without a key go to one partition until this many bytes have gone there.',
    source: 'Kafka: batch.size, 16384',
    live: true,
    ofClients: true,
  })
  inFlight = setting(count(1, 5)).with({
    default: 5,
    label: 'Batches in flight',
    says: 'This many batches of a partition may wait for an answer at once.',
    source: 'Kafka: max.in.flight.requests.per.connection, 5',
    live: true,
    ofClients: true,
  })
  retryBackoff = setting(TIME).with({
    default: ms(10),
    label: 'Try again after, at first',
    says: 'The pause before a retry. It doubles with every attempt.',
    source: 'Kafka: retry.backoff.ms, 100 ms; 10 ms here',
    live: true,
    ofClients: true,
  })
  retryBackoffMax = setting(TIME).with({
    default: ms(100),
    label: 'Try again after, at most',
    says: 'The longest pause before a retry.',
    source: 'Kafka: retry.backoff.max.ms, 1 s; 100 ms here',
    live: true,
    ofClients: true,
  })
  requestTimeout = setting(TIME).with({
    default: ms(1000),
    label: 'Request timeout',
    says: 'A client retries a request that is unanswered for this long.',
    source: 'Kafka: request.timeout.ms, 30 s; 1 s here',
    live: true,
    ofClients: true,
  })
  deliveryTimeout = setting(TIME).with({
    default: ms(12_000),
    label: 'Delivery timeout',
    says: 'After this long at most, a producer reports a record as failed or unknown.',
    source: 'Kafka: delivery.timeout.ms, 2 min; 12 s here',
    live: true,
    ofClients: true,
  })
  metadataAge = setting(TIME).with({
    default: ms(30_000),
    label: 'Metadata refresh every',
    says: 'How often a client asks for the partitions and their leaders, even if nothing fails.',
    source: 'Kafka: metadata.max.age.ms, 5 min; 30 s here',
    live: true,
    ofClients: true,
  })
  idempotent = setting(toggle).with({
    default: true,
    label: 'Idempotent producer',
    says: 'Records with acks=all get sequence numbers, so that a retry is appended only once.',
    source: 'Kafka: enable.idempotence, true since 3.0',
    ofClients: true,
  })
  producers = setting(count(1, 6)).with({
    default: 1,
    label: 'Producers',
    says: 'w1, w2 and so on, each in the rack of a broker.',
    ofClients: true,
  })
  poem = setting(toggle).with({
    default: true,
    label: 'A poem',
    says: 'The first producer writes the lines of a poem by itself.',
    ofClients: true,
  })
  poemEvery = setting(TIME).with({
    default: ms(200),
    label: 'A line every',
    says: 'How fast the poem is written.',
    live: true,
    applies: ({ poem }) => poem,
    ofClients: true,
  })
  consumers = setting(count(0, 6)).with({
    default: 1,
    label: 'Consumers',
    says: 'c1, c2 and so on, each in the rack of a broker.',
    ofClients: true,
  })
  pollRecords = setting(count(1, 10_000)).with({
    default: 500,
    label: 'Records in a poll',
    says: 'A consumer takes at most this many records at once.',
    source: 'Kafka: max.poll.records, 500',
    live: true,
    ofClients: true,
  })
  workTime = setting(TIME_OR_ZERO).with({
    default: 0,
    label: 'Work on a record',
    says: 'How long a consumer takes for each record that it has polled.',
    live: true,
    ofClients: true,
    random: { start: [0, 0, ms(25), ms(60)] },
  })
  nearReader = setting(toggle).with({
    default: false,
    label: 'Read nearby',
    says: 'Consumers read from a replica in their own rack if it is in sync, and not from the leader.',
    source: 'KIP-392, since 2.4: replica.selector.class and client.rack',
    live: true,
    ofClients: true,
    random: { chance: 0.15 },
  })
  group = setting(choice(['none', 'classic', 'consumer'])).with({
    default: 'none',
    label: 'Consumer group',
    says: 'Each reads alone (none), or they share the partitions: by Kafka’s classic protocol, in which all stop and join again, or by the new one (consumer), which pauses only the partitions that move.',
    source: 'Kafka: group.protocol, “classic” in 4.1; KIP-848',
    ofClients: true,
    random: { start: ['none', 'none', 'classic', 'consumer'] },
  })
  members = setting(count(0, 6)).with({
    default: 6,
    label: 'In the group at first',
    says: 'This many consumers join at the start. The others can join later.',
    applies: hasGroup,
    ofClients: true,
  })
  staticMembers = setting(toggle).with({
    default: true,
    label: 'Static members',
    says: 'A consumer that restarts within its session gets its partitions back without a rebalance. Otherwise it is a new member, and its old partitions wait until that session ends.',
    source: 'Kafka: group.instance.id, not set; KIP-345',
    live: true,
    applies: hasGroup,
    ofClients: true,
    random: { chance: 0.5 },
  })
  saves = setting(choice(['auto', 'before', 'after', 'transaction'])).with({
    default: 'auto',
    label: 'Positions are saved',
    says: 'When a consumer commits its offsets: periodically at a poll (auto), before or after it processes each poll, or in one transaction with its output.',
    source: 'Kafka: enable.auto.commit, true',
    live: true,
    applies: hasGroup,
    ofClients: true,
    refusal: ({ saves, transactions, group }) =>
      saves === 'transaction' && (!transactions || group === 'none')
        ? 'Saving in a transaction needs a consumer group and the setting “transactions”.'
        : null,
    random: { start: ['auto', 'before', 'after'] },
  })
  autoCommitEvery = setting(TIME).with({
    default: ms(500),
    label: 'Save every',
    says: 'A poll saves all positions if this much time has passed.',
    source: 'Kafka: auto.commit.interval.ms, 5 s; 500 ms here',
    live: true,
    applies: (config) => hasGroup(config) && config.saves === 'auto',
    ofClients: true,
  })
  memberHeartbeatEvery = setting(TIME).with({
    default: ms(300),
    label: 'Member’s heartbeat every',
    says: 'How often a member sends a heartbeat. Kafka’s default for the new protocol is 5 s.',
    source: 'Kafka: heartbeat.interval.ms, 3 s; 300 ms here',
    live: true,
    applies: hasGroup,
    ofClients: true,
  })
  memberTimeout = setting(TIME).with({
    default: ms(4500),
    label: 'Member’s session timeout',
    says: 'A member that has been silent for this long is removed from the group.',
    source: 'Kafka: session.timeout.ms, 45 s; 4.5 s here',
    live: true,
    applies: hasGroup,
    ofClients: true,
  })
  rebalanceTimeout = setting(TIME).with({
    default: ms(30_000),
    label: 'Longest time between polls',
    says: 'A consumer that works on one poll for this long leaves the group. A rebalance also waits this long for a member.',
    source: 'Kafka: max.poll.interval.ms, 5 min; 30 s here',
    live: true,
    applies: hasGroup,
    ofClients: true,
  })
  transactions = setting(toggle).with({
    default: false,
    label: 'Transactions',
    says: 'Producers can begin, commit and abort. The leader of the partition “txns” coordinates them.',
    source: 'Kafka: transactional.id, not set',
    ofClients: true,
  })
  isolation = setting(choice(['read_uncommitted', 'read_committed'])).with({
    default: 'read_uncommitted',
    label: 'Isolation level',
    says: 'With read_committed, consumers stop at the first open transaction and skip aborted ones. With read_uncommitted they get every record.',
    source: 'Kafka: isolation.level, read_uncommitted',
    applies: hasTransactions,
    ofClients: true,
  })
  transactionTimeout = setting(TIME).with({
    default: ms(6000),
    label: 'Transaction timeout',
    says: 'The coordinator aborts a transaction that is open for this long.',
    source: 'Kafka: transaction.timeout.ms, 60 s; 6 s here',
    live: true,
    applies: hasTransactions,
    ofClients: true,
  })
  sharedId = setting(toggle).with({
    default: false,
    label: 'One transactional.id',
    says: 'All producers use the same id, like instances of one job. The one that starts last fences the others.',
    source: 'KIP-98: zombie fencing',
    applies: hasTransactions,
    ofClients: true,
  })
}

/** Kafka's defaults with all times divided by 10, two replicas in sync, and static members. */
export const DEFAULT_CONFIG: KafkaConfig = { ...defaultsOf(Settings), mistakes: noMistakes }
