import { defaultSetup, linksBetween, ms, seconds, type Simulation } from '../../../kit/index.ts'
import { type FaultPlan, type FaultRun, healAll } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import { rackOf } from '../protocol/batch/hdfs.ts'
import { type Config, isBatch, MASTER, stateOf, STORE } from '../protocol/config.ts'
import { corpusOf, poem } from '../protocol/text/corpus.ts'
import type { Flow } from '../types.ts'
import { isExact, isFinished, masterOf, resultIn, storeOf, workersOf } from '../view-model/states.ts'
import { drawConfig, drawInOrder } from '../../../kit/testing/setting-values.ts'

const FAULTS_END = seconds(5)
/** Four attempts of a reducer, with up to 18 failed fetches each. After each, a map waits for locality and runs again. */
const TIME_TO_GIVE_UP = 4 * 18 * seconds(5)

/** Crashes, pauses and partitions during a count. After healing, the count must finish and keep its promise. */
export const plan: FaultPlan<Flow> = {
  stream: 'faults',
  failedSeeds: [270105485],
  minCoverage: {
    'lost map output': { counter: 'outputLost', share: 0.15 },
    'a replayed line': { counter: 'replayed', share: 0.2 },
    'a moved task': { counter: 'moved', share: 0.15 },
    'a pipelined write': { counter: 'written', share: 0.1 },
    'a new replica': { counter: 'copyOrdered', share: 0.1 },
    'an attempt that is given up': { counter: 'taskFailed', share: 0.05 },
    'a failed write': { counter: 'writeFailed', share: 0.02 },
  },
  harsh: {
    // A block has three replicas, and Lambda computes its views again from the log.
    mayWipe(id, wiped, world) {
      const workers = world.ids('server')
      if (id === STORE) return world.config.system === 'lambda'
      if (!workers.includes(id)) return false
      return world.config.system === 'stream' || workers.filter((other) => other !== id && wiped.has(other)).length < 2
    },
  },
  script({ seed, random, config: given }) {
    const system = given.system ?? drawInOrder(lab, random, ['system']).system
    const lines = system === 'mapreduce' || system === 'rdd' ? 108 : 12
    const config: Config = {
      ...drawConfig(lab, seed),
      system,
      text: poem().lines.slice(0, lines).join('\n'),
      lostAfter: seconds(1),
      deadAfter: seconds(2),
      ...drawInOrder(lab, random, ['backup', 'program', 'cache', 'state']),
      ...given,
    }
    return {
      setup: defaultSetup(lab, seed, 4 + random.int(4), config),
      schedule: { from: ms(200), until: FAULTS_END, gap: { min: ms(200), max: ms(800) } },
      afterHealing(run) {
        run.simulation.apply({ type: 'configure', config: { keepCapitals: false } })
        return isBatch(config) ? jobProblem(run) : streamProblem(run.simulation)
      },
    }
  },
}

function reaches(simulation: Simulation<Flow>, holds: () => boolean, limit = seconds(90)): boolean {
  const end = simulation.now + limit
  while (!holds() && simulation.now < end) simulation.advanceTo(simulation.now + ms(500))
  return holds()
}

/** A job must end even under a cut that stays. If it has failed, it must finish when it is run again. */
function jobProblem(run: FaultRun<Flow>): string | null {
  const { simulation, random } = run
  const job = () => masterOf(simulation)?.job
  const hasEnded = () => job()?.done === true
  if (random.chance(0.4)) {
    simulation.apply({ type: 'cut', links: lastingCut(run) })
    if (!reaches(simulation, hasEnded, TIME_TO_GIVE_UP))
      return 'the job neither finishes nor fails under a cut that stays'
    healAll(simulation)
  }
  if (!reaches(simulation, hasEnded)) return 'the count does not finish after healing'
  const { program = 'collect', failed } = job() ?? {}
  if (failed) simulation.apply({ type: 'act', process: MASTER, action: { type: 'run', program } })
  if (!reaches(simulation, () => isFinished(simulation))) return 'the count does not finish after healing'
  // Right Result judges the other two programs.
  if (program !== 'count' && program !== 'join' && !isExact(simulation)) return 'the final counts are wrong'
  return simulation.config.system === 'mapreduce' ? outputProblem(simulation) : null
}

/** Parts the racks, or one worker from the others, or keeps the master's orders from one worker. */
function lastingCut({ simulation, random }: FaultRun<Flow>) {
  const workers = simulation.ids('server')
  const target = random.pick(workers)
  const kind = random.pick(['racks', 'worker', 'orders'])
  if (kind === 'orders') return [{ from: MASTER, to: target }]
  const side = workers.filter((id) => (kind === 'racks' ? rackOf(id, workers) === 0 : id === target))
  const others = workers.filter((id) => !side.includes(id))
  return linksBetween(side, others, simulation)
}

/** The output that exists after a job must outlive a restart of the name node. */
function outputProblem(simulation: Simulation<Flow>): string | null {
  const replicas = (block: number) => workersOf(simulation).filter(({ blocks }) => blocks.includes(block)).length
  simulation.advanceTo(simulation.now + ms(100))
  const blocks = masterOf(simulation)?.job?.tasks.flatMap(({ output }) =>
    output && replicas(output) > 0 ? [output] : [],
  )
  for (const type of ['crash', 'restart'] as const) simulation.apply({ type, process: MASTER })
  simulation.advanceTo(simulation.now + seconds(2))
  const isWhole = () => blocks?.every((block) => replicas(block) === 3) === true
  return reaches(simulation, isWhole, seconds(20)) ? null : 'the output does not outlive a restart of the name node'
}

/** Counts in memory promise nothing after a crash, and those in the store may be too high without transaction ids. */
function streamProblem(simulation: Simulation<Flow>): string | null {
  const { config } = simulation
  // A job that was running at the end of the faults may have the buggy code.
  const stale = masterOf(simulation)?.jobs ?? 0
  const isFresh = () => config.system === 'stream' || storeOf(simulation).batch.job > stale
  if (!reaches(simulation, () => isFinished(simulation) && isFresh())) return 'the count does not finish after healing'
  if (stateOf(config) === 'memory') return null
  const counts = resultIn(simulation)
  const isKept =
    config.system === 'stream' && config.state === 'plain'
      ? [...corpusOf(simulation).truth].every(([word, count]) => (counts.get(word) ?? 0) >= count)
      : isExact(simulation)
  return isKept ? null : 'the final counts are wrong'
}
