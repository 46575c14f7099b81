import type { Requests } from '../../../kit/index.ts'
import type { Generals } from '../types.ts'
import { PLANS } from '../protocol/state.ts'

// The names that scenarios may use for messages and timers.

const client = ['retry', 'giveUp']

export const armyNames = {
  messageTypes: ['Word', 'Ask', 'Deed', 'Done', 'Answer'],
  timerNames: { server: ['start', 'dawn', 'repeat WORD'], client },
} as const
export const monitoringNames = {
  messageTypes: ['Report', 'Heard'],
  timerNames: { server: ['report', 'fresh PROCESS'] },
} as const
export const generalNames = {
  messageTypes: ['Say', 'Signed'],
  timerNames: { server: ['start', 'round NUMBER'] },
} as const
export const replicaNames = {
  messageTypes: [
    'Request',
    'Read',
    'PrePrepare',
    'Prepare',
    'Commit',
    'Reply',
    'Checkpoint',
    'ViewChange',
    'NewView',
    'Fetch',
    'CatchUp',
  ],
  timerNames: { server: ['patience', 'newView', 'resend', 'fetch'], client },
} as const

export const requests: Requests<Generals['action']['type'], Generals['operation']['type']> = {
  actions: { traitor: ['plan'], tell: ['to', 'value'] },
  operations: { write: ['key', 'value'], read: ['key'], deed: [] },
  fields: { plan: { among: [...PLANS, 'honest'] } },
}
