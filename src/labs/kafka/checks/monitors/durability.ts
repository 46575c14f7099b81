import { type Event, getOrInsert, Log, type ProcessId, type World } from '../../../../kit/index.ts'
import { partitionIn } from '../../protocol/cluster.ts'
import { metadataOf, replicaOf } from '../../view-model/world.ts'
import { isSame, type LogRecord, type Offset, type PartitionId } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'

/** A record that a crash took from a broker. */
interface Loss {
  readonly offset: Offset
  readonly record: LogRecord
}

/** The committed records, and the disks that have lost some of them. */
export interface Durability {
  /** By partition. */
  committed: Map<PartitionId, Log<LogRecord>>
  /** Each copy as it was last written: by partition and broker. These logs never change. */
  logs: Map<string, Log<LogRecord>>
  /**
   * The records that a broker has lost and not fetched again, by partition and broker. Uncommitted records are included, because a leader
   * may still commit them on a fetch from before the crash.
   */
  lost: Map<string, readonly Loss[]>
  /** Why the guarantee no longer applies. */
  waived: string | null
}

export const newDurability = (): Durability => ({
  committed: new Map(),
  logs: new Map(),
  lost: new Map(),
  waived: null,
})

export const copyDurability = ({ committed, logs, lost, waived }: Durability): Durability => ({
  committed: new Map([...committed].map(([id, log]) => [id, log.copy()])),
  logs: new Map(logs),
  lost: new Map(lost),
  waived,
})

export const committedOf = ({ committed }: Durability, id: PartitionId): Log<LogRecord> => {
  return getOrInsert(committed, id, () => new Log<LogRecord>())
}

/** Updates the memory with an event. */
export function remember(memory: Durability, event: Event<Kafka>, world: World<Kafka>): void {
  if (event.type === 'wiped') return findLosses(memory, event.process, world)
  if (event.type !== 'noted') return
  const { note, process } = event
  if (note.type === 'appended' || note.type === 'cut') {
    const place = `${note.partition} ${process}`
    const log = copyOf(world, process, note.partition)
    const lost = memory.lost.get(place)?.filter((loss) => !holds(log, loss))
    memory.logs.set(place, log)
    if (lost !== undefined) memory.lost.set(place, lost)
  } else if (note.type === 'recovered') findLosses(memory, process, world)
  else if (note.type === 'elected' && note.how === 'unclean') memory.waived = 'an unclean election has taken place'
  else if (note.type === 'elected' && note.how === 'last' && hasLostPromised(memory, note, world))
    memory.waived =
      'every broker with a complete copy has crashed, and the controller cannot know which one lost nothing'
}

/** Finds the records that a broker lost in a crash. */
function findLosses(memory: Durability, broker: ProcessId, world: World<Kafka>): void {
  for (const [place, before] of memory.logs) {
    const [partition = '', holder] = place.split(' ')
    if (holder !== broker) continue
    const left = copyOf(world, broker, partition)
    const gone = before.slice(left.length).map((record, i) => ({ offset: left.length + i, record }))
    memory.logs.set(place, left)
    memory.lost.set(place, [...(memory.lost.get(place) ?? []), ...gone])
  }
}

const copyOf = (world: World<Kafka>, broker: ProcessId, partition: PartitionId): Log<LogRecord> =>
  replicaOf(world, broker, partition)?.log.copy() ?? new Log()

function holds(log: Pick<Log<LogRecord>, 'at'> | undefined, { offset, record }: Loss): boolean {
  const found = log?.at(offset)
  return found !== undefined && isSame(found, record)
}

/** Whether a new leader has lost a record that is committed, or that a leader unaware of its replacement may still commit. */
function hasLostPromised(
  memory: Durability,
  { partition, leader }: { readonly partition: PartitionId; readonly leader: ProcessId | null },
  world: World<Kafka>,
): boolean {
  const logs = world.ids('server').flatMap((id) => {
    const replica = replicaOf(world, id, partition)
    return replica !== null && 'role' in replica && replica.role === 'leader' ? [replica.log] : []
  })
  const lost = memory.lost.get(`${partition} ${leader}`) ?? []
  return [committedOf(memory, partition), ...logs].some((log) => lost.some((loss) => holds(log, loss)))
}

/**
 * Whether Kafka may lose this committed record: `min.insync.replicas` disks have lost it, and no replica in sync has it.
 * If so, the guarantee is waived.
 */
export function isExcused(memory: Durability, partition: PartitionId, offset: Offset, world: World<Kafka>): boolean {
  const { config } = world
  const record = committedOf(memory, partition).at(offset)
  if (record === undefined) return false
  const isr = partitionIn(metadataOf(world), partition)?.isr ?? []
  if (isr.some((id) => holds(replicaOf(world, id, partition)?.log, { offset, record }))) return false
  const copies = [...memory.lost].filter(
    ([place, lost]) =>
      place.startsWith(`${partition} `) && lost.some((loss) => loss.offset === offset && isSame(loss.record, record)),
  ).length
  if (copies < Math.min(config.minInsync, config.replicas)) return false
  memory.waived = `committed records were lost from ${copies === 1 ? '1 disk' : `${copies} disks`}`
  return true
}

/** The first committed record that a new leader does not have. */
export function missingIn(
  memory: Durability,
  leader: ProcessId,
  { partition, epoch }: { readonly partition: PartitionId; readonly epoch: number },
  world: World<Kafka>,
): { offset: Offset; record: LogRecord } | null {
  // Ignore a leader that was replaced before it learned of its election.
  if (partitionIn(metadataOf(world), partition)?.leaderEpoch !== epoch) return null
  const log = replicaOf(world, leader, partition)?.log
  let offset = 0
  for (const record of committedOf(memory, partition)) {
    if (!holds(log, { offset, record })) return { offset, record }
    offset++
  }
  return null
}
