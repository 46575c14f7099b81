import type { Requests } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import type { Clocks } from '../types.ts'

/** The names that scenarios may use for messages and timers. */
export const messageTypes: Message['type'][] = ['Note', 'Heard', 'Refused', 'Ask', 'Answer', 'TimeRequest', 'TimeReply']
export const timerNames = {
  server: ['poll', 'replies', 'commit NUMBER', 'errand NUMBER', 'event'],
  time: ['reply NUMBER', 'poll', 'replies'],
  client: ['patience NUMBER'],
}

export const requests: Requests<Clocks['action']['type'], Clocks['operation']['type']> = {
  actions: { askTime: [] },
  operations: { decide: ['key', 'value'], tell: ['key'], ask: ['key'] },
  fields: { to: 'process' },
}
