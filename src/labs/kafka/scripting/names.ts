import type { Requests } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import type { Action, Kafka } from '../types.ts'
import { ACKS } from '../protocol/config.ts'

const MESSAGES: Record<Message['type'], true> = {
  Produce: true,
  ProduceReply: true,
  Fetch: true,
  FetchReply: true,
  AlterPartition: true,
  AlterPartitionReply: true,
  Metadata: true,
  Heartbeat: true,
  HeartbeatReply: true,
  Register: true,
  Registered: true,
  EpochEndRequest: true,
  EpochEnd: true,
  JoinGroup: true,
  JoinGroupReply: true,
  SyncGroup: true,
  SyncGroupReply: true,
  GroupHeartbeat: true,
  GroupHeartbeatReply: true,
  LeaveGroup: true,
  OffsetCommit: true,
  OffsetCommitReply: true,
  OffsetFetch: true,
  OffsetFetchReply: true,
  InitProducerId: true,
  AddPartitionsToTxn: true,
  TxnOffsetCommit: true,
  EndTxn: true,
  TxnReply: true,
  WriteTxnMarker: true,
  WriteTxnMarkerReply: true,
  Disconnect: true,
  WhoLeads: true,
  Leaders: true,
}

/** The message types and timers that scenarios may name. */
export const messageTypes = Object.keys(MESSAGES) as Message['type'][]
export const timerNames = {
  server: [
    'heartbeat',
    'register',
    'checkpoint',
    'flush',
    // Looks for followers that lag.
    'shrink',
    'group',
    'transaction',
    // A follower's fetch has no reply.
    'ask PARTITION',
    // A leader has held a fetch for long enough.
    'waits PARTITION',
    // A proposed ISR has no reply.
    'alter PARTITION',
  ],
  controller: ['sessions', 'preferred', 'unclean'],
  client: ['linger', 'answers', 'poem', 'refresh', 'transaction'],
  consumer: ['work', 'poll', 'refresh', 'group', 'transaction', 'ask PARTITION'],
}

export const requests: Requests<Action['type'], Kafka['operation']['type']> = {
  actions: {
    hand: ['partition', 'to'],
    elect: ['election', 'partition'],
    addPartition: [],
    stop: [],
    subscribe: [],
    unsubscribe: [],
    poll: [],
    save: [],
  },
  creating: ['addPartition'],
  operations: { send: ['key', 'value'], begin: [], commit: [], abort: [] },
  fields: {
    key: { orNull: 'text' },
    partition: 'text',
    to: 'text',
    acks: { among: ACKS },
    election: { among: ['preferred', 'unclean'] },
  },
}
