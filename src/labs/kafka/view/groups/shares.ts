import type { ProcessId } from '../../../../kernel/types.ts'
import type { ConsumerView, GroupView, KafkaView, PartitionView } from '../../view-model/view-types.ts'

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
}

/** The partitions of the topic, each with who reads it. */
export const sharesOf = (view: KafkaView, { members, state }: GroupView): readonly Share[] =>
  view.partitions
    .filter(({ isInternal }) => !isInternal)
    .map((partition) => {
      const readers = readersOf(view, partition).map(({ id }) => id)
      const isAssigned = readers.length === 0 && state !== 'joining' && state !== 'syncing'
      const next = isAssigned ? members.find(({ target }) => target.includes(partition.id))?.id : undefined
      return { partition, readers, next: next ?? null }
    })

/** The consumers in the group's box: members, those that are joining, and crashed ones, which can be restarted. */
export const seated = ({ consumers }: KafkaView): readonly ConsumerView[] =>
  consumers.filter(({ state, status }) => state !== 'outside' || status === 'down')

/** The values of several producers arrive in no order, so their records show offsets instead. */
export const showsOffsets = ({ producers }: KafkaView): boolean => producers.length > 2

export const isRebalancing = ({ state }: GroupView, shares: readonly Share[]): boolean =>
  state !== 'empty' && (state !== 'stable' || shares.some(({ readers }) => readers.length === 0))
