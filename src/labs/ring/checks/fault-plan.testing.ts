import { type Command, ms, type ProcessId, Random, seconds, type Setup, stream, uniform } from '../../../kit/index.ts'
import { checkSessions, SESSION_LEVELS } from '../../../check/consistency/sessions.ts'
import { readRecords } from '../../../check/reader.ts'
import { type Draw, type FaultPlan, type FaultRun, type FaultScript, healAll } from '../../../kit/testing/fault-runs.ts'
import { cutOff, drawNetwork, usualFault } from '../../../kit/testing/faults.ts'
import { lab } from '../lab.ts'
import type { RingConfig } from '../protocol/config.ts'
import type { Ring } from '../types.ts'
import { allAgree } from '../view-model/key-view.ts'
import { history } from './history-model.ts'
import { Operator } from './operator.testing.ts'
import { notRecovered, Receipts, repair } from './recovery.testing.ts'
import { hasRightFingers, knowsNeighbours, viewNodes } from '../view-model/chord/observe.ts'
import { drawChange, drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

/** In these runs a leave lost an acknowledged write, or left it on too few disks. They have no operator. */
const EARLY_SEEDS = [
  410_000_012, 410_000_502, 410_001_767, 410_001_840, 410_003_027, 410_003_726, 410_004_235, 410_004_762, 410_005_732,
  410_005_897, 410_006_415, 410_006_955, 410_007_613, 410_007_756, 410_008_377, 410_008_967,
]

/**
 * Crashes, cuts, loss, clock skew and an operator's moves under a workload. After healing, all replicas must converge,
 * begun changes must finish, and new requests must succeed.
 */
export const plan: FaultPlan<Ring> = {
  stream: 'ring chaos',
  // In this run every disk was wiped, and the servers formed two rings.
  harsh: {
    mayWipe: () => true,
    pageFaults: true,
    notDrawn: ['streamCopies', 'dropMoved', 'downAfter', 'readsAskAll', 'readTimeout'],
    failedSeeds: [20_261_553],
  },
  script: (draw) => (draw.config.protocol === 'chord' ? chordScript(draw) : script(draw)),
  exempt: {
    'configure:protocol': 'It holds for a whole run, and harsh runs draw it.',
    'configure:layout': 'It holds for a whole run, and harsh runs draw it.',
    'configure:versions': 'It holds for a whole run, and every run draws it.',
    'message:before': 'It reorders held messages, and random latencies reorder messages in every run.',
  },
  minCoverage: {
    hints: { counter: 'keepsHint', share: 0.2 },
    siblings: { counter: 'siblings', share: 0.2 },
    'read repair': { counter: 'repaired', share: 0.2 },
    'anti-entropy': { counter: 'healed', share: 0.2 },
    'a join': { counter: 'joined', share: 0.2 },
    'a leave': { counter: 'left', share: 0.2 },
    'a removal': { counter: 'removed', share: 0.2 },
    'a removed server that returns': { counter: 'shutOut', share: 0.1 },
    'a leaver that passes hints on': { counter: 'passedHints', share: 0.02 },
    'a moved token': { counter: 'moved', share: 0.1 },
    'a dropped copy': { counter: 'droppedCopies', share: 0.1 },
    'a session that did not read its writes': { counter: 'read-your-writes', share: 0.02 },
    'a session that read backwards': { counter: 'monotonic-reads', share: 0.02 },
    '20 operations': { counter: 'answered', times: 20, share: 0.2 },
  },
  failedSeeds: EARLY_SEEDS,
}

const ODDS = { restart: 0.3, resume: 0.4, mend: 0.55, crash: 0.7, pause: 0.75 }

function script({ seed, random, config, version }: Draw<Ring>): FaultScript<Ring> {
  const hints = version === undefined && new Random(stream(seed, 'ring hints')).chance(0.25) ? 'coordinator' : 'next'
  const dice = new Random(stream(seed, 'ring rebalancing'))
  const rebalancing = version === undefined && { streamCopies: dice.chance(0.4), dropMoved: dice.chance(0.4) }
  const receipts = new Receipts()
  const setup = drawSetup(seed, random, { hints, ...rebalancing, ...config })
  const isOperated = version === undefined && !EARLY_SEEDS.includes(seed)
  const operator = new Operator(new Random(stream(seed, 'ring operator')))
  return {
    setup,
    schedule: { from: ms(600), until: seconds(10), gap: { min: ms(150), max: ms(850) } },
    injectFaults(run) {
      const { simulation } = run
      const target = random.pick(simulation.ids('server'))
      const roll = random.unit()
      const fault: Command<Ring> =
        usualFault<Ring>(random, simulation, target, roll, ODDS) ??
        extraFault(run, target, roll) ??
        cutOff<Ring>(random, simulation, target)
      if (fault.type !== 'restart' || !operator.retired.has(fault.process)) simulation.apply(fault)
      if (isOperated) for (const command of operator.next(simulation)) simulation.apply(command)
    },
    observes: ['invoked', 'completed', 'wiped', 'changed'],
    observe(event, { simulation, count }) {
      receipts.add(event, simulation)
      if (event.type === 'noted' && event.note.type === 'wrote' && event.note.beside > 0) count('siblings')
      if (event.type === 'completed' && !('why' in event.outcome)) count('answered')
    },
    heal({ simulation }) {
      if (isOperated) repair(simulation, setup.config, operator.retired)
      else healAll(simulation)
    },
    afterHealing({ simulation, count, ledger, history: operations }) {
      simulation.advanceTo(seconds(28))
      // The session guarantees of Terry et al. 1994. The ring promises only the weakest.
      const { broken } = checkSessions(readRecords(history, operations.records).operations)
      for (const level of SESSION_LEVELS) if (broken[level] !== null) count(level)
      if (broken.eventual !== null) return 'a client read a value that nobody wrote'
      if (!allAgree(simulation)) return 'replicas still differ after healing and anti-entropy'
      return isOperated ? (notRecovered(simulation) ?? receipts.stranded(simulation, ledger)) : null
    },
  }
}

function drawSetup(seed: number, random: Random, change: Partial<RingConfig>): Setup<Ring> {
  const processes = lab.processes(random.pick([3, 4, 5, 5, 6, 7]))
  const [n, r, w] = random.pick([
    [3, 2, 2],
    [3, 2, 2],
    [3, 1, 3],
    [3, 3, 1],
    [3, 1, 1],
    [2, 1, 2],
  ] as const)
  const config: Partial<RingConfig> = {
    n,
    r,
    w,
    ...drawInOrder(lab, random, ['tokens', 'racks']),
    ...(change.mistakes?.clocksPerServer ? { versions: 'siblings' } : drawInOrder(lab, random, ['versions'])),
    ...drawInOrder(lab, random, ['sloppyQuorum', 'readRepair', 'routing']),
    antiEntropyInterval: seconds(1),
    ...change,
  }
  return drawnSetup(lab, {
    seed,
    processes,
    config,
    network: drawNetwork(random, { slowestMs: [10, 40, 80], loss: [0, 0.02, 0.1], duplication: [0, 0.05], fifo: 0.3 }),
    sync: uniform(ms(1), ms(random.pick([3, 20]))),
    workload: { rate: 25, readShare: 0.4, keys: 4 },
  })
}

function extraFault({ random, simulation }: FaultRun<Ring>, target: ProcessId, dice: number): Command<Ring> | null {
  const servers = simulation.ids('server')
  const { streamCopies, r, w } = simulation.config
  if (streamCopies && dice < 0.78) return { type: 'configure', config: { n: Math.max(r, w, 2 + random.int(3)) } }
  if (dice < 0.8) return { type: 'clock', process: target, offset: random.int(seconds(2)) - seconds(1) }
  if (dice < 0.84) return { type: 'join', process: { id: `n${servers.length + 1}`, role: 'server' } }
  if (dice < 0.87 && servers.length > 4) return { type: 'act', process: target, action: { type: 'leave' } }
  if (dice >= 0.92) return null
  return { type: 'invoke', client: random.pick(simulation.ids('client')), operation: { type: 'delete', key: 'k1' } }
}

/** Lookups and joins among the faults. After healing, every pointer must become right. */
function chordScript({ seed, random, config, version }: Draw<Ring>): FaultScript<Ring> {
  const chores = new Random(stream(seed, 'chord chores'))
  const servers = random.pick([3, 5, 8])
  const network = { loss: random.pick([0, 0.05]), duplication: random.pick([0, 0.05]) }
  const setup = drawnSetup(lab, { seed, servers, config, network })
  const { stabilizeInterval, peerTimeout } = setup.config
  return {
    setup,
    schedule: { from: ms(100), until: seconds(5), gap: { min: ms(100), max: ms(600) } },
    odds: { restart: 0.2, resume: 0.3, mend: 0.4, crash: 0.55, pause: 0.6 },
    extraFault({ simulation }, process, dice) {
      const id = random.int(128)
      if (dice < 0.7 && !simulation.has(`n${id}`)) return { type: 'join', process: { id: `n${id}`, role: 'server' } }
      if (version === undefined && chores.chance(0.4)) return chordChore(chores, process)
      return dice < 0.9 ? { type: 'act', process, action: { type: 'lookup', id } } : null
    },
    afterHealing({ simulation }) {
      simulation.apply({ type: 'configure', config: { stabilizeInterval, peerTimeout } })
      while (simulation.now < seconds(60)) {
        simulation.advanceTo(simulation.now + seconds(1))
        if (viewNodes(simulation).every((node) => knowsNeighbours(node) && hasRightFingers(node))) return null
      }
      return 'some pointers are still wrong after healing'
    },
  }
}

const chordChore = (random: Random, process: ProcessId): Command<Ring> =>
  random.pick<Command<Ring>>([
    { type: 'act', process, action: { type: 'stabilize' } },
    { type: 'act', process, action: { type: 'fixFingers' } },
    { type: 'configure', config: drawChange(lab, random, ['fingers']) },
    { type: 'configure', config: drawChange(lab, random, ['stabilizeInterval']) },
    { type: 'configure', config: drawChange(lab, random, ['peerTimeout']) },
  ])
