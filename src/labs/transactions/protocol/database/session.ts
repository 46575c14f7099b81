import { type Env, fail, must, ok, type Process, type Result } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Database } from '../../types.ts'
import { newConnection, recordOutcome, route } from './connection.ts'
import type { Asked, DatabaseOperation, DatabaseOutcome, Line, SessionState } from './state.ts'
import { planOf } from './statements/plan.ts'
import { readStatements, sqlOf, statementProblem } from './statements/read.ts'
import { readShortStatements, shortProblem, type Statement, statementText } from './statements/statement.ts'

type SessionEnv = Env<Database>

/** The number of statements kept for the stage. */
const LINES = 40

/** A session sends the database one statement at a time, and knows whether it is in a transaction. */
export const session: Process<Database, SessionState> = {
  start: (durable, env) => ({
    kind: 'session',
    ...newConnection(durable?.kind === 'session' ? durable.transactions : 0),
    current: null,
    position: [env.elapsed(), 0],
    waiting: [],
    lines: [],
    next: 0,
    replayable: durable === null,
  }),

  invoke(self, { id, what }, env) {
    self.waiting = [...self.waiting, { id, what }]
    if (self.current === null) beginNext(self, env)
  },

  receive(self, _from, message, env) {
    if (message.type === 'Closed') disconnected(self, env)
    else if (message.type === 'Result' && message.request === self.current?.request) answered(self, message.answer, env)
  },

  expire() {},
  unreachable: (self, _peer, env) => disconnected(self, env),
  copy: (self) => ({ ...self, lines: self.lines.slice() }),
}

function beginNext(self: SessionState, env: SessionEnv): void {
  const [first, ...others] = self.waiting
  if (first === undefined) return
  self.waiting = others
  const read = statementsOf(first.what, self.next, env)
  if (!read.ok) return complete(self, first.id, { type: 'refused', why: read.error }, env)
  const [statement, ...rest] = read.value
  if (statement === undefined) return complete(self, first.id, { type: 'refused', why: 'there is nothing to run' }, env)
  send(self, first.id, statement, rest, env)
}

function statementsOf(what: DatabaseOperation, next: number, env: SessionEnv): Result<readonly Statement[]> {
  if (what.type === 'text') return (since2.readsSql(env) ? readStatements : readShortStatements)(what.text)
  // A second click that was made before the first one showed.
  if (what.type === 'planned' && what.n !== next) return fail('this statement has already run')
  return ok(what.type === 'run' ? what.statements : [what.type === 'planned' ? what.statement : what])
}

function send(
  self: SessionState,
  operation: string,
  statement: Statement,
  rest: readonly Statement[],
  env: SessionEnv,
) {
  if (self.lines.length === LINES) {
    self.replayable = false
    self.lines.shift()
  }
  const before = self.transactions
  const routed = route(self, {
    session: env.self,
    statement,
    method: env.config.method,
    run: env,
    problem: (since2.readsSql(env) ? statementProblem : shortProblem)(statement),
    answersOf: (id) => answersOf(self.lines, id),
  })
  if (self.transactions !== before) env.persist({ kind: 'session', transactions: self.transactions })
  const request = `${operation}.${rest.length}`
  self.current = { operation, request, statement, rest }
  self.lines.push({ transaction: routed.transaction, statement, at: env.elapsed(), outcome: null })
  followPlan(self, statement, env)
  if ('answer' in routed) return answered(self, routed.answer, env)
  self.position = [self.position[0], self.position[1] + 1]
  const database = must(env.peers('server')[0], 'the database')
  env.send(database, { type: 'Query', position: self.position, request, ...routed.request }, { channel: 'stream' })
}

export const answersOf = (lines: readonly Line[], transaction: string) =>
  lines.filter((line) => line.transaction === transaction).map(({ outcome }) => outcome)

/** Advances the plan if this is its next statement. */
function followPlan(self: SessionState, statement: Statement, env: SessionEnv): void {
  const planned = planOf(env.config.plan, env.self)[self.next]
  if (planned?.type === statement.type && statementText(planned) === statementText(statement)) self.next++
}

/** An operation stops at its first statement that fails. */
function answered(self: SessionState, outcome: DatabaseOutcome, env: SessionEnv): void {
  const { statement, rest, operation } = self.current as Asked
  self.current = null
  self.lines.push({ ...(self.lines.pop() as Line), outcome, answeredAt: env.elapsed() })
  recordOutcome(self, statement, outcome)
  const [next, ...others] = rest
  if (next !== undefined && hasSucceeded(outcome)) send(self, operation, next, others, env)
  else complete(self, operation, outcome, env)
}

export const hasSucceeded = ({ type }: DatabaseOutcome): boolean =>
  type === 'rows' || type === 'done' || type === 'result'

function complete(self: SessionState, operation: string, outcome: DatabaseOutcome, env: SessionEnv): void {
  env.complete(operation, outcome)
  beginNext(self, env)
}

/** A lost connection aborts the transaction. The outcome of a commit in flight is unknown. */
function disconnected(self: SessionState, env: SessionEnv): void {
  if (self.lines.length > 0) self.replayable = false
  if (self.open !== null) self.open = { ...self.open, over: true }
  if (self.current === null) return
  const { statement } = self.current
  const type = sqlOf(statement)?.type ?? statement.type
  const mayHaveHappened = type === 'commit' || (self.open === null && !['read', 'find', 'select'].includes(type))
  answered(self, mayHaveHappened ? { type: 'unknown' } : { type: 'aborted', why: 'lost', by: null }, env)
}
