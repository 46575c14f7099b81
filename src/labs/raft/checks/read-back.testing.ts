import { seconds } from '../../../kit/index.ts'
import { ask, type ReadBack, toldByHistory } from '../../../kit/testing/read-back.ts'
import type { Command } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { history } from './history-model.ts'

export const readBack: ReadBack<Raft> = {
  write(run, random, value) {
    const key = random.pick(['x', 'y', 'z'])
    const type = random.pick(['put', 'put', 'put', 'put', 'delete', 'append'] as const)
    const command: Command = type === 'delete' ? { type, key } : { type, key, value }
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation: { command } })
  },
  told: (run) => toldByHistory(history, run),
  settle: (run) => run.wait(seconds(run.world.sites ? 20 : 6)),
  read(run, key) {
    for (const via of run.world.ids('server').filter((id) => run.world.status(id) === 'up')) {
      const outcome = ask(run, 'c1', { command: { type: 'get', key }, read: 'log', via }, seconds(10))
      if (outcome?.type === 'ok' && outcome.result.type === 'value')
        return outcome.result.value === null ? [] : [outcome.result.value]
    }
    return null
  },
  // A forced cluster does not replace what the old one has confirmed beside it.
  replaces(later, earlier, usual, { operations }) {
    const [a, b] = [later, earlier].map(({ operation }) => {
      const outcome = operations.find(({ id }) => id === operation)?.outcome as Raft['outcome'] | null
      return outcome && history.cluster?.(outcome)
    })
    return usual === 'yes' && a !== b ? 'maybe' : usual
  },
}
