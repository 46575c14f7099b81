import { act, type ProcessId, type Verb, type VerbResult, type World } from '../../../kit/index.ts'
import { isTopicPartition } from '../protocol/cluster.ts'
import { ACKS, type Acks } from '../protocol/config.ts'
import { metadataOf } from '../view-model/world.ts'
import type { Operation } from '../protocol/producer/state.ts'
import type { Action, Kafka } from '../types.ts'

type Read = VerbResult<Kafka>

/** The lab's commands in scenarios. */
export const verbs: readonly Verb<Kafka>[] = [
  {
    name: 'send',
    says: 'A producer writes a record, with a key (`owl: m1`) or without one (`m1`). `to` names its partition, and `acks` overrides the setting.',
    example: { send: 'owl: m1', acks: 'all' },
    options: ['from', 'to', 'acks'],
    read: readSend,
  },
  {
    name: 'hand',
    says: 'The controller moves the leadership of a partition to another replica that is in sync, as a planned election does.',
    example: { hand: 'p0 to b2' },
    read(text, _options, world) {
      const found = /^\s*(\S+)\s+to\s+(\S+)\s*$/.exec(text)
      if (found === null) return { error: `expected a partition and a broker, as in “p0 to b2”, found “${text}”` }
      const [, partition, to] = found as unknown as [string, string, string]
      const problem = noPartition(partition, world) ?? noBroker(to, world)
      return problem === null ? controllerAction({ type: 'hand', partition, to }, world) : { error: problem }
    },
  },
  {
    name: 'elect',
    says: 'An election on request, as by `kafka-leader-election.sh`, for one partition or `all`. `preferred` moves the leadership to the first replica. `unclean` gives a partition without a leader to any active replica, whatever the setting `unclean` says.',
    example: { elect: 'preferred all' },
    read(text, _options, world) {
      const [, election, partition = ''] = /^\s*(\S+)\s+(\S+)\s*$/.exec(text) ?? []
      if (election !== 'preferred' && election !== 'unclean')
        return {
          error: `expected “preferred” or “unclean” and a partition or “all”, as in “unclean p0”, found “${text}”`,
        }
      const problem = partition === 'all' ? null : noPartition(partition, world)
      return problem === null ? controllerAction({ type: 'elect', election, partition }, world) : { error: problem }
    },
  },
  {
    name: 'addPartition',
    says: 'The topic gets one more partition. Records stay where they are; from now on, some keys go elsewhere.',
    example: { addPartition: 'lines' },
    read(topic, _options, world) {
      if (topic !== 'lines') return { error: `expected the topic “lines”, found “${topic}”` }
      return controllerAction({ type: 'addPartition' }, world)
    },
  },
  consumerVerb('subscribe', 'c3', 'A consumer joins the group.'),
  consumerVerb('unsubscribe', 'c3', 'A consumer saves its positions and leaves the group.'),
  consumerVerb('poll', 'c1', 'A consumer polls the records that it has fetched, and processes them.'),
  consumerVerb('save', 'c1', 'A member of the group saves its positions: the offsets after everything it has polled.'),
  transactionVerb('begin', 'A producer begins a transaction. Its next records belong to it, and use acks=all.'),
  transactionVerb('commit', 'A producer commits its transaction, once all its records are acknowledged.'),
  transactionVerb(
    'abort',
    'A producer aborts its transaction. The records stay in the logs, and read_committed skips them.',
  ),
  {
    name: 'stop',
    says: 'A broker shuts down cleanly: it hands over its partitions, closes its connections, and marks its logs as complete.',
    example: { stop: 'b2' },
    read(broker, _options, world) {
      const problem = noBroker(broker, world)
      return problem === null ? act<Kafka>(broker, { type: 'stop' }) : { error: problem }
    },
  },
]

function transactionVerb(type: 'begin' | 'commit' | 'abort', says: string): Verb<Kafka> {
  return {
    name: type,
    says,
    example: { [type]: 'w1' },
    read(client, _options, world) {
      const known = world.ids('client')
      if (!known.includes(client))
        return { error: `expected one of the producers ${known.join(', ')}, found “${client}”` }
      if (!world.config.transactions)
        return { error: 'expected a run with transactions; set setup.config.transactions to true' }
      return { command: { type: 'invoke', client, operation: { type } } }
    },
  }
}

function consumerVerb(type: 'subscribe' | 'unsubscribe' | 'poll' | 'save', example: string, says: string): Verb<Kafka> {
  return {
    name: type,
    says,
    example: { [type]: example },
    read(id, _options, world) {
      const known = world.ids('consumer')
      if (!known.includes(id)) return { error: `expected one of the consumers ${known.join(', ')}, found “${id}”` }
      return act(id, { type })
    },
  }
}

const controllerAction = (action: Action, world: World<Kafka>): Read =>
  act<Kafka>(world.ids('controller')[0] as ProcessId, action)

function readSend(text: string, { from, to, acks }: Record<string, string>, world: World<Kafka>): Read {
  const found = /^\s*(?:([^\s:]+)\s*:\s*)?(\S.*?)\s*$/.exec(text)
  if (found === null) return { error: 'expected a record, as in “owl: m1” or “m1”, found nothing' }
  const [, key = null, value = ''] = found
  const producers = world.ids('client')
  const client = from ?? producers[0]
  if (client === undefined || !producers.includes(client))
    return { error: `from: expected a producer (${producers.join(', ')}), found “${client}”` }
  const problem = to === undefined ? null : noPartition(to, world, isTopicPartition)
  if (problem !== null) return { error: `to: ${problem}` }
  if (acks !== undefined && !ACKS.includes(acks as Acks))
    return { error: `acks: expected one of ${ACKS.join(', ')}, found “${acks}”` }
  const operation: Operation = {
    type: 'send',
    key,
    value,
    ...(to !== undefined && { partition: to }),
    ...(acks !== undefined && { acks: acks as Acks }),
  }
  return { command: { type: 'invoke', client, operation } }
}

function noPartition(id: string, world: World<Kafka>, fits = (_id: string) => true): string | null {
  const known = metadataOf(world)
    .partitions.map((one) => one.id)
    .filter(fits)
  return known.includes(id) ? null : `expected one of the partitions ${known.join(', ')}, found “${id}”`
}

function noBroker(id: string, world: World<Kafka>): string | null {
  const known = world.ids('server')
  return known.includes(id) ? null : `expected one of the brokers ${known.join(', ')}, found “${id}”`
}
