import { seconds, type WhatIfModel } from '../../../kit/index.ts'
import type { Flow } from '../types.ts'

export const whatIf: WhatIfModel<Flow> = {
  fault(action, process) {
    if (action.type === 'killWorker') return `the crash of the worker process on ${process}`
    if (action.type === 'failTuple') return `the failed tuple on ${process}`
    return action.type === 'throttle' && action.factor > 1 ? `slowing ${process} down` : null
  },
  isRepair: (action) => action.type === 'throttle' && action.factor <= 1,
  // The master gives a worker up, and then a whole job or a replay has to run.
  settlesIn: ({ lostAfter, tupleTimeout }) => lostAfter + Math.max(seconds(15), 2 * tupleTimeout),
  slowSettings: 'all',
}
