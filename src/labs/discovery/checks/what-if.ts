import { type WhatIfModel, who } from '../../../kit/index.ts'
import type { Discovery } from '../types.ts'

export const whatIf: WhatIfModel<Discovery> = {
  decision({ type }, process) {
    if (type === 'replace') return `replacing ${who(process)}`
    return type === 'drain' ? `deregistering ${who(process)}` : null
  },
  fault(action, process) {
    if (action.type === 'stop') return `the crash of ${who(process)}’s process`
    if (action.type === 'reuse') return `the reuse of ${who(process)}’s address`
    return action.type === 'behave' && action.as !== 'passing' ? `making ${who(process)} ${action.as}` : null
  },
  isRepair: (action) => action.type === 'behave' && action.as === 'passing',
  slowSettings: 'all',
}
