import type { Requests } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import type { Crdt } from '../types.ts'

/** The names that scenarios may use for messages and timers. */
export const messageTypes: Message['type'][] = ['State', 'Operations', 'Sync', 'Request', 'Reply']
export const timerNames = { server: ['sync'], client: ['patience NUMBER'] }

const UPDATES = { count: ['by'], add: ['item'], remove: ['item'], edit: ['at', 'remove', 'insert'] }

export const requests: Requests<Crdt['action']['type'], Crdt['operation']['type']> = {
  actions: { ...UPDATES, offline: [], online: [], synchronise: ['peer'] },
  operations: { ...UPDATES, write: ['key', 'value'], delete: ['key'], read: ['key'], keystroke: ['percent', 'insert'] },
  fields: {
    by: 'number',
    at: 'number',
    remove: 'number',
    percent: 'number',
    insert: 'text',
    peer: 'text',
    shown: { has: [] },
  },
}
