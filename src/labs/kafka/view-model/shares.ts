import type { ProcessId } from '../../../kit/index.ts'
import type { Offset } from '../protocol/record.ts'
import type { ConsumerView, GroupView, KafkaView, PartitionView } from './view-types.ts'
import { processOf } from '../narration/member-name.ts'
import { topicOf } from './chosen.ts'

/** A partition's readers: none during a hand-over, two only with a mistake. */
export const readersOf = ({ consumers }: KafkaView, { id }: PartitionView): readonly ConsumerView[] =>
  consumers.filter(
    ({ status, state, readings }) =>
      status === 'up' && (state === 'reading' || state === 'revoking') && readings.some((one) => one.partition === id),
  )

/** With the protocol `consumer`, a member joins by a heartbeat with the epoch 0. */
export const isJoining = ({ state, generation }: ConsumerView): boolean =>
  state === 'joining' || (state === 'reading' && generation === 0)

export interface Share {
  partition: PartitionView
  readers: readonly ProcessId[]
  /** The member that is to get it, while nobody reads it. */
  next: ProcessId | null
  /** The first offset that is not processed, and the committed offset. */
  read: Offset
  saved: Offset
  /** The member that holds it, even if that has crashed. */
  owner: ProcessId | null
  /** How far its reader has got, or else its last reader, if that is beyond the committed offset. */
  reached: Offset
  reachedBy: ProcessId | null
}

/** The partitions of the topic, each with who reads it. */
export function sharesOf(view: KafkaView, group: GroupView): readonly Share[] {
  const { members, state, saved: positions, processed } = group
  return topicOf(view).map((partition) => {
    const holder = members.find(({ owns }) => owns.includes(partition.id))?.id
    // An expelled consumer may still read.
    const reading = readersOf(view, partition).toSorted((a, b) => Number(b.id === holder) - Number(a.id === holder))
    const readers = reading.map(({ id }) => id)
    const saved = positions.find((one) => one.partition === partition.id)?.offset ?? 0
    const read = reading[0]?.readings.find((one) => one.partition === partition.id)?.done ?? saved
    const isAssigned = readers.length === 0 && state !== 'joining' && state !== 'syncing'
    const next = isAssigned ? members.find(({ target }) => target.includes(partition.id))?.id : undefined
    const owner = holder === undefined ? (readers[0] ?? null) : processOf(holder)
    const left =
      readers.length === 0 ? processed.records[partition.id]?.findLast(({ offset }) => offset >= saved) : undefined
    const reached = left ? left.offset + 1 : read
    const reachedBy = left?.by.at(-1) ?? readers[0] ?? null
    return { partition, readers, next: next ?? null, read, saved, owner, reached, reachedBy }
  })
}

/** Counts the records that a consumer's crash would repeat or skip. */
export function afterCrash({ readings }: ConsumerView): { twice: number; never: number } {
  let twice = 0
  let never = 0
  for (const { done, saved } of readings) {
    twice += Math.max(0, done - (saved ?? 0))
    never += Math.max(0, (saved ?? 0) - done)
  }
  return { twice, never }
}
