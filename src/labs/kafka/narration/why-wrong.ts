import { between, names, type Reason, who, type WrongCase } from '../../../kit/index.ts'
import { partitionIn } from '../protocol/cluster.ts'
import type { Kafka } from '../types.ts'
import { brokerState, metadataOf, replicaOf } from '../view-model/world.ts'

/** Explains a record that was lost, repeated, skipped, or read although it was aborted. */
export function whyWrong(found: WrongCase<Kafka>): readonly Reason[] | null {
  const { answer, asked, event, world } = found
  if (asked.what.type !== 'send' || asked.outcome.type !== 'ok') return null
  const word = `“${asked.what.value}”`
  const stopped = world.ids('consumer').filter((id) => world.stopOf(id) !== 0)
  const faults = { about: stopped, because: stopped.map((id) => world.stopOf(id)) }
  const reader = stopped.length === 1 ? who(stopped[0] ?? '') : 'Its first reader'
  switch (answer.code) {
    case 'twice':
      return [
        { text: `${reader} had processed ${word}, but had not committed the offset yet.`, ...faults },
        {
          text: `${'process' in event ? who(event.process) : 'The next reader'} started at the last committed offset, which lay before it.`,
        },
      ]
    case 'skipped':
      return [
        { text: `${reader} had committed the offset past ${word} before doing the work.`, ...faults },
        { text: 'The next reader starts at the committed offset, so nobody asks for that record again.' },
      ]
    case 'aborted':
      return [
        {
          text: `With ${world.config.isolation}, the consumer got ${word} without waiting for its transaction to end.`,
        },
        { text: 'The abort came too late, because a record that has been read cannot be taken back.' },
      ]
    default:
      return whyLost(found, asked.outcome.partition, asked.what.value)
  }
}

function whyLost({ asked, then, world }: WrongCase<Kafka>, partition: string, value: string): Reason[] {
  const { replicas = [], leader = null } = partitionIn(metadataOf(world), partition) ?? {}
  const { acks = then.config.acks } = asked.what.type === 'send' ? asked.what : {}
  const holders = replicas.filter((id) =>
    [...(replicaOf(then, id, partition)?.log ?? [])].some((one) => one.value === value),
  )
  const because = holders.flatMap((id) => [then, world].flatMap((at) => between(at, id, leader ?? id)?.because ?? []))
  const first =
    acks === '0' || holders.length === 0
      ? `With acks=${acks}, the producer counted “${value}” as written, although no copy was safe.`
      : `With acks=${acks}, “${value}” was acknowledged while only ${names(holders)} had it.`
  if (brokerState(world, leader ?? '')?.replicas.get(partition)?.role !== 'leader')
    return [{ text: first, about: holders, because }, { text: 'Then the last copy was lost with a disk or its cache.' }]
  const last = holders.includes(leader ?? '')
    ? `${who(leader ?? '')} lost it before it was on disk, and then became the leader.`
    : `${who(leader ?? '')} became the leader without it, and the leader’s log is the one that counts.`
  return [{ text: first, about: holders, because }, { text: last }]
}
