import { glossaryOf } from '../../../kit/index.ts'

/** Kafka's words, as lessons use them. */
export const glossary = glossaryOf({
  partition: {
    forms: ['partitions'],
    says: 'A log of records. A topic has one or more, and order holds within each of them alone.',
    source: 'Kafka documentation, Introduction',
  },
  offset: {
    forms: ['offsets'],
    says: 'The place of a record in its partition, counted from 0. It never changes.',
    source: 'Kafka documentation, Introduction',
  },
  'committed offset': {
    forms: ['committed offsets'],
    says: 'The place that a consumer group has saved for a partition. A new reader starts at this offset.',
    source: 'Kafka documentation, Consumer Offset Tracking',
  },
  broker: {
    forms: ['brokers'],
    says: 'A server of Kafka. It leads some partitions and copies others.',
    source: 'Kafka documentation, Introduction',
  },
  'in-sync replicas': {
    forms: ['in sync', 'ISR'],
    says: 'The brokers that have every committed record of a partition. The list shrinks when one is slow or gone, and only they may lead.',
    source: 'Kafka documentation, §4.7 Replication',
  },
  'high watermark': {
    forms: ['high watermarks'],
    says: 'The offset up to which every in-sync replica has the log. Records before it are committed, and consumers may read them.',
    source: 'KIP-101',
  },
  committed: {
    says: 'A record is committed when every in-sync replica has it. Committing an offset or a transaction is a different thing.',
    source: 'Kafka documentation, §4.7 Replication',
  },
  acks: {
    forms: ['acks=all', 'acks=1', 'acks=0'],
    says: 'What a producer waits for: all in-sync replicas, the leader alone, or nothing.',
    source: 'Kafka documentation, producer configuration',
  },
  'min.insync.replicas': {
    says: 'With fewer replicas in sync, writes with acks=all are refused and nothing more is committed. The default is 1: the leader alone.',
    source: 'Kafka documentation, topic configuration',
  },
  'leader epoch': {
    forms: ['leader epochs', 'epoch', 'epochs'],
    says: 'A number that goes up with every new leader of a partition. Each record keeps that of the leader who appended it, so that logs can be compared.',
    source: 'KIP-101',
  },
  'eligible leader replicas': {
    forms: ['eligible', 'ELR'],
    says: 'Brokers that left the in-sync replicas when too few remained to commit anything. They have every committed record, and may lead.',
    source: 'KIP-966',
  },
  controller: {
    says: 'Decides who leads each partition and who is in sync. In a real cluster it is three or five servers that run Raft (KRaft).',
    source: 'KIP-500',
  },
  'idempotent producer': {
    says: 'Numbers its records, so that a broker knows one that is sent again and does not append it twice. The default since Kafka 3.0.',
    source: 'KIP-98',
  },
  'consumer group': {
    forms: ['consumer groups'],
    says: 'Consumers that share the partitions of a topic: each partition is read by one of them.',
    source: 'Kafka documentation, Introduction',
  },
  'at least once': {
    says: 'Every record is processed, and after a crash some are processed again. A consumer commits its offset after the work.',
    source: 'Kafka’s design documentation: message delivery semantics',
  },
  'at most once': {
    says: 'No record is processed twice, and after a crash some are skipped. A consumer commits its offset before the work.',
    source: 'Kafka’s design documentation: message delivery semantics',
  },
  transaction: {
    forms: ['transactions'],
    says: 'Records in one or more partitions that are committed or aborted together. It may include a consumer’s offsets.',
    source: 'KIP-98',
  },
  'transaction coordinator': {
    says: 'The broker that leads the partition of transaction states. It logs each decision, then has the markers written.',
    source: 'KIP-98',
  },
  marker: {
    forms: ['markers'],
    says: 'A control record that ends a transaction in one partition, with commit or abort. It takes up an offset, but applications never see it.',
    source: 'KIP-98',
  },
  'last stable offset': {
    forms: ['LSO'],
    says: 'The first offset of the oldest open transaction in a partition, or the high watermark if none is open.',
    source: 'KIP-98',
  },
  read_committed: {
    says: 'The isolation level at which a consumer stops at the last stable offset and skips aborted records. It is not the default.',
    source: 'Kafka documentation, consumer configuration',
  },
  'producer epoch': {
    says: 'A number that rises with each new instance of a producer and with each transaction. Brokers refuse requests with an older one.',
    source: 'KIP-890',
  },
})
