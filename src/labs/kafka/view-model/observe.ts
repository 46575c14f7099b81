import { elapsed, processFields, type ProcessId, type Seen, type Window, type World } from '../../../kit/index.ts'
import { processedIn } from '../checks/monitors/processed.ts'
import { isTopicPartition, type Metadata, minInsyncOf, type PartitionState, UNKNOWN_YET } from '../protocol/cluster.ts'
import { viewConsumer, viewProducer } from './observe-clients.ts'
import { isSame, type Offset, type PartitionId } from '../protocol/record.ts'
import { recover } from '../protocol/broker/disk.ts'
import { isWaitedFor } from '../protocol/broker/isr.ts'
import type { BrokerState, Replica, StableBroker, StableReplica } from '../protocol/state.ts'
import { countdownsIn } from './observe-countdowns.ts'
import { withGroup } from './observe-group.ts'
import { exposedIn } from './observe-receipts.ts'
import { trafficIn } from './observe-traffic.ts'
import { withTransactions } from './observe-transactions.ts'
import { brokerState, metadataOf, replicaOf } from './world.ts'
import type { Kafka } from '../types.ts'
import type { CellView, FollowerView, KafkaView, PartitionView } from './view-types.ts'

type Copy = Replica | StableReplica | null

const CELLS = 14
const MAX_CELLS = 60

/** The window's `partition`, `cells` and `first` select the part of the logs that is on screen. */
export function observe(world: World<Kafka>, window: Window, past?: Pick<Seen, 'shown' | 'ledger'>): KafkaView {
  const metadata = metadataOf(world)
  const chosen = Math.min(Math.max(0, window['partition'] ?? 0), metadata.partitions.length - 1)
  const partitions = metadata.partitions.map((one, i) =>
    viewPartition(world, one, i === chosen ? window : { cells: window['cells'] ?? CELLS }),
  )
  const view = {
    controller: viewController(world, metadata),
    partitions,
    chosen,
    producers: world.ids('client').map((id) => viewProducer(world, id)),
    consumers: world.ids('consumer').map((id) => viewConsumer(world, id, partitions)),
    groups: [],
    transactions: null,
    exposed: exposedIn(world, past),
    traffic: trafficIn(world),
    countdowns: countdownsIn(world),
  }
  return withTransactions(world, withGroup(world, view, processedIn(past)))
}

function viewController(world: World<Kafka>, { brokers }: Metadata): KafkaView['controller'] {
  const id = world.ids('controller')[0] as ProcessId
  return {
    ...processFields(world, id),
    brokers: brokers.map(({ id: broker, fenced }) => ({
      ...processFields(world, broker),
      fenced,
      crashed: world.status(broker) === 'down' && (world.durable(broker) as StableBroker | null)?.clean !== true,
      stopping: brokerState(world, broker)?.stopping ?? false,
    })),
  }
}

function viewPartition(world: World<Kafka>, state: PartitionState, window: Window): PartitionView {
  const { id, replicas, leader, isr, elr } = state
  const held = replicas.map((broker) => survivorOf(world, broker, id))
  const end = Math.max(0, ...held.map((replica) => replica?.log.length ?? 0))
  const places = Math.min(MAX_CELLS, Math.max(1, window['cells'] ?? CELLS))
  const asked = window['first'] ?? -1
  const first = asked >= 0 ? Math.min(asked, end) : Math.max(0, end - places)
  const best = (leader === null ? null : survivorOf(world, leader, id)) ?? longest(held)
  return {
    ...state,
    isInternal: !isTopicPartition(id),
    minInsync: minInsyncOf(state, world.config),
    end,
    highWatermark: Math.max(0, ...held.map((replica) => replica?.highWatermark ?? 0)),
    first,
    places,
    replicas: replicas.map((broker, i) => ({
      ...viewReplica(world, broker, id, held[i] ?? null),
      isInSync: isr.includes(broker),
      isEligible: elr.includes(broker),
      cells: held[i] ? viewCells(held[i], best, first, first + places) : [],
    })),
  }
}

/** A broker's copy. After a power failure, only the part that it will find when it restarts. */
function survivorOf(world: World<Kafka>, broker: ProcessId, id: PartitionId): Copy {
  const replica = replicaOf(world, broker, id)
  if (replica === null || world.config.crash === 'process' || world.status(broker) !== 'down') return replica
  return (world.durable(broker) as StableBroker).clean ? replica : recover(replica, false)
}

const longest = (held: readonly Copy[]): Copy =>
  held.reduce((best, one) => ((one?.log.length ?? -1) > (best?.log.length ?? -1) ? one : best), null)

function viewReplica(world: World<Kafka>, broker: ProcessId, id: PartitionId, held: Copy) {
  const self = brokerState(world, broker)
  const replica = self?.replicas.get(id)
  const written = replicaOf(world, broker, id)?.log
  const count = (written?.length ?? 0) - (held?.log.length ?? 0)
  const last = count > 0 ? written?.at(written.length - 1) : undefined
  return {
    broker,
    wiped: last === undefined ? null : { count, last: last.value },
    status: world.status(broker),
    role: replica?.role ?? 'idle',
    leaderEpoch: replica?.known?.leaderEpoch ?? UNKNOWN_YET,
    end: held?.log.length ?? 0,
    highWatermark: held?.highWatermark ?? 0,
    flushed: held?.flushed ?? 0,
    followers: self !== null && replica !== undefined ? viewFollowers(world, self, broker, replica) : [],
    proposed: replica?.leading?.proposed ?? null,
  }
}

function viewFollowers(world: World<Kafka>, self: BrokerState, broker: ProcessId, replica: Replica): FollowerView[] {
  const { leading, highWatermark, log } = replica
  if (leading === null) return []
  const now = elapsed(world.clock(broker), world.now)
  const place = { config: world.config, labVersion: world.labVersion, elapsed: () => now }
  return leading.followers.map((follower) => {
    const { id, end, caughtUpAt } = follower
    const holdsBack = end <= highWatermark && end < log.length && isWaitedFor(self, replica, leading, follower, place)
    const behindFor = end === log.length ? 0 : Math.max(0, now - Math.max(0, caughtUpAt))
    return { id, end: end === UNKNOWN_YET ? null : end, holdsBack, behindFor }
  })
}

function viewCells({ log, flushed }: NonNullable<Copy>, best: Copy, from: Offset, to: Offset): CellView[] {
  return log.slice(from, to).map((record, i) => {
    const { epoch, key, value, producer, line, sequence, marker = null } = record
    const offset = from + i
    const other = best?.log.at(offset)
    return {
      offset,
      epoch,
      key,
      value,
      producer,
      line,
      sequence,
      isShared: other === undefined || isSame(record, other),
      isFlushed: offset < flushed,
      transaction: null,
      transactionName: record.transaction ?? null,
      marker,
    }
  })
}
