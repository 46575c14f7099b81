import { monitor, type ProcessId, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'
import { beforeWipe, countWipe, HANDLED_OR_WIPED, type Witness, type Witnesses, witnessOf } from './witness.ts'

interface Elections {
  /** The leaders of each term so far, in the order of the elections. After wipes, a term can be won again. */
  leaders: Map<number, readonly Witness[]>
  /** The term that each server led when it last ran. */
  leading: Map<ProcessId, number>
  witnesses: Witnesses
}

export const electionSafety = monitor<Raft, Elections, [term: number, leaders: readonly ProcessId[]][]>({
  name: 'Election Safety',
  says: 'In each cluster, at most one leader is elected in a term.',
  source: 'Raft thesis, Figure 3.2; paper §5.2',
  on: HANDLED_OR_WIPED,
  gate: changes,
  begin: () => ({ leaders: new Map(), leading: new Map(), witnesses: new Map() }),
  copy: ({ leaders, leading, witnesses }) => ({
    leaders: new Map(leaders),
    leading: new Map(leading),
    witnesses: new Map(witnesses),
  }),
  shows: ({ leaders }) => [...leaders].slice(-4).map(([term, all]) => [term, all.map(({ id }) => id)]),
  watch({ leaders, leading, witnesses }, event, world) {
    countWipe(witnesses, event)
    const at = actor(event, world)
    if (at === null) return null
    const { role, currentTerm: term } = at.state
    if (role !== 'leader') leading.delete(at.id)
    if (role !== 'leader' || leading.get(at.id) === term) return null
    leading.set(at.id, term)
    const known = leaders.get(term) ?? []
    const isKnown = known.some(({ id }) => id === at.id)
    leaders.delete(term)
    leaders.set(term, isKnown ? known : [...known, witnessOf(witnesses, at.id)])
    const [first] = known
    if (first === undefined || isKnown) return null
    const wipe = beforeWipe(witnesses, first, at.id)
    const text = wipe
      ? `${who(at.id)} became leader of term ${term}, which ${who(first.id)} led${wipe}`
      : `${who(first.id)} and ${who(at.id)} both became leader of term ${term}`
    return { text, nodes: [first.id, at.id] }
  },
})
