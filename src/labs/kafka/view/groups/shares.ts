import type { ProcessId } from '../../../../kit/index.ts'
import { textWidth } from '../../../../ui/index.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import type { Share } from '../../view-model/shares.ts'
import type { Offset, PartitionId } from '../../protocol/record.ts'
import type {
  CellView,
  ConsumerView,
  GroupView,
  KafkaView,
  ReadView,
  TransactionView,
} from '../../view-model/view-types.ts'

/** The newest record with the group's offset for a partition. It counts only if its transaction commits. */
export function offsetRecordOf({ partitions, groups }: KafkaView, id: PartitionId): CellView | undefined {
  const log = partitions.find((one) => one.id === 'offsets')
  return log && shownCopy(log)?.cells.findLast(({ key }) => key === `${groups[0]?.id} ${id}`)
}

/** A client's latest transaction, if it was fenced. */
export function fencedOf({ transactions }: KafkaView, id: ProcessId): TransactionView | undefined {
  const latest = transactions?.latest.findLast(({ client }) => client === id)
  return latest?.error === 'PRODUCER_FENCED' ? latest : undefined
}

/** An “undo” that the consumer has processed before any other record with its key. */
export const earlyUndoOf = ({ recent }: Pick<ConsumerView, 'recent'>): ReadView | undefined =>
  recent.find((one) => one.value === 'undo' && one === recent.find(({ key }) => key === one.key))

/** The member that reads a partition or is to get it. */
export const holderOf = ({ readers, next }: Share): ProcessId | null => readers[0] ?? next

/** The consumers on the stage: members, those that are joining, and crashed ones, which can be restarted. */
export const seated = ({ consumers }: KafkaView): readonly ConsumerView[] =>
  consumers.filter(({ state, status }) => state !== 'outside' || status === 'down')

/** With this many records waiting for it, a consumer is behind. */
export const BEHIND = 7

/** The values of several producers arrive in no order, so they are not shown. */
export const showsValues = ({ producers }: KafkaView): boolean => producers.length <= 2

/** A parcel shows its value if that fits, or else its offset. */
export const wordOn = (view: KafkaView, offset: Offset, value: string, width: number): string =>
  showsValues(view) && value !== '' && textWidth(value, 14) < width ? value : String(offset)

export const isRebalancing = ({ state }: GroupView, shares: readonly Share[]): boolean =>
  state !== 'empty' && (state !== 'stable' || shares.some(({ readers }) => readers.length === 0))
