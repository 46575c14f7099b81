import { sum } from 'd3'
import { rowText } from '../../narration/database/words.ts'
import { statementFacts } from '../../view-model/database/line-facts.ts'
import type { AnswerFacts, DatabaseView, LineView, StatementFacts } from '../../view-model/view-types.ts'
import { fit, wrap } from '../marks.tsx'
import { sideOf } from './room-layout.ts'

/** A statement that has run, or is planned. */
export interface Step extends StatementFacts, AnswerFacts {
  session: string
  type: LineView['type']
  text: string
  state: LineView['state'] | 'next' | 'later'
  /** Its place among the statements of all sessions; null until it runs. */
  number: number | null
  /** Its answer in full, or what it waits for. */
  says: string
  code?: LineView['code']
  isLost?: true
  /** When it was sent, and its place in time. That is later if it had to wait. */
  askedAt?: number
  at: number
  /** The value that its session has last read from its row. */
  operand?: number | undefined
}

const endOf = ({ answeredAt }: LineView): number => answeredAt ?? Infinity

/** The statements that were under way at the same time as this one. */
const concurrentWith = (line: LineView, lines: readonly LineView[]): LineView[] =>
  lines.filter((other) => other !== line && other.at < endOf(line) && line.at < endOf(other))

/** A statement that waited stands after the last one that overtook it, and a deadlock's victim before those that it frees. */
function placeOf(line: LineView, lines: readonly LineView[]): number {
  const { at, state, code } = line
  if (state === 'waits') return at
  const others = concurrentWith(line, lines)
  if (code === 'deadlock')
    return others.some((other) => other.at < at) ? at : Math.max(at, ...others.map((other) => other.at + 0.25))
  const before = others.filter(
    (other) =>
      other.code === 'deadlock' || (other.at > at && other.answeredAt !== null && other.answeredAt <= endOf(line)),
  )
  return Math.max(at, ...before.map((other) => Math.max(at, other.at) + 0.5))
}

/** The statements of all sessions, in their order of time. */
export function stepsOf({ lines, sessions }: DatabaseView): Step[] {
  const waitOf = (session: string): string =>
    `waits for ${sessions.find(({ id }) => id === session)?.waitsFor.join(', ')}`
  const planned = sessions
    .flatMap(({ id, next }) =>
      next.slice(0, 12).map(({ statement, text, turn }, i) => ({ id, statement, text, turn, isNext: i === 0 })),
    )
    .toSorted((a, b) => a.turn - b.turn)
  return [
    ...lines
      .map((line) => ({ ...line, askedAt: line.at, at: placeOf(line, lines) }))
      .toSorted((a, b) => a.at - b.at)
      .map((line, i) => {
        const says = line.state === 'waits' ? waitOf(line.session) : (line.answer ?? '')
        return { ...line, number: i + 1, says }
      }),
    ...planned.map(({ id, statement, text, isNext }): Step => {
      const facts = { ...statementFacts(statement), type: statement.type }
      const state = isNext ? 'next' : 'later'
      const count = Number(lines.findLast(({ session }) => session === id)?.count)
      const skip = statement.type === 'sql' && count < (statement.minCount ?? 0) && { isSkipped: true }
      return { ...facts, ...skip, session: id, text, state, number: null, says: '', at: Number.MAX_SAFE_INTEGER }
    }),
  ]
}

/** The latest statement, if it is a doctor's lock that the database has refused. */
export function refusedLockOf({ lines }: DatabaseView): LineView | undefined {
  const last = lines.at(-1)
  return last?.duty === 'lock' && last.state === 'failed' ? last : undefined
}

/** The doctors' statements, without those that a refused lock has called off. */
export const wardStepsOf = (database: DatabaseView): Step[] =>
  stepsOf(database).filter(({ number, session }) => number !== null || session !== refusedLockOf(database)?.session)

