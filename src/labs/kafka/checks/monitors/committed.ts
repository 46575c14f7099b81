import { type Event, type Finding, monitor, type ProcessId, who, type World } from '../../../../kit/index.ts'
import { replicaOf } from '../../view-model/world.ts'
import { isSame, type Offset, type PartitionId } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import {
  committedOf,
  copyDurability,
  isExcused,
  missingIn,
  newDurability,
  type Durability,
  remember,
} from './durability.ts'

export const committedStays = monitor<Kafka, Durability, string | null>({
  name: 'Committed Stays',
  says: 'A record that was below a high watermark is in the log of every later leader. Exceptions: min.insync.replicas brokers with a complete copy have crashed, or an election was unclean.',
  source: 'Kafka’s design documentation: a committed message is not lost as long as one in-sync replica is alive',
  on: ['noted', 'wiped'],
  begin: newDurability,
  copy: copyDurability,
  unpromised: ({ waived }) => waived,
  shows: ({ waived }) => waived,
  watch: findLoss,
})

function findLoss(promised: Durability, event: Event<Kafka>, world: World<Kafka>): Finding | null {
  if (event.type === 'wiped') remember(promised, event, world)
  if (event.type !== 'noted' || promised.waived !== null) return null
  const { note, process } = event
  if (note.type === 'leads') {
    const missing = missingIn(promised, process, note, world)
    if (missing === null || isExcused(promised, note.partition, missing.offset, world)) return null
    // Report each loss once.
    committedOf(promised, note.partition).truncate(missing.offset)
    return {
      text: `${who(process)} leads ${who(note.partition)} in epoch ${note.epoch} without ${missing.record.value}, which was committed at offset ${missing.offset}`,
      nodes: [process],
    }
  }
  if (note.type === 'committed') keepCommitted(promised, process, note.partition, note.to, world)
  else remember(promised, event, world)
  return null
}

function keepCommitted(
  promised: Durability,
  leader: ProcessId,
  id: PartitionId,
  to: Offset,
  world: World<Kafka>,
): void {
  const committed = committedOf(promised, id)
  for (const record of replicaOf(world, leader, id)?.log.slice(committed.length, to) ?? []) committed.append(record)
}

/** The records below the high watermark, and how far each broker’s copy has been compared, by partition and broker. */
interface Compared extends Durability {
  checked: Map<string, Offset>
}

export const equalBelowTheMark = monitor<Kafka, Compared>({
  name: 'Equal Below the Mark',
  says: 'Two replicas hold the same records below both of their high watermarks.',
  source: 'KIP-320; Kafka’s TLA+ specification: StrongIsr and LogTruncation',
  on: ['noted', 'wiped'],
  begin: () => ({ ...newDurability(), checked: new Map() }),
  copy: (compared) => ({ ...copyDurability(compared), checked: new Map(compared.checked) }),
  unpromised: ({ waived }) => waived,
  watch(compared, event, world) {
    if (event.type === 'wiped') remember(compared, event, world)
    if (event.type !== 'noted' || compared.waived !== null) return null
    const { note, process } = event
    remember(compared, event, world)
    if (note.type === 'leads') {
      const missing = missingIn(compared, process, note, world)
      if (missing !== null && isExcused(compared, note.partition, missing.offset, world)) return null
    }
    if (note.type === 'cut') {
      const place = `${note.partition} ${process}`
      compared.checked.set(place, Math.min(note.to, compared.checked.get(place) ?? 0))
    }
    if (note.type !== 'committed' && note.type !== 'knows') return null
    const { partition, to } = note
    const place = `${partition} ${process}`
    const from = compared.checked.get(place) ?? 0
    const known = committedOf(compared, partition)
    compared.checked.set(place, Math.max(from, to))
    for (const [i, record] of (replicaOf(world, process, partition)?.log.slice(from, to) ?? []).entries()) {
      const offset = from + i
      const other = known.at(offset)
      if (other === undefined) known.append(record)
      else if (!isSame(other, record) && !isExcused(compared, partition, offset, world)) {
        return {
          text: `${who(process)} has ${record.value} at offset ${offset} of ${who(partition)}, below its high watermark, where ${other.value} was committed`,
          nodes: [process],
        }
      }
    }
    return null
  },
})

/** Remembers the highest high watermark of each partition. */
export const committedReads = monitor<Kafka, Map<PartitionId, Offset>>({
  name: 'Committed Reads',
  says: 'A consumer gets no record at or above the high watermark.',
  source: 'Kafka’s design documentation: only committed messages are given out to the consumer',
  on: ['noted'],
  begin: () => new Map(),
  watch(marks, event) {
    if (event.type !== 'noted') return null
    const { note, process } = event
    if (note.type === 'committed') marks.set(note.partition, Math.max(note.to, marks.get(note.partition) ?? 0))
    if (note.type !== 'read' || note.offset < (marks.get(note.partition) ?? 0)) return null
    return {
      text: `${who(process)} has read ${note.record.value} at offset ${note.offset} of ${who(note.partition)}, which was not committed`,
      nodes: [process],
    }
  },
})
