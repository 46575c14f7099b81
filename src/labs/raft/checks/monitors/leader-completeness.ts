import { HANDLED, Log, monitor, type ProcessId, type World, who } from '../../../../kit/index.ts'
import { type Entry, entryAt, type EntryLog, termAt } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'

/** All committed entries with the term of their commit, and the leaders checked so far. */
interface Memory {
  committed: Log<Entry | null>
  inTerms: Log<number>
  leaders: Map<ProcessId, number>
}

export const leaderCompleteness = monitor<Raft, Memory>({
  name: 'Leader Completeness',
  says: 'An entry committed in a term is in the log of every leader of a later term.',
  source: 'Raft thesis, Figure 3.2; paper §5.4',
  on: HANDLED,
  gate: changes,
  begin: () => ({ committed: new Log(), inTerms: new Log(), leaders: new Map() }),
  copy: ({ committed, inTerms, leaders }) => ({
    committed: committed.copy(),
    inTerms: inTerms.copy(),
    leaders: new Map(leaders),
  }),
  watch(memory, event, world) {
    const at = actor(event, world)
    if (at === null || at.state.role !== 'leader') return null
    const { currentTerm: term } = at.state
    if (memory.leaders.get(at.id) !== term) {
      memory.leaders.set(at.id, term)
      const missing = firstMissing(memory, at.state)
      if (missing !== null) return { text: missingText(at.id, term, ...missing), nodes: [at.id] }
    }
    return collect(memory, at.id, at.state, world)
  },
})

/** Records this leader's committed entries. Any existing leader of a later term must have them too. */
function collect(memory: Memory, id: ProcessId, state: ServerState, world: World<Raft>) {
  const { committed, inTerms } = memory
  while (committed.length < state.commitIndex) {
    const entry = entryAt(state.log, committed.length + 1)
    if (entry === undefined) {
      // Compacted in the very step in which it was committed.
      if (committed.length >= state.log.first) return null
      committed.append(null)
      inTerms.append(0)
      continue
    }
    committed.append(entry)
    inTerms.append(state.currentTerm)
    for (const [other, term] of memory.leaders) {
      if (other === id || term <= state.currentTerm) continue
      const later = world.state(other)
      if (later === null || later.kind !== 'server' || later.currentTerm !== term) continue
      if (holds(later.log, entry)) continue
      return { text: missingText(other, term, entry, state.currentTerm), nodes: [other, id] }
    }
  }
  return null
}

/** The first entry that this leader lacks, and the term in which it was committed. */
function firstMissing(memory: Memory, state: ServerState): [Entry, number] | null {
  for (let index = Math.max(1, state.log.first); index <= memory.committed.length; index++) {
    const entry = memory.committed.at(index - 1)
    const inTerm = memory.inTerms.at(index - 1) as number
    if (!entry || inTerm >= state.currentTerm) continue
    if (!holds(state.log, entry)) return [entry, inTerm]
  }
  return null
}

/** Compacted entries count as present. By Log Matching, checking the snapshot's last term is enough. */
const holds = (log: EntryLog, { index, term }: Entry): boolean => index < log.first || termAt(log, index) === term

const missingText = (leader: ProcessId, term: number, entry: Entry, inTerm: number): string =>
  `${who(leader)} leads term ${term} without entry ${entry.index} of term ${entry.term}, which was committed in term ${inTerm}`
