import type { ProcessId } from '../../../kit/index.ts'
import type { Offset } from '../protocol/record.ts'
import type { ConsumerView, GroupView, KafkaView, PartitionView } from './view-types.ts'

/** A partition's readers: none during a hand-over, two only with a mistake. */
export const readersOf = ({ consumers }: KafkaView, { id }: PartitionView): readonly ConsumerView[] =>
  consumers.filter(
    ({ status, state, readings }) =>
      status === 'up' && (state === 'reading' || state === 'revoking') && readings.some((one) => one.partition === id),
  )

export interface Share {
  partition: PartitionView
  readers: readonly ProcessId[]
  /** The member that is to get it, while nobody reads it. */
  next: ProcessId | null
  /** The first offset that is not processed, and the committed offset. */
  read: Offset
  saved: Offset
}

/** The partitions of the topic, each with who reads it. */
export const sharesOf = (view: KafkaView, { members, state, saved: positions }: GroupView): readonly Share[] =>
  view.partitions
    .filter(({ isInternal }) => !isInternal)
    .map((partition) => {
      const reading = readersOf(view, partition)
      const readers = reading.map(({ id }) => id)
      const saved = positions.find((one) => one.partition === partition.id)?.offset ?? 0
      const read = reading[0]?.readings.find((one) => one.partition === partition.id)?.done ?? saved
      const isAssigned = readers.length === 0 && state !== 'joining' && state !== 'syncing'
      const next = isAssigned ? members.find(({ target }) => target.includes(partition.id))?.id : undefined
      return { partition, readers, next: next ?? null, read, saved }
    })

/** Counts the records that a consumer's crash would repeat or skip. */
export function afterCrash({ readings }: ConsumerView): { twice: number; never: number } {
  let [twice, never] = [0, 0]
  for (const { done, saved } of readings) {
    twice += Math.max(0, done - (saved ?? 0))
    never += Math.max(0, (saved ?? 0) - done)
  }
  return { twice, never }
}
