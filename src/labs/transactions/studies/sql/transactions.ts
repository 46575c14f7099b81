import { getOrInsert } from '../../../../kit/index.ts'
import { isData, needsTransaction } from '../../protocol/database/sql/syntax.ts'
import type { Level } from '../../protocol/database/statements/statement.ts'
import type { ScriptStatement } from './read.ts'

const isEnd = ({ sql }: ScriptStatement): boolean => sql.type === 'commit' || sql.type === 'rollback'

/** In a script that commits but never begins, as for Oracle, a transaction begins with its first statement. */
export function withImplicitBegins<S extends ScriptStatement>(
  steps: readonly S[],
  onInsert: (before: S) => void,
): readonly S[] {
  if (steps.some(({ sql }) => sql.type === 'begin' || sql.type === 'setAutocommit')) return steps
  const open = new Set<string>()
  return steps.flatMap((step, i) => {
    if (isEnd(step)) open.delete(step.session)
    const begins = isData(step.sql) || step.sql.type === 'setTransaction'
    const willEnd = (): boolean => steps.slice(i).some((one) => one.session === step.session && isEnd(one))
    if (!begins || open.has(step.session) || !willEnd()) return [step]
    open.add(step.session)
    onInsert(step)
    return [{ ...step, text: 'BEGIN', sql: { type: 'begin', modes: {} } }, step]
  })
}

/** The BEGINs of sessions that are in a transaction. Most often the script names its sessions in an unknown way. */
export function nestedBegins<S extends ScriptStatement>(steps: readonly S[]): S[] {
  const open = new Set<string>()
  return steps.filter((step) => {
    const wasOpen = open.has(step.session)
    if (isEnd(step)) open.delete(step.session)
    if (step.sql.type === 'begin') open.add(step.session)
    return wasOpen && step.sql.type === 'begin'
  })
}

interface Span {
  readonly session: string
  level: Level | undefined
  readonly first: number
  last: number
  hasQueried?: true
}

/** The transactions of a script, with the positions of their first and last statements. */
function spansOf(steps: readonly ScriptStatement[]): Span[] {
  const spans: Span[] = []
  const sessions = new Map<string, { level?: Level | undefined; autocommit: boolean; open: Span | null }>()
  for (const [i, step] of steps.entries()) {
    const { session, sql } = step
    const state = getOrInsert(sessions, session, () => ({ autocommit: true, open: null }))
    if (sql.type === 'setAutocommit') state.autocommit = sql.on
    if (state.open === null && (sql.type === 'begin' || isData(sql))) {
      const span = { session, level: state.level, first: i, last: i }
      spans.push(span)
      if (sql.type === 'begin' || !state.autocommit) state.open = Object.assign(span, { last: Infinity })
    }
    if (needsTransaction(sql) && state.open === null && state.autocommit) continue
    const target = sql.type === 'setSession' ? state : (state.open ?? state)
    // After a query, SET TRANSACTION fails.
    if ((isData(sql) || sql.type === 'ignored') && state.open !== null) state.open.hasQueried = true
    if ('modes' in sql && !('hasQueried' in target)) target.level = sql.modes.level ?? target.level
    if (isEnd(step) && state.open !== null) {
      state.open.last = i
      state.open = null
    }
  }
  return spans
}

/**
 * The run's level: the one that all transactions name; read committed if only some do, as in PostgreSQL; and undefined,
 * for the user's choice, if none does.
 */
export function defaultLevel(steps: readonly ScriptStatement[]): Level | undefined {
  const [level, ...others] = spansOf(steps).map((span) => span.level)
  return others.every((other) => other === level) ? level : 'read committed'
}

/** False if several sessions have transactions, and each ends before the next begins. */
export function overlaps(steps: readonly ScriptStatement[]): boolean {
  const spans = spansOf(steps)
  const blocks = new Set(spans.filter(({ first, last }) => last > first).map(({ session }) => session))
  return blocks.size < 2 || spans.some(({ last }, i) => last > (spans[i + 1]?.first ?? Infinity))
}
