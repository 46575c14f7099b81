import { Log, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'
import { beforeWipe, countWipe, HANDLED_OR_WIPED, type Witness, type Witnesses, witnessOf } from './witness.ts'

/** By index: the first store hash observed there and its server; null if none was observed. */
interface Memory {
  digests: Log<number>
  by: Log<Witness | null>
  witnesses: Witnesses
  upTo: Map<ProcessId, number>
}

export const equalStores = monitor<Raft, Memory>({
  name: 'Equal Stores',
  says: 'Two servers that have applied equally much hold the same keys and values.',
  source: 'Raft paper §2 (state machines are deterministic), §5.4.3',
  on: HANDLED_OR_WIPED,
  gate: changes,
  begin: () => ({ digests: new Log(), by: new Log(), witnesses: new Map(), upTo: new Map() }),
  copy: ({ digests, by, witnesses, upTo }) => ({
    digests: digests.copy(),
    by: by.copy(),
    witnesses: new Map(witnesses),
    upTo: new Map(upTo),
  }),
  watch(memory, event, world) {
    countWipe(memory.witnesses, event)
    const at = actor(event, world)
    if (at === null) return null
    const { lastApplied, store } = at.state
    if (lastApplied === 0 || (memory.upTo.get(at.id) === lastApplied && event.type !== 'started')) return null
    memory.upTo.set(at.id, lastApplied)
    const { digests, by, witnesses } = memory
    while (by.length < lastApplied) {
      const stopsHere = by.length === lastApplied - 1
      digests.append(stopsHere ? store.digest : 0)
      by.append(stopsHere ? witnessOf(witnesses, at.id) : null)
    }
    const first = by.at(lastApplied - 1)
    if (!first || digests.at(lastApplied - 1) === store.digest) return null
    const when = beforeWipe(witnesses, first, at.id) || ' at that entry'
    return {
      text: `${who(at.id)}’s store at entry ${lastApplied} differs from what ${first.id === at.id ? 'it' : who(first.id)} had${when}`,
      nodes: [at.id, first.id],
    }
  },
})
