import { seconds } from '../../../kit/index.ts'
import { ask, type ReadBack, toldByHistory } from '../../../kit/testing/read-back.ts'
import type { Election } from '../types.ts'
import { history } from './writes.ts'

export const readBack: ReadBack<Election> = {
  write(run, random, value) {
    const operation = { type: 'write', key: random.pick(['x', 'y', 'z']), value } as const
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
  },
  told: (run) => toldByHistory(history, run),
  // Without heartbeats, two leaders stay until somebody calls an election.
  settle(run) {
    run.wait(seconds(2))
    run.apply({ type: 'act', process: 'n1', action: { type: 'elect' } })
    run.wait(seconds(2))
  },
  read(run, key) {
    for (const via of run.world.ids('server').toReversed()) {
      const outcome = ask(run, 'c1', { type: 'read', key, via }, seconds(1))
      if (outcome?.type === 'value') return outcome.value === null ? [] : [outcome.value]
    }
    return null
  },
}
