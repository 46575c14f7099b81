import type { ProcessId } from '../../../kit/index.ts'
import type { ExposedView, KafkaView, PartitionView } from './view-types.ts'

/** The leader after this broker crashes, as the controller chooses: in sync, then eligible, then anyone if that is allowed. */
export function leaderAfter(
  { controller }: KafkaView,
  { leader, replicas, isr, elr }: PartitionView,
  crashed: ProcessId,
  unclean: boolean,
): ProcessId | null {
  const alive = replicas
    .map(({ broker }) => broker)
    .filter(
      (id) => id !== crashed && controller.brokers.some((one) => one.id === id && !one.fenced && one.status !== 'down'),
    )
  if (leader !== null && alive.includes(leader)) return leader
  const complete = alive.find((id) => isr.includes(id)) ?? alive.find((id) => elr.includes(id))
  return complete ?? (unclean ? alive[0] : undefined) ?? null
}

/** The other complete copies. A broker that crashed is not trusted when it restarts. */
export const stillEligible = (view: KafkaView, { isr, elr }: PartitionView, crashed: ProcessId): ProcessId[] =>
  [...isr, ...elr].filter(
    (id) => id !== crashed && view.controller.brokers.some((one) => one.id === id && !one.crashed),
  )

/** Acknowledged records of any partition that are lost if this broker crashes and nothing more is copied. */
export const endangered = (view: KafkaView, crashed: ProcessId, unclean: boolean): readonly ExposedView[] =>
  view.partitions.flatMap((partition) => {
    const { id, leader, replicas } = partition
    const isDown = replicas.find(({ broker }) => broker === leader)?.status !== 'up'
    if (leader !== crashed && !(isDown && [...partition.isr, ...partition.elr].includes(crashed))) return []
    const next = leaderAfter(view, partition, crashed, unclean)
    return view.exposed.filter((one) => {
      // It was lost before this crash.
      if (one.partition !== id || (!isDown && !one.isKept && !one.holders.includes(crashed))) return false
      if (next !== null) return !one.holders.includes(next)
      // The partition waits for another complete copy, or else for this broker.
      const others = stillEligible(view, partition, crashed)
      return others.length === 0
        ? !one.durableOn.includes(partition.lastLeader ?? leader ?? crashed)
        : !others.some((broker) => one.holders.includes(broker))
    })
  })

export const hasRunningLeader = ({ leader, replicas }: PartitionView): boolean =>
  replicas.some(({ broker, status }) => broker === leader && status !== 'down')

/**
 * Acknowledged records that the leader of their partition does not have. While no leader runs, those that the last one
 * lacked stay lost, unless a broker that may lead next has them.
 */
export const lostRecords = (view: KafkaView): readonly ExposedView[] =>
  view.exposed.filter(({ partition: id, holders, writtenOn, isKept }) => {
    if (isKept) return false
    const partition = view.partitions.find((one) => one.id === id)
    const latest = partition?.leader ?? partition?.lastLeader ?? partition?.isr[0]
    if (partition === undefined || latest === undefined || writtenOn.includes(latest)) return false
    return hasRunningLeader(partition) || !stillEligible(view, partition, latest).some((one) => holders.includes(one))
  })