/** A doctor's statement in plain words. */
function wordOf({ verb, duty, doctor, count, state }: Step): string {
  if (duty === 'lock' && doctor && state !== 'waits') return `${state === 'failed' ? '✕ ' : ''}lock ${doctor}`
  if (state === 'failed') return 'refused'
  if (state === 'waits') return 'waits'
  if (state === 'unknown' && verb === 'commit') return 'commit?'
  return duty === 'count' && count !== undefined ? `count: ${count}` : (duty ?? fit(verb, 9))
}

/** A statement for a narrow place, from the longest wording to the shortest. */
export function wordingsOf(step: Step): string[] {
  const { text, state, value, writes, operand = '?' } = step
  if (step.duty === 'lock') return [wordOf(step), state === 'failed' ? '✕ lock' : 'lock']
  if (state === 'done' && (step.verb === 'rollback' || step.isRolledBack)) return ['rollback', 'undo']
  if (step.row === undefined) return [wordOf(step)]
  const row = rowText(step.row)
  if (state === 'waits') return [`waits for ${row}`, 'waits']
  if (state === 'failed') return [`${step.type}: aborted`, 'aborted']
  const wordings = (verb: string, n: number) => [`${verb} ${row} = ${n}`, `${verb} ${row}=${n}`, `${verb} ${n}`, verb]
  if (writes === undefined)
    return value === undefined ? [state === 'done' ? 'read no row' : text, 'read'] : wordings('read', value)
  return writes.plusRead
    ? [`write ${operand} + ${writes.value}`, `write ${operand}+${writes.value}`, `write ${row}`, 'write']
    : wordings('write', writes.value)
}

/** A statement in a list. */
export interface Entry extends Step {
  key: string
  rows: readonly string[]
  /** The answer in short, and the row at whose end it stands. That may be one of its own. */
  answer: string
  answerRow: number
}

export const heightOf = ({ rows, answerRow }: Entry): number => Math.max(rows.length, answerRow + 1)

/**
 * The statements of one side in `count` rows of `length` characters. They wrap, and are left out rather than cut off:
 * first those planned for later, then the oldest.
 */
export function entriesOf(database: DatabaseView, side: number, length: number, count: number): Entry[] {
  const entries = allOf(database, side, length, Math.max(1, count - 1))
  while (entries.length > 1 && sum(entries, heightOf) > count) {
    const later = entries.findLastIndex(({ state }) => state === 'later')
    entries.splice(Math.max(0, later), 1)
  }
  return entries
}

/** Four statements of one doctor, in plain words. The latest and the next are always among them. */
export function plainEntriesOf(database: DatabaseView, side: number): Entry[] {
  const steps = wardStepsOf(database).filter(({ session }) => sideOf(session) === side)
  const latest = steps.findLastIndex(({ number }) => number !== null)
  const first = Math.max(0, Math.min(steps.length - 4, latest))
  return steps.slice(first, first + 4).map((step, i) => ({
    ...step,
    ...(step.state === 'failed' ? { rows: [], answer: wordOf(step) } : { rows: [wordOf(step)], answer: '' }),
    key: `${step.session} ${first + i}`,
    answerRow: 0,
  }))
}

function allOf(database: DatabaseView, side: number, length: number, most: number): Entry[] {
  const isShared =
    new Set(database.ring.nodes.map(({ session }) => session).filter((id) => sideOf(id) === side)).size > 1
  const counts = new Map<string, number>()
  const entry = (step: Step): Entry => {
    const { session, text, says, brief = says } = step
    counts.set(session, (counts.get(session) ?? 0) + 1)
    const rows = cut(wrap(isShared ? `${session}: ${text}` : text, length), most)
    const answer = fit(brief, length)
    const fits = answer === '' || (rows.at(-1)?.length ?? 0) + answer.length + 1 <= length
    const answerRow = rows.length - (fits ? 1 : 0)
    return { ...step, key: `${session} ${counts.get(session)}`, rows, answer, answerRow }
  }
  return stepsOf(database)
    .filter(({ session }) => sideOf(session) === side)
    .map(entry)
}

const cut = (rows: readonly string[], most: number): readonly string[] =>
  rows.length <= most ? rows : [...rows.slice(0, most - 1), fit(`${rows[most - 1]}..`, rows[most - 1]?.length ?? 0)]
