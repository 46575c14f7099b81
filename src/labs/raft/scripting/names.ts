import type { Requests } from '../../../kit/index.ts'
import { type Message, READ_MODES } from '../protocol/messages.ts'
import type { Command } from '../protocol/store.ts'
import type { Action, Timer } from '../types.ts'

const MESSAGES: Record<Message['type'], true> = {
  RequestVote: true,
  RequestVoteReply: true,
  AppendEntries: true,
  AppendEntriesReply: true,
  PreVote: true,
  PreVoteReply: true,
  TimeoutNow: true,
  ReadIndex: true,
  ReadIndexReply: true,
  ClientRequest: true,
  ClientReply: true,
  NotLeader: true,
  InstallSnapshot: true,
  InstallSnapshotReply: true,
  JoinRequest: true,
  JoinReply: true,
  Removed: true,
  MemberQuery: true,
  MemberReply: true,
}

/** The message and timer names that scenarios can use. */
export const messageTypes = Object.keys(MESSAGES) as Message['type'][]
export const timerNames = {
  server: ['election', 'heartbeat', 'quorum', 'transfer', 'join', 'stop', 'bootstrap'],
  client: ['timeout', 'retry'],
} satisfies Record<string, readonly Timer[]>

const COMMANDS = {
  put: ['key', 'value'],
  get: ['key'],
  delete: ['key'],
  cas: ['key', 'expected', 'value'],
  append: ['key', 'value'],
  noop: [],
  config: ['op', 'changes', 'config'],
}

const IDS = { listOf: 'text' } as const

export const requests: Requests<Action['type'], Command['type']> = {
  actions: {
    propose: ['command', 'client', 'serial'],
    setElectionTimer: ['after'],
    damageDisk: ['keeps'],
    campaign: [],
    transfer: ['to'],
    changeConfig: [],
    askToJoin: ['as'],
    forceNewCluster: [],
    stop: [],
  },
  operations: COMMANDS,
  nestedIn: 'command',
  fields: {
    command: { types: COMMANDS },
    expected: { orNull: 'scalar' },
    read: { among: READ_MODES },
    after: 'number',
    keeps: { orNull: 'number' },
    as: { among: ['voter', 'learner'] },
    changes: { listOf: { types: { addVoter: ['id'], addLearner: ['id'], remove: ['id'] } } },
    config: { has: ['voters', 'outgoing', 'learners', 'learnersNext'] },
    voters: IDS,
    outgoing: IDS,
    learners: IDS,
    learnersNext: IDS,
  },
}
