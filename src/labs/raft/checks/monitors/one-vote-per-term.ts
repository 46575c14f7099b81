import { HANDLED, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor, startsAfresh } from './memory.ts'

/** The candidate chosen by each `voter term`, and the number of votes checked per candidate. Survives crashes. */
interface Memory {
  votes: Map<string, ProcessId>
  seen: Map<ProcessId, { readonly term: number; readonly votes: number }>
}

export const oneVotePerTerm = monitor<Raft, Memory>({
  name: 'One Vote per Term',
  says: 'In a term no two candidates ever hold the vote of one server, be there a crash in between.',
  source: 'Raft paper §5.2; Figure 2, votedFor on stable storage',
  on: HANDLED,
  gate: changes,
  begin: () => ({ votes: new Map(), seen: new Map() }),
  copy: ({ votes, seen }) => ({ votes: new Map(votes), seen: new Map(seen) }),
  watch(memory, event, world) {
    const at = actor(event, world)
    if (at !== null && startsAfresh(event, at) && at.state.currentTerm === 0) forget(memory, at.id)
    if (at === null || (at.state.role !== 'candidate' && at.state.role !== 'leader')) return null
    const { currentTerm: term, votesGranted } = at.state
    const seen = memory.seen.get(at.id)
    const before = seen !== undefined && seen.term === term ? seen.votes : 0
    if (before === votesGranted.length) return null
    memory.seen.set(at.id, { term, votes: votesGranted.length })
    for (const voter of votesGranted.slice(before)) {
      const other = memory.votes.get(`${voter} ${term}`)
      if (other === undefined) memory.votes.set(`${voter} ${term}`, at.id)
      else if (other !== at.id) {
        return {
          text: `${who(voter)} gave its vote in term ${term} to ${who(other)} and to ${who(at.id)}`,
          nodes: [voter, other, at.id],
        }
      }
    }
    return null
  },
})

/** A new member has not voted yet, whatever its name. */
function forget({ votes, seen }: Memory, id: ProcessId): void {
  seen.delete(id)
  for (const key of votes.keys()) if (key.startsWith(`${id} `)) votes.delete(key)
}
