import {
  constant,
  type FigureCheck,
  type Listeners,
  ms,
  Random,
  SECOND,
  type SetupChange,
  simulate,
  stateOfKind,
  stream,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { GeneralsConfig } from '../protocol/config.ts'
import { PLANS } from '../protocol/state.ts'
import type { Generals } from '../types.ts'
import { decisions } from './decisions.ts'

/** A run whose disks take no time. */
function begin(seed: number, change: SetupChange<Generals>) {
  const seen = { sent: 0, answeredAt: 0 }
  const listeners: Listeners<Generals> = { sent: () => seen.sent++, completed: ({ at }) => (seen.answeredAt = at) }
  return { simulation: simulate(lab, { seed, sync: constant(0), ...change }, listeners), seen }
}

/** Whether both armies attack, and whether one is alone. */
function dawn(seed: number, words: number, copies: number): [number, number] {
  const config = { words, copies, capture: 'network' } as const
  const { simulation } = begin(seed, { servers: 2, config, network: { loss: 0.2 } })
  simulation.advanceTo(SECOND)
  const attacking = simulation
    .ids('server')
    .filter((id) => stateOfKind(simulation, id, 'army')?.decided === 'attack').length
  return [attacking === 2 ? 1 : 0, attacking === 1 ? 1 : 0]
}

/** Messages of one order, if nobody lies. */
function messagesOf(seed: number, problem: 'oral' | 'signed', generals: number, traitors: number): number {
  const { simulation, seen } = begin(seed, { servers: generals, config: { problem, traitors } })
  simulation.advanceTo(SECOND)
  return seen.sent
}

/** OM(1) withstands one traitor. Whether it obeys a loyal commander although two of six lieutenants lie. */
function obeysDespiteTwo(seed: number): number {
  const random = new Random(stream(seed, 'generals figures'))
  const lieutenants = ['L1', 'L2', 'L3', 'L4', 'L5', 'L6']
  const liars = [1, 2].map(() => lieutenants.splice(random.int(lieutenants.length), 1)[0])
  const config = { problem: 'oral', liars: liars.map((id) => `${id} ${random.pick(PLANS)}`).join(', ') } as const
  const { simulation } = begin(seed, { servers: 7, config })
  simulation.advanceTo(SECOND)
  return decisions(simulation)?.every(({ value }) => value === 'attack') === true ? 1 : 0
}

const write = { type: 'invoke', client: 'c1', operation: { type: 'write', key: 'x', value: '1' } } as const

const read = { type: 'invoke', client: 'c1', operation: { type: 'read', key: 'x' } } as const
const CASTRO = 'Castro & Liskov 1999'
const LAMPORT = 'Lamport, Shostak & Pease 1982'

export const figureChecks: readonly FigureCheck[] = [
  {
    id: 'two-generals',
    title: 'Five messengers: copies of the order, or acknowledgements',
    setup: 'each messenger is lost with probability 0.2',
    trials: { short: 1500, long: 100_000 },
    prepare: () => (seed) => [...dawn(seed, 1, 5), ...dawn(seed, 5, 1)],
    source: 'exact: (1 − P)ᵏ and (1 − P)ᵏ⁻¹ · P with P = pʳ',
    unit: 'share',
    figures: [
      { title: 'five copies: both attack', published: 0.99968 },
      { title: 'five copies: one army alone', published: 0.00032 },
      { title: 'five messages: both attack', published: 0.32768 },
      { title: 'five messages: one army alone', published: 0.08192 },
    ].map((figure) => ({ ...figure, statistic: { type: 'above', limit: 0.5 } })),
  },
  {
    id: 'orders',
    title: 'Byzantine generals: messages of one order',
    setup: 'nobody lies; in the last row two of six lieutenants do',
    trials: { short: 2, long: 100 },
    prepare: () => (seed) => [
      messagesOf(seed, 'oral', 4, 1),
      messagesOf(seed, 'oral', 7, 2),
      messagesOf(seed, 'oral', 10, 3),
      messagesOf(seed, 'signed', 4, 1),
      obeysDespiteTwo(seed),
    ],
    digits: 0,
    figures: [
      { title: 'OM(1), 4 generals', source: LAMPORT, unit: 'messages', published: 9 },
      { title: 'OM(2), 7 generals', source: LAMPORT, unit: 'messages', published: 156 },
      { title: 'OM(3), 10 generals', source: LAMPORT, unit: 'messages', published: 3609 },
      { title: 'SM(1), 4 generals: (n − 1)²', source: LAMPORT, unit: 'messages', published: 9 },
      {
        title: 'OM(1) obeys with 7 generals and 2 liars, as 7 > 2 · 2 + 1',
        source: `${LAMPORT}, Lemma 1`,
        published: 1,
      },
    ],
  },
  {
    id: 'pbft',
    title: 'PBFT: messages and time for a request',
    setup: 'every message takes 20 ms, and nothing is lost',
    trials: { short: 3, long: 10 },
    prepare: () => (seed) => {
      const replicas = (servers: number, change: Partial<GeneralsConfig> = {}) =>
        begin(seed, { servers, config: { problem: 'replicas', ...change }, latency: constant(ms(20)) })
      const four = replicas(4)
      const seven = replicas(7)
      const headless = replicas(4)
      headless.simulation.apply({ type: 'crash', process: 'r0' })
      const early = replicas(4, { tentative: true })
      const direct = replicas(4, { readOnly: true })
      for (const { simulation } of [four, seven, headless, early, direct]) {
        simulation.apply(simulation === direct.simulation ? read : write)
        simulation.advanceTo(simulation === headless.simulation ? SECOND : ms(250))
      }
      const answers = [four, early, direct, headless].map(({ seen }) => seen.answeredAt / 1000)
      return [four.seen.sent, seven.seen.sent, ...answers]
    },
    digits: 0,
    figures: [
      { title: 'messages, 4 replicas', source: `${CASTRO}, §4.2: 2n² − n + 1`, unit: 'messages', published: 29 },
      { title: 'messages, 7 replicas', source: `${CASTRO}, §4.2: 2n² − n + 1`, unit: 'messages', published: 92 },
      { title: 'answer after five delays', source: `${CASTRO}, Figure 1`, unit: 'ms', published: 100 },
      { title: 'with tentative replies after four', source: `${CASTRO}, §5.1`, unit: 'ms', published: 80 },
      { title: 'a read-only request after two', source: `${CASTRO}, §5.1`, unit: 'ms', published: 40 },
      {
        title: 'the primary is down: two timeouts and six delays',
        source: `${CASTRO}, §4.4`,
        unit: 'ms',
        published: 720,
      },
    ],
  },
]
