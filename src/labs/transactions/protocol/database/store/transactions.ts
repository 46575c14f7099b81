import { SqlError } from '../sql/errors.ts'
import type { Answer, Level, Statement } from '../statements/statement.ts'
import { sqlOf } from '../statements/read.ts'
import { undo, vacuum } from './heap.ts'
import { blockers, findRunning, isDeadlocked } from './locks.ts'
import { runStatement } from './run-statement.ts'
import { Blocked, Conflict } from './signals.ts'
import { checkCommit, forgetCommitted } from './ssi.ts'
import type { Context, Execution, Obstacle, Request, Rules, Settled, Store, TransactionId } from './types.ts'

/** The level of the transaction that a request begins; null if it begins none. */
export function levelBegun({ alone, statement, begins }: Request, rules: Rules): Level | null {
  if (!alone && statement.type !== 'begin' && begins === undefined) return null
  const named = statement.type === 'begin' ? statement.level : begins?.level
  return rules.overrideLevel === true ? rules.level : (named ?? rules.level)
}

/** Runs a statement. Returns the statements that have an answer: this one unless it waits, then those that it unblocked. */
export function execute(store: Store, rules: Rules, request: Request): readonly Settled[] {
  const { transaction: id, alone, statement, begins } = request
  const level = levelBegun(request, rules)
  if (level !== null)
    store.transactions.push({
      id,
      level,
      readOnly: begins?.readOnly ?? false,
      alone,
      xid: null,
      command: 0,
      snapshot: null,
      commit: null,
      wrote: false,
      readLocks: [],
      doomedBy: null,
      earliestOut: null,
    })
  const first = attempt(store, rules, newExecution(id, statement, store.commits))
  const warning = 'there is already a transaction in progress'
  const isNested = level === null && sqlOf(statement)?.type === 'begin'
  const own = isNested && first?.answer.type === 'result' ? { ...first, answer: { ...first.answer, warning } } : first
  return [...(own === null ? [] : [own]), ...resume(store, rules)]
}

export const newExecution = (by: TransactionId, statement: Statement, snapshot: number): Execution => ({
  by,
  statement,
  snapshot,
  obstacle: null,
  queue: null,
  cursors: {},
  inserted: 0,
  proposed: null,
  conflicting: null,
  unindexed: null,
  changes: [],
  checks: null,
  returned: [],
  events: [],
})

/** Rolls a transaction back, and returns the statements that this unblocks. */
export function abandon(store: Store, rules: Rules, by: TransactionId): readonly Settled[] {
  rollBack(store, by)
  return resume(store, rules)
}

const failInDeadlock = (context: Context): Settled => fail(context, new Conflict('deadlock', null, 'deadlock detected'))

/** Aborts a transaction if it is in a deadlock. Returns its answer, and those of the statements that this unblocks. */
export function breakDeadlock(store: Store, rules: Rules, victim: TransactionId): readonly Settled[] {
  const transaction = findRunning(store, victim)
  const execution = store.waits.find(({ by }) => by === victim)
  if (transaction === undefined || execution === undefined || !isDeadlocked(store, victim)) return []
  return [failInDeadlock({ store, rules, transaction, execution }), ...resume(store, rules)]
}

/** Resumes unblocked statements in the order in which they began to wait. */
function resume(store: Store, rules: Rules): readonly Settled[] {
  const settled: Settled[] = []
  for (;;) {
    const next = store.waits.find(({ by, obstacle }) => blockers(store, by, obstacle).length === 0)
    if (next === undefined) return settled
    if (rules.method === 'locks')
      Object.assign(next, newExecution(next.by, next.statement, store.commits), { obstacle: next.obstacle })
    const done = attempt(store, rules, next)
    if (done !== null) settled.push(done)
  }
}

/** Null if the statement has to wait. */
function attempt(store: Store, rules: Rules, execution: Execution): Settled | null {
  const { by, statement } = execution
  const transaction = findRunning(store, by)
  if (transaction === undefined)
    return { by, statement, answer: { type: 'aborted', why: 'lost', by: null }, events: [{ type: 'aborted', by }] }
  const context = { store, rules, transaction, execution }
  try {
    awaitOtherHolders(store, execution.obstacle)
    return finish(context, runStatement(context))
  } catch (error) {
    if (error instanceof SqlError) return fail(context, error)
    if (!(error instanceof Blocked)) throw error
    wait(context, error.obstacle)
    // The statement that closes the cycle fails. In PostgreSQL, the others have had their one check by then.
    return rules.keepDeadlocks !== true && isDeadlocked(store, by) ? failInDeadlock(context) : null
  }
}

