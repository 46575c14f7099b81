import { HANDLED, Log, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'

/** By index: the first store hash observed there and its server; empty if none was observed. */
interface Memory {
  digests: Log<number>
  by: Log<ProcessId>
  upTo: Map<ProcessId, number>
}

export const equalStores = monitor<Raft, Memory>({
  name: 'Equal Stores',
  says: 'Two servers that have applied equally much hold the same keys and values.',
  source: 'Raft paper §2 (state machines are deterministic), §5.4.3',
  on: HANDLED,
  gate: changes,
  begin: () => ({ digests: new Log(), by: new Log(), upTo: new Map() }),
  copy: ({ digests, by, upTo }) => ({ digests: digests.copy(), by: by.copy(), upTo: new Map(upTo) }),
  watch(memory, event, world) {
    const at = actor(event, world)
    if (at === null) return null
    const { lastApplied, store } = at.state
    if (lastApplied === 0 || (memory.upTo.get(at.id) === lastApplied && event.type !== 'started')) return null
    memory.upTo.set(at.id, lastApplied)
    const { digests, by } = memory
    while (by.length < lastApplied) {
      const stopsHere = by.length === lastApplied - 1
      digests.append(stopsHere ? store.digest : 0)
      by.append(stopsHere ? at.id : '')
    }
    const first = by.at(lastApplied - 1) ?? ''
    if (first === '' || digests.at(lastApplied - 1) === store.digest) return null
    return {
      text:
        first === at.id
          ? `${who(first)} has applied entry ${lastApplied} again, and its store differs from the first time`
          : `${who(at.id)} and ${who(first)} have both applied entry ${lastApplied}, and their stores differ`,
      nodes: [at.id, first],
    }
  },
})
