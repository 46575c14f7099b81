import { type WhatIfModel, who } from '../../../kit/index.ts'
import type { Crdt } from '../types.ts'

export const whatIf: WhatIfModel<Crdt> = {
  fault: ({ type }, process) => (type === 'offline' ? `taking ${who(process)} offline` : null),
  isRepair: ({ type }) => type === 'online',
  slowSettings: 'all',
}
