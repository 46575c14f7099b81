import { ms, type Random, seconds, type Setup, setupWith, uniform } from '../../../kit/index.ts'
import { drawNetwork } from '../../../kit/testing/faults.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { Mode, PaxosConfig } from '../protocol/config.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Paxos } from '../types.ts'
import { readBack } from './read-back.testing.ts'
import { drawConfig, drawInOrder } from '../../../kit/testing/setting-values.ts'

/** The request that must succeed after healing. */
const LAST: Record<Mode, Operation> = {
  value: { type: 'propose', value: 'last' },
  log: { type: 'read', key: 'x' },
  keys: { type: 'serialRead', key: 'x' },
}

export const plan: FaultPlan<Paxos> = {
  stream: 'paxos chaos',
  wipesLast: readBack,
  harsh: { mayWipe: () => false },
  minCoverage: {
    'a beaten ballot': { counter: 'beaten', share: 0.2 },
    'a proposer bound by a vote': { counter: 'bound', share: 0.3 },
    'a second leader': { counter: 'leads', times: 2, share: 0.15 },
    'gaps filled with no-ops': { counter: 'gaps', share: 0.002 },
    'another coordinator’s write finished': { counter: 'finishes', share: 0.05 },
    '20 answers': { counter: 'answers', times: 20, share: 0.3 },
  },
  script({ seed, random, config }) {
    const setup = drawSetup(seed, random, config)
    const outcomes: Outcome['type'][] = []
    return {
      setup,
      schedule: { from: ms(200), until: seconds(5), gap: { min: ms(50), max: ms(450) } },
      observes: ['completed'],
      observe(event, { count }) {
        if (event.type === 'completed') {
          if (event.outcome.type !== 'unknown' && event.outcome.type !== 'failed') count('answers')
          if (event.process === 'c1' && event.at >= seconds(8)) outcomes.push(event.outcome.type)
        } else if (event.type === 'noted') {
          if (event.note.type === 'asks' && event.note.bound !== null) count('bound')
          if (event.note.type === 'leads' && event.note.gaps > 0) count('gaps')
        }
      },
      afterHealing({ simulation }) {
        // Proposers that retry at once can duel for ever (Lamport 2001 §2.4).
        if (setup.config.retry === 'at once') simulation.apply({ type: 'configure', config: { retry: 'backoff' } })
        // By then c1 has finished or given up its earlier operations.
        simulation.advanceTo(seconds(8))
        simulation.apply({ type: 'invoke', client: 'c1', operation: LAST[setup.config.mode] })
        simulation.advanceTo(seconds(10))
        const last = outcomes.at(-1) ?? 'nothing'
        return last === 'chosen' || last === 'read' ? null : `after healing, a client was told “${last}”`
      },
    }
  },
}

function drawSetup(seed: number, random: Random, change: Partial<PaxosConfig>): Setup<Paxos> {
  const servers = random.pick([3, 3, 4, 5, 5, 7])
  const config: PaxosConfig = {
    ...drawConfig(lab, seed),
    ...drawInOrder(lab, random, ['mode', 'ownValues', 'acceptQuorum', 'window', 'learners', 'backoff', 'retry']),
    ...change,
  }
  return setupWith(lab, {
    seed,
    servers,
    config,
    network: drawNetwork(random, {
      slowestMs: [5, 20, 40],
      loss: [0, 0.02, 0.1, 0.2],
      duplication: [0, 0.05],
      fifo: 0.3,
    }),
    sync: uniform(ms(1), ms(random.pick([3, 20]))),
    workload: { rate: config.mode === 'log' ? 60 : 25, readShare: 0.3, keys: 2 },
  })
}
