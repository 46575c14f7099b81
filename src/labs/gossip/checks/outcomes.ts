import type { LabOutcomes } from '../../../kit/index.ts'
import { knows } from '../scripting/predicates.ts'
import type { Gossip } from '../types.ts'
import { isLive } from '../view-model/beliefs.ts'

export const outcomes: LabOutcomes<Gossip> = (world, { servers, values, word }) => [
  ...values.slice(-1).flatMap((news) => {
    const { length } = world.ids('server').filter((id) => isLive(world, id) && knows(world, id, news))
    const reached = (whom: string) => `rumour ${word(news)} has reached ${whom}`
    const everyone = reached('everyone')
    return [
      [everyone, ...(length > 0 ? [reached(`${length} servers`)] : [])],
      [everyone, `not ${reached(`${length + 1} servers`)}`],
    ]
  }),
  ['all live servers agree', 'not all live servers agree'],
  ...servers.map((id) => [
    ...['dead', 'left', 'alive'].map((standing) => `everyone believes ${id} is ${standing}`),
    ...['dead', 'suspect'].map((standing) => `somebody believes ${id} is ${standing}`),
  ]),
]
