import { seconds } from '../../../kit/index.ts'
import { ask, type Driven, type ReadBack, toldByHistory } from '../../../kit/testing/read-back.ts'
import type { Generals } from '../types.ts'
import { history } from './history-model.ts'

export const readBack: ReadBack<Generals> = {
  write(run, random, value) {
    const operation = { type: 'write', key: random.pick(['x', 'y', 'z']), value } as const
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
  },
  mayStaySplit: true,
  told: (run) => toldByHistory(history, run),
  // Replicas find out that they are behind, or that the primary is gone, only from a request.
  settle(run) {
    for (const process of run.world.ids('server'))
      run.apply({ type: 'act', process, action: { type: 'traitor', plan: 'honest' } })
    run.apply({ type: 'configure', config: { readOnly: false } })
    run.wait(seconds(2))
    readOnce(run, 'unused')
    run.wait(seconds(1))
  },
  read(run, key) {
    const result = readOnce(run, key)
    return result === null ? null : result === 'nothing' ? [] : [result]
  },
}

function readOnce(run: Driven<Generals>, key: string): string | null {
  const outcome = ask(run, 'c1', { type: 'read', key }, seconds(10))
  return outcome?.type === 'ok' ? outcome.result : null
}
