import { ms, seconds } from '../../../kit/index.ts'
import { ask, type Driven, type ReadBack, toldByHistory, type ToldWrite } from '../../../kit/testing/read-back.ts'
import { isLastWrite } from '../protocol/config.ts'
import type { Operation } from '../protocol/operations.ts'
import type { Ring } from '../types.ts'
import { commonView } from '../view-model/cluster.ts'
import { history } from './history-model.ts'

export const readBack: ReadBack<Ring> = {
  write(run, random, value) {
    const key = random.pick(['mango', 'x', 'y'])
    const operation: Operation = random.int(6) === 0 ? { type: 'delete', key } : { type: 'put', key, value }
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
  },
  told: (run) => toldByHistory(history, run),
  settle(run) {
    // Reads do not repair a read replica that has missed a write, so an operator has to.
    if (run.world.config.layout === 'replicas')
      run.apply({ type: 'configure', config: { antiEntropyInterval: ms(100) } })
    run.wait(seconds(run.world.sites ? 40 : 4))
  },
  read(run, key) {
    const { config } = run.world
    const view = commonView(run.world)
    const members = Object.values(view).filter(({ status }) => status === 'normal').length
    // After every disk was wiped at once, all servers wait to join a ring that has no member and no data.
    if (config.layout === 'ring' && Object.values(view).every(({ status }) => status === 'joining')) return []
    const all = config.readLevel ? { readLevel: 'ALL' as const } : { r: Math.max(1, Math.min(config.n, members)) }
    run.apply({ type: 'configure', config: { ...all, sloppyQuorum: false } })
    const running = run.world.ids('server').filter((id) => run.world.status(id) === 'up')
    // Each read replica answers by itself, and a value that any of them returns can be read.
    const answers = running.flatMap((via) => {
      const outcome = ask(run, 'c1', { type: 'get', key, via }, seconds(run.world.sites ? 7 : 1))
      return outcome?.type === 'read' ? [outcome.values] : []
    })
    return config.layout === 'replicas' ? [...new Set(answers.flat())] : (answers[0] ?? null)
  },
  // A client that has not seen a write replaces it only by its timestamp, and not from the other side of a cut.
  replaces(later, earlier, usual, run) {
    const what = run.operations.find(({ id }) => id === later.operation)?.what as Operation | undefined
    const hasSeen = later.client === earlier.client && !(what !== undefined && 'blind' in what && what.blind)
    const hadSiblings = run.commands.some(({ command }) => command.type === 'configure' && 'versions' in command.config)
    const isOrdered = isLastWrite(run.world.config) && !hadSiblings && !wasCut(run, earlier)
    return usual === 'yes' && !hasSeen && !isOrdered ? 'maybe' : usual
  },
}

function wasCut({ operations, commands }: Driven<Ring>, { operation }: ToldWrite): boolean {
  const end = operations.find(({ id }) => id === operation)?.return ?? 0
  return commands.some(({ at, command }) => command.type === 'cut' && at <= end)
}
