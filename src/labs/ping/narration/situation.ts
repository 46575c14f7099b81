import { crashOf, cutOff, obstacle, repairs, type Situate } from '../../../kit/index.ts'
import type { PingView } from '../view-model/view-types.ts'

export const situate: Situate<PingView> = ({ servers }, { world }) => {
  const running = servers.filter(({ status }) => status === 'up')
  const asker = running.find(({ id, neighbour }) => obstacle(world, id, neighbour) !== null)
  const [first] = running
  if (first === undefined)
    return {
      state: 'stuck',
      text: 'No server is running.',
      why: 'Nobody is left to ping.',
      suggestions: repairs(world),
    }
  if (asker === undefined)
    return {
      state: 'calm',
      text: 'Each server pings the next one and counts the answers.',
      suggestions: [crashOf(first.neighbour), cutOff([first.neighbour], world), { control: 'ask' }],
    }
  const { id, neighbour } = asker
  return {
    state: 'stuck',
    text: `${id} gets no answer from ${neighbour}. It cannot tell a crash from a cut link.`,
    about: [id, neighbour],
    why: `${id} waits for a pong, but ${obstacle(world, id, neighbour)}.`,
    suggestions: repairs(world, [neighbour]),
  }
}
