import { ms, seconds } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { Coverage, FaultPlan, FaultRun } from '../../../kit/testing/fault-runs.ts'
import { defaultSetup } from '../../../lab/definition/setup.ts'
import { lab } from '../lab.ts'
import type { ZooConfig } from '../protocol/config.ts'
import type { Zoo } from '../types.ts'
import { clientState, holdersOf, treesAgree } from '../view-model/states.ts'

const MIN_COVERAGE: Coverage = {
  'a second leader': { counter: 'leading', times: 2, share: 0.5 },
  'twenty commits': { counter: 'committed', times: 20, share: 0.6 },
  'an expired session': { counter: 'sessionExpired', share: 0.3 },
  'a watch event': { counter: 'notified', share: 0.7 },
  'a lock that changes hands': { counter: 'acquired', times: 2, share: 0.6 },
  'a DIFF': { counter: 'DIFF', share: 0.9 },
  'a SNAP': { counter: 'SNAP', share: 0.2 },
  'a TRUNC': { counter: 'truncated', share: 0.01 },
}

/** Faults of servers and clients, with short ticks. After healing, all trees agree and one client holds the lock. */
export const plan: FaultPlan<Zoo> = {
  stream: 'faults',
  minCoverage: MIN_COVERAGE,
  script({ seed, random, config }) {
    const drawn: ZooConfig = {
      ...lab.defaults.config,
      tickTime: ms(200),
      sessionTimeout: ms(random.pick([1200, 2000])),
      holdTime: ms(random.pick([0, 400, 400])),
      commitLogCount: random.pick([5, 500]),
      observers: random.pick([0, 0, 1]),
      ...config,
    }
    const usual = defaultSetup(lab, seed, random.pick([3, 3, 4, 5]), drawn)
    return {
      setup: {
        ...usual,
        network: { ...usual.network, latency: { type: 'uniform', min: ms(1), max: ms(random.pick([10, 50])) } },
        disk: { sync: { type: 'uniform', min: ms(1), max: ms(30) }, lying: false },
        workload: { ...lab.defaults.workload, rate: 8 },
      },
      schedule: { from: ms(500), until: seconds(9), gap: { min: ms(50), max: ms(700) } },
      odds: { restart: 0.4, resume: 0.5, mend: 0.55, crash: 0.62, pause: 0.66 },
      extraFault,
      observe: (event, { count }) => event.type === 'noted' && event.note.type === 'following' && count(event.note.by),
      afterHealing,
    }
  },
}

function extraFault({ random, simulation }: FaultRun<Zoo>, target: string, dice: number): Command<Zoo> | null {
  const process = random.pick(simulation.ids('client'))
  const status = simulation.status(process)
  if (dice > 0.9) return null
  if (dice > 0.83) return { type: 'crash', process: target, keepsWrites: true }
  if (status !== 'up') return { type: status === 'down' ? 'restart' : 'resume', process }
  return dice > 0.76
    ? { type: 'act', process, action: { type: 'moveTo', server: target } }
    : { type: random.pick(['crash', 'pause'] as const), process }
}

function afterHealing({ simulation }: FaultRun<Zoo>): string | null {
  const problem = (): string | null => {
    if (!treesAgree(simulation)) return 'a server does not serve after healing, or the trees differ'
    const clients = simulation.ids('client').map((id) => clientState(simulation, id))
    if (clients.some((self) => self?.phase !== 'connected' || self.jobs.length > 0))
      return 'a client is stuck after healing'
    return holdersOf(simulation).length === 1 ? null : 'not exactly one client holds the lock after healing'
  }
  for (let at = seconds(10); at < seconds(60); at += ms(130)) {
    simulation.advanceTo(at)
    if (problem() === null) return null
  }
  return problem()
}
