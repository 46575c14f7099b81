import {
  calculators,
  defaultSetup,
  eventSet,
  type FigureCheck,
  ms,
  SECOND,
  type Setup,
  Simulation,
  slowestFrom,
  slowPages,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Raft } from '../types.ts'

/** The run settles for this long before it is measured. */
const WARM_UP = 3 * SECOND
const WRITES = { rate: 10, readShare: 0, keys: 3, distribution: 'uniform' } as const

/** The latencies in milliseconds and the number of messages in `length` microseconds of a run. */
function measure(setup: Setup<Raft>, length: number): { latencies: number[]; messages: number } {
  const result = { latencies: [] as number[], messages: 0 }
  const calls = new Map<string, number>()
  const simulation = new Simulation<Raft>(lab, { setup, commands: [] }, undefined, {
    wants: eventSet(['sent', 'invoked', 'completed']),
    causes: false,
    observe(event) {
      if (event.type === 'invoked') calls.set(event.operation, event.at)
      if (event.at <= WARM_UP) return
      if (event.type === 'sent') result.messages++
      if (event.type === 'completed') result.latencies.push((event.at - (calls.get(event.operation) ?? 0)) / ms(1))
    },
  })
  while (simulation.step(WARM_UP + length));
  return result
}

const setupOf = (seed: number, servers: number): Setup<Raft> => defaultSetup(lab, seed, servers)
const fixed = (milliseconds: number) => ({ type: 'constant', value: ms(milliseconds) }) as const
const mean = { statistic: { type: 'mean' }, digits: 1, source: 'docs/CALCULATORS.md' } as const

const SYNCS = [0, 1, 10, 50]
const IDLE = [
  { servers: 3, heartbeat: 120 },
  { servers: 5, heartbeat: 60 },
]

/** The calculators' formulas beside this engine. */
export const rulesOfThumb: readonly FigureCheck[] = [
  {
    id: 'write-latency',
    title: 'The time of a write',
    setup: 'Five servers 1 ms apart, and one write a second. The median of 60 s.',
    trials: { short: 3, long: 10 },
    prepare: () => (seed) =>
      SYNCS.map((sync) => {
        const base = setupOf(seed, 5)
        const network = { ...base.network, latency: fixed(1) }
        const disk = { ...base.disk, sync: fixed(sync) }
        return slowestFrom(
          measure({ ...base, network, disk, workload: { ...WRITES, rate: 1 } }, 60 * SECOND).latencies,
          0.5,
        )
      }),
    figures: SYNCS.map((sync, column) => ({
      ...mean,
      title: `4l + d with a sync of ${sync} ms`,
      column,
      unit: 'ms',
      published: calculators.writeLatency(1, sync),
      judged: 'equal',
    })),
  },
  {
    id: 'idle-traffic',
    title: 'Messages of an idle cluster',
    setup: 'No client asks for anything. Counted over 12 s.',
    trials: { short: 3, long: 10 },
    prepare: () => (seed) =>
      IDLE.map(({ servers, heartbeat }) => {
        const base = setupOf(seed, servers)
        return (
          measure({ ...base, config: { ...base.config, heartbeatInterval: ms(heartbeat) } }, 12 * SECOND).messages / 12
        )
      }),
    figures: IDLE.map(({ servers, heartbeat }, column) => ({
      ...mean,
      title: `2(n − 1) per heartbeat: ${servers} servers, ${heartbeat} ms`,
      column,
      unit: '/s',
      published: (2000 * (servers - 1)) / heartbeat,
      judged: 'report',
    })),
  },
  {
    id: 'slow-pages',
    title: 'Pages that meet the tail',
    setup: 'Five servers, 5 % loss, ten writes a second for 100 s. Consecutive writes are not quite independent.',
    trials: { short: 3, long: 20 },
    prepare: () => (seed) => {
      const base = setupOf(seed, 5)
      const { latencies } = measure(
        { ...base, network: { ...base.network, loss: 0.05 }, workload: WRITES },
        100 * SECOND,
      )
      const { pages, slow } = slowPages(latencies, 0.05, 20, 20)
      return [slow / pages]
    },
    figures: [
      {
        ...mean,
        title: '20 writes, one slower than the p95',
        column: 0,
        unit: 'share',
        published: calculators.tail(0.05, 20),
        judged: 'report',
      },
    ],
  },
]
