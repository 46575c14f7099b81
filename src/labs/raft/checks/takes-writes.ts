import type { ProcessId, World } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { clusterAt, isQuorum } from './monitors/memory.ts'

/** Whether a running leader is in touch with a majority that has not moved on to a later term. */
export const takesWrites = (world: World<Raft>): boolean => writingLeaders(world).length > 0

export function writingLeaders(world: World<Raft>): ProcessId[] {
  const running = (id: ProcessId) => (world.has(id) && world.status(id) === 'up' ? serverState(world, id) : null)
  const reaches = (from: ProcessId, to: ProcessId) =>
    from === to ||
    (clusterAt(world, from) === clusterAt(world, to) && !world.isCut(from, to) && world.lossOf(from, to) < 1)
  return world.ids('server').filter((id) => {
    const leader = running(id)
    if (leader?.role !== 'leader') return false
    return isQuorum(
      leader,
      (voter) =>
        (running(voter)?.currentTerm ?? Infinity) <= leader.currentTerm && reaches(id, voter) && reaches(voter, id),
    )
  })
}
