import { monitor, type OperationId, type ProcessId, type WrongAnswer } from '../../../kit/index.ts'
import type { Discovery } from '../types.ts'
import { isStale } from '../view-model/states.ts'

interface Call {
  client: ProcessId
  /** The stale address at which one of its requests failed. */
  address: string | null
}

interface Memory {
  open: ReadonlyMap<OperationId, Call>
  wrong: readonly WrongAnswer[]
}

const KEPT = 8

/** Judges the calls that a user asks for. A call is stale if it fails while its caller uses a dead address. */
export const staleCalls = monitor<Discovery, Memory>({
  name: 'Calls Reach foo',
  says: 'A call does not fail at a stale address. No method promises that.',
  source: 'this lab',
  on: ['invoked', 'completed', 'noted'],
  begin: () => ({ open: new Map(), wrong: [] }),
  copy: (memory) => ({ ...memory }),
  watch(memory, event, world) {
    if (event.type === 'invoked' && event.what.type === 'ask')
      memory.open = new Map(memory.open).set(event.operation, { client: event.process, address: null })
    if (event.type === 'noted' && event.note.type === 'failed') {
      const { address } = event.note
      if (memory.open.size === 0 || address === null || !isStale(world, address)) return null
      const blamed = (call: Call) => (call.client === event.process ? { ...call, address } : call)
      memory.open = new Map([...memory.open].map(([id, call]) => [id, blamed(call)]))
    }
    if (event.type !== 'completed') return null
    const { operation, outcome, seq, at } = event
    const call = memory.open.get(operation)
    if (call === undefined) return null
    memory.open = new Map([...memory.open].filter(([id]) => id !== operation))
    if (outcome.verdict === 'ok' || call.address === null) return null
    const words = {
      title: call.address.startsWith('lb') ? 'Balancer down' : 'Stale address',
      note: outcome.text,
      text: `The call to foo tried the dead ${call.address}: ${outcome.text}.`,
    }
    memory.wrong = [
      ...memory.wrong.slice(1 - KEPT),
      { operation, verdict: 'stale', promised: false, seq, at, ...words },
    ]
    return null
  },
  unpromised: ({ wrong }) => (wrong.length === 0 ? null : 'Every method needs time to notice a death.'),
  unpromisedLabel: '',
  wrongAnswers: ({ wrong }) => wrong,
})
