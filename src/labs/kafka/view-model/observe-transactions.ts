import type { ProcessId, World } from '../../../kit/index.ts'
import { partitionIn, TXNS } from '../protocol/cluster.ts'
import { brokerState, metadataOf, replicaOf } from './world.ts'
import type { LogRecord, PartitionId } from '../protocol/record.ts'
import { markerAfter, openTransactionsIn } from '../protocol/broker/stable-offset.ts'
import type { Replica, StableReplica, OpenTransactions } from '../protocol/state.ts'
import type { Kafka } from '../types.ts'
import type { CellView, KafkaView, PartitionView, RequestView, TransactionView } from './view-types.ts'
import { summaryOf } from '../protocol/transactions/coordinator.ts'
import type { Transaction, Transactor } from '../protocol/transactions/state.ts'

const MAX_SHOWN = 8
const ENDED = { commit: 'committed', abort: 'aborted', unknown: 'unknown' } as const

/** Adds transactions to a view. */
export function withTransactions(world: World<Kafka>, view: KafkaView): KafkaView {
  if (!world.config.transactions) return view
  const coordinator = partitionIn(metadataOf(world), TXNS)?.leader ?? null
  const tracked = brokerState(world, coordinator ?? '')?.transactions?.tracked ?? []
  return {
    ...view,
    partitions: view.partitions.map((one) => withOutcomes(world, one)),
    producers: view.producers.map((one) => ({
      ...one,
      isFenced: transactorOf(world, one.id)?.isFenced === true,
      requests: [...one.requests, ...latestOf(world, one.id).flatMap(viewWrites)]
        .toSorted((a, b) => a.line - b.line)
        .slice(-MAX_SHOWN),
    })),
    transactions: {
      coordinator,
      ids: tracked
        .map(({ entry, unmarked }) => ({
          id: entry.id,
          epoch: entry.epoch,
          state: summaryOf(entry),
          unmarked: entry.phase === 'Prepare' ? unmarked : [],
        }))
        .toSorted((a, b) => (a.id < b.id ? -1 : 1)),
      held: view.consumers.flatMap(({ id: client }) => {
        const transactor = transactorOf(world, client)
        return transactor === undefined ? [] : { client, id: transactor.id, epoch: transactor.epoch }
      }),
      blocked: view.partitions.flatMap(({ id: partition }) =>
        openIn(world, partition)
          .slice(0, 1)
          .map(({ producer, from }) => ({ partition, offset: from, id: producer })),
      ),
      latest: [...view.producers, ...view.consumers].flatMap(({ id }) =>
        latestOf(world, id).map((one) => ({ ...viewTransaction(id, one), torn: tornIn(world, one) })),
      ),
    },
  }
}

export function transactorOf(world: World<Kafka>, id: ProcessId): Transactor | undefined {
  const state = world.has(id) ? world.state(id) : null
  return state?.kind === 'producer' || state?.kind === 'consumer' ? state.transactor : undefined
}

/** The leader's copy; without a leader, that of the last one. */
function leaderCopy(world: World<Kafka>, id: PartitionId): Replica | StableReplica | null {
  const state = partitionIn(metadataOf(world), id)
  return replicaOf(world, state?.leader ?? state?.lastLeader ?? '', id)
}

/** The transactions that are open below a partition's high watermark. */
export function openIn(world: World<Kafka>, id: PartitionId): OpenTransactions['open'] {
  const copy = id === TXNS ? null : leaderCopy(world, id)
  return copy === null
    ? []
    : openTransactionsIn(copy.log, copy.highWatermark, (copy as Partial<Replica>).unstable ?? null).open
}

/** The records of a partition that a `read_committed` consumer gets, with their offsets. */
export function visibleIn(world: World<Kafka>, id: PartitionId): readonly (LogRecord & { offset: number })[] {
  const copy = leaderCopy(world, id)
  if (copy === null) return []
  return copy.log
    .slice(0, openIn(world, id)[0]?.from ?? copy.highWatermark)
    .flatMap((record, offset) =>
      record.marker !== undefined || markerAfter(copy.log, offset) === 'abort' ? [] : [{ ...record, offset }],
    )
}

function latestOf(world: World<Kafka>, id: ProcessId): readonly Transaction[] {
  const { ended = [], queue = [] } = transactorOf(world, id) ?? {}
  return [...ended, ...queue].slice(-MAX_SHOWN)
}

function withOutcomes(world: World<Kafka>, partition: PartitionView): PartitionView {
  const replicas = partition.replicas.map((replica) => {
    const log = replicaOf(world, replica.broker, partition.id)?.log
    const cells = replica.cells.map((cell): CellView => {
      if (log?.at(cell.offset)?.transaction === undefined) return cell
      const marker = markerAfter(log, cell.offset, replica.highWatermark)
      return { ...cell, transaction: marker === null ? 'open' : ENDED[marker] }
    })
    return { ...replica, cells }
  })
  return { ...partition, replicas }
}

const viewWrites = ({ writes, name: transaction }: Transaction): RequestView[] =>
  writes.slice(-MAX_SHOWN).map(({ line, key, value, partition, offset, failure }) => {
    const state = offset === null ? (failure ?? 'sent') : 'ok'
    const usual = { isPoem: false, acks: 'all', attempts: 1, epoch: null } as const
    return { ...usual, line, key, value, partition, offset, state, transaction }
  })

function viewTransaction(client: ProcessId, transaction: Transaction): Omit<TransactionView, 'torn'> {
  const { name, writes, error } = transaction
  return { name, client, state: stateOf(transaction), error, values: writes.slice(0, 6).map(({ value }) => value) }
}

function tornIn(world: World<Kafka>, { name, writes, end, result }: Transaction): string[] {
  const wrong = end?.marker !== 'commit' ? 'commit' : result === 'commit' ? 'abort' : undefined
  return writes.slice(0, MAX_SHOWN).flatMap(({ partition, offset, value }) => {
    const log = leaderCopy(world, partition)?.log
    return offset !== null && log?.at(offset)?.transaction === name && markerAfter(log, offset) === wrong ? [value] : []
  })
}

function stateOf({ end, result }: Transaction): TransactionView['state'] {
  if (end === null) return result === null ? 'open' : 'failed'
  if (result !== null) return ENDED[result]
  return end.marker === 'commit' ? 'committing' : 'aborting'
}
