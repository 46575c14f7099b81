import {
  constant,
  ms,
  type ProcessId,
  Random,
  seconds,
  type Setup,
  type Simulation,
  stream,
  uniform,
  type World,
} from '../../../kit/index.ts'
import { drawNetwork } from '../../../kit/testing/faults.ts'
import { type FaultPlan, reviveAll } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { GeneralsConfig } from '../protocol/config.ts'
import { faultsOf } from '../protocol/pbft/quorum.ts'
import { PLANS as LIES } from '../protocol/state.ts'
import type { Generals } from '../types.ts'
import { serverState } from '../view-model/server-state.ts'
import { councilRun, jobsRun } from './council.testing.ts'
import { isLoyal, isTraitor } from './guarantee.ts'
import { drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

const FAULTS_UNTIL = seconds(4)
const LENGTH = seconds(9)

/** PBFT with up to f traitors. Each seed also runs the Byzantine generals and a few jobs between two armies. */
export const plan: FaultPlan<Generals> = {
  stream: 'generals chaos',
  harsh: { mayWipe, notDrawn: ['problem'] },
  minCoverage: {
    traitors: { counter: 'turned', share: 0.4 },
    'generals that were told lies': { counter: 'lies', share: 0.8 },
    'new views': { counter: 'views', share: 0.5 },
    'several new views': { counter: 'views', times: 3, share: 0.2 },
    'stable checkpoints': { counter: 'stable', share: 0.5 },
    'missed numbers fetched': { counter: 'caughtUp', share: 0.3 },
    restarts: { counter: 'restarts', share: 0.5 },
    '20 operations': { counter: 'answers', times: 20, share: 0.5 },
  },
  script({ seed, random, config, mistake, isHarsh }) {
    const drawn = drawSetup(seed, random, config)
    // These two mistakes do their harm without faults.
    const isQuiet = mistake === 'oneLiarTooMany' || mistake === 'samePatience'
    const latency = mistake === 'samePatience' ? constant(ms(150)) : drawn.network.latency
    return {
      setup: { ...drawn, network: { ...drawn.network, latency } },
      // A replica that has lost its disk may vote again.
      ...(isHarsh && { monitors: lab.monitors.filter(({ name }) => name !== 'One Vote per Number') }),
      schedule: { from: ms(300), until: isQuiet ? 0 : FAULTS_UNTIL, gap: { min: ms(100), max: ms(600) } },
      odds: { restart: 0.35, resume: 0.45, mend: 0.6, crash: 0.8, pause: 0.85 },
      begin({ simulation }) {
        const liars = drawLiars(random, simulation.ids('server'), Number(mistake === 'oneLiarTooMany'))
        for (const { process, plan: lie } of liars)
          simulation.apply({ type: 'act', process, action: { type: 'traitor', plan: lie } })
      },
      observes: ['completed', 'started'],
      observe(event, { count }) {
        if (event.type === 'completed' && event.outcome.type === 'ok') count('answers')
        if (event.type === 'started' && event.restarted) count('restarts')
        if (event.type === 'noted' && event.note.type === 'entered' && event.note.leads) count('views')
      },
      heal({ simulation }) {
        if (!isQuiet) heal(simulation)
      },
      afterHealing({ simulation, count }) {
        simulation.advanceTo(LENGTH)
        // Timeouts that doubled many times during the faults can outlast a short calm.
        if (!isQuiet && whyUnsettled(simulation) !== null) simulation.advanceTo(LENGTH + seconds(20))
        const council = councilRun(seed, config)
        count('lies', council.lies)
        const [violation] = [...council.violations, ...jobsRun(seed, config)]
        if (violation !== undefined) return `${violation.monitor}: ${violation.text}`
        return isQuiet ? null : whyUnsettled(simulation)
      },
    }
  },
}

/** A replica that has lost its disk counts towards the f faulty ones. */
function mayWipe(process: ProcessId, wiped: ReadonlySet<ProcessId>, world: World<Generals>): boolean {
  const servers = world.ids('server')
  return (
    servers.filter((id) => id === process || wiped.has(id) || isTraitor(world, id)).length <= faultsOf(servers.length)
  )
}

function drawLiars(random: Random, ids: readonly ProcessId[], more: number) {
  const f = faultsOf(ids.length)
  const count = more > 0 ? f + more : random.int(f + 1)
  const rest = ids.slice()
  return Array.from({ length: count }, (_, i) => {
    // With more than f traitors, the primary is one of them and they collude.
    const place = more > 0 && i === 0 ? 0 : random.int(rest.length)
    const [process] = rest.splice(place, 1) as [ProcessId]
    return { process, plan: more > 0 ? ('split' as const) : random.pick(LIES.slice(0, 3)) }
  })
}

function drawSetup(seed: number, random: Random, change: Partial<GeneralsConfig>): Setup<Generals> {
  const config: Partial<GeneralsConfig> = {
    problem: 'replicas',
    ...drawInOrder(lab, random, ['transport', 'checkpointEvery', 'patience']),
    ...drawInOrder(lab, new Random(stream(seed, 'generals switches')), ['tentative', 'readOnly']),
    ...change,
  }
  return drawnSetup(lab, {
    seed,
    config,
    servers: random.pick([4, 4, 4, 5, 6, 7]),
    network: drawNetwork(random, { slowestMs: [10, 30, 60], loss: [0, 0.02, 0.1], duplication: [0, 0.05], fifo: 0.3 }),
    sync: uniform(ms(1), ms(random.pick([3, 20]))),
    workload: { rate: 12, readShare: 0.3, keys: 3 },
  })
}

function heal(simulation: Simulation<Generals>): void {
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  reviveAll(simulation)
  simulation.apply({ type: 'network', settings: { loss: 0, duplication: 0 } })
  simulation.advanceTo(simulation.now + seconds(3))
  simulation.apply({ type: 'workload', workload: null })
  // A replica notices that it is behind only when it sees later votes.
  simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'write', key: 'x', value: 'last' } })
}

/** After healing, every client has its answers and all loyal replicas have executed equally far. */
function whyUnsettled(world: World<Generals>): string | null {
  for (const id of world.ids('client')) {
    const client = world.state(id)
    if (client?.kind === 'client' && client.open.length > 0)
      return `${id} still waits for ${client.open.length} answers`
  }
  const loyal = world.ids('server').filter((id) => isLoyal(world, id))
  const stores = loyal.flatMap((id) => {
    const state = serverState(world, id)
    return state?.kind === 'replica' ? [{ id, executed: state.stored.executed, store: state.stored.store }] : []
  })
  const highest = Math.max(...stores.map(({ executed }) => executed))
  const behind = stores.filter(({ executed }) => executed < highest)
  return behind.length > 0 ? `${behind.map(({ id }) => id).join(', ')} behind number ${highest}` : null
}
