import { seconds, type WhatIfModel, who } from '../../../kit/index.ts'
import { SETTINGS } from '../scripting/settings.ts'
import type { Crdt } from '../types.ts'

export const whatIf: WhatIfModel<Crdt> = {
  variations: () => [],
  fault: ({ type }, process) => (type === 'offline' ? `taking ${who(process)} offline` : null),
  isRepair: ({ type }) => type === 'online',
  settlesIn: () => seconds(5),
  slowSettings: SETTINGS.map(({ key }) => key),
}
