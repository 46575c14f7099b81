import { type Event, LEVELS, Log, monitor, type ProcessId, type WrongAnswer } from '../../../kit/index.ts'
import {
  answerFailureText as failureText,
  type Call,
  callsOf,
  type Entry,
  isOperation,
  judge,
} from '../../../kit/maelstrom.ts'
import type { Maelstrom } from '../types.ts'

/** A history up to this length is judged after every answer. */
const SHORT_HISTORY = 100

function entryOf(event: Event<Maelstrom>): Entry | null {
  if (event.type !== 'invoked' && event.type !== 'completed') return null
  const place = { id: event.operation, client: event.process, at: event.at }
  return event.type === 'invoked' ? { ...place, request: event.what } : { ...place, reply: event.outcome }
}

/** The first answer that a monitor has found wrong, and the node that gave it. */
export interface Blame extends WrongAnswer {
  node: ProcessId
  text: string
}

const blameOf = (
  { seq, at }: Event<Maelstrom>,
  operation: string,
  node: ProcessId,
  title: string,
  text: string,
): Blame => ({
  operation,
  node,
  verdict: 'wrong',
  promised: true,
  seq,
  at,
  title,
  note: text,
  text,
})

const BLAMING = {
  shows: ({ blame }: { blame: Blame | null }) => blame,
  wrongAnswers: ({ blame }: { blame: Blame | null }) => (blame === null ? [] : [blame]),
}

const correctness = monitor<Maelstrom, { history: Log<Entry>; blame: Blame | null }, Blame | null>({
  ...BLAMING,
  name: 'Correctness',
  says: 'The answers satisfy the workload. A long history is judged where the command line found the first wrong answer.',
  source: 'Maelstrom, doc/workloads.md',
  on: ['invoked', 'completed'],
  begin: () => ({ history: new Log(), blame: null }),
  watch(memory, event, world) {
    const entry = entryOf(event)
    if (entry === null || memory.blame !== null) return null
    const { history } = memory
    history.append(entry)
    const { workload, levels, stopsNodes, judgeAt } = world.config
    if (!('reply' in entry) || (history.length > SHORT_HISTORY && history.length !== judgeAt)) return null
    const asked = levels.split(',')
    const wrong = judge(callsOf(history.slice()), {
      workload,
      stopsNodes,
      levels: LEVELS.filter((level) => asked.includes(level)),
    })
    if (wrong === null) return null
    memory.blame = blameOf(event, entry.id, entry.reply.node, 'Wrong answer', wrong.text)
    return { text: wrong.text, nodes: [entry.reply.node] }
  },
})

const availability = monitor<Maelstrom, { open: Map<string, Entry>; blame: Blame | null }, Blame | null>({
  ...BLAMING,
  name: 'Total availability',
  says: 'Every request succeeds, also during a partition.',
  source: 'Maelstrom, --availability total',
  on: ['invoked', 'completed'],
  begin: () => ({ open: new Map(), blame: null }),
  watch(memory, event) {
    const { open } = memory
    const entry = entryOf(event)
    if (entry === null) return null
    const request = open.get(entry.id)
    if (request === undefined) {
      open.set(entry.id, entry)
      return null
    }
    open.delete(entry.id)
    const call = callsOf([request, entry])[0] as Call
    if (call.status === 'ok' || !isOperation(call)) return null
    const text = failureText(call)
    memory.blame ??= blameOf(event, entry.id, call.node, 'Not available', text)
    return { text, nodes: [call.node] }
  },
})

export const monitors = [correctness, availability]

export const watches = (name: string, config: Maelstrom['config']): boolean =>
  name !== availability.name || config.totalAvailability
