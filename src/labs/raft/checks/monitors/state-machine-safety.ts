import { Log, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import { type Entry, entryAt } from '../../protocol/log/entry.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'
import { beforeWipe, countWipe, HANDLED_OR_WIPED, type Witness, type Witnesses, witnessOf } from './witness.ts'

/** The first entry applied at each index and its server, and each server's progress since its last start. */
interface Memory {
  applied: Log<Entry | null>
  /** Stored separately, because parallel lists take half the memory of a list of pairs. */
  by: Log<Witness | null>
  witnesses: Witnesses
  upTo: Map<ProcessId, number>
}

export const stateMachineSafety = monitor<Raft, Memory>({
  name: 'State Machine Safety',
  says: 'If a server has applied an entry at an index, no other server ever applies a different one there.',
  source: 'Raft thesis, Figure 3.2; paper §5.4.3',
  on: HANDLED_OR_WIPED,
  gate: changes,
  begin: () => ({ applied: new Log(), by: new Log(), witnesses: new Map(), upTo: new Map() }),
  copy: ({ applied, by, witnesses, upTo }) => ({
    applied: applied.copy(),
    by: by.copy(),
    witnesses: new Map(witnesses),
    upTo: new Map(upTo),
  }),
  watch(memory, event, world) {
    countWipe(memory.witnesses, event)
    const at = actor(event, world)
    if (at === null) return null
    const { lastApplied, log } = at.state
    if (event.type === 'started') memory.upTo.set(at.id, 0)
    let done = memory.upTo.get(at.id) ?? 0
    if (done === lastApplied) return null
    memory.upTo.set(at.id, lastApplied)
    // Skip entries covered by a snapshot. They are checked on the server that applied them.
    done = Math.max(done, log.first)
    while (memory.applied.length < done) append(memory, null, null)
    while (done < lastApplied) {
      done++
      const entry = entryAt(log, done)
      if (entry === undefined) return null
      const first = memory.applied.at(done - 1)
      if (first === null) continue
      if (first === undefined) append(memory, entry, witnessOf(memory.witnesses, at.id))
      else if (first.digest !== entry.digest) {
        const by = memory.by.at(done - 1) as Witness
        return {
          text: `${who(at.id)} applied entry ${done} of term ${entry.term}, where ${by.id === at.id ? 'it' : who(by.id)} had applied ${first.term === entry.term ? 'another' : 'one'} of term ${first.term}${beforeWipe(memory.witnesses, by, at.id)}`,
          nodes: [at.id, by.id],
        }
      }
    }
    return null
  },
})

function append({ applied, by }: Memory, entry: Entry | null, witness: Witness | null): void {
  applied.append(entry)
  by.append(witness)
}
