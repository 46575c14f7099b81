import { ms, type Random, SECOND, type Setup } from '../../../kit/index.ts'
import { drawNetwork } from '../../../kit/testing/faults.ts'
import type { FaultPlan, FaultRun } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { GossipConfig } from '../protocol/config.ts'
import type { Gossip } from '../types.ts'
import { isLive } from '../view-model/beliefs.ts'
import { interruption, newcomer, nextMove } from './moves.testing.ts'
import { recoveryProblem, repair } from './recovery.testing.ts'
import { drawnSetup } from '../../../kit/testing/setting-values.ts'

/** Every move that a user can make. Then the faults are repaired, and the cluster must recover. */
export const plan: FaultPlan<Gossip> = {
  stream: 'chaos',
  harsh: { mayWipe: () => true, pageFaults: true },
  minCoverage: {
    'a suspicion': { counter: 'suspects', share: 0.9 },
    'a refutation': { counter: 'refutes', share: 0.5 },
    'a running server declared dead': { counter: 'false death', share: 0.5 },
    'a forgotten member': { counter: 'forgets', share: 0.3 },
    'a rejoin': { counter: 'joined', share: 0.5 },
    'a new server at 0 ms': { counter: 'added at 0', share: 0.02 },
    'a new server during a cut': { counter: 'added in a cut', share: 0.2 },
    'a new server whose seeds are all down': { counter: 'added without seeds', share: 0.05 },
    'a crash during a join': { counter: 'crash while joining', share: 0.1 },
    'a crash during a leave': { counter: 'crash while leaving', share: 0.03 },
    'a server that never returns': { counter: 'stays down', share: 0.2 },
    'a recovery without an operator': { counter: 'recovers alone', share: 0.3 },
    'a write that anti-entropy must bring to all': { counter: 'write after repair', share: 0.3 },
  },
  script({ seed, random, config }) {
    const setup = drawSetup(seed, random, config)
    return {
      setup,
      schedule: { from: random.pick([0, SECOND]), until: 60 * SECOND, gap: { min: ms(500), max: ms(3500) } },
      injectFaults,
      observe(event, { simulation, count }) {
        if (event.type === 'noted' && event.note.type === 'declares' && isLive(simulation, event.note.node))
          count('false death')
      },
      heal: (run) => repair(run, setup),
      afterHealing: recoveryProblem,
    }
  },
}

function injectFaults(run: FaultRun<Gossip>): void {
  const { simulation, random, count } = run
  const move = (simulation.now === 0 && random.chance(0.3) && newcomer(simulation)) || nextMove(random, simulation)
  if (move.type === 'join') beforeJoin(run)
  simulation.apply(move)
  if (random.chance(0.5)) return
  simulation.advanceTo(simulation.now + random.int(ms(random.pick([20, 400]))))
  const fault = interruption(random, simulation, move)
  if (fault === null) return
  if (fault.type === 'crash') count(`crash while ${simulation.state(fault.process)?.phase}`)
  simulation.apply(fault)
}

/** Some newcomers find all their seeds crashed. */
function beforeJoin({ simulation, random, count }: FaultRun<Gossip>): void {
  if (simulation.now === 0) count('added at 0')
  if (simulation.cuts().length > 0) count('added in a cut')
  if (!random.chance(0.15)) return
  for (const process of simulation.ids('server').slice(0, simulation.config.seeds))
    simulation.apply({ type: 'crash', process })
  count('added without seeds')
}

function drawSetup(seed: number, random: Random, config: Partial<GossipConfig>): Setup<Gossip> {
  const servers = random.pick([3, 4, 5, 6, 8, 10, 12])
  const lifeguard = random.chance(0.6)
  const chosen = { localHealth: lifeguard, dynamicSuspicion: lifeguard, buddySystem: lifeguard }
  const network = drawNetwork(random, { slowestMs: [5, 60, 200], loss: [0, 0.05, 0.2], duplication: [0, 0.05] })
  return drawnSetup(lab, { seed, servers, network, config: { ...chosen, ...config } })
}
