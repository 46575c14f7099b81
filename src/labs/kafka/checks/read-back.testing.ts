import { seconds } from '../../../kit/index.ts'
import type { OperationRecord } from '../../../check/history.ts'
import type { Driven, ReadBack, ToldWrite } from '../../../kit/testing/read-back.ts'
import { isTopicPartition, partitionIn } from '../protocol/cluster.ts'
import type { Operation, Outcome } from '../protocol/producer/state.ts'
import type { Kafka } from '../types.ts'
import { openIn, visibleIn } from '../view-model/observe-transactions.ts'
import { brokerState, metadataOf } from '../view-model/world.ts'

export const readBack: ReadBack<Kafka> = {
  write(run, random, value) {
    const client = random.pick(run.world.ids('client'))
    const partition = random.pick(topicOf(run)).id
    const send: Operation = { type: 'send', key: null, value, partition, acks: random.pick(['all', 'all', '1', '0']) }
    const end = random.pick(['commit', 'commit', 'abort'] as const)
    const isTransaction = run.world.config.transactions && random.int(4) > 0
    for (const operation of isTransaction ? [{ type: 'begin' } as const, send, { type: end }] : [send])
      run.apply({ type: 'invoke', client, operation })
  },
  told: (run) => run.operations.flatMap((record) => toldOf(record, run)),
  // A partition whose complete copies are all gone needs an operator's unclean election.
  settle(run) {
    run.wait(seconds(3))
    run.apply({ type: 'act', process: 'k1', action: { type: 'elect', election: 'unclean', partition: 'all' } })
    run.wait(seconds(1))
    for (let i = 0; i < 10 && topicOf(run).some(({ id }) => readPartition(run, id) === null); i++) run.wait(seconds(1))
  },
  read: readPartition,
}

/** The oracle looks for an added value inside what is read, where m18 would pass for m1. */
const quoted = (value: string): string => `“${value}”`

const topicOf = ({ world }: Driven<Kafka>) => metadataOf(world).partitions.filter(({ id }) => isTopicPartition(id))

/** What the leader gives to a new `read_committed` consumer. The lab's consumers cannot go back to the start. */
function readPartition({ world }: Driven<Kafka>, id: string): string[] | null {
  const replica = brokerState(world, partitionIn(metadataOf(world), id)?.leader ?? '')?.replicas.get(id)
  const isSettled = replica?.role === 'leader' && replica.highWatermark === replica.log.length
  return isSettled && openIn(world, id).length === 0 ? visibleIn(world, id).map(({ value }) => quoted(value)) : null
}

function toldOf(record: OperationRecord, run: Driven<Kafka>): ToldWrite[] {
  const what = record.what as Operation
  const outcome = record.outcome as Outcome | null
  if (what.type !== 'send' || outcome?.type !== 'ok') return []
  const { id: operation, client, callSeq: begun } = record
  const confirmed = confirmationOf(record, outcome.offset !== null, run) ?? Infinity
  return [{ operation, client, key: outcome.partition, value: quoted(what.value), isAdded: true, begun, confirmed }]
}

/** A record of a transaction is confirmed by the commit. A crash of the producer ends its transaction. */
function confirmationOf(send: OperationRecord, isAcknowledged: boolean, { operations, commands }: Driven<Kafka>) {
  const calls = operations.filter(({ client, what }) => client === send.client && (what as Operation).type !== 'send')
  const stateOf = (call?: OperationRecord) => (call?.outcome as { state?: string } | null | undefined)?.state
  const isBegin = ({ what }: OperationRecord) => (what as Operation).type === 'begin'
  const crashesBetween = (a: OperationRecord, b: OperationRecord) =>
    commands.some(
      ({ at, command }) => command.type === 'crash' && command.process === send.client && a.call <= at && at < b.call,
    )
  const before = calls.findLast((call) => call.callSeq < send.callSeq && (!isBegin(call) || stateOf(call) === 'begun'))
  if (before === undefined || !isBegin(before) || crashesBetween(before, send))
    return isAcknowledged ? send.returnSeq : null
  const end = calls.find((call) => call.callSeq > send.callSeq && !isBegin(call))
  return end !== undefined && stateOf(end) === 'committed' && !crashesBetween(send, end) ? end.returnSeq : null
}
