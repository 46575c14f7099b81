import { seconds, type WhatIfModel } from '../../../kit/index.ts'
import type { Chain } from '../types.ts'

export const whatIf: WhatIfModel<Chain> = {
  fault(action, process) {
    if (action.type === 'forge') return `${process}’s invalid block`
    if (action.type === 'edit') return `changing block ${action.height}`
    return action.type === 'strategy' && action.strategy !== 'honest' ? `${process}’s attack` : null
  },
  isRepair: (action) => action.type === 'strategy' && action.strategy === 'honest',
  // A node announces its tip every 30 s, and a payment then needs a few blocks.
  settlesIn: () => seconds(90),
  slowSettings: 'all',
}
