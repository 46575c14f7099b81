import type { Position } from '../groups/messages.ts'
import type { Marker, PartitionId } from '../record.ts'

export type TransactionRefusal =
  'NOT_COORDINATOR' | 'COORDINATOR_NOT_AVAILABLE' | 'CONCURRENT_TRANSACTIONS' | 'PRODUCER_FENCED' | 'ILLEGAL_GENERATION'

/** `id` is the `transactional.id`. A retry has the same `n`. */
interface Request {
  readonly n: number
  readonly id: string
}

export type CoordinatorRequest =
  /** `isBump`: this instance had an epoch before, and must not take the id back from a successor (KIP-360). */
  | (Request & { readonly type: 'InitProducerId'; readonly instance?: string; readonly isBump?: boolean })
  | (Request & {
      readonly type: 'AddPartitionsToTxn'
      readonly epoch: number
      readonly partitions: readonly PartitionId[]
    })
  | (Request & { readonly type: 'EndTxn'; readonly epoch: number; readonly marker: Marker })

export interface TxnReply {
  readonly type: 'TxnReply'
  readonly n: number
  readonly refusal: TransactionRefusal | null
  /** The producer epoch to use from here on; null if it stays. */
  readonly epoch: number | null
  /** How the client's transaction ended, if the coordinator knows. */
  readonly decided: Marker | null
}

export type TransactionMessage =
  | CoordinatorRequest
  /** To the group coordinator. */
  | (Request & {
      readonly type: 'TxnOffsetCommit'
      readonly epoch: number
      readonly transaction: string
      readonly generation: number
      readonly positions: readonly Position[]
    })
  | TxnReply
  /** From the coordinator to the leader of a partition. */
  | {
      readonly type: 'WriteTxnMarker'
      readonly partition: PartitionId
      readonly id: string
      readonly epoch: number
      readonly marker: Marker
    }
  | {
      readonly type: 'WriteTxnMarkerReply'
      readonly partition: PartitionId
      readonly id: string
      readonly epoch: number
    }

export const txnReply = (
  n: number,
  refusal: TransactionRefusal | null,
  epoch: number | null = null,
  decided: Marker | null = null,
): TxnReply => ({ type: 'TxnReply', n, refusal, epoch, decided })
