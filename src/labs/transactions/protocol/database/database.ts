import { type Env, findCycle, graphOf, type Process, type ProcessId } from '../../../../kit/index.ts'
import { dependencies, emptyHistory, forget, type History, initialRows, isIdle, remember } from './history.ts'
import * as v1 from '../../legacy/v1.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Database } from '../../types.ts'
import type { TransactionsConfig } from '../config.ts'
import { findRunning, waitsFor } from './store/locks.ts'
import { copyStore, openStore, reopen, storedData } from './store/store.ts'
import { abandon, breakDeadlock, execute, levelBegun } from './store/transactions.ts'
import type { Rules, Settled, TransactionEvent, TransactionId } from './store/types.ts'
import { type DatabaseMessage, sessionOf } from './messages.ts'
import type { DatabaseState, Position } from './state.ts'

type DatabaseEnv = Env<Database>

/** The one server of the layout `database`. */
export const database: Process<Database, DatabaseState> = {
  start(durable, env) {
    const { rows, ...stores } = recover(durable, env)
    const again = env.elapsed() > 0
    env.note({ type: 'opened', again, rows })
    if (again) for (const session of env.peers('client')) env.send(session, { type: 'Closed' }, { channel: 'stream' })
    return { kind: 'database', ...stores, history: emptyHistory(rows), asked: [], received: {} }
  },

  receive(self, from, message, env) {
    if (message.type === 'Query' && isNew(self, from, message.position)) serve(self, from, message, env)
  },

  /** A lost connection aborts the transaction of its session. */
  unreachable(self, session, env) {
    for (const { id } of runningOf(self, session)) rollBack(self, id, env)
  },

  act(self, { session }, env) {
    for (const { id } of runningOf(self, session))
      reply(self, breakDeadlock(self.store, rulesOf(env.config), id), id, env)
  },

  expire() {},
  copy: (self) => ({ ...self, store: copyStore(self.store) }),
}

export function recover(durable: Database['durable'] | null, env: Pick<DatabaseEnv, 'config' | 'labVersion'>) {
  if (!since2.followsPostgres(env)) return v1.recover(durable, env.config)
  const fresh = openStore(env.config, env)
  const store = durable !== null && 'tuples' in durable ? reopen(fresh.catalog, durable) : fresh
  return { store, rows: initialRows(store) }
}

/** Like TCP, the connection discards duplicates, so no statement runs twice. */
function isNew(self: DatabaseState, session: ProcessId, position: Position): boolean {
  const [started, count] = self.received[session] ?? [-1, 0]
  if (position[0] < started || (position[0] === started && position[1] <= count)) return false
  self.received = { ...self.received, [session]: position }
  return true
}

function serve(
  self: DatabaseState,
  session: ProcessId,
  query: Extract<DatabaseMessage, { type: 'Query' }>,
  env: DatabaseEnv,
): void {
  const { request, transaction, statement, alone } = query
  const rules = rulesOf(env.config)
  const level = levelBegun(query, rules)
  const isRunning = findRunning(self.store, transaction) !== undefined
  // A transaction runs one statement at a time, and begins only once.
  if (self.asked.some((one) => one.by === transaction) || (isRunning && level !== null)) return
  // A session that begins a new transaction has given up its earlier one.
  for (const { id } of runningOf(self, session)) if (id !== transaction) rollBack(self, id, env)
  self.asked = [...self.asked, { by: transaction, session, request }]
  const beginsBlock = statement.type === 'begin' || (level !== null && !alone)
  if (beginsBlock && isStale(self.history)) self.history = forget(self.history, 0)
  if (level !== null) record(self, [{ type: 'began', by: transaction, level }], env)
  const settled = since2.followsPostgres(env) ? execute(self.store, rules, query) : v1.execute(self, rules, query)
  reply(self, settled, transaction, env)
  const on = waitsFor(self.store, transaction)
  if (on.length > 0) env.note({ type: 'waits', by: transaction, on, statement })
}

const runningOf = ({ store }: DatabaseState, session: ProcessId) =>
  store.transactions.filter((one) => one.commit === null && sessionOf(one.id) === session)

function rollBack(self: DatabaseState, transaction: TransactionId, env: DatabaseEnv): void {
  const rules = rulesOf(env.config)
  self.asked = self.asked.filter(({ by }) => by !== transaction)
  const settled = since2.followsPostgres(env)
    ? abandon(self.store, rules, transaction)
    : v1.abandon(self, rules, transaction)
  record(self, [{ type: 'aborted', by: transaction }], env)
  reply(self, settled, transaction, env)
}

/** The number of ended transactions kept for the graph. */
const SHOWN = 8

/** Whether to clear the graph: the database is idle, and the graph has a cycle or is half full. */
function isStale(history: History): boolean {
  if (!isIdle(history)) return false
  return (
    history.transactions.length >= SHOWN / 2 || (history.overlap && findCycle(graphOf(dependencies(history))) !== null)
  )
}

function record(self: DatabaseState, events: readonly TransactionEvent[], env: DatabaseEnv): void {
  if (events.length === 0) return
  self.history = remember(self.history, events, SHOWN)
  env.note({ type: 'did', deeds: events })
}

/** Sends each answer to its session, after the disk has the commits. */
function reply(self: DatabaseState, settled: readonly Settled[], asked: TransactionId, env: DatabaseEnv): void {
  if (settled.some(({ events }) => events.some(({ type }) => type === 'committed')))
    env.persist({ kind: 'database', ...(since2.followsPostgres(env) ? storedData(self.store) : v1.storedData(self)) })
  for (const { by, statement, answer, events } of settled) {
    if (by !== asked) env.note({ type: 'goesOn', by, statement })
    record(self, events, env)
    if (answer.type === 'aborted') env.note({ type: 'aborts', by, why: answer.why, because: answer.by })
    const asker = self.asked.find((one) => one.by === by)
    self.asked = self.asked.filter((one) => one !== asker)
    if (asker !== undefined)
      env.send(asker.session, { type: 'Result', request: asker.request, answer }, { channel: 'stream' })
  }
}

export const rulesOf = ({
  level,
  overrideLevel,
  method,
  trigger,
  keepDeadlocks,
  mistakes,
}: TransactionsConfig): Rules => ({
  level,
  overrideLevel,
  method,
  trigger,
  keepDeadlocks,
  snapshotForSerializable: mistakes.snapshotForSerializable,
  retryWritesOnly: mistakes.retryWritesOnly,
})
