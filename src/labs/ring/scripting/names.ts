import type { Requests } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'

type Message = Ring['message']

const MESSAGES: Record<Message['type'], true> = {
  Get: true,
  Put: true,
  GetReply: true,
  PutReply: true,
  PutAccepted: true,
  Refusal: true,
  ReadReplica: true,
  ReplicaValue: true,
  WriteReplica: true,
  ReplicaStored: true,
  HandOff: true,
  HandOffStored: true,
  Gossip: true,
  StreamRequest: true,
  CheckCopies: true,
  CopiesChecked: true,
  Tree: true,
  Exchange: true,
  Find: true,
  Found: true,
  FindSuccessor: true,
  FoundSuccessor: true,
  GetPredecessor: true,
  Predecessor: true,
  Notify: true,
  Ping: true,
  Ack: true,
}

/** The message and timer names that scenarios can use. */
export const messageTypes = Object.keys(MESSAGES) as Message['type'][]
export const timerNames = {
  server: [
    'gossip',
    'gossipAnswer',
    'handoff',
    'antiEntropy',
    'repair',
    'settle',
    'startup',
    'replica REQUEST',
    'request REQUEST',
    'forward REQUEST',
    'stabilize',
    'join',
    'call NUMBER',
  ],
  client: ['patience OPERATION'],
}

export const requests: Requests<Ring['action']['type'], Ring['operation']['type']> = {
  actions: {
    leave: [],
    remove: ['server'],
    moveToken: ['token', 'to'],
    compareWith: ['server'],
    repair: [],
    lookup: ['id'],
    stabilize: [],
    fixFingers: [],
  },
  operations: { get: ['key'], put: ['key', 'value'], delete: ['key'], find: ['value'] },
  fields: { server: 'text', token: 'number', to: 'number', id: 'number' },
}