/** The holders of a shared lock are awaited one after the other. */
function awaitOtherHolders(store: Store, obstacle: Obstacle | null): void {
  if (obstacle?.type !== 'transaction') return
  const [next, ...later] = obstacle.later.filter((id) => findRunning(store, id) !== undefined)
  if (next !== undefined) throw new Blocked({ ...obstacle, on: [next], later })
}

function wait({ store, rules, transaction, execution }: Context, obstacle: Obstacle): void {
  if (rules.method === 'locks') undo(store, transaction.id, transaction.command)
  // It keeps its place in line only for the same row.
  if (execution.obstacle?.key !== obstacle.key || execution.obstacle.type !== obstacle.type)
    store.waits = [...store.waits.filter((one) => one !== execution), execution]
  execution.obstacle = obstacle
}

function finish(context: Context, answer: Answer): Settled {
  const { store, transaction, execution } = context
  const { by, statement } = execution
  const end = transaction.alone ? 'commit' : sqlOf(statement)?.type
  const events = execution.events.toSorted((a, b) => Number(a.type === 'wrote') - Number(b.type === 'wrote'))
  store.waits = store.waits.filter((one) => one !== execution)
  if (end === 'commit') commit(context)
  else if (end === 'rollback') rollBack(store, by)
  else return { by, statement, answer, events }
  return { by, statement, answer, events: [...events, { type: end === 'commit' ? 'committed' : 'aborted', by }] }
}

/** The lab's own limits and its trigger only refuse a short statement. */
const REFUSALS = ['P0001', '54000']

/** With versions an error aborts the transaction, as in PostgreSQL. With locks only the statement fails, as in SQL Server. */
function fail(context: Context, error: SqlError): Settled {
  const { store, rules, transaction, execution } = context
  const { by, statement } = execution
  const { code, message } = error
  const isSql = statement.type === 'sql'
  const text = code === '23505' && statement.type === 'insert' ? `row ${statement.row} already exists` : message
  if (!(error instanceof Conflict) && (rules.method === 'locks' || (!isSql && REFUSALS.includes(code)))) {
    undo(store, by, transaction.command)
    execution.events = []
    const refused: Answer = { type: 'refused', why: text, ...(isSql && { code }) }
    if (!transaction.alone) return finish(context, refused)
    rollBack(store, by)
    return { by, statement, answer: refused, events: [{ type: 'aborted', by }] }
  }
  rollBack(store, by)
  const cause = error instanceof Conflict ? { why: error.why, by: error.by } : ({ why: 'error', by: null } as const)
  const answer: Answer = { type: 'aborted', ...cause, code, ...((isSql || cause.why === 'error') && { message: text }) }
  return { by, statement, answer, events: [{ type: 'aborted', by }] }
}

function commit(context: Context): void {
  const { store, transaction } = context
  checkCommit(context)
  const number = ++store.commits
  transaction.commit = number
  for (const tuple of store.tuples) {
    if (tuple.xmin.commit === null && tuple.xmin.by === transaction.id) tuple.xmin = { ...tuple.xmin, commit: number }
    if (tuple.xmax?.commit === null && tuple.xmax.by === transaction.id) tuple.xmax = { ...tuple.xmax, commit: number }
  }
  release(store, transaction.id)
}

function rollBack(store: Store, by: TransactionId): void {
  undo(store, by, 0)
  store.transactions = store.transactions.filter(({ id }) => id !== by)
  release(store, by)
}

function release(store: Store, by: TransactionId): void {
  store.locks = store.locks.filter((lock) => lock.by !== by)
  store.conditions = store.conditions.filter((one) => one.by !== by)
  store.waits = store.waits.filter((one) => one.by !== by)
  const snapshots = [...store.transactions.filter((one) => one.commit === null), ...store.waits]
  const oldest = Math.min(store.commits, ...snapshots.map(({ snapshot }) => snapshot ?? Infinity))
  vacuum(store, oldest)
  forgetCommitted(store, oldest)
}
