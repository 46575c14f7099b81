import type { ProcessId } from '../../../../kit/index.ts'
import type { LeaderEpoch, Offset, PartitionId } from '../record.ts'

/** A saved position: the next record to read. */
export interface Position {
  readonly partition: PartitionId
  readonly offset: Offset
  /** The leader epoch of the record before it, so that the next reader can detect a truncation (KIP-320). */
  readonly epoch?: LeaderEpoch
}

/** Each member's partitions. Never changed. */
export type Assignment = readonly { readonly member: ProcessId; readonly partitions: readonly PartitionId[] }[]

/** Why a coordinator refuses a member, by Kafka's names. */
export type GroupRefusal =
  'NOT_COORDINATOR' | 'COORDINATOR_NOT_AVAILABLE' | 'UNKNOWN_MEMBER' | 'ILLEGAL_GENERATION' | 'REBALANCE_IN_PROGRESS'

/** Between members and the broker that leads the partition `offsets`. Each answer has the number of its request. */
export type GroupMessage =
  /** Classic: a member has released its partitions. `startedAt` is sent until it is first admitted, like an empty member id. */
  | { readonly type: 'JoinGroup'; readonly n: number; readonly startedAt?: number }
  /** All members have joined. The first one assigns the partitions. */
  | {
      readonly type: 'JoinGroupReply'
      readonly n: number
      readonly generation: number
      readonly members: readonly ProcessId[]
    }
  | {
      readonly type: 'SyncGroup'
      readonly n: number
      readonly generation: number
      readonly assignment: Assignment | null
    }
  | {
      readonly type: 'SyncGroupReply'
      readonly n: number
      readonly generation: number
      readonly partitions: readonly PartitionId[]
    }
  /** With the protocol `consumer`, `owns` lists the member's partitions, and `startedAt` is as in JoinGroup. */
  | {
      readonly type: 'GroupHeartbeat'
      readonly n: number
      readonly generation: number
      readonly owns: readonly PartitionId[] | null
      readonly startedAt?: number
    }
  /** With the protocol `consumer`, `partitions` is the member's assignment. */
  | {
      readonly type: 'GroupHeartbeatReply'
      readonly n: number
      readonly refusal: GroupRefusal | null
      readonly generation: number
      readonly partitions: readonly PartitionId[] | null
    }
  /** `after` is the number of the member's last request. A leave that a later join has overtaken is ignored. */
  | { readonly type: 'LeaveGroup'; readonly after?: number }
  | {
      readonly type: 'OffsetCommit'
      readonly n: number
      readonly generation: number
      readonly positions: readonly Position[]
    }
  | { readonly type: 'OffsetCommitReply'; readonly n: number; readonly refusal: GroupRefusal | null }
  | { readonly type: 'OffsetFetch'; readonly n: number; readonly partitions: readonly PartitionId[] }
  | { readonly type: 'OffsetFetchReply'; readonly n: number; readonly positions: readonly Position[] }

const REQUESTS = new Set(['JoinGroup', 'SyncGroup', 'GroupHeartbeat', 'LeaveGroup', 'OffsetCommit', 'OffsetFetch'])

export const isGroupRequest = (message: { readonly type: string }): message is GroupMessage =>
  REQUESTS.has(message.type)
