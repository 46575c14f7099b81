import type { World } from '../../../kit/index.ts'
import { isTopicPartition, OUTPUT } from '../protocol/cluster.ts'
import { copiesAgree, metadataOf, replicaOf } from '../view-model/world.ts'
import type { Outcome, Send } from '../protocol/producer/state.ts'
import { openIn, visibleIn } from '../view-model/observe-transactions.ts'
import type { Kafka } from '../types.ts'

/* Checks at the end of a healed run. Each returns its problems in words. Values are unique. */

export const divergedPartitions = (world: World<Kafka>): string[] =>
  metadataOf(world)
    // The internal partitions never come to rest, because consumers keep saving their positions.
    .partitions.filter((partition) => isTopicPartition(partition.id) && !copiesAgree(world, partition))
    .map(({ id }) => `the copies of ${id} differ`)

export function unreadPartitions(world: World<Kafka>): string[] {
  const consumers = world.ids('consumer').map((id) => world.state(id))
  return metadataOf(world)
    .partitions.filter(({ id, leader }) => {
      const end = replicaOf(world, leader ?? '', id)?.highWatermark ?? 0
      return (
        isTopicPartition(id) &&
        !consumers.some((one) => one?.kind === 'consumer' && one.readings.get(id)?.position === end)
      )
    })
    .map(({ id }) => `nobody has read ${id} to the end`)
}

/** Acknowledged with acks=all: in the log at the offset in the answer, and only there if idempotent. Failed: in no log. */
export function wrongAnswers(world: World<Kafka>, answers: readonly (readonly [Send, Outcome])[]): string[] {
  const places = new Map<string, string>()
  for (const { id, leader } of metadataOf(world).partitions)
    for (const [offset, { value }] of (replicaOf(world, leader ?? '', id)?.log.slice() ?? []).entries())
      places.set(value, `${places.get(value) ?? ''} ${id}@${offset}`.trim())
  return answers.flatMap(([{ value, acks = world.config.acks }, outcome]) => {
    const found = places.get(value)
    const isAt = (place: string) => (world.config.idempotent ? found === place : found?.split(' ').includes(place))
    const isWrong =
      outcome.type === 'ok'
        ? acks === 'all' && isAt(`${outcome.partition}@${outcome.offset}`) !== true
        : outcome.type === 'failed' && found !== undefined
    return isWrong ? [`${value} was answered with ${JSON.stringify(outcome)} and is at ${found ?? 'no offset'}`] : []
  })
}

/** No transaction stays open, and consumers that work in transactions have one output for each input. */
export function unfinishedTransactions(world: World<Kafka>): string[] {
  if (!world.config.transactions) return []
  const ids = metadataOf(world).partitions.map(({ id }) => id)
  const hanging = ids.filter((id) => openIn(world, id).length > 0).map((id) => `a transaction hangs in ${id}`)
  const { saves, isolation } = world.config
  if (hanging.length > 0 || saves !== 'transaction' || isolation !== 'read_committed') return hanging
  const inputs = ids
    .filter(isTopicPartition)
    .flatMap((id) => visibleIn(world, id).map(({ offset }) => `${id}@${offset}`))
  const outputs = visibleIn(world, OUTPUT).map(({ key }) => key ?? '')
  return inputs.toSorted().join() === outputs.toSorted().join()
    ? []
    : [`${inputs.length} inputs have ${outputs.length} outputs`]
}
