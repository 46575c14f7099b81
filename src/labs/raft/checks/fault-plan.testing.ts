import {
  type Command,
  type Event,
  LINEARIZABILITY,
  linksBetween,
  type Micros,
  ms,
  type ProcessId,
  Random,
  SECOND,
  type Setup,
  type Simulation,
  stream,
  uniform,
  type World,
} from '../../../kit/index.ts'
import type { History } from '../../../check/history.ts'
import { checkHistory, type Verdict } from '../../../check/linearizability/linearizability.ts'
import { readRecords } from '../../../check/reader.ts'
import type { Link } from '../../../kernel/types.ts'
import {
  type Draw,
  type FaultPlan,
  type FaultRun,
  type FaultScript,
  reviveAll,
} from '../../../kit/testing/fault-runs.ts'
import { usualFault } from '../../../kit/testing/faults.ts'
import { lab } from '../lab.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'
import { history as reader } from './history-model.ts'
import { readBack } from './read-back.testing.ts'
import { hastyChange, membershipFault, membershipSwitches } from './membership.testing.ts'
import { MISTAKE_PLANS, type MistakePlan } from './mistake-plans.testing.ts'
import { canSpare, endConditions, unrecovered } from './settled.testing.ts'
import { strikeMidway } from './strikes.testing.ts'
import { userMove } from './user-moves.testing.ts'
import { drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

/** Linearizability is checked once, at the end of a run. */
const SAFETY = lab.monitors.filter(({ name }) => name !== LINEARIZABILITY)

/** The length of a run, and the time between its faults. */
const LENGTH: Micros = 12 * SECOND
const GAP = { min: ms(60), max: ms(500) }

/**
 * Crashes, restarts, pauses, cuts, loss, duplication, clock drift, transfers and membership changes, under a workload
 * and random settings. Faults favour the leader, because that exposes the most bugs. Half of the runs add the user's
 * other moves and faults in the middle of the leader's work, and in some of those a server never returns.
 */
export const plan: FaultPlan<Raft> = {
  stream: 'chaos',
  wipesLast: readBack,
  harsh: {
    mayWipe: () => false,
    failedSeeds: [20270250, 20273701, 20270472, 20271220, 20272417, 20273083, 857801126, 857801306, 270105885, 273320],
  },
  script,
  exempt: {
    'act:forceNewCluster': 'It gives up linearizability. `tests/etcd/recovery.long.test.ts` makes it at random.',
  },
  minCoverage: {
    'a linearizable history': { counter: 'linearizable', share: 0.999 },
    'a leader change': { counter: 'becameLeader', times: 2, share: 0.5 },
    'a truncated log': { counter: 'truncated', share: 0.35 },
    'a crash that loses unsynced writes': { counter: 'unsynced', share: 0.5 },
    '20 operations': { counter: 'answered', times: 20, share: 0.5 },
    'reads that bypass the log': { counter: 'directReads', times: 10, share: 0.4 },
    'lease reads': { counter: 'readsWithLeases', times: 10, share: 0.04 },
    'a transfer': { counter: 'transferBegun', share: 0.4 },
    'a leader change without a no-op': { counter: 'ledWithoutNoop', times: 2, share: 0.05 },
    'a pre-vote': { counter: 'becamePreCandidate', share: 0.3 },
    'an installed snapshot': { counter: 'installedSnapshot', share: 0.3 },
    'a joint configuration entered': { counter: 'jointEntered', share: 0.2 },
    'a joint configuration left': { counter: 'jointLeft', share: 0.15 },
    'a promotion': { counter: 'promoted', share: 0.08 },
    'a fault during a join': { counter: 'struck join', share: 0.05 },
    'a fault during a removal': { counter: 'struck removal', share: 0.05 },
    'a fault during a transfer': { counter: 'struck transfer', share: 0.05 },
    'a fault during a snapshot': { counter: 'struck snapshot', share: 0.03 },
    'a fault during a log repair': { counter: 'struck repair', share: 0.05 },
    'a server that never returns': { counter: 'gone', share: 0.08 },
  },
}

function script({ seed, random, config, mistake }: Draw<Raft>): FaultScript<Raft> {
  const special = MISTAKE_PLANS[mistake ?? ''] ?? {}
  const servers = special.servers ?? random.pick([3, 4, 5, 5, 5, 7])
  const membership = new Random(stream(seed, 'membership'))
  const clocks = new Random(stream(seed, 'slow clocks'))
  const usualChanges = membership.chance(0.5) ? 0.4 : 0
  // Dirty reads are stale by design.
  const isDirty = mistake === null && config.readMode === 'dirty'
  const setup = drawSetup(seed, servers, random, special, config)
  const moves = new Random(stream(seed, 'user moves'))
  const hasUser = mistake === null && moves.chance(0.5)
  return {
    setup,
    monitors: isDirty ? SAFETY.filter(({ name }) => name !== 'Fresh Reads') : SAFETY,
    schedule: { from: ms(400), until: special.quiet ? 0 : LENGTH - 2 * SECOND, gap: special.gap ?? GAP },
    observes: ['invoked', 'completed'],
    observe: countCoverage,
    begin: ({ simulation }) => driftClocks(simulation, new Random(stream(seed, 'clocks')), special.driftPpm ?? 40_000),
    injectFaults(run) {
      const { simulation } = run
      if (special.slowLeaderPpm !== undefined) slowLeader(simulation, clocks, special.slowLeaderPpm)
      for (const command of nextFaults(random, simulation, special)) simulation.apply(command)
      const change = membership.chance(special.changes ?? usualChanges) ? membershipFault(membership, simulation) : null
      if (change !== null) simulation.apply(change)
      if (!hasUser) return
      for (let i = 0; i < 2; i++)
        for (const command of userMove(moves, simulation, setup.config.readMode === 'lease')) simulation.apply(command)
      strikeMidway({ ...run, random: moves })
    },
    heal: (run) => heal(run, hasUser ? moves : null),
    afterHealing({ simulation, count, history }) {
      simulation.advanceTo(LENGTH)
      // Some mistakes use timeouts or clocks with which no cluster settles.
      if (mistake !== null) return null
      const problem = unrecovered(simulation)
      const verdict = isDirty ? null : judge(history)
      if (verdict === 'illegal') return 'the clients’ history is not linearizable'
      if (verdict === 'ok') count('linearizable')
      return problem
    },
  }
}

/** The setup's loss and the workload go on, so that the history covers the recovery. */
function heal({ simulation, count }: FaultRun<Raft>, moves: Random | null): void {
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  // A shutdown that is under way would end after the restarts.
  for (const process of simulation.ids('server'))
    if (serverState(simulation, process)?.isStopping) simulation.apply({ type: 'crash', process, keepsWrites: true })
  const down = simulation.ids('server').filter((id) => simulation.status(id) === 'down')
  reviveAll(simulation)
  if (moves === null) return
  endConditions(simulation)
  // The restart has only shown the configurations on its disk.
  const gone = down.find((id) => canSpare(simulation, id))
  if (gone === undefined || moves.chance(0.3)) return
  simulation.apply({ type: 'crash', process: gone })
  count('gone')
}

function countCoverage(event: Event<Raft>, { count, simulation }: FaultRun<Raft>): void {
  if (event.type === 'completed' && event.outcome.type === 'ok') {
    count('answered')
    if (event.outcome.served.mode === 'log') return
    count('directReads')
    if (simulation.config.readMode === 'lease') count('readsWithLeases')
  }
  if (event.type !== 'noted') return
  const { note } = event
  if (note.type === 'becameLeader' && !simulation.config.leaderNoop) count('ledWithoutNoop')
  if (note.type === 'configCommitted' && note.config.outgoing.length > 0) count('jointEntered')
  if (note.type !== 'configProposed') return
  if (note.op === 'leaveJoint') count('jointLeft')
  if (note.op === 'simple' && note.changes[0]?.type === 'addVoter') count('promoted')
}

/** The most operations that the search tries on one history of some hundred operations. */
const MAX_STEPS = 1_000_000

function judge({ records }: History): Verdict {
  const { operations } = readRecords(reader, records)
  return checkHistory(reader.model, operations, { maxSteps: MAX_STEPS }).verdict
}

function driftClocks(simulation: Simulation<Raft>, random: Random, most: number): void {
  if (most === 0) return
  for (const process of simulation.ids('server'))
    simulation.apply({ type: 'clock', process, driftPpm: random.int(2 * most) - most })
}

/** Slows the leader's clock and resets all other clocks. */
function slowLeader(simulation: Simulation<Raft>, random: Random, ppm: number): void {
  const leader = currentLeader(simulation)
  if (leader === null || !random.chance(0.3)) return
  for (const process of simulation.ids('server'))
    simulation.apply({ type: 'clock', process, driftPpm: process === leader ? -ppm : 0 })
}

/** A slow disk, so that crashes find writes under way, and latencies wide enough for messages to overtake each other. */
function drawSetup(
  seed: number,
  servers: number,
  random: Random,
  { config, workload, latency }: MistakePlan,
  mistake: Partial<RaftConfig>,
): Setup<Raft> {
  const drawn = {
    ...drawnSwitches(new Random(stream(seed, 'switches'))),
    ...membershipSwitches(new Random(stream(seed, 'membership switches')), servers),
  }
  return drawnSetup(lab, {
    seed,
    servers,
    config: { clientTimeout: ms(800), clientRetry: ms(120), ...drawn, ...config, ...mistake },
    latency: uniform(ms(1), latency ?? ms(random.pick([10, 25, 60]))),
    network: { loss: random.pick([0, 0.02, 0.1]), duplication: random.pick([0, 0.05]), fifo: random.chance(0.3) },
    sync: uniform(ms(1), ms(random.pick([5, 20, 40]))),
    workload: { rate: 30, readShare: 0.3, keys: 3, ...workload },
  })
}

/** A random combination of valid settings. */
function drawnSwitches(random: Random): Partial<RaftConfig> {
  const drawn = drawInOrder(lab, random, [
    'checkQuorum',
    'preVote',
    'readMode',
    'notLeader',
    'leaderSendsBeforeSync',
    'maxInFlight',
    'maxEntriesPerMessage',
    'backtracking',
    'leaderWaitsForDisk',
  ])
  return drawn.readMode === 'lease' && !drawn.checkQuorum ? { ...drawn, readMode: 'readIndex' } : drawn
}

function nextFaults(random: Random, world: World<Raft>, plan: MistakePlan): Command<Raft>[] {
  if (plan.hasty) return hastyChange(random, world)
  return [plan.churn ? churn(random, world) : fault(random, world)]
}

/** Picks the next fault or recovery. */
function fault(random: Random, world: World<Raft>): Command<Raft> {
  const servers = world.ids('server')
  const target = (random.chance(0.6) ? currentLeader(world) : null) ?? random.pick(servers)
  const dice = random.unit()
  const leader = currentLeader(world)
  if (leader !== null && random.chance(0.1)) {
    const to = random.pick(servers)
    return { type: 'act', process: leader, action: { type: 'transfer', to } }
  }
  const odds = { restart: 0.35, resume: 0.5, mend: 0.6, crash: 0.75, pause: 0.82 }
  const usual = usualFault(random, world, target, dice, odds)
  if (usual !== null) return usual
  return { type: 'cut', links: cutAround(random, target, servers, world) }
}

/** Crashes the leader if a majority would remain. Otherwise restarts a server. */
function churn(random: Random, world: World<Raft>): Command<Raft> {
  const servers = world.ids('server')
  const down = servers.filter((id) => world.status(id) === 'down')
  const leader = currentLeader(world)
  if (leader !== null && down.length * 2 + 2 < servers.length && random.chance(0.5))
    return { type: 'crash', process: leader }
  return { type: 'restart', process: down.length > 0 ? random.pick(down) : random.pick(servers) }
}

/** One side holds the target and up to half of the others; now and then only some of the links between are cut. */
function cutAround(random: Random, target: ProcessId, servers: readonly ProcessId[], world: World<Raft>): Link[] {
  const others = servers.filter((id) => id !== target)
  const side = [target, ...others.filter(() => random.chance(0.3))]
  const rest = others.filter((id) => !side.includes(id))
  const links = linksBetween(side, rest, world)
  return random.chance(0.8) ? links : links.filter(() => random.chance(0.5))
}
