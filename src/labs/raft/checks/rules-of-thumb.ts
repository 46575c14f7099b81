import {
  calculators,
  constant,
  type FigureCheck,
  ms,
  SECOND,
  type SetupChange,
  simulate,
  slowestFrom,
  slowPages,
  toMs,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Raft } from '../types.ts'

/** The run settles for this long before it is measured. */
const WARM_UP = 3 * SECOND
const WRITES = { rate: 10, readShare: 0, keys: 3, distribution: 'uniform' } as const

/** The latencies in milliseconds and the number of messages in `length` microseconds of a run. */
function measure(setup: SetupChange<Raft>, length: number): { latencies: number[]; messages: number } {
  const result = { latencies: [] as number[], messages: 0 }
  const calls = new Map<string, number>()
  const simulation = simulate(lab, setup, {
    invoked: ({ operation, at }) => calls.set(operation, at),
    sent: ({ at }) => at > WARM_UP && result.messages++,
    completed: ({ operation, at }) => at > WARM_UP && result.latencies.push(toMs(at - (calls.get(operation) ?? 0))),
  })
  while (simulation.step(WARM_UP + length));
  return result
}

const SOURCE = 'docs/CALCULATORS.md'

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
        const setup = { seed, latency: constant(ms(1)), sync: constant(ms(sync)), workload: { ...WRITES, rate: 1 } }
        return slowestFrom(measure({ ...setup, servers: 5 }, 60 * SECOND).latencies, 0.5)
      }),
    figures: SYNCS.map((sync) => ({
      source: SOURCE,
      digits: 1,
      title: `4l + d with a sync of ${sync} ms`,

      unit: 'ms',
      published: calculators.writeLatency(1, sync),
    })),
  },
  {
    id: 'idle-traffic',
    title: 'Messages of an idle cluster',
    setup: 'No client asks for anything. Counted over 12 s.',
    trials: { short: 3, long: 10 },
    prepare: () => (seed) =>
      IDLE.map(({ servers, heartbeat }) => {
        const config = { heartbeatInterval: ms(heartbeat) }
        return measure({ seed, servers, config }, 12 * SECOND).messages / 12
      }),
    figures: IDLE.map(({ servers, heartbeat }) => ({
      source: SOURCE,
      digits: 1,
      title: `2(n − 1) per heartbeat: ${servers} servers, ${heartbeat} ms`,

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
      const { latencies } = measure({ seed, servers: 5, network: { loss: 0.05 }, workload: WRITES }, 100 * SECOND)
      const { pages, slow } = slowPages(latencies, 0.05, 20, 20)
      return [slow / pages]
    },
    source: SOURCE,
    unit: 'share',
    digits: 1,
    figures: [
      {
        title: '20 writes, one slower than the p95',
        published: calculators.tail(0.05, 20),
        judged: 'report',
      },
    ],
  },
]
