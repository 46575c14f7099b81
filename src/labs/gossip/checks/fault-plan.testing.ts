import { Random, stream } from '../../../base/random.ts'
import { type Micros, ms, SECOND } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { Link, ProcessId, Setup, World } from '../../../kernel/types.ts'
import type { Coverage, FaultPlan, FaultRun } from '../../../kit/testing/fault-runs.ts'
import { defaultSetup } from '../../../contract/definition/setup.ts'
import { linksBetween } from '../../../contract/script/script-command.ts'
import { lab } from '../lab.ts'
import type { GossipConfig } from '../protocol/config.ts'
import type { Gossip } from '../types.ts'
import { agree } from '../scripting/predicates.ts'
import { isLive } from '../view-model/beliefs.ts'

const MIN_COVERAGE: Coverage = {
  'a suspicion': { counter: 'suspects', share: 0.9 },
  'a refutation': { counter: 'refutes', share: 0.5 },
  'a running server declared dead': { counter: 'false death', share: 0.5 },
  'a forgotten member': { counter: 'forgets', share: 0.3 },
  'a rejoin': { counter: 'joined', share: 0.5 },
}

/**
 * Random crashes, pauses, stalls, cuts, loss, duplication, leaves, rejoins and rumours. Then the network heals, live
 * servers rejoin twice, and all must agree. Some servers may stay down.
 */
export const plan: FaultPlan<Gossip> = {
  stream: 'chaos',
  harsh: { mayWipe: () => true },
  minCoverage: MIN_COVERAGE,
  script({ seed, random, config }) {
    let rumours = 0
    return {
      setup: drawSetup(seed, random, config),
      schedule: { from: SECOND, until: 60 * SECOND, gap: { min: ms(500), max: ms(6000) } },
      injectFaults: ({ simulation }) => simulation.apply(fault(random, simulation, () => `r${++rumours}`)),
      observe(event, { simulation, count }) {
        if (event.type === 'noted' && event.note.type === 'declares' && isLive(simulation, event.note.node))
          count('false death')
      },
      heal,
      afterHealing: (run) => (reachesAgreement(run) ? null : 'no agreement after healing and rejoining'),
    }
  },
}

function drawSetup(seed: number, random: Random, config: Partial<GossipConfig>): Setup<Gossip> {
  const base = defaultSetup(lab, seed, random.pick([3, 4, 5, 6, 8, 10, 12]))
  const lifeguard = random.chance(0.6)
  const chosen: Partial<GossipConfig> = {
    gossipToTheDead: random.pick([5, 15, 30]) * SECOND,
    // Never 0: only push/pull recovers a missed update after its retransmissions end.
    pushPullInterval: random.pick([10, 15, 30]) * SECOND,
    reconnectInterval: random.pick([0, 0, 30]) * SECOND,
    streamProbe: random.chance(0.5),
    localHealth: lifeguard,
    dynamicSuspicion: lifeguard,
    buddySystem: lifeguard,
    bootstrap: random.pick(['formed', 'formed', 'join']),
    joinRetry: 5 * SECOND,
    rounds: new Random(stream(seed, 'gossip rounds')).chance(0.3),
  }
  return {
    ...base,
    config: { ...base.config, ...chosen, ...config },
    network: {
      latency: { type: 'uniform', min: ms(1), max: ms(random.pick([5, 60, 200])) },
      loss: random.pick([0, 0.05, 0.2]),
      duplication: random.pick([0, 0.05]),
      fifo: false,
      bandwidth: 0,
    },
  }
}

/** Picks the next fault or recovery. */
function fault(random: Random, world: World<Gossip>, name: () => string): Command<Gossip> {
  const servers = world.ids('server')
  const target = random.pick(servers)
  const down = servers.filter((id) => world.status(id) === 'down')
  const stopped = servers.filter((id) => world.status(id) === 'paused' || world.status(id) === 'stalled')
  const dice = random.unit()
  if (stopped.length > 0 && dice < 0.35) return { type: 'resume', process: random.pick(stopped) }
  if (down.length > 0 && dice < 0.5) return { type: 'restart', process: random.pick(down) }
  if (world.cuts().length > 0 && dice < 0.65) return { type: 'mend', links: world.cuts() }
  if (dice < 0.7) return { type: 'crash', process: target }
  if (dice < 0.78) return { type: random.pick(['pause', 'stall']), process: target }
  if (dice < 0.82) return { type: 'act', process: target, action: { type: 'leave' } }
  if (dice < 0.88) return { type: 'act', process: target, action: { type: 'tell', rumour: name() } }
  return { type: 'cut', links: someLinks(random, servers, world) }
}

/** A partition. Sometimes only some of its links are cut. */
function someLinks(random: Random, servers: readonly ProcessId[], world: World<Gossip>): Link[] {
  const side = servers.filter(() => random.chance(0.4))
  const rest = servers.filter((id) => !side.includes(id))
  const both = linksBetween(side, rest, world)
  const links = random.chance(0.7) ? both : both.filter(() => random.chance(0.5))
  const [from = '', to = ''] = servers
  return links.length > 0 ? links : [{ from, to }]
}

/** Ends loss and cuts and resumes paused servers. In half of the runs, crashed servers stay down. */
function heal({ simulation, random }: FaultRun<Gossip>): void {
  const stays = random.chance(0.5)
  // Always restart the first seed, so that the others can rejoin.
  const seed = simulation.ids('server')[0]
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  simulation.apply({ type: 'network', settings: { loss: 0 } })
  for (const id of simulation.ids('server')) {
    const status = simulation.status(id)
    if (status === 'paused' || status === 'stalled') simulation.apply({ type: 'resume', process: id })
    if (status === 'down' && (!stays || id === seed)) simulation.apply({ type: 'restart', process: id })
  }
  // Rejoin twice. Servers that have long believed each other dead learn in the first exchange that they must refute.
  // The second exchange delivers the refutations.
  for (let times = 0; times < 2; times++) {
    simulation.advanceTo(simulation.now + SECOND)
    for (const id of simulation.ids('server')) {
      // The seed may have been leaving when the faults ended.
      if (id === seed && simulation.status(id) === 'down') simulation.apply({ type: 'restart', process: id })
      if (isLive(simulation, id)) simulation.apply({ type: 'act', process: id, action: { type: 'join' } })
    }
  }
}

/** A probe started during the faults can still fail afterwards, within the timeout at the worst health score. */
const AFTERMATH: Micros = 10 * SECOND

const PATIENCE: Micros = 240 * SECOND

/**
 * Whether all live servers come to agree in time, and still agree five seconds later. A gossiped counter takes a random
 * path and may be late even on a perfect network (van Renesse et al., §3), so there a false alarm starts the wait again.
 */
function reachesAgreement({ simulation }: FaultRun<Gossip>): boolean {
  const healedAt = simulation.now
  for (let at = healedAt + AFTERMATH; at <= healedAt + PATIENCE; at += SECOND) {
    simulation.advanceTo(at)
    if (!agree(simulation)) continue
    at += 5 * SECOND
    simulation.advanceTo(at)
    if (agree(simulation)) return true
    if (simulation.config.detector !== 'gossip') return false
  }
  return false
}
