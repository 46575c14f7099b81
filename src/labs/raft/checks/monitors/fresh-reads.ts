import { shownText } from '../../narration/labels.ts'
import {
  type EventOf,
  type Finding,
  monitor,
  type OperationId,
  type ProcessId,
  who,
  type World,
} from '../../../../kit/index.ts'
import { type Command } from '../../protocol/store.ts'
import type { Raft } from '../../types.ts'
import { inherits } from '../../protocol/recovery/cluster.ts'
import { newestCluster } from './memory.ts'

/** An acknowledged write. Immutable. */
interface Written {
  readonly index: number
  readonly cluster: number
  readonly command: Command
  readonly client: ProcessId
}

/** The last acknowledged write per key, and the write that each pending read must reflect. */
interface Memory {
  written: Map<string, Written>
  asked: Map<
    OperationId,
    { readonly key: string; readonly write: boolean; readonly command: Command; readonly floor: Written | null }
  >
}

export const freshReads = monitor<Raft, Memory>({
  name: 'Fresh Reads',
  says: 'A read reflects every write of its key that was acknowledged before the read began.',
  source: 'Raft thesis §6.4; what linearizability asks of a read',
  on: ['invoked', 'completed'],
  begin: () => ({ written: new Map(), asked: new Map() }),
  copy: ({ written, asked }) => ({ written: new Map(written), asked: new Map(asked) }),
  watch(memory, event, world) {
    if (event.type === 'completed') return settle(memory, event, world)
    if (event.type !== 'invoked' || !('key' in event.what.command)) return null
    const { command } = event.what
    const { key, type } = command
    const floor = memory.written.get(key) ?? null
    memory.asked.set(event.operation, { key, write: type !== 'get', command, floor })
    return null
  },
})

function settle(
  memory: Memory,
  { operation, outcome, process }: EventOf<Raft, 'completed'>,
  world: World<Raft>,
): Finding | null {
  const asked = memory.asked.get(operation)
  memory.asked.delete(operation)
  if (asked === undefined || outcome.type !== 'ok') return null
  const { index, term, mode } = outcome.served
  const { cluster = 0 } = outcome
  const known = memory.written.get(asked.key)
  if (asked.write) {
    const changed = outcome.result.type !== 'swapped' || outcome.result.swapped
    if (changed && (cluster - (known?.cluster ?? 0) || index - (known?.index ?? 0)) > 0)
      memory.written.set(asked.key, { index, cluster, command: asked.command, client: process })
    return null
  }
  if (asked.floor === null || index >= asked.floor.index) return null
  const forced = newestCluster(world)
  const isInherited = forced?.id === cluster && inherits(forced, asked.floor.cluster, asked.floor.index)
  if (asked.floor.cluster !== cluster && !isInherited) return null
  return {
    text: `${who(outcome.from)} answered ${who(process)} as of entry ${index} in term ${term} (${mode}), though ${who(asked.floor.client)} had been told of ${shownText(asked.floor.command)}, entry ${asked.floor.index}, before`,
    nodes: [outcome.from, process],
  }
}
