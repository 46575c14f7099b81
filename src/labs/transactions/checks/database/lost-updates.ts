import { constant, type FigureCheck, ms, Random, simulate, stream } from '../../../../kit/index.ts'
import { lab } from '../../lab.ts'
import { committedValue } from '../../view-model/database/rows-view.ts'
import { databaseState } from '../../view-model/database/states.ts'
import type { Level, Statement } from '../../protocol/database/statements/statement.ts'

const WINDOW = 1000
const LENGTH = 100

/** How often two transactions that read a number and write it back lose one of the changes. */
export const lostUpdates: readonly FigureCheck[] = [
  figureCheck('read committed', 0.19),
  figureCheck('repeatable read', 0),
]

function figureCheck(level: Level, published: number): FigureCheck {
  return {
    id: `lost-update-${level.replace(' ', '-')}`,
    title: `Two transactions of ${LENGTH} ms within ${WINDOW / 1000} s, at ${level}`,
    setup: 'Each begins at a random instant, reads x, and writes x + 1 after 100 ms.',
    trials: { short: 300, long: 5000 },
    prepare: () => (seed) => [trial(seed, level) ? 1 : 0],
    source: '1 − (1 − d/W)²: they overlap',
    unit: 'share',
    digits: 1,
    figures: [{ title: 'a change is lost', statistic: { type: 'above', limit: 0.5 }, published }],
  }
}

/** Whether both have committed, and x has grown by only one. */
function trial(seed: number, level: Level): boolean {
  const random = new Random(stream(seed, 'lost updates'))
  const setup = { seed, config: { level, rows: 'x = 0' }, latency: constant(ms(1)), sync: constant(0) }
  const read = new Map<string, number>()
  let commits = 0
  const simulation = simulate(lab, setup, {
    completed({ outcome, process }) {
      if (outcome.type === 'rows') read.set(process, outcome.rows[0]?.value ?? 0)
      if (outcome.type === 'done') commits++
    },
  })
  const ask = (client: string, statements: readonly Statement[]): void =>
    simulation.apply({ type: 'invoke', client, operation: { type: 'run', statements } })
  const steps = ['T1', 'T2'].flatMap((client) => {
    const at = random.int(ms(WINDOW))
    return [
      { at, run: () => ask(client, [{ type: 'begin' }, { type: 'read', row: 'x' }]) },
      {
        at: at + ms(LENGTH),
        run: () => ask(client, [{ type: 'write', row: 'x', value: (read.get(client) ?? 0) + 1 }, { type: 'commit' }]),
      },
    ]
  })
  for (const { at, run } of steps.toSorted((a, b) => a.at - b.at)) {
    simulation.advanceTo(at)
    run()
  }
  simulation.advanceTo(ms(WINDOW + 2 * LENGTH))
  const x = committedValue(databaseState(simulation)?.store, 'x')
  return commits === 2 && x === 1
}
