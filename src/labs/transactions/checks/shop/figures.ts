import { constant, type FigureCheck, type Micros, ms, seconds, simulate } from '../../../../kit/index.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { lab } from '../../lab.ts'
import { CUSTOMERS } from '../../protocol/shop/config.ts'

/** Starts a run in which each customer orders `drinks` lattes. */
function startShop(seed: number, change: Partial<TransactionsConfig>, drinks: number, latency: Micros) {
  const config = { layout: 'shop', guests: 0, purse: 1000, ...change } as const
  const setup = { seed, servers: 1, config, latency: constant(latency), sync: constant(0) }
  const seen = { messages: 0, served: 0, acks: 0, handed: [] as Micros[], workDone: 0, committed: 0 }
  const simulation = simulate(lab, setup, {
    sent({ message, at }) {
      if (VOTING.includes(message.type)) seen.messages++
      if (message.type === 'Ack') seen.acks++
      if (message.type === 'Done') seen.workDone = at
    },
    noted({ note, at }) {
      if (note.type === 'finished') seen.committed = at
      if (note.type === 'made') seen.handed.push(at)
    },
    completed: ({ outcome }) => outcome.type === 'served' && seen.served++,
  })
  for (let i = 0; i < drinks; i++) {
    for (const client of CUSTOMERS)
      simulation.apply({ type: 'invoke', client, operation: { type: 'order', drink: 'latte' } })
  }
  return { simulation, seen }
}

const VOTING = ['Prepare', 'Vote', 'Decision', 'Ack']

/** The mean time between two drinks in a busy shop, in milliseconds. */
function pace(seed: number, commit: 'saga' | 'twoPhase'): number {
  const { simulation, seen } = startShop(seed, { commit }, 5, 0)
  simulation.advanceTo(seconds(12))
  const times = seen.handed.slice(4, 21)
  return ((times.at(-1) as Micros) - (times[0] as Micros)) / (times.length - 1) / ms(1)
}

/** The share of orders that are served when 10 % of the commands to the till and the stock are lost. */
function served(seed: number, tries: number): number {
  const config = { commit: 'saga', tries, retryAfter: ms(100), payTime: ms(1), makeTime: ms(1) } as const
  const { simulation, seen } = startShop(seed, config, 2, ms(1))
  for (const to of ['till', 'stock'])
    simulation.apply({ type: 'link', link: { from: 'desk', to }, settings: { loss: 0.1 } })
  simulation.advanceTo(seconds(5))
  return seen.served / (2 * CUSTOMERS.length)
}

export const shopExperiments: readonly FigureCheck[] = [
  {
    id: 'two-phase-commit',
    title: 'Two-phase commit: messages for one order',
    setup: 'four participants, nothing is lost',
    trials: { short: 1, long: 3 },
    prepare: () => (seed) => {
      const { simulation, seen } = startShop(seed, { commit: 'twoPhase' }, 1, ms(1))
      simulation.advanceTo(seconds(4))
      return [
        seen.messages / seen.served,
        (seen.messages - seen.acks) / seen.served,
        (seen.committed - seen.workDone) / ms(1),
      ]
    },
    digits: 0,
    figures: [
      {
        title: 'votes, decisions and acknowledgements',
        source: 'exact: 4N for N participants',
        unit: 'messages',
        published: 16,
      },
      {
        title: 'without acknowledgements',
        source: 'Gray & Lamport 2006: 3N − 3, N = 5 with the desk',
        unit: 'messages',
        published: 12,
      },
      {
        title: 'from the end of the work until all have committed',
        source: 'Gray & Lamport 2006',
        unit: 'message delays',
        published: 4,
      },
    ],
  },
  {
    id: 'coffee',
    title: 'A busy coffee shop: the time between two drinks',
    setup: 'to pay takes 100 ms, to make a drink 300 ms; two baristas; messages and disks take no time',
    trials: { short: 1, long: 3 },
    prepare: () => (seed) => [pace(seed, 'saga'), pace(seed, 'twoPhase')],
    unit: 'ms',
    digits: 0,
    figures: [
      { title: 'sagas: as fast as two baristas', source: 'exact: 300 / 2', published: 150 },
      {
        title: 'two-phase commit: the drawer is locked until the drink is made',
        source: 'exact: 100 + 300',
        published: 400,
      },
    ],
  },
  {
    id: 'saga-retries',
    title: 'Sagas that get through',
    setup: 'each command to till or stock is lost with probability 0.1',
    trials: { short: 60, long: 3000 },
    prepare: () => (seed) => [served(seed, 1), served(seed, 2)],
    figures: [
      { title: 'one try for each step', source: 'exact: q², q = 0.9', unit: 'share', digits: 3, published: 0.81 },
      { title: 'two tries', source: 'exact: (1 − (1 − q)²)²', unit: 'share', digits: 3, published: 0.9801 },
    ],
  },
]
