import { ms, seconds } from '../../../kit/index.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { Ping } from '../types.ts'
import { drawnSetup } from '../../../kit/testing/setting-values.ts'

/** Random crashes, pauses and partitions. After healing, no server may miss an answer. */
export const plan: FaultPlan<Ping> = {
  stream: 'faults',
  harsh: { mayWipe: () => true },
  minCoverage: {
    'a missed answer': { counter: 'missed', share: 0.9 },
    'ten answers': { counter: 'answered', times: 10, share: 0.9 },
  },
  script: ({ seed, random, config }) => ({
    setup: drawnSetup(lab, { seed, config, servers: 2 + random.int(4), workload: {} }),
    schedule: { from: ms(200), until: seconds(5), gap: { min: ms(100), max: ms(800) } },
    afterHealing({ simulation }) {
      const missed = () => lab.observe(simulation, {}).servers.reduce((sum, server) => sum + server.missed, 0)
      simulation.advanceTo(seconds(6))
      const before = missed()
      simulation.advanceTo(seconds(8))
      return missed() === before ? null : 'answers are still missed after healing'
    },
  }),
}
