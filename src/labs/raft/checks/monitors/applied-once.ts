import { HANDLED, Log, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import { type Entry, entryAt } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'

/** By index: the expected number of executed requests after deduplication, and the latest duplicate. */
interface Memory {
  executed: Log<number>
  repeated: Log<Entry | null>
  serials: Map<ProcessId, number>
  upTo: Map<ProcessId, number>
}

export const appliedOnce = monitor<Raft, Memory>({
  name: 'Applied Once',
  says: 'A request that is in the log twice is carried out once.',
  source: 'Raft paper §8; thesis §6.3',
  on: HANDLED,
  gate: changes,
  begin: () => ({ executed: new Log(), repeated: new Log(), serials: new Map(), upTo: new Map() }),
  copy: ({ executed, repeated, serials, upTo }) => ({
    executed: executed.copy(),
    repeated: repeated.copy(),
    serials: new Map(serials),
    upTo: new Map(upTo),
  }),
  watch(memory, event, world) {
    const at = actor(event, world)
    if (at === null) return null
    const { lastApplied, store, log } = at.state
    if (lastApplied === 0 || (memory.upTo.get(at.id) === lastApplied && event.type !== 'started')) return null
    memory.upTo.set(at.id, lastApplied)
    if (memory.executed.length === 0 && at.state.cluster !== null) inherit(memory, at.state)
    while (memory.executed.length < lastApplied) {
      const entry = entryAt(log, memory.executed.length + 1)
      if (entry === undefined) return null
      count(memory, entry)
    }
    const repeated = memory.repeated.at(lastApplied - 1) ?? null
    if (repeated === null || store.executed <= (memory.executed.at(lastApplied - 1) as number)) return null
    const { client, serial, index } = repeated
    return {
      text: `${who(at.id)} carried out request ${serial} of ${who(client)} again, at entry ${index}`,
      nodes: [at.id, client],
    }
  },
})

/** A forced cluster starts from its founder's store, whose entries may be compacted. */
function inherit(memory: Memory, { store, lastApplied }: ServerState): void {
  for (const [client, { serial }] of store.sessions) memory.serials.set(client, serial)
  while (memory.executed.length < lastApplied) {
    memory.executed.append(store.executed)
    memory.repeated.append(null)
  }
}

function count(memory: Memory, entry: Entry): void {
  const { client, serial } = entry
  const isFirst = client !== '' && serial > (memory.serials.get(client) ?? 0)
  if (isFirst) memory.serials.set(client, serial)
  memory.executed.append((memory.executed.last() ?? 0) + (isFirst ? 1 : 0))
  memory.repeated.append(client === '' || isFirst ? (memory.repeated.last() ?? null) : entry)
}
