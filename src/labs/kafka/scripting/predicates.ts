import { byPattern, type Predicate, type ProcessId, type Seen, stateOfKind, type World } from '../../../kit/index.ts'
import { isTopicPartition, OUTPUT, partitionIn, type PartitionState } from '../protocol/cluster.ts'
import { ACKS, type Acks } from '../protocol/config.ts'
import { processedIn } from '../checks/monitors/processed.ts'
import { controllerState, copiesAgree, groupIn, metadataOf, replicaOf } from '../view-model/world.ts'
import type { PartitionId } from '../protocol/record.ts'
import type { Kafka } from '../types.ts'
import { exposedIn } from '../view-model/observe-receipts.ts'
import { openIn, visibleIn } from '../view-model/observe-transactions.ts'

/** The sentences of scenarios. The default partition is `p0`. */
export const predicates: readonly Predicate<Kafka>[] = byPattern({
  'SERVER leads PARTITION': {
    says: 'The controller has made this broker the leader of the partition, whether the broker knows it or not.',
    holds: (world, [id, partition]) => stateOf(world, partition)?.leader === id,
  },
  'there is a leader': {
    says: 'The controller has made a broker the leader of p0.',
    holds: (world) => (stateOf(world, 'p0')?.leader ?? null) !== null,
  },
  'SERVER is leader': {
    says: 'The controller has made this broker the leader of p0.',
    holds: (world, [id]) => stateOf(world, 'p0')?.leader === id,
  },
  'PARTITION has no leader': {
    says: 'No broker may lead the partition now.',
    holds: (world, [partition]) => stateOf(world, partition)?.leader === null,
  },
  'SERVER takes itself for the leader of PARTITION': {
    says: 'The broker answers as the leader of the partition; it may have been replaced and not know it.',
    holds: (world, [id, partition]) => {
      const replica = replicaOf(world, id, partition)
      return replica !== null && 'role' in replica && replica.role === 'leader'
    },
  },
  'SERVER is in sync': {
    says: 'The broker is one of the in-sync replicas (ISR) of p0.',
    holds: (world, [id]) => stateOf(world, 'p0')?.isr.includes(id) === true,
  },
  'PARTITION has NUMBER replicas in sync': {
    says: 'The partition has exactly this many in-sync replicas, counting its leader.',
    holds: (world, [partition, count]) => stateOf(world, partition)?.isr.length === Number(count),
  },
  'every election was clean': {
    says: 'No unclean election has taken place.',
    holds: (world) => (controllerState(world)?.uncleanElections ?? 0) === 0,
  },
  'all replicas are in sync': {
    says: 'No partition is under-replicated.',
    holds: (world) => metadataOf(world).partitions.every(({ isr, replicas }) => isr.length === replicas.length),
  },
  'SERVER is eligible': {
    says: 'The broker is one of the eligible leader replicas (ELR) of p0.',
    holds: (world, [id]) => stateOf(world, 'p0')?.elr.includes(id) === true,
  },
  'VALUE is on SERVER': {
    says: 'The broker’s copy of some partition of the topic has a record with this value.',
    holds: (world, [value, id]) => countOf(world, id, value) > 0,
  },
  'VALUE is on SERVER once': {
    says: 'The broker’s copies have exactly one record with this value.',
    holds: (world, [value, id]) => countOf(world, id, value) === 1,
  },
  'VALUE is in PARTITION': {
    says: 'Some broker’s copy of the partition has a record with this value.',
    holds: (world, [value, partition]) =>
      world.ids('server').some((id) => valuesOn(world, id, partition).includes(value)),
  },
  'high watermark of PARTITION on SERVER is NUMBER': {
    says: 'The broker knows that all records before this offset are committed.',
    holds: (world, [partition, id, offset]) => replicaOf(world, id, partition)?.highWatermark === Number(offset),
  },
  'SERVER has NUMBER records of PARTITION': {
    says: 'The broker’s copy of the partition ends at this offset.',
    holds: (world, [id, count, partition]) => replicaOf(world, id, partition)?.log.length === Number(count),
  },
  'all copies of PARTITION agree': {
    says: 'Every broker that has a copy of the partition has the same records in it.',
    vacuous: (world, [partition]) =>
      world.ids('server').some((id) => replicaOf(world, id, partition)?.log.length)
        ? null
        : `${partition} has no records`,
    holds: (world, [partition]) => {
      const state = stateOf(world, partition)
      return state !== undefined && copiesAgree(world, state)
    },
  },
  'PROCESS reads PARTITION': {
    says: 'The consumer has the partition, alone or as its share in the group.',
    holds: (world, [id, partition]) => readerState(world, id)?.readings.has(partition) === true,
  },
  'PROCESS reads NUMBER partitions': {
    says: 'The consumer has this many partitions.',
    holds: (world, [id, count]) => readerState(world, id)?.readings.size === Number(count),
  },
  'NUMBER partitions have no reader': {
    says: 'No consumer reads this many partitions of the topic.',
    holds: (world, [count]) => {
      const topic = metadataOf(world).partitions.filter(({ id }) => isTopicPartition(id))
      const readers = world.ids('consumer').flatMap((id) => readerState(world, id) ?? [])
      return topic.filter(({ id }) => !readers.some(({ readings }) => readings.has(id))).length === Number(count)
    },
  },
  'saved position of PARTITION is NUMBER': {
    says: 'The group’s coordinator has this committed offset for the partition; 0 if it has none.',
    holds: (world, [id, offset]) =>
      (groupIn(world)?.saved.find(({ partition }) => partition === id)?.offset ?? 0) === Number(offset),
  },
  'the group is in generation NUMBER': {
    says: 'The group has completed this many rebalances. With the protocol `consumer` it is the group epoch.',
    holds: (world, [generation]) => groupIn(world)?.generation === Number(generation),
  },
  'PROCESS has read NUMBER records': {
    says: 'The consumer has processed this many records since it started.',
    holds: (world, [id, count]) => readerState(world, id)?.processed === Number(count),
  },
  'PROCESS has read VALUE': {
    says: 'The consumer has processed a record with this value, among its last 8.',
    holds: (world, [id, value]) => readerState(world, id)?.recent.some(({ record }) => record.value === value) === true,
  },
  'acks is WORD': {
    says: 'The producers’ setting has this value.',
    words: ACKS,
    holds: ({ config }, [acks]) => config.acks === acks,
  },
  'min.insync.replicas is NUMBER': {
    says: 'The setting has this value.',
    holds: ({ config }, [count]) => config.minInsync === Number(count),
  },
  'offsets are committed WORD': {
    says: 'The consumers commit their offsets `before` or `after` their work.',
    words: ['before', 'after'],
    holds: ({ config }, [when]) => config.saves === when,
  },
  'NUMBER records were processed twice': {
    says: 'A member of the group has processed this many records again. A repeat in a transaction does not count.',
    holds: (_world, [count], seen) => processedIn(seen).twice === Number(count),
  },
  'NUMBER records were skipped': {
    says: 'The committed offset has passed this many records that no member of the group will ever process.',
    holds: (_world, [count], seen) => processedIn(seen).never === Number(count),
  },
  'a record with acks WORD is lost': {
    isAboutLoss: true,
    says: 'The partition’s leader lacks a record that was acknowledged.',
    words: ACKS,
    holds: (world, [acks], seen) => hasLost(world, acks as Acks, seen),
  },
  'epochs of PARTITION on SERVER are VALUE': {
    says: 'The records of the broker’s copy have these leader epochs, in double quotes: "0 2 2".',
    holds: (world, [partition, id, epochs]) =>
      Array.from(replicaOf(world, id, partition)?.log ?? [], ({ epoch }) => epoch).join(' ') === epochs,
  },
  'VALUE is visible': {
    says: 'A read_committed consumer can get a record with this value.',
    holds: (world, [value]) => timesVisible(world, value) > 0,
  },
  'VALUE is visible once': {
    says: 'A read_committed consumer can get exactly one record with this value.',
    holds: (world, [value]) => timesVisible(world, value) === 1,
  },
  'PARTITION has an open transaction': {
    says: 'A transaction has records below the partition’s high watermark, and no marker there yet.',
    holds: (world, [partition]) => openIn(world, partition).length > 0,
  },
  'OPERATION succeeded': {
    says: 'The record was acknowledged, or the transaction began or ended as asked.',
    holds: (_world, [id], seen) => ['ok', 'done'].includes(seen.outcome(id).outcome?.type ?? ''),
  },
  'OPERATION failed': {
    says: 'The producer gave up, and every attempt was refused: the record is nowhere. For a commit: the transaction is aborted.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'failed',
  },
  'OPERATION is unknown': {
    says: 'The producer gave up and does not know whether the record is in the log.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'unknown',
  },
})

