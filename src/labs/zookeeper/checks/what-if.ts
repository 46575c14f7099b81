import type { WhatIfModel } from '../../../kit/index.ts'
import { lane } from '../narration/words.ts'
import type { Zoo } from '../types.ts'

export const whatIf: WhatIfModel<Zoo> = {
  // A silent leader is noticed first, and then the sessions of its clients may expire.
  settlesIn: ({ tickTime, syncLimit, sessionTimeout }) => tickTime * (syncLimit + 2) + sessionTimeout,
  roleOf: (world, id) => (lane(world, id).weight === 'bold' ? 'the leader' : 'a follower'),
  slowSettings: 'all',
}
