import {
  type Command,
  type Event,
  ms,
  type Random,
  seconds,
  type Simulation,
  uniform,
  type World,
} from '../../../../kit/index.ts'
import type { Draw, FaultScript } from '../../../../kit/testing/fault-runs.ts'
import { lab } from '../../lab.ts'
import { committedValue } from '../../view-model/database/rows-view.ts'
import { databaseState } from '../../view-model/database/states.ts'
import type { Statement } from '../../protocol/database/statements/statement.ts'
import type { DatabaseOperation } from '../../protocol/database/state.ts'
import type { Transactions } from '../../types.ts'
import { drawInOrder, drawnSetup } from '../../../../kit/testing/setting-values.ts'

/** Random transactions at a random level, while the database crashes and sessions are cut off. */
export function databaseScript({ seed, random, config }: Draw<Transactions>): FaultScript<Transactions> {
  const tally = new Tally()
  return {
    setup: drawnSetup(lab, {
      seed,
      config: { rows: 'x = 1, y = 2, n = 0', ...drawInOrder(lab, random, ['method', 'level', 'sessions']), ...config },
      sync: uniform(ms(1), ms(random.pick([2, 20]))),
    }),
    schedule: { from: ms(20), until: seconds(1), gap: { min: ms(2), max: ms(12) } },
    injectFaults({ simulation }) {
      const up = simulation.ids('client').filter((id) => simulation.status(id) === 'up')
      if (up.length > 0) simulation.apply({ type: 'invoke', client: random.pick(up), operation: operation(random) })
      if (random.chance(0.05)) simulation.apply(fault(random, simulation))
    },
    observes: ['invoked', 'completed'],
    observe(event, run) {
      tally.observe(event)
      if (event.type === 'noted' && event.note.type === 'aborts') run.count(event.note.why)
      if (event.type === 'completed' && event.outcome.type === 'aborted') run.count(event.outcome.why)
      if (event.type === 'completed' && event.outcome.type === 'unknown') run.count('unknown commit')
    },
    heal: ({ simulation }) => restartAll(simulation),
    afterHealing({ simulation }) {
      const usable = isUsable(simulation)
      return tally.problem(count(simulation)) ?? (usable ? null : 'a session cannot use a row that nobody else uses')
    },
  }
}

/** Adds one to the row n, which is safe at every isolation level. */
const COUNT: DatabaseOperation = {
  type: 'run',
  statements: [{ type: 'begin' }, { type: 'add', row: 'n', by: 1 }, { type: 'commit' }],
}

/** Compares the row n with what clients were told: each confirmed transaction has happened once, and no aborted one. */
class Tally {
  readonly #open = new Set<string>()
  #confirmed = 0
  #unknown = 0

  observe(event: Event<Transactions>): void {
    if (event.type === 'invoked' && event.what === COUNT) this.#open.add(event.operation)
    if (event.type !== 'completed' || !this.#open.delete(event.operation)) return
    if (event.outcome.type === 'done') this.#confirmed++
    if (event.outcome.type === 'unknown') this.#unknown++
  }

  problem(n: number): string | null {
    const most = this.#confirmed + this.#unknown + this.#open.size
    return n >= this.#confirmed && n <= most ? null : `n is ${n}, expected ${this.#confirmed} to ${most}`
  }
}

/** `COUNT`, or a transaction of random statements. */
function operation(random: Random): DatabaseOperation {
  if (random.chance(0.3)) return COUNT
  const middle = Array.from({ length: 2 + random.int(2) }, () => randomStatement(random))
  return {
    type: 'run',
    statements: [{ type: 'begin' }, ...middle, { type: random.chance(0.05) ? 'rollback' : 'commit' }],
  }
}

function randomStatement(random: Random): Statement {
  const row = random.pick(['x', 'y', 'x', 'y', 'w'])
  const where = `id <> n and value % 3 = ${random.int(3)}`
  return random.pick<Statement>([
    { type: 'read', row },
    { type: 'read', row },
    { type: 'find', where },
    { type: 'write', row, value: random.int(100) },
    { type: 'update', set: 'value + 1', where },
    { type: 'insert', row, value: random.int(100) },
    { type: 'remove', where: `id = ${row}` },
  ])
}

/** A random fault, or the recovery from the last one. */
function fault(random: Random, world: World<Transactions>): Command<Transactions> {
  const sessions = world.ids('client')
  const session = random.pick(sessions)
  const down = ['db', ...sessions].filter((id) => world.status(id) === 'down')
  const cuts = world.cuts()
  if (down.length > 0) return { type: 'restart', process: random.pick(down) }
  if (cuts.length > 0) return { type: 'mend', links: cuts }
  return random.pick<Command<Transactions>>([
    { type: 'crash', process: 'db' },
    { type: 'crash', process: session },
    {
      type: 'cut',
      links: [
        { from: session, to: 'db' },
        { from: 'db', to: session },
      ],
    },
  ])
}

/** Ends all open transactions by restarting every process. */
function restartAll(simulation: Simulation<Transactions>): void {
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  for (const process of ['db', ...simulation.ids('client')]) {
    if (simulation.status(process) !== 'down') simulation.apply({ type: 'crash', process })
    simulation.apply({ type: 'restart', process })
  }
  simulation.advanceTo(simulation.now + ms(100))
}

/** Whether each session can commit a transaction when it runs alone. */
function isUsable(simulation: Simulation<Transactions>): boolean {
  const before = count(simulation)
  for (const client of simulation.ids('client')) {
    simulation.apply({ type: 'invoke', client, operation: COUNT })
    simulation.advanceTo(simulation.now + ms(200))
  }
  return count(simulation) === before + simulation.ids('client').length
}

const count = (world: World<Transactions>): number => Number(committedValue(databaseState(world)?.store, 'n'))
