import type { Versioned } from '../../../../kit/index.ts'
import { NEWEST } from '../../legacy/versions.ts'
import { type Connection, newConnection, recordOutcome, route } from './connection.ts'
import { findRunning, waitsFor } from './store/locks.ts'
import { type InitialData, openStore } from './store/store.ts'
import { abandon, execute, levelBegun } from './store/transactions.ts'
import type { Rules, Settled, Store, TransactionEvent, TransactionId } from './store/types.ts'
import type { StatementOrder } from './statements/plan.ts'
import type { Answer, Statement } from './statements/statement.ts'

interface Answered {
  readonly step: number
  readonly transaction: TransactionId
  /** As it was sent: `write x = read + 20` has its value. */
  readonly statement: Statement
  readonly answer: Answer
}

/** One statement of a plan is sent. A `step` is the position of a statement in the plan. */
export interface Turn {
  readonly step: number
  /** Its own answer unless it waits, and those of the statements that it unblocked. */
  readonly answers: readonly Answered[]
  /** The statements that wait afterwards. */
  readonly waiting: readonly { readonly step: number; readonly on: readonly TransactionId[] }[]
}

export interface Replay {
  readonly store: Store
  readonly turns: readonly Turn[]
  readonly events: readonly TransactionEvent[]
}

/** Runs a plan on a new database, without a network. As with *Run next*, a session that waits sends the rest later. */
export function replay(plan: StatementOrder, rules: Rules, data: InitialData, run: Versioned = NEWEST): Replay {
  const player = new Player(plan, rules, openStore(data, run), run)
  const unsent = [...plan.keys()]
  for (;;) {
    const next = unsent.findIndex((step) => player.isFree(step))
    if (next === -1) return { store: player.store, turns: player.turns, events: player.events }
    player.send(unsent.splice(next, 1)[0] as number)
  }
}

class Player {
  readonly store: Store
  readonly turns: Turn[] = []
  readonly events: TransactionEvent[] = []
  readonly #plan: StatementOrder
  readonly #rules: Rules
  readonly #run: Versioned
  readonly #connections = new Map<string, Connection>()
  /** The step that each transaction awaits an answer to. */
  readonly #pending = new Map<TransactionId, number>()

  constructor(plan: StatementOrder, rules: Rules, store: Store, run: Versioned) {
    this.#run = run
    this.#plan = plan
    this.#rules = rules
    this.store = store
  }

  isFree(step: number): boolean {
    return [...this.#pending.values()].every((other) => this.#plan[other]?.session !== this.#plan[step]?.session)
  }

  send(step: number): void {
    const { session, statement } = this.#plan[step] as StatementOrder[number]
    const connection = this.#connections.get(session) ?? newConnection()
    this.#connections.set(session, connection)
    const before = connection.open?.id
    const answersOf = (id: TransactionId): Answer[] =>
      this.turns.flatMap(({ answers }) =>
        answers.filter(({ transaction }) => transaction === id).map(({ answer }) => answer),
      )
    const routed = route(connection, {
      session,
      statement,
      method: this.#rules.method,
      run: this.#run,
      problem: null,
      answersOf,
    })
    const { transaction: by } = routed
    const settled: Settled[] = []
    if ('answer' in routed) settled.push({ by, statement, answer: routed.answer, events: [] })
    else {
      // Before version 3, the short `begin` rolls back the transaction that its session left open.
      if (before !== undefined && before !== by && findRunning(this.store, before) !== undefined) {
        this.events.push({ type: 'aborted', by: before })
        settled.push(...abandon(this.store, this.#rules, before))
      }
      const level = levelBegun(routed.request, this.#rules)
      if (level !== null) this.events.push({ type: 'began', by, level })
      settled.push(...execute(this.store, this.#rules, routed.request))
    }
    this.#pending.set(by, step)
    const answers = settled.map((one) => this.#answer(one))
    const waiting = [...this.#pending].map(([id, other]) => ({ step: other, on: waitsFor(this.store, id) }))
    this.turns.push({ step, answers, waiting })
  }

  #answer({ by, statement, answer, events }: Settled): Answered {
    const step = this.#pending.get(by) as number
    this.#pending.delete(by)
    this.events.push(...events)
    recordOutcome(this.#connections.get(this.#plan[step]?.session ?? '') as Connection, statement, answer)
    return { step, transaction: by, statement, answer }
  }
}
