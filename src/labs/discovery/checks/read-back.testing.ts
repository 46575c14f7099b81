import { seconds } from '../../../kit/index.ts'
import { ask, type ReadBack } from '../../../kit/testing/read-back.ts'
import type { ServerState } from '../protocol/registry/server-state.ts'
import type { Operation, Outcome } from '../protocol/state.ts'
import type { Discovery } from '../types.ts'

export const readBack: ReadBack<Discovery> = {
  write(run, random, value) {
    const put = { type: 'put', key: random.pick(['foo/a', 'foo/b']), value } as const
    const change = random.pick([put, put, put, put, put, { type: 'save' }, { type: 'restore' }] as const)
    const operation = { type: 'write', changes: [change] } as const
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
  },
  told: ({ operations }) =>
    operations.flatMap(({ id: operation, client, callSeq: begun, returnSeq, outcome, ...record }) => {
      const what = record.what as Operation
      const confirmed = (outcome as Outcome | undefined)?.verdict === 'ok' ? (returnSeq ?? Infinity) : Infinity
      const puts = what.type === 'write' ? what.changes.filter((change) => change.type === 'put') : []
      return puts.map(({ key, value }) => ({ operation, client, key, value, begun, confirmed }))
    }),
  /** Split votes can delay an election. */
  settle(run) {
    const isLed = () => run.world.ids('server').some((id) => (run.world.state(id) as ServerState | null)?.ready)
    for (let round = 0; round < 10 && (round === 0 || !isLed()); round++) run.wait(seconds(6))
  },
  /** No request reads a key. So an empty write shows that a leader serves, and then its keys are read off the stage. */
  read(run, key) {
    const servers = run.world.ids('server')
    if (!servers.some((via) => ask(run, 'c1', { type: 'write', changes: [], via }, seconds(3))?.verdict === 'ok'))
      return null
    const leaders = servers.flatMap((id) => {
      const state = run.world.state(id)
      return state?.kind === 'server' && state.ready ? [state.catalog.keys[key]?.value] : []
    })
    return leaders.filter((value) => value !== undefined)
  },
}
