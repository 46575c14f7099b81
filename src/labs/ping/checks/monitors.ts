import { HANDLED, monitor } from '../../../kit/index.ts'
import { serverState } from '../view-model/observe.ts'
import type { Ping } from '../types.ts'

/** The state after each handler shows everything, so this monitor needs no memory. */
const noAnswerWithoutAPing = monitor<Ping>({
  name: 'No answer without a ping',
  says: 'Each ping ends at most once: what a server counts as answered or missed is never more than it asked.',
  source: 'this lab',
  on: HANDLED,
  watch(_memory, event, world) {
    const id = 'process' in event ? event.process : null
    const self = id === null ? null : serverState(world, id)
    if (id === null || self === null || self.answered + self.missed <= self.asked) return null
    const { asked, answered, missed } = self
    return { text: `${id} counts ${answered} answered and ${missed} missed of ${asked} pings`, nodes: [id] }
  },
})

export const monitors = [noAnswerWithoutAPing]
