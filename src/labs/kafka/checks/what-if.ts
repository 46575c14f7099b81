import { type WhatIfModel, who } from '../../../kit/index.ts'
import type { Kafka } from '../types.ts'

export const whatIf: WhatIfModel<Kafka> = {
  decision(action, process) {
    if (action.type === 'stop') return `shutting ${who(process)} down`
    if (action.type === 'hand') return `moving the leadership to ${who(action.to)}`
    return action.type === 'elect' ? `the ${action.election} election` : null
  },
  slowSettings: 'all',
}
