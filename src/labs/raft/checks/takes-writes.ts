import type { ProcessId, World } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { isQuorum } from './monitors/memory.ts'

/** Whether a running leader is in touch with a majority that has not moved on to a later term. */
export function takesWrites(world: World<Raft>): boolean {
  const running = (id: ProcessId) => (world.has(id) && world.status(id) === 'up' ? serverState(world, id) : null)
  const reaches = (from: ProcessId, to: ProcessId) =>
    from === to || (!world.isCut(from, to) && world.lossOf(from, to) < 1)
  return world.ids('server').some((id) => {
    const leader = running(id)
    if (leader?.role !== 'leader') return false
    return isQuorum(
      leader,
      (voter) =>
        (running(voter)?.currentTerm ?? Infinity) <= leader.currentTerm && reaches(id, voter) && reaches(voter, id),
    )
  })
}
