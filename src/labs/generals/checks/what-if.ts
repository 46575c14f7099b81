import { type WhatIfModel, who } from '../../../kit/index.ts'
import type { Generals } from '../types.ts'

export const whatIf: WhatIfModel<Generals> = {
  variations({ config: { problem, liars } }) {
    const all = problem === 'oral' || problem === 'signed' ? liars.split(',').filter((one) => one.trim() !== '') : []
    return all.map((liar) => ({
      label: `the lies of ${who(liar.trim().split(' ')[0] ?? '')}`,
      isRemoved: true,
      config: {
        liars: all
          .filter((one) => one !== liar)
          .join()
          .trim(),
      },
    }))
  },
  fault(action, process) {
    if (action.type === 'tell') return `${who(process)} saying ${action.value} to ${who(action.to)}`
    return action.plan === 'honest' ? null : `the lies of ${who(process)}`
  },
  isRepair: (action) => action.type === 'traitor' && action.plan === 'honest',
  slowSettings: 'all',
}
