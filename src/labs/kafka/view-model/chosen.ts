import type { ProcessId } from '../../../kit/index.ts'
import type { CountdownView, KafkaView, PartitionView, ReplicaView, TrafficView } from './view-types.ts'

export const chosenPartition = (view: KafkaView): PartitionView => view.partitions[view.chosen] as PartitionView

/** The partitions that clients write to and read from. */
export const topicOf = ({ partitions }: KafkaView): PartitionView[] =>
  partitions.filter(({ isInternal }) => !isInternal)

export const replicaOn = ({ replicas }: PartitionView, broker: ProcessId | null): ReplicaView | undefined =>
  replicas.find((replica) => replica.broker === broker)

export const countdownOf = (view: KafkaView, timer: CountdownView['timer'], of: ProcessId, partition?: string) =>
  view.countdowns.find((one) => one.timer === timer && one.of === of && one.partition === partition)

/** The leader's copy; without a leader, the longest one. */
export const shownCopy = (partition: PartitionView): ReplicaView | undefined =>
  replicaOn(partition, partition.leader) ?? partition.replicas.find(({ end }) => end === partition.end)

/** Whether a follower already has the one record that a repeated fetch brings it. */
export const isRefetch = ({ offset, values }: Pick<TrafficView, 'offset' | 'values'>, end = 0): boolean =>
  offset !== null && values.length === 1 && offset < end
