import { type Command, ms, type ProcessId, type World } from '../../../kit/index.ts'
import type { FaultRun } from '../../../kit/testing/fault-runs.ts'
import { lastIndex } from '../protocol/log/entry.ts'
import { membersOf } from '../protocol/membership/config-entry.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'

type Work = 'join' | 'removal' | 'transfer' | 'snapshot' | 'repair'

/** Waits less than the shortest gap between faults, and may then strike either end of something that is under way. */
export function strikeMidway({ simulation, random, count }: FaultRun<Raft>): void {
  simulation.advanceTo(simulation.now + random.int(ms(50)))
  const leader = currentLeader(simulation)
  const all = leader === null ? [] : workOf(leader, simulation)
  if (leader === null || all.length === 0) return
  const [work, other] = random.pick(all)
  if (!random.chance(work === 'removal' || work === 'transfer' ? 0.7 : 0.3)) return
  const [from, to] = random.chance(0.5) ? [leader, other] : [other, leader]
  count(`struck ${work}`)
  simulation.apply(
    random.pick<Command<Raft>>([
      { type: 'crash', process: from },
      { type: 'pause', process: from },
      { type: 'cut', links: [{ from, to }] },
    ]),
  )
}

/** What the leader is doing, and with which running server. */
function workOf(leader: ProcessId, world: World<Raft>): [Work, ProcessId][] {
  const state = serverState(world, leader)
  if (state === null) return []
  const { configs, commitIndex, promoting, transfer, progress, log } = state
  const [before, last] = configs.slice(-2)
  const isOpen = before !== undefined && last !== undefined && last.index > commitIndex
  const [old, next] = isOpen ? [membersOf(before.config), membersOf(last.config)] : [[], []]
  return world.ids('server').flatMap((id): [Work, ProcessId][] => {
    if (old.includes(id) && !next.includes(id)) return [['removal', id]]
    if (world.status(id) !== 'up' || world.isCut(leader, id) || world.isCut(id, leader)) return []
    if (transfer === id) return [['transfer', id]]
    if (promoting.includes(id) || (next.includes(id) && !old.includes(id))) return [['join', id]]
    const { mode, next: nextIndex = 0 } = progress.get(id) ?? {}
    if (mode === 'snapshot') return [['snapshot', id]]
    return mode === 'probe' && nextIndex < lastIndex(log) ? [['repair', id]] : []
  })
}
