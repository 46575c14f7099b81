import { constant, ms, seconds, setupWith, uniform } from '../../../kit/index.ts'
import { type FaultPlan, type FaultRun, healAll } from '../../../kit/testing/fault-runs.ts'
import { cutOff, usualFault } from '../../../kit/testing/faults.ts'
import { lab } from '../lab.ts'
import { type ElectionConfig, isLock } from '../protocol/config.ts'
import type { Election } from '../types.ts'
import { leaderOf, serversThatAre } from '../view-model/states.ts'
import { shuffledRing } from './rounds.ts'
import { drawConfig } from '../../../kit/testing/setting-values.ts'

const ODDS = { restart: 0.4, resume: 0.5, mend: 0.65, crash: 0.8, pause: 0.88 }
const END = seconds(4)

/**
 * Servers start elections or ask for the lock at random. A third of the runs have only the faults that the algorithm
 * allows for, so that the monitors whose promise ends with a fault judge whole runs too.
 */
export const plan: FaultPlan<Election> = {
  stream: 'faults',
  harsh: { mayWipe: () => true },
  minCoverage: {
    'an election is won': { counter: 'won', share: 0.25 },
    'a bully gives way to a higher one': { counter: 'outranked', share: 0.1 },
    'a bully run in which One Leader is promised throughout': { counter: 'promised bully', share: 0.02 },
    'five entries': { counter: 'entered', times: 5, share: 0.15 },
    'a deferred reply': { counter: 'deferred', share: 0.1 },
    'a queue at the manager': { counter: 'queued', share: 0.1 },
    'a lock without faults serves everyone': { counter: 'served', share: 0.1 },
  },
  script({ seed, random, config: given, isHarsh }) {
    const servers = 2 + random.int(random.chance(0.2) ? 11 : 5)
    const drawn = { ringOrder: shuffledRing(random, servers), holdFor: ms(60) }
    const config: ElectionConfig = { ...drawConfig(lab, seed), ...drawn, ...given }
    const isGentle = !isHarsh && random.chance(1 / 3)
    const sync = constant(random.pick([0, ms(3)]))
    return {
      setup: setupWith(lab, { seed, servers, config, latency: uniform(ms(2), ms(40)), sync, workload: {} }),
      schedule: { from: ms(1), until: END, gap: { min: ms(1), max: ms(160) } },
      injectFaults: (run) => step(run, isGentle),
      heal(run) {
        run.simulation.advanceTo(END)
        if (config.algorithm === 'bully' && run.watch.unpromised()[0] === null) run.count('promised bully')
        healAll(run.simulation)
      },
      afterHealing: (run) => (isLock(config.algorithm) ? serves(run, isGentle) : elects(run)),
    }
  },
}

function step({ simulation, random }: FaultRun<Election>, isGentle: boolean): void {
  const { algorithm } = simulation.config
  const process = random.pick(simulation.processes.filter(({ role }) => role !== 'client')).id
  if (random.chance(0.85)) {
    simulation.apply({ type: 'act', process, action: { type: isLock(algorithm) ? 'request' : 'elect' } })
  } else if (!isGentle) {
    const fault = usualFault<Election>(random, simulation, process, random.unit(), ODDS)
    simulation.apply(fault ?? cutOff<Election>(random, simulation, process))
  } else if (algorithm === 'bully' && random.chance(0.3)) simulation.apply({ type: 'crash', process })
}

/** The bully recovers by itself. The ring does once its highest server starts again. */
function elects({ simulation }: FaultRun<Election>): string | null {
  const servers = simulation.ids('server')
  const highest = servers.at(-1) as string
  simulation.advanceTo(END + seconds(2))
  if (simulation.config.algorithm === 'ring')
    simulation.apply({ type: 'act', process: highest, action: { type: 'elect' } })
  simulation.advanceTo(END + seconds(4))
  const lost = servers.find((id) => leaderOf(simulation, id) !== highest)
  return lost === undefined ? null : `${lost} does not follow ${highest}`
}

/** After a fault, a lock may stall forever. But whoever entered must have left. */
function serves({ simulation, count }: FaultRun<Election>, isGentle: boolean): string | null {
  simulation.advanceTo(END + seconds(4))
  const [stuck] = [...serversThatAre(simulation, 'inside'), ...(isGentle ? serversThatAre(simulation, 'waiting') : [])]
  if (isGentle) count('served')
  return stuck === undefined ? null : `${stuck} is not idle in the end`
}
