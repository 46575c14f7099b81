import { seconds, type WhatIfModel } from '../../../kit/index.ts'
import { SETTINGS } from '../scripting/settings.ts'
import type { Flow } from '../types.ts'

export const whatIf: WhatIfModel<Flow> = {
  variations: () => [],
  // The master gives a worker up, and then a whole job or a replay has to run.
  settlesIn: ({ lostAfter, tupleTimeout }) => lostAfter + Math.max(seconds(15), 2 * tupleTimeout),
  slowSettings: SETTINGS.map(({ key }) => key),
}
