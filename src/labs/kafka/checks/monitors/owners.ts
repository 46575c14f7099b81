import { monitor, type ProcessId, who } from '../../../../kit/index.ts'
import { OFFSETS } from '../../protocol/cluster.ts'
import type { PartitionId } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import type { Note } from '../../protocol/notes.ts'

interface Memory {
  /** The partitions that each member believes it owns. */
  owned: Map<ProcessId, readonly PartitionId[]>
  /** Expelled members that have not rejoined. They may not know it, and are ignored. */
  out: Set<ProcessId>
  /** The highest high watermark and leader epoch of `offsets`. */
  committed: number
  epoch: number
  /** Why the guarantee no longer applies. */
  waived: string | null
}

export const oneOwner = monitor<Kafka, Memory>({
  name: 'One Owner',
  says: 'In a group, a partition is read by one member at a time.',
  source: 'Kafka’s design documentation, consumer groups; KIP-848',
  on: ['noted', 'crashed'],
  begin: () => ({ owned: new Map(), out: new Set(), committed: 0, epoch: 0, waived: null }),
  unpromised: ({ waived }) => waived,
  watch(memory, event) {
    const { owned, out } = memory
    if (memory.waived !== null) return null
    if (event.type === 'crashed') owned.delete(event.process)
    if (event.type !== 'noted') return null
    const { note, process } = event
    if (note.type === 'expelled') {
      owned.delete(note.member)
      out.add(note.member)
    } else if (note.type === 'rebalances') for (const id of note.members) out.delete(id)
    if ('partition' in note && note.partition === OFFSETS) followLog(memory, note)
    if (note.type !== 'owns' || out.has(process)) return null
    owned.set(process, note.partitions)
    for (const [other, partitions] of owned) {
      const both = other === process ? undefined : partitions.find((id) => note.partitions.includes(id))
      if (both !== undefined)
        return { text: `${who(other)} and ${who(process)} both read ${who(both)}`, nodes: [other, process] }
    }
    return null
  },
})

function followLog(memory: Memory, note: Note): void {
  if (note.type === 'committed') memory.committed = Math.max(memory.committed, note.to)
  const isShort = note.type === 'leads' && note.epoch > memory.epoch && note.end < memory.committed
  if (note.type === 'leads') memory.epoch = Math.max(memory.epoch, note.epoch)
  if (isShort || (note.type === 'elected' && note.how === 'unclean'))
    memory.waived = 'the log of the group may be incomplete'
}
