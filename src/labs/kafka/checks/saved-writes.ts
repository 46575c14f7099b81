import {
  type Instant,
  type Log,
  type Loss,
  type ProcessId,
  shownBy,
  stateOfKind,
  store,
  UNACKNOWLEDGED,
  type World,
  type Write,
} from '../../../kit/index.ts'
import { markerAfter } from '../protocol/broker/stable-offset.ts'
import { partitionIn } from '../protocol/cluster.ts'
import type { Queued } from '../protocol/producer/state.ts'
import type { LogRecord, Offset, PartitionId } from '../protocol/record.ts'
import type { Kafka } from '../types.ts'
import { brokerState, metadataOf, replicaOf } from '../view-model/world.ts'
import { committedStays } from './monitors/committed.ts'
import { isSameSend, type Sent } from './monitors/receipts.ts'

/** A record that its producer has reported as done. */
export interface Acknowledged extends Sent, Pick<Queued, 'operation' | 'acks' | 'partition'> {
  /** Null with acks=0. */
  readonly offset: Offset | null
}

const nameOf = ({ producer, line, value }: Sent): string => `${producer} ${line} ${value}`

/** A record is lost if its partition's leader lacks it or has aborted it, or if no broker has it. */
export const savedWrites = store<Kafka, Acknowledged>({
  on: ['delivered', 'lost'],
  confirms,
  endangers({ event, world }) {
    if (event.type === 'crashed') return world.config.crash === 'power' ? 'all' : null
    if (event.type !== 'noted') return event.type === 'wiped' ? 'all' : null
    const { note } = event
    if (note.type === 'recovered') return 'all'
    return note.type === 'leads' || note.type === 'cut' || (note.type === 'marked' && note.marker === 'abort')
      ? [note.partition]
      : null
  },
  inspect(now) {
    const { event, world } = now
    const places = new Map<Log<LogRecord>, Map<string, Offset>>()
    /** A retry may have put it at another offset too, and with acks=0 nobody knows the offset. */
    const placeIn = (log: Log<LogRecord> | undefined, record: Acknowledged): Offset | undefined => {
      if (log === undefined) return undefined
      if (record.offset !== null && isSameSend(log.at(record.offset), record)) return record.offset
      if (!places.has(log)) places.set(log, new Map(log.slice().map((one, offset) => [nameOf(one), offset])))
      return places.get(log)?.get(nameOf(record))
    }
    const isElection = event.type === 'noted' && event.note.type === 'leads'
    return ({ data: record }) => {
      // With acks=0, it may be on its way.
      if (record.offset === null && !isElection) return 'unchanged'
      const log = leaderLog(world, record.partition)
      if (log === undefined) {
        const isOn = (id: ProcessId) => {
          const replica = replicaOf(world, id, record.partition)
          const isCacheGone = world.status(id) === 'down' && world.config.crash === 'power'
          return (placeIn(replica?.log, record) ?? Infinity) < (isCacheGone ? (replica?.flushed ?? 0) : Infinity)
        }
        if (world.ids('server').some(isOn)) return 'unchanged'
        return isOnItsWay(record, world) ? 'unsure' : lossOf(record, 'no broker has a copy', false)
      }
      const place = placeIn(log, record)
      if (place !== undefined && markerAfter(log, place) !== 'abort') return 'held'
      const why = place === undefined ? 'the new leader has no copy' : 'its committed transaction is aborted'
      return lossOf(record, why, !shownBy(now, committedStays))
    }
  },
})

/** The poem's records are no requests, and a transaction confirms its records only when it commits. */
function confirms({ event, world }: Instant<Kafka>): Write<Acknowledged> | Write<Acknowledged>[] | null {
  if (event.type === 'delivered') {
    const { message, process } = event
    // A transaction's requests have negative numbers.
    if (message.type !== 'ProduceReply' || message.refusal !== null || message.request < 0) return null
    const lines = stateOfKind(world, process, 'producer')?.answered
    return lines?.map((line, i) => writeOf(line, process, (message.offset ?? 0) + i)) ?? null
  }
  if (event.type === 'completed' && event.outcome.type === 'ok' && event.outcome.offset === null) {
    const self = world.state(event.process)
    const sent = self?.kind === 'producer' ? self.finished.find(({ line }) => line.operation === event.operation) : null
    return sent ? writeOf(sent.line, event.process, null) : null
  }
  if (event.type !== 'noted' || event.note.type !== 'ended' || event.note.marker !== 'commit') return null
  const self = world.state(event.process)
  const { id = '', ended = [] } = (self !== null && 'transactor' in self && self.transactor) || {}
  // The records of a transaction carry its transactional id in place of the producer's name.
  return ended.at(-1)?.writes.map((write) => writeOf({ ...write, acks: 'all' }, id, write.offset)) ?? null
}

function writeOf(sent: Omit<Queued, 'since'>, producer: ProcessId, offset: Offset | null): Write<Acknowledged> {
  const { operation, line, value, acks, partition } = sent
  const data = { operation, producer, line, value, acks, partition, offset }
  return { key: partition, value, name: operation === null ? `“${value}”` : undefined, isAdded: true, operation, data }
}

/** Undefined until the broker that the controller has elected takes over. */
function leaderLog(world: World<Kafka>, id: PartitionId): Log<LogRecord> | undefined {
  const { leader, leaderEpoch } = partitionIn(metadataOf(world), id) ?? {}
  const replica = brokerState(world, leader ?? '')?.replicas.get(id)
  return replica?.role === 'leader' && replica.known?.leaderEpoch === leaderEpoch ? replica.log : undefined
}

const isOnItsWay = (record: Sent, world: World<Kafka>): boolean =>
  world.flights().some(({ message }) => 'records' in message && message.records.some((one) => isSameSend(one, record)))

/** @param isPromised Whether Kafka still guarantees that committed records stay. */
function lossOf({ value, acks }: Acknowledged, why: string, isPromised: boolean): Loss {
  const [title, told] = acks === '0' ? ['Sent', 'sent'] : ['Acknowledged', 'acknowledged']
  return {
    ...(acks === '0' && { code: UNACKNOWLEDGED }),
    promised: isPromised && acks === 'all',
    title: `${title}, then lost`,
    note: `“${value}”, with acks=${acks}`,
    text: `“${value}” was ${told} with acks=${acks}, but is lost: ${why}.`,
  }
}
