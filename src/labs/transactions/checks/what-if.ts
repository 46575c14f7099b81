import { castName, type WhatIfModel } from '../../../kit/index.ts'
import type { Transactions } from '../types.ts'

export const whatIf: WhatIfModel<Transactions> = {
  fault(action, process) {
    if (action.type === 'crashAfterVotes') return 'the crash of the desk after the votes'
    if (action.type === 'leave') return `${castName(process)} leaving`
    if (action.type === 'block') return `blocking ${castName(action.customer)}’s card`
    if (action.type !== 'frother' || action.works) return null
    return action.both ? 'breaking both machines' : `breaking machine ${process[1]}`
  },
  isRepair: (action) => action.type === 'frother' && action.works,
  slowSettings: 'all',
}
