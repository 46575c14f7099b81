import { type Algorithm, listing } from '../../../../kit/index.ts'
import type { Kafka } from '../../types.ts'
import { replicationBlocks } from './blocks.ts'
import { replicationProof } from './proof.ts'

export const algorithms: readonly Algorithm<Kafka>[] = [
  {
    id: 'replication',
    title: 'Kafka replication',
    keywords: ['Kafka', 'ISR', 'in-sync replicas', 'high watermark', 'leader epoch'],
    scenario: 'intro',
    lessons: ['committed', 'in-sync'],
    isExact: true,
    blocks: replicationBlocks,
    assumes: {
      faults:
        'Brokers may crash and restart, and a crash may take the end of a log with it. The controller keeps its data, and unclean elections are off.',
      network:
        'Messages may be late, lost, repeated or reordered. For progress, the controller and min.insync.replicas brokers must reach each other in time. One of these must be the leader, or be allowed to replace a leader that the controller no longer hears.',
      clocks: 'Timeouts decide who leads and who is in sync. Safety does not depend on them.',
    },
    guarantees:
      'Every later leader has each committed record, if fewer than min.insync.replicas brokers crash. Consumers read only committed records, and acks=all confirms only those. An idempotent producer’s retry adds no second copy.',
    checks: ['Committed Stays', 'Equal Below the Mark', 'Committed Reads', 'Once and in Order'],
    why: replicationProof,
    source: 'Apache Kafka, Design: Replication; KIP-101 and KIP-966',
    breaks: [
      { text: 'With acks=1, a planned change of leader loses a record', scenario: 'planned-loss' },
      { text: 'Two committed records get one offset', scenario: 'kip-320', mistake: 'unfencedFetch' },
      { text: 'A retry has no sequence number', scenario: 'sent-twice', mistake: 'noSequences' },
    ],
  },
  {
    id: 'consumer-groups',
    title: 'Consumer groups',
    keywords: ['Kafka consumer group', 'rebalance', 'offsets'],
    applies: ({ group }) => group !== 'none',
    scenario: 'intro-groups',
    lessons: ['readers', 'offsets'],
    rules: [],
    blocks: listing`
      # Members and coordinator
      member: send heartbeats to the coordinator
      coordinator: if a member joins, leaves or times out, assign partitions anew
      member: release the partitions that I lose
      read each new partition from its committed offset
      process the records, and commit the offset of the next one
    `,
    assumes: {
      faults: 'Consumers may crash or stall. The coordinator keeps the offsets in a replicated partition.',
      network: 'Messages may be late or lost.',
      clocks: 'A member that is silent for its session timeout is expelled, even if it still runs.',
    },
    guarantees:
      'Each partition is assigned to one member at a time, which reads it in order. A crash can repeat records if offsets are committed after the work, and skip records if before.',
    checks: ['One Owner', 'Processed Once'],
    why: 'The coordinator hands a partition on only after its owner has released it or was expelled. It refuses offsets from an expelled member. The next owner starts at the committed offset. Doing the work and committing the offset are two steps, and a crash can fall between them.',
    source: 'Apache Kafka, Design: Message Delivery Semantics; KIP-848',
    breaks: [
      { text: 'A crash after the work repeats records', scenario: 'saved-after-the-work' },
      { text: 'A crash before the work skips records', scenario: 'saved-before-the-work' },
      { text: 'A partition is assigned before it is released', mistake: 'assignBeforeRelease' },
    ],
  },
  {
    id: 'transactions',
    title: 'Kafka transactions',
    keywords: ['exactly-once', 'read_committed', 'zombie fencing'],
    applies: ({ transactions }) => transactions,
    scenario: 'intro-transactions',
    lessons: ['transactions', 'exactly-once'],
    rules: [],
    blocks: listing`
      # Producer, coordinator and consumer
      producer: get a new epoch for my transactional id
      tell the coordinator each partition, and write my records there
      ask the coordinator to commit or abort
      coordinator: log the decision; then write a marker into each partition
      consumer: stop at the first open transaction, and skip aborted ones
    `,
    assumes: {
      faults:
        'Producers and brokers may crash, but committed records survive. A restarted producer keeps its transactional id.',
      network: 'Messages may be late, lost or repeated.',
      clocks: 'A timeout aborts a transaction that stays open.',
    },
    guarantees:
      'A read_committed consumer gets no record of an open or aborted transaction, and a transaction ends the same way in every partition. If it includes the input’s offsets, each input affects the output in Kafka once.',
    checks: ['All or Nothing'],
    why: 'The coordinator logs its decision in a replicated partition before it writes any marker. So its successor finishes the same decision. A consumer reads no further than the first open transaction, and skips aborted ones. A new producer raises the epoch, so brokers refuse its predecessor.',
    source: 'Apache Kafka, KIP-98, KIP-447 and KIP-890',
    breaks: [
      {
        text: 'A late commit ends the next transaction',
        scenario: 'the-overtaking-commit',
        mistake: 'sameEpochNextTransaction',
      },
      { text: 'An open transaction holds up its readers', scenario: 'a-forgotten-transaction' },
    ],
  },
]
