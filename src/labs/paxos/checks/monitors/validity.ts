import { monitor } from '../../../../kit/index.ts'
import { operationOf } from '../../protocol/store.ts'
import { NO_OP, valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import type { Decisions } from '../../view-model/view-types.ts'
import { givenState, proposalsIn } from '../../protocol/given-state.ts'

/** The proposed plain values, each client's number of operations, and the plain values that each server has learned. */
interface Memory {
  values: Set<string>
  asked: Map<string, number>
  decided: Decisions['decided']
}

const MOST_SHOWN = 20

export const validity = monitor<Paxos, Memory, Decisions>({
  name: 'Validity',
  says: 'Only a value that somebody proposed is chosen.',
  source: 'Lamport 2001 §2.1: only a value that has been proposed may be chosen',
  on: ['started', 'invoked', 'noted'],
  begin: () => ({ values: new Set(), asked: new Map(), decided: {} }),
  shows: ({ values, decided }): Decisions => ({ proposed: [...values].slice(-MOST_SHOWN), decided }),
  watch(memory, event, world) {
    const { values, asked, decided } = memory
    if (event.type === 'started') for (const { value } of proposalsIn(givenState(world.config))) values.add(value)
    if (event.type === 'invoked') {
      asked.set(event.process, operationOf(event.operation)[1])
      if (event.what.type === 'propose') values.add(event.what.value)
    }
    if (event.type !== 'noted') return null
    const { note, process } = event
    if (note.type === 'began' && note.value !== null) values.add(note.value)
    if (note.type !== 'learned') return null
    const { value } = note
    const before = decided[process] ?? []
    if (world.config.mode === 'value' && !before.includes(value.id))
      memory.decided = { ...decided, [process]: [...before, value.id].slice(-MOST_SHOWN) }
    const [client, serial] = operationOf(value.id)
    const isKnown =
      value.command === null ? value.id === NO_OP.id || values.has(value.id) : (asked.get(client) ?? 0) >= serial
    return isKnown ? null : { text: `${valueText(value)} is chosen, and nobody has proposed it`, nodes: [process] }
  },
})
