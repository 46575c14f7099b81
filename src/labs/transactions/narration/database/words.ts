import { byType, capitalize, listOf, type OutcomeWords, who } from '../../../../kit/index.ts'
import type { DatabaseMessage } from '../../protocol/database/messages.ts'
import type { DatabaseOperation, DatabaseOutcome } from '../../protocol/database/state.ts'
import { type Abort, type Statement, statementText } from '../../protocol/database/statements/statement.ts'

/** Numbered rows are spelled out, because `2 = 5` reads as false arithmetic. */
export const rowText = (id: string): string => (/^\d/.test(id) ? `row ${id}` : id)

/** A statement as the page shows it. */
export function shownText(statement: Statement): string {
  if (statement.type === 'sql') return statementText(statement).replaceAll(/\s*\n\s*/g, ' ')
  if (!('row' in statement) || rowText(statement.row) === statement.row) return statementText(statement)
  const row = rowText(statement.row)
  return statement.type === 'add' ? `add ${statement.by} to ${row}` : statementText({ ...statement, row })
}

export function operationText(what: DatabaseOperation): string {
  switch (what.type) {
    case 'run':
      return what.statements.map(shownText).join('; ')
    case 'text':
      return what.text
    case 'planned':
      return shownText(what.statement)
    default:
      return shownText(what)
  }
}

/** A word or two for the mark on the stage. */
export function label(message: DatabaseMessage): string {
  if (message.type === 'Closed') return 'closed'
  if (message.type === 'Query') {
    const text = statementText(message.statement)
    return message.statement.type === 'sql' ? (text.split(/\s/)[0] ?? '') : text
  }
  const { answer } = message
  if (answer.type === 'result') return answer.tag
  const isError =
    answer.type === 'refused' ? answer.code !== undefined : answer.type === 'aborted' && answer.message !== undefined
  return isError && 'code' in answer ? `ERROR ${answer.code}` : outcomeText(answer).text
}

/** The outcome of a statement in a few words. */
export const outcomeText = byType<DatabaseOutcome, OutcomeWords>({
  rows: ({ rows }) => ({
    text: rows.map(({ id, value }) => `${rowText(id)} = ${value}`).join(', ') || 'no row',
    verdict: 'ok',
  }),
  done: { text: 'done', verdict: 'ok' },
  refused: ({ code, why }) => ({
    text: `${code === undefined ? 'refused' : `ERROR ${code}`}: ${why}`,
    verdict: 'failed',
  }),
  aborted: (outcome) => {
    const { why, code, message } = outcome
    return {
      text: message === undefined ? `aborted: ${ABORTS[why]}` : `ERROR ${code}: ${message}`,
      verdict: 'failed',
    }
  },
  result: (outcome) => ({ text: resultText(outcome), verdict: 'ok' }),
  unknown: { text: 'unknown', verdict: 'open' },
})

/** `count = 2`, `(1, Alice), (2, Bob)`, `UPDATE 1`. */
function resultText({ tag, columns, rows, warning }: Extract<DatabaseOutcome, { type: 'result' }>): string {
  if (columns.length === 0) return warning === undefined ? tag : `${tag}: ${warning}`
  const [first, ...others] = rows.map((row) => row.map((cell) => cell ?? 'NULL'))
  if (first === undefined) return 'no row'
  if (others.length === 0)
    return first.map((cell, i) => (columns[i] === '?column?' ? cell : `${columns[i]} = ${cell}`)).join(', ')
  return [first, ...others].map((row) => (row.length === 1 ? row[0] : `(${row.join(', ')})`)).join(', ')
}

export const ABORTS: Readonly<Record<Abort, string>> = {
  deadlock: 'deadlock',
  changed: 'write conflict',
  dangerous: 'serialization failure',
  error: 'error',
  lost: 'connection lost',
  over: 'earlier error',
}

/** PostgreSQL's command tags for a statement that went as expected. */
const ROUTINE_TAGS = new Set(['BEGIN', 'COMMIT', 'SET', 'START TRANSACTION', 'UPDATE 1', 'DELETE 1', 'INSERT 0 1'])

/** Whether an answer says no more than that the statement has run. */
export const isRoutine = (outcome: DatabaseOutcome): boolean =>
  outcome.type === 'result'
    ? outcome.columns.length === 0 && outcome.warning === undefined && ROUTINE_TAGS.has(outcome.tag)
    : outcome.type === 'done'

interface Prevention {
  prevented: string | null
  nodes: readonly { name: string; state: string }[]
}

/** Which anomaly the level has prevented, and at whose cost; null if none. */
export function preventedText({ prevented, nodes }: Prevention, level: string): string | null {
  const aborted = nodes.filter(({ state }) => state === 'aborted').map(({ name }) => who(name))
  const cost =
    aborted.length === 0 || prevented === 'dirty read' ? '' : `: ${listOf(aborted)} is aborted and must try again`
  return prevented === null ? null : `${capitalize(level)} prevents the ${prevented}${cost}`
}

const MEANINGS: Readonly<Record<string, string>> = {
  'lost update': 'both read the same value, and one write overwrote the other',
  'write skew': 'each session changed a row that another one relied on',
  'read skew': 'a session saw one row before a change and another after it',
  'non-repeatable read': 'a session read the same row twice and got two values',
  phantom: 'a search missed a row that another session added or changed',
  'dirty read': 'a session read a value that was never committed',
}

/** An anomaly in plain words. */
export const meaningOf = (name: string): string => MEANINGS[name] ?? 'no serial order gives this result'
