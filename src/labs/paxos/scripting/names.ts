import type { Requests } from '../../../kit/index.ts'
import type { Paxos } from '../types.ts'

// The names that scenarios may use for messages and timers.

const SYNOD = ['Prepare', 'Promise', 'Accept', 'Accepted', 'Reject', 'Chosen'] as const

export const clientNames = {
  messageTypes: ['Request', 'Answer', 'NotLeader'],
  timerNames: { client: ['again', 'timeout'] },
} as const
export const valueNames = {
  messageTypes: [...SYNOD, 'Look', 'LastVote'],
  timerNames: { server: ['start', 'retry', 'look OPERATION'] },
} as const
export const logNames = {
  messageTypes: [...SYNOD, 'Heartbeat', 'Learn'],
  timerNames: { server: ['election', 'heartbeat'] },
} as const
export const keysNames = {
  messageTypes: [
    'KeyPrepare',
    'KeyPromise',
    'KeyRead',
    'KeyRow',
    'KeyPropose',
    'KeyAccepted',
    'KeyReject',
    'KeyCommit',
    'KeyCommitted',
  ],
  timerNames: { server: ['cas OPERATION', 'pause OPERATION'] },
} as const

export const requests: Requests<Paxos['action']['type'], Paxos['operation']['type']> = {
  actions: { begin: [] },
  operations: {
    propose: ['value'],
    look: [],
    write: ['key', 'value'],
    read: ['key'],
    cas: ['key', 'expected', 'value'],
    serialRead: ['key'],
  },
  fields: { expected: { orNull: 'scalar' } },
}
