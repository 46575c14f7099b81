import type { Requests } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import type { Action, Gossip } from '../types.ts'

const MESSAGES: Record<Message['type'], true> = {
  Ping: true,
  Ack: true,
  IndirectPing: true,
  Nack: true,
  StreamPing: true,
  StreamAck: true,
  Gossip: true,
  PushPull: true,
  Rumours: true,
  Feedback: true,
  Heartbeat: true,
  Counters: true,
}

/** The message and timer names that scenarios can use. */
export const messageTypes = Object.keys(MESSAGES) as Message['type'][]
export const timerNames = {
  server: [
    'probe',
    'gossip',
    'pushPull',
    'join',
    'leave',
    'reconnect',
    'rumour',
    'pull',
    'heartbeat',
    'silence SERVER',
    'row SERVER',
    'suspect SERVER',
    'relay NUMBER',
  ],
}

export const requests: Requests<Action['type'], Gossip['operation']['type']> = {
  actions: { tell: ['rumour'], write: ['value'], read: [], leave: [], join: [], probeNow: [], sendTable: ['to'] },
  operations: { tell: ['rumour'] },
  fields: { to: 'text', client: 'text' },
}
