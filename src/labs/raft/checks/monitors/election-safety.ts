import { HANDLED, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'

/** The leaders of each term so far. */
type Leaders = Map<number, readonly ProcessId[]>

export const electionSafety = monitor<Raft, Leaders, [term: number, leaders: readonly ProcessId[]][]>({
  name: 'Election Safety',
  says: 'In each cluster, at most one leader is elected in a term.',
  source: 'Raft thesis, Figure 3.2; paper §5.2',
  on: HANDLED,
  gate: changes,
  begin: () => new Map(),
  copy: (leaders) => new Map(leaders),
  shows: (leaders) => [...leaders].slice(-4),
  watch(leaders, event, world) {
    const at = actor(event, world)
    if (at === null || at.state.role !== 'leader') return null
    const { currentTerm: term } = at.state
    const known = leaders.get(term) ?? []
    if (known.includes(at.id)) return null
    leaders.set(term, [...known, at.id])
    const [first] = known
    if (first === undefined) return null
    return { text: `${who(first)} and ${who(at.id)} both became leader of term ${term}`, nodes: [first, at.id] }
  },
})