const readerState = (world: World<Kafka>, id: string) => stateOfKind(world, id, 'consumer')

const stateOf = (world: World<Kafka>, id: PartitionId): PartitionState | undefined => partitionIn(metadataOf(world), id)

/** The values in a broker’s copy of one partition, or of all. */
function valuesOn(world: World<Kafka>, broker: ProcessId, id?: PartitionId): string[] {
  const ids = id === undefined ? metadataOf(world).partitions.map((one) => one.id) : [id]
  return ids.flatMap((one) => [...(replicaOf(world, broker, one)?.log ?? [])].map(({ value }) => value))
}

/** Whether the current leader lacks a record that was acknowledged. */
const hasLost = (world: World<Kafka>, acks: Acks, seen: Seen): boolean =>
  exposedIn(world, seen).some((one) => {
    const leader = stateOf(world, one.partition)?.leader ?? null
    return (
      one.acks === acks &&
      !one.isKept &&
      leader !== null &&
      world.status(leader) !== 'down' &&
      !one.holders.includes(leader)
    )
  })

const timesVisible = (world: World<Kafka>, value: string): number =>
  metadataOf(world)
    .partitions.filter(({ id }) => isTopicPartition(id) || id === OUTPUT)
    .flatMap(({ id }) => visibleIn(world, id))
    .filter((one) => one.value === value).length

const countOf = (world: World<Kafka>, broker: ProcessId, value: string): number =>
  valuesOn(world, broker).filter((one) => one === value).length
