import { seconds } from '../../../kit/index.ts'
import { ask, awaitFlights, type Driven, type ReadBack } from '../../../kit/testing/read-back.ts'
import type { Gossip } from '../types.ts'
import { lastRead } from '../view-model/read.ts'

const NEWS = 'news'

const members = ({ world }: Driven<Gossip>) =>
  world.ids('server').filter((id) => world.status(id) === 'up' && world.state(id)?.phase !== 'left')

export const readBack: ReadBack<Gossip> = {
  write(run, random, value) {
    const process = random.pick(run.world.ids('server'))
    const action =
      random.int(4) === 0 ? ({ type: 'tell', rumour: value } as const) : ({ type: 'write', value } as const)
    run.apply({ type: 'act', process, action })
  },
  told: ({ actions = [] }) =>
    actions.flatMap(({ process: client, action, seq }) => {
      const common = { operation: null, client, begun: seq, confirmed: seq + 1 }
      if (action.type === 'tell') return { ...common, key: action.rumour, value: action.rumour }
      return action.type === 'write' ? { ...common, key: NEWS, value: action.value } : []
    }),
  settle(run) {
    awaitFlights(run)
    run.wait(seconds(2))
  },
  read(run, key) {
    const ids = members(run)
    // A server that is told a rumour says whether it knew it.
    if (key !== NEWS)
      return ids.some((id) => ask(run, id, { type: 'tell', rumour: key }, 0)?.type === 'known') ? [key] : []
    return ids.flatMap((process) => {
      run.apply({ type: 'act', process, action: { type: 'read' } })
      const answer = lastRead(run.world, [process])?.answer
      // A later bare rumour hides the writes from a read, but the server's panel lists them.
      const write = answer?.includes('@') ? answer : run.world.state(process)?.newestWrite
      return write ? write.slice(0, write.lastIndexOf('@')) : []
    })
  },
}
