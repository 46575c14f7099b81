import { seconds } from '../../../base/units.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { defaultSetup } from '../../../lab/definition/setup.ts'
import { lab } from '../lab.ts'
import { STRATEGIES } from '../protocol/state.ts'
import { type Chain, FLAWS } from '../types.ts'
import { followOneTip } from '../view-model/states.ts'

/** Crashes, cuts, attackers and invalid blocks. After healing, all nodes must come to follow one tip. */
export const plan: FaultPlan<Chain> = {
  stream: 'faults',
  minCoverage: {
    'a reorganisation': { counter: 'reorganised', share: 0.5 },
    'a difficulty adjustment': { counter: 'retargeted', share: 0.5 },
    'a rejected block': { counter: 'rejected', share: 0.2 },
    'an undone payment': { counter: 'undone', share: 0.1 },
    'a secret block published': { counter: 'published', share: 0.03 },
  },
  script: ({ seed, random, config }) => ({
    setup: {
      ...defaultSetup(lab, seed, 3 + random.int(3), {
        ...lab.defaults.config,
        topic: random.pick(['forks', 'attacks'] as const),
        window: random.pick([6, 10, 20]),
        tieBreak: random.pick(['first', 'random'] as const),
        warpRule: random.chance(0.5),
        ...config,
      }),
      workload: lab.defaults.workload,
    },
    schedule: { from: seconds(5), until: seconds(200), gap: { min: seconds(3), max: seconds(20) } },
    odds: { restart: 0.25, resume: 0.3, mend: 0.35, crash: 0.42, pause: 0.46 },
    extraFault({ simulation }, process, dice) {
      if (dice > 0.72 || simulation.status(process) !== 'up') return null
      if (dice < 0.54) return { type: 'act', process, action: { type: 'forge', flaw: random.pick(FLAWS) } }
      return { type: 'act', process, action: { type: 'strategy', strategy: random.pick(STRATEGIES) } }
    },
    afterHealing({ simulation }) {
      for (const process of simulation.ids('server'))
        simulation.apply({ type: 'act', process, action: { type: 'strategy', strategy: 'honest' } })
      for (let at = 240; at < 3000; at += 7) {
        simulation.advanceTo(seconds(at))
        if (followOneTip(simulation)) return null
      }
      return 'the nodes still follow different tips'
    },
  }),
}
