import { must } from '../../../../base/assert.ts'
import { ms } from '../../../../base/units.ts'
import { Simulation } from '../../../../kernel/simulation.ts'
import { labAt } from '../../../../features/definition/versions.ts'
import { defaultSetup } from '../../../../features/definition/setup.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { lab } from '../../lab.ts'
import { type SqlPlan, sqlPlan } from '../../studies/sql/sql-plan.ts'
import type { Transactions } from '../../types.ts'

export const paste = (texts: Record<string, string>, rows = ''): SqlPlan =>
  sqlPlan({ texts, rows }).next().value as SqlPlan

/** Presses *Run next* until no statement is left. `waited` holds the places of the statements that had to wait. */
export function runPlan(change: Partial<TransactionsConfig>, labVersion = lab.version) {
  const setup = defaultSetup(lab, 1, 1, { ...lab.defaults.config, ...change })
  const simulation = new Simulation<Transactions>(labAt(lab, labVersion), { setup, commands: [] })
  const look = (levels = 0) => must(lab.observe(simulation, { levels }).database, 'the database')
  const waited: number[] = []
  simulation.advanceTo(ms(5))
  for (let view = look(); view.turn !== null;) {
    const client = view.turn
    const { n, statement } = must(view.sessions.find(({ id }) => id === client)?.next[0], 'a statement')
    simulation.apply({ type: 'invoke', client, operation: { type: 'planned', n, statement } })
    simulation.advanceTo(simulation.now + ms(30))
    view = look()
    if (view.lines.at(-1)?.state === 'waits') waited.push(view.lines.length - 1)
  }
  return { ...look(1), waited }
}
