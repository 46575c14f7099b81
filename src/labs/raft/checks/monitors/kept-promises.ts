import {
  type Event,
  type EventOf,
  type Finding,
  HANDLED,
  Log,
  monitor,
  type ProcessId,
  serialOf,
  who,
  type World,
  type WrongAnswer,
} from '../../../../kit/index.ts'
import { entryAt } from '../../protocol/log/entry.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Raft } from '../../types.ts'
import { changes } from './changes.ts'
import { actor } from './memory.ts'

/** A request acknowledged to a client at this log index. */
interface Promised {
  readonly index: number
  readonly client: ProcessId
  readonly serial: number
  /** The term and server of the acknowledgement. */
  readonly inTerm: number
  readonly by: ProcessId
  readonly isWrite: boolean
}

interface Memory {
  promised: Log<Promised>
  leaders: Map<ProcessId, number>
  /** The latest lost writes. The list is replaced. */
  lost: readonly WrongAnswer[]
}

export const keptPromises = monitor<Raft, Memory>({
  name: 'Kept Promises',
  says: 'What a client was told to be done is in the log of every leader of a later term.',
  source: 'Raft paper §8; Leader Completeness as a client sees it',
  on: [...HANDLED, 'completed'],
  gate: changes,
  begin: () => ({ promised: new Log(), leaders: new Map(), lost: [] }),
  copy: ({ promised, leaders, lost }) => ({ promised: promised.copy(), leaders: new Map(leaders), lost }),
  wrongAnswers: ({ lost }) => lost,
  watch(memory, event, world) {
    if (event.type === 'completed') return remember(memory, event, world)
    const at = actor(event, world)
    if (at === null || at.state.role !== 'leader' || memory.leaders.get(at.id) === at.state.currentTerm) return null
    memory.leaders.set(at.id, at.state.currentTerm)
    let first: Finding | null = null
    for (const promise of memory.promised) {
      const broken = brokenBy(at.id, at.state, promise)
      if (broken !== null) lose(memory, promise, event)
      first ??= broken
    }
    return first
  },
})

/** Records an acknowledgement. Any existing leader of a later term must have the entry too. */
function remember(memory: Memory, event: EventOf<Raft, 'completed'>, world: World<Raft>): Finding | null {
  const { outcome, process: client, operation } = event
  if (outcome.type !== 'ok' || outcome.served.mode !== 'log') return null
  const { index, term: inTerm } = outcome.served
  const promise = {
    index,
    client,
    serial: serialOf(operation),
    inTerm,
    by: outcome.from,
    isWrite: outcome.result.type !== 'value',
  }
  memory.promised.append(promise)
  for (const id of memory.leaders.keys()) {
    const state = world.state(id)
    if (state?.kind !== 'server' || state.role !== 'leader') continue
    const broken = brokenBy(id, state, promise)
    if (broken === null) continue
    lose(memory, promise, event)
    return broken
  }
  return null
}

const MOST_LOST = 8

function lose(memory: Memory, { client, serial, isWrite }: Promised, { seq, at }: Event<Raft>): void {
  const operation = `${client}#${serial}`
  if (!isWrite || memory.lost.some((lost) => lost.operation === operation)) return
  memory.lost = [...memory.lost.slice(1 - MOST_LOST), { operation, verdict: 'lost', promised: true, seq, at }]
}

function brokenBy(id: ProcessId, { currentTerm: term, log }: ServerState, promise: Promised): Finding | null {
  const { index, client, serial, inTerm, by } = promise
  if (term <= inTerm || index <= log.first) return null
  const entry = entryAt(log, index)
  if (entry?.client === client && entry.serial === serial) return null
  return {
    text: `${who(id)} leads term ${term} without entry ${index}, which ${who(by)} told ${who(client)} was done in term ${inTerm}`,
    nodes: [id, by, client],
  }
}
