import { Log, monitor, type ProcessId, who } from '../../../../kit/index.ts'
import { type Entry, type EntryLog, termAt } from '../../protocol/log/entry.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'
import { beforeWipe, countWipe, HANDLED_OR_WIPED, type Witness, type Witnesses, witnessOf } from './witness.ts'

/**
 * For each index: every entry that any log has held there, with the previous entry's term. If each (index, term) has
 * one command and one predecessor, then by induction two logs that share it are equal up to it.
 */
interface Memory {
  known: Log<Known | null>
  checked: Map<ProcessId, EntryLog>
  witnesses: Witnesses
}
interface Known {
  readonly entry: Entry
  readonly before: number
  readonly holder: Witness
  /** An entry of another term at the same index. */
  readonly other: Known | null
}

export const logMatching = monitor<Raft, Memory>({
  name: 'Log Matching',
  says: 'If two logs have an entry with the same index and term, they are the same in all entries up to it.',
  source: 'Raft thesis, Figure 3.2; paper §5.3',
  on: HANDLED_OR_WIPED,
  gate: changes,
  begin: () => ({ known: new Log(), checked: new Map(), witnesses: new Map() }),
  copy: ({ known, checked, witnesses }) => ({
    known: known.copy(),
    checked: new Map(checked),
    witnesses: new Map(witnesses),
  }),
  watch(memory, event, world) {
    countWipe(memory.witnesses, event)
    const at = actor(event, world)
    if (at === null) return null
    const { log } = at.state
    const before = memory.checked.get(at.id)
    if (before !== undefined && before.length === log.length && before.last() === log.last()) return null
    memory.checked.set(at.id, log.copy())
    for (let index = Math.max(log.first, before?.sharedPrefix(log) ?? 0) + 1; index <= log.length; index++) {
      const other = conflicting(memory, at.id, log.at(index - 1) as Entry, termAt(log, index - 1))
      if (other === null) continue
      const { term } = log.at(index - 1) as Entry
      const { id } = other.holder
      const when = beforeWipe(memory.witnesses, other.holder, at.id) || ' up to it'
      return {
        text: `${who(at.id)}’s log up to entry ${index} of term ${term} differs from what ${id === at.id ? 'it' : who(id)} had${when}`,
        nodes: [at.id, id],
      }
    }
    return null
  },
})

function conflicting(memory: Memory, id: ProcessId, entry: Entry, before: number): Known | null {
  const position = entry.index - 1
  const here = memory.known.at(position) ?? null
  let twin = here
  while (twin !== null && twin.entry.term !== entry.term) twin = twin.other
  if (twin === null) remember(memory, position, { entry, before, holder: witnessOf(memory.witnesses, id), other: here })
  else if (twin.before !== before || twin.entry.digest !== entry.digest) return twin
  return null
}

/** Existing positions are copied on write, so that earlier copies of the memory are unaffected. */
function remember(memory: Memory, position: number, known: Known): void {
  // Pad for entries that were compacted in the step in which they arrived.
  while (memory.known.length < position) memory.known.append(null)
  if (position === memory.known.length) {
    memory.known.append(known)
    return
  }
  const tail = memory.known.slice(position + 1)
  memory.known.truncate(position)
  memory.known.append(known)
  for (const item of tail) memory.known.append(item)
}
