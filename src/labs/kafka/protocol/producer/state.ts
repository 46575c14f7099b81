import type { Micros, OperationId, ProcessId } from '../../../../kit/index.ts'
import type { Acks } from '../config.ts'
import type { ProducerRecord, Marker, Offset, PartitionId } from '../record.ts'
import type { Client } from '../transactions/state.ts'

/** Arrays and objects in it are replaced, never changed. */
export interface ProducerState extends Client {
  kind: 'producer'
  /** Rises with each restart, and after an out-of-order sequence. */
  epoch: number
  /** Records that wait for a batch, the oldest first. */
  queue: readonly Queued[]
  /** Unfinished batches. Those of one partition are in the order of their sequences. */
  batches: readonly Batch[]
  /** The number of the last request. */
  requests: number
  /** The producer epoch and the next sequence of each partition. */
  next: Map<PartitionId, { readonly epoch: number; readonly sequence: number }>
  /** The partition for records without a key, and the bytes sent to it. */
  sticky: { readonly partition: PartitionId; readonly bytes: number } | null
  /** Counts its records. */
  lines: number
  /** How many lines of the poem it has written. */
  poem: number
  /** The latest finished records, the newest last, for the view. */
  finished: readonly Finished[]
  /** The last acknowledged records of each partition and leader epoch, for the view. */
  receipts: readonly Receipt[]
  /** The records that the latest reply was about. Only the ledger reads them. */
  answered?: readonly Queued[] | undefined
}

export interface Receipt {
  readonly line: Queued
  readonly offset: Offset
  readonly leaderEpoch: number
}

export interface Queued {
  readonly operation: OperationId | null
  /** Counts the producer's records, from 1. */
  readonly line: number
  readonly key: string | null
  readonly value: string
  readonly partition: PartitionId
  readonly acks: Acks
  readonly since: Micros
}

export interface Batch {
  readonly partition: PartitionId
  readonly acks: Acks
  readonly records: readonly ProducerRecord[]
  /** Empty once the delivery timeout has ended. */
  readonly lines: readonly Queued[]
  readonly since: Micros
  readonly attempts: number
  /** The attempt that is under way; null while it waits for another one. */
  readonly request: number | null
  /** The broker that got the last attempt. */
  readonly to: ProcessId | null
  /** When the attempt times out, or when the next one may begin. */
  readonly due: Micros
  /** An unacknowledged attempt may have been appended. */
  readonly inDoubt: boolean
  /** How many later batches of its partition have been acknowledged. */
  readonly overtaken: number
  /** Why the last attempt failed. */
  readonly why?: string
}

/** A record with its outcome. */
export interface Finished {
  readonly line: Queued
  readonly outcome: Outcome
  readonly attempts: number
}

export interface StableProducer {
  readonly kind: 'producer'
  readonly epoch: number
}

/** A user's request to a producer. */
export type Operation = Send | { readonly type: 'begin' | Marker }

export interface Send {
  readonly type: 'send'
  readonly key: string | null
  readonly value: string
  /** By default the partitioner decides. */
  readonly partition?: PartitionId
  /** By default the setting decides. */
  readonly acks?: Acks
}

export type Outcome =
  /** It is in the log of a leader; with `acks=all`, in that of every later leader, too. The offset is null with `acks=0`. */
  | { readonly type: 'ok'; readonly partition: PartitionId; readonly offset: Offset | null }
  /** A transaction has begun, or has ended as asked. */
  | { readonly type: 'done'; readonly state: 'begun' | 'committed' | 'aborted' }
  /** Every attempt was refused, and nothing was appended. */
  | { readonly type: 'failed'; readonly why: string }
  | { readonly type: 'unknown'; readonly why: string }
