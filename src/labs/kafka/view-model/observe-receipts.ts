import type { ProcessId, Seen, World } from '../../../kit/index.ts'
import type { Acknowledged } from '../checks/saved-writes.ts'
import { isSameSend } from '../checks/monitors/receipts.ts'
import { partitionIn } from '../protocol/cluster.ts'
import { metadataOf, replicaOf } from './world.ts'
import type { LogRecord } from '../protocol/record.ts'
import type { Kafka } from '../types.ts'
import type { ExposedView } from './view-types.ts'

/** Compares the producers' acknowledgements with the logs. Producers remember few, so the lost ones come from the ledger. */
export function exposedIn(world: World<Kafka>, seen?: Pick<Seen, 'ledger'>): readonly ExposedView[] {
  const recent = world.ids('client').flatMap((id) => {
    const state = world.state(id)
    if (state?.kind !== 'producer') return []
    return [
      ...state.receipts,
      ...state.finished.flatMap(({ line, outcome }) =>
        line.acks === '0' && outcome.type === 'ok' ? locate(world, id, line) : [],
      ),
    ].flatMap((one) => exposure(world, id, one))
  })
  const losses = seen?.ledger?.().lostWrites()
  if (losses === undefined) return recent
  const lost = losses.flatMap(({ write }) => (write?.data as Acknowledged | undefined) ?? [])
  return [
    ...lost.flatMap((one) => exposure(world, one.producer, { line: one, offset: one.offset ?? 0 })),
    ...recent.flatMap((one) =>
      one.acks === '0' ? one : lost.some((loss) => isSameSend(loss, one)) ? [] : { ...one, isKept: true },
    ),
  ]
}

type Line = Omit<Acknowledged, 'producer' | 'offset'>

interface Placed {
  readonly line: Line
  readonly offset: number
}

const replicasOf = (world: World<Kafka>, { partition }: Line): readonly ProcessId[] =>
  partitionIn(metadataOf(world), partition)?.replicas ?? []

const isRecordOf = (record: LogRecord | undefined, producer: ProcessId, { line, value }: Line): boolean =>
  record?.producer === producer && record.line === line && record.value === value

/** With acks=0 the producer learns no offset, so the logs are searched. A record that may still arrive is left out. */
function locate(world: World<Kafka>, producer: ProcessId, line: Line & { since: number }): Placed[] {
  const replicas = replicasOf(world, line)
  for (const broker of replicas) {
    const log = replicaOf(world, broker, line.partition)?.log
    for (let offset = (log?.length ?? 0) - 1; offset >= 0; offset--)
      if (isRecordOf(log?.at(offset), producer, line)) return [{ line, offset }]
  }
  const mayArrive =
    world.now - line.since < world.config.requestTimeout ||
    replicas.some((id) => world.status(id) === 'paused' || world.status(id) === 'stalled') ||
    world
      .flights()
      .some(({ message }) => message.type === 'Produce' && message.records.some((one) => one.line === line.line))
  return mayArrive ? [] : [{ line, offset: 0 }]
}

function exposure(world: World<Kafka>, producer: ProcessId, { line: sent, offset }: Placed): ExposedView[] {
  const { operation, line, value, acks, partition } = sent
  const replicas = replicasOf(world, sent)
  const writtenOn: ProcessId[] = []
  const durableOn: ProcessId[] = []
  for (const broker of replicas) {
    const replica = replicaOf(world, broker, partition)
    if (replica === null || !isRecordOf(replica.log.at(offset), producer, sent)) continue
    writtenOn.push(broker)
    if (world.config.crash === 'process' || offset < replica.flushed) durableOn.push(broker)
  }
  const holders = writtenOn.filter((broker) => durableOn.includes(broker) || world.status(broker) !== 'down')
  return durableOn.length === replicas.length
    ? []
    : [{ operation, producer, line, value, acks, partition, holders, durableOn, writtenOn }]
}
