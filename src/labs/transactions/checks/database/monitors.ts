import {
  capitalize,
  commonName,
  excludes,
  findCycle,
  type Finding,
  graphOf,
  monitor,
  must,
  type WrongAnswer,
} from '../../../../kit/index.ts'
import { cycleText } from '../../narration/database/cycle-words.ts'
import { meaningOf } from '../../narration/database/words.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import { levelOf } from './levels.ts'
import {
  dependencies,
  dirtyRead,
  forget,
  isIdle,
  emptyHistory,
  type History,
  remember,
  type Traced,
} from '../../protocol/database/history.ts'
import type { Method, TransactionId } from '../../protocol/database/store/types.ts'
import type { Database } from '../../types.ts'

/** The number of ended transactions that the monitor checks against. */
const REMEMBERED = 12

interface Memory {
  history: History
  allowed: string | null
  /** The anomaly that a commit has completed, until its session gets the answer. */
  unanswered: (Pick<WrongAnswer, 'promised' | 'title' | 'note' | 'text'> & { session: string }) | null
  wrong: readonly WrongAnswer[]
}

export const monitors = [
  monitor<Database, Memory>({
    name: 'Promised Level',
    says: 'Committed transactions show no anomaly that their isolation level forbids. An anomaly that the level allows is shown as “not promised”.',
    source: 'Adya, Liskov & O’Neil 2000',
    on: ['noted', 'completed'],
    begin: () => ({ history: emptyHistory([]), allowed: null, unanswered: null, wrong: [] }),
    wrongAnswers: ({ wrong }) => wrong,
    unpromised: ({ allowed }) => allowed,
    unpromisedLabel: 'allowed here',
    watch(memory, event, { config: { method } }) {
      if (event.type === 'completed' && memory.unanswered?.session === event.process) {
        const { session: _, ...verdict } = memory.unanswered
        const { operation, seq, at } = event
        memory.wrong = [...memory.wrong.slice(-3), { ...verdict, verdict: 'wrong', operation, seq, at }]
        memory.unanswered = null
      }
      const note = event.type === 'noted' ? event.note : null
      if (note?.type === 'opened') memory.history = emptyHistory(note.rows)
      if (note?.type !== 'did') return null
      memory.history = remember(memory.history, note.deeds, REMEMBERED)
      const done = note.deeds.find(({ type }) => type === 'committed')
      const by = memory.history.overlap ? done?.by : undefined
      const found = by === undefined ? null : judge(memory.history, by, method)
      if (by !== undefined) noteAnomaly(memory, by, found !== null)
      // When the database is idle, no later transaction can form a cycle with an earlier one.
      if (isIdle(memory.history)) memory.history = forget(memory.history, 0)
      return found
    },
  }),
]

/** Remembers the anomaly that this commit completed, if any. */
function noteAnomaly(memory: Memory, by: TransactionId, isForbidden: boolean): void {
  const { history } = memory
  const self = history.transactions.find(({ id }) => id === by)
  if (self === undefined || (self.level === 'serializable' && !isForbidden)) return
  const cycle = findCycle(graphOf(dependencies(history)), { through: by })
  const name = cycle === null ? dirtyRead(history, self) && 'dirty read' : commonName(cycle)
  if (!name) return
  if (!isForbidden) memory.allowed ??= `${self.level} allows this ${name}`
  memory.unanswered = {
    session: sessionOf(by),
    promised: isForbidden,
    title: capitalize(name),
    note: `${capitalize(self.level)} ${isForbidden ? 'forbids' : 'allows'} it`,
    text: `${capitalize(name)}: ${meaningOf(name)}.`,
  }
}

/** The forbidden anomaly that this commit completed, if any. */
function judge(history: History, by: TransactionId, method: Method): Finding | null {
  const find = (id: unknown): Traced =>
    must(
      history.transactions.find((one) => one.id === id),
      `transaction ${String(id)}`,
    )
  const self = find(by)
  const dirty = dirtyRead(history, self)
  if (dirty !== null && excludes(levelOf(self, method), { ...dirty, condition: false, realTime: false }))
    return {
      text: `${by} has read a value of row ${dirty.row} that ${dirty.by} never committed (${dirty.name}), which ${self.level} excludes`,
      nodes: [sessionOf(by)],
    }
  const cycle = findCycle(graphOf(dependencies(history)), { through: by, level: levelOf(self, method), method })
  const members = cycle?.edges.map(({ from }) => find(from)) ?? []
  if (cycle === null || !members.every((one) => excludes(levelOf(one, method), cycle, method))) return null
  return {
    text: `${cycleText(cycle)}. ${capitalize(self.level)} excludes this`,
    nodes: [...new Set(members.map(({ id }) => sessionOf(id)))],
  }
}
