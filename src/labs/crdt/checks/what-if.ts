import { seconds, type WhatIfModel, who } from '../../../kit/index.ts'
import { SETTINGS } from '../scripting/settings.ts'
import type { Crdt } from '../types.ts'

export const whatIf: WhatIfModel<Crdt> = {
  variations: () => [],
  decision: ({ type }, process) => (type === 'offline' ? `taking ${who(process)} offline` : null),
  settlesIn: () => seconds(5),
  slowSettings: SETTINGS.map(({ key }) => key),
}
