import { constant, ms, seconds, uniform } from '../../../../kit/index.ts'
import { drawNetwork } from '../../../../kit/testing/faults.ts'
import type { Draw, FaultScript } from '../../../../kit/testing/fault-runs.ts'
import { lab } from '../../lab.ts'
import { BARISTAS, CUSTOMERS } from '../../protocol/shop/config.ts'
import { processes } from '../../protocol/shop/processes.ts'
import type { Transactions } from '../../types.ts'
import { drawnSetup } from '../../../../kit/testing/setting-values.ts'

const FAULTS_UNTIL = seconds(6)
/** Long enough for a queue of abandoned orders, each of which holds the till until it times out. */
const RECOVERY = seconds(60)

/** Random orders under crashes, cuts, loss and broken machines. Afterwards the shop must answer a new order. */
export function shopScript({ seed, random, config }: Draw<Transactions>): FaultScript<Transactions> {
  const outcomes: Transactions['outcome'][] = []
  return {
    setup: drawnSetup(lab, {
      seed,
      config: { layout: 'shop', guests: 0, ...config },
      processes: processes(),
      network: drawNetwork(random, {
        slowestMs: [5, 40, 1500],
        loss: [0, 0.05, 0.2],
        duplication: [0, 0.1],
        fifo: 0.3,
      }),
      sync: uniform(ms(1), ms(random.pick([3, 20]))),
      workload: { rate: 2, readShare: 0, keys: CUSTOMERS.length },
    }),
    // Two separate writes lose the notification in a crash. That is what this setting shows.
    ...(config.publish === 'both' && { monitors: lab.monitors.filter(({ name }) => name !== 'Told After All') }),
    schedule: { from: ms(300), until: FAULTS_UNTIL, gap: { min: ms(50), max: ms(550) } },
    odds: { restart: 0.4, resume: 0.5, mend: 0.65, crash: 0.85, pause: 0.9 },
    extraFault: (_run, _target, dice) =>
      dice > 0.95 ? { type: 'act', process: random.pick(BARISTAS), action: { type: 'frother', works: false } } : null,
    observes: ['completed'],
    observe(event, { count }) {
      if (event.type === 'completed') outcomes.push(event.outcome)
      if (event.type === 'completed' && event.outcome.type === 'served') count('served')
      if (event.type === 'noted' && event.note.type === 'finished')
        count(event.note.commit ? 'participant commits' : 'participant aborts')
    },
    afterHealing({ simulation }) {
      simulation.apply({ type: 'network', settings: { latency: constant(ms(10)) } })
      simulation.advanceTo(FAULTS_UNTIL + RECOVERY)
      outcomes.length = 0
      simulation.apply({ type: 'invoke', client: 'c5', operation: { type: 'order', drink: 'espresso' } })
      simulation.advanceTo(simulation.now + seconds(6))
      const last = outcomes.at(-1)
      // A refusal for lack of coins or beans is a correct answer.
      if (last?.type === 'served' || (last?.type === 'sorry' && /no beans|declined/.test(last.why))) return null
      return `after healing, a customer was told “${last?.type ?? 'nothing'}”`
    },
  }
}
