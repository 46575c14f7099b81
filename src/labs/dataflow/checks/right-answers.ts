import { monitor, type OperationId, type WrongAnswer } from '../../../kit/index.ts'
import { hasStream, stateOf } from '../protocol/config.ts'
import { corpusOf, trueCount } from '../protocol/text/corpus.ts'
import type { Flow } from '../types.ts'
import { linesSent } from '../view-model/states.ts'

interface Memory {
  /** The word of each open request. */
  asked: Map<OperationId, string>
  /** The most lines that a spout has sent. A new spout starts further back. */
  lines: number
  promised: boolean
  wrong: readonly WrongAnswer[]
}

const KEPT = 8

/** Judges a stream's answers. With transaction ids, Counted Once reports the violation. */
export const rightAnswers = monitor<Flow, Memory>({
  name: 'No Answer Too High',
  says: 'A client never gets a count above the word’s occurrences so far. Only transaction ids promise that.',
  source: 'Storm, Trident State',
  on: ['invoked', 'completed', 'noted'],
  begin: () => ({ asked: new Map(), lines: 0, promised: false, wrong: [] }),
  watch(memory, event, world) {
    if (!hasStream(world.config)) return null
    const promised = stateOf(world.config) === 'txid'
    memory.promised = promised
    if (event.type === 'invoked') memory.asked.set(event.operation, event.what.word)
    if (event.type === 'noted' && event.note.type === 'counted')
      memory.lines = Math.max(memory.lines, event.note.line + 1)
    if (event.type !== 'completed') return null
    const { operation, outcome, seq, at } = event
    const word = memory.asked.get(operation) ?? ''
    memory.asked.delete(operation)
    const truth = trueCount(corpusOf(world), word, Math.max(memory.lines, linesSent(world)))
    if (outcome.type !== 'answer' || outcome.count <= truth) return null
    const note = `the true count is ${truth}`
    const words = {
      title: `Too high: ${outcome.count}`,
      note,
      text: `The answer is too high: ${outcome.count}, but ${note}.`,
    }
    memory.wrong = [...memory.wrong.slice(1 - KEPT), { operation, verdict: 'wrong', promised, seq, at, ...words }]
    return null
  },
  unpromised: ({ promised, wrong }) =>
    promised || wrong.length === 0 ? null : 'Without transaction ids, a replayed line is counted again.',
  wrongAnswers: ({ wrong }) => wrong,
})
