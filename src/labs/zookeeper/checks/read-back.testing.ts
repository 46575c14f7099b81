import { seconds } from '../../../kit/index.ts'
import { ask, type Driven, type ReadBack, toldByHistory, type ToldWrite } from '../../../kit/testing/read-back.ts'
import type { Operation } from '../protocol/client/state.ts'
import { requestOf } from '../protocol/console/commands.ts'
import type { Zoo } from '../types.ts'
import { clientState, leaderOf } from '../view-model/states.ts'
import { history } from './history.ts'

const PATIENCE = seconds(5)

export const readBack: ReadBack<Zoo> = {
  write(run, random, data) {
    const path = random.pick(['/x', '/y', '/z'])
    const write = { type: 'write', path, data } as const
    const operation = random.pick<Operation>([
      write,
      write,
      write,
      { type: 'create', path, data },
      { type: 'create', path: `/${data}`, data, mode: 'ephemeral' },
      { type: 'console', line: `set ${path} ${data}` },
      { type: 'delete', path },
    ])
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
  },
  told: (run) => toldByHistory(history, run).flatMap((write) => toldOf(run, write)),
  // A server refuses a client that has seen more than it has, so the reader starts afresh.
  settle(run) {
    run.apply({ type: 'crash', process: 'c1' })
    run.apply({ type: 'restart', process: 'c1' })
    run.wait(seconds(8))
    // A failed election is given up only after `initLimit`.
    for (let i = 0; i < 12 && leaderOf(run.world) === null; i++) run.wait(seconds(5))
  },
  read(run, path) {
    for (let attempt = 0; attempt < 3; attempt++) {
      // After a wipe, zxids are used again, and a follower can keep another tree for good. The leader's is the one that counts.
      const server = leaderOf(run.world)
      if (server !== null && clientState(run.world, 'c1')?.server !== server)
        run.apply({ type: 'act', process: 'c1', action: { type: 'moveTo', server } })
      const outcome = ask(run, 'c1', { type: 'getData', path, syncFirst: true }, PATIENCE)
      if (clientState(run.world, 'c1')?.server !== server) continue
      if (outcome?.type === 'ok') return [outcome.data ?? '']
      if (outcome?.type === 'failed' && outcome.error === 'NoNode') return []
    }
    return null
  },
}

/** The end of its session may delete an ephemeral znode at any time, like a delete whose outcome is unknown. */
function toldOf({ operations }: Driven<Zoo>, write: ToldWrite): ToldWrite[] {
  const request = requestOf(operations.find(({ id }) => id === write.operation)?.what as Operation)
  if (request?.type === 'delete') return [write]
  const isEphemeral = request?.type === 'create' && (request.mode ?? 'persistent') !== 'persistent'
  const end = { ...write, operation: null, value: null, confirmed: Infinity }
  // A znode without data exists all the same.
  return [{ ...write, value: write.value ?? '' }, ...(isEphemeral ? [end] : [])]
}
