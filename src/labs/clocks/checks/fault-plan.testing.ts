import { type Command, ms, type Random, seconds, type Simulation, uniform, type World } from '../../../kit/index.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { cutOff, drawNetwork, usualFault } from '../../../kit/testing/faults.ts'
import { lab } from '../lab.ts'
import { allAgree } from '../scripting/predicates.ts'
import type { Clocks } from '../types.ts'
import { externalConsistency } from './monitors/external.ts'
import { drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

/** Enough time for a note to arrive on the slowest links. */
const TELLING = ms(400)

/** Crashes, lost disks, cuts, loss and wrong clocks. Then each friend tells the next, twice around, and all must agree. */
export const plan: FaultPlan<Clocks> = {
  stream: 'clocks chaos',
  harsh: { mayWipe: () => true, failedSeeds: [922945576] },
  failedSeeds: [256889080, 256890416, 256892317],
  minCoverage: {
    siblings: { counter: 'siblings', share: 0.3 },
    'lost decisions': { counter: 'overruled', share: 0.2 },
    'unsynced events lost': { counter: 'unsynced', share: 0.1 },
    'lost disks': { counter: 'wiped', share: 0.1 },
    'watches set': { counter: 'corrected', share: 0.5 },
    liars: { counter: 'distrusts', share: 0.05 },
    refusals: { counter: 'refused', share: 0.05 },
  },
  script: ({ seed, random, config }) => ({
    setup: drawnSetup(lab, {
      seed,
      config: {
        ...drawInOrder(lab, random, ['keep', 'stamp', 'sync', 'timeServers', 'maxOffset', 'passStamp']),
        ...config,
      },
      servers: 2 + random.int(5),
      network: drawNetwork(random, { slowestMs: [10, 30, 80], loss: [0, 0.02, 0.2], duplication: [0, 0.1], fifo: 0.3 }),
      sync: uniform(ms(1), ms(random.pick([3, 40]))),
      workload: { rate: 25, readShare: 0.1, keys: 2 },
    }),
    // Commit wait needs clocks that stay within their bounds, and these faults set them wrong.
    monitors: lab.monitors.filter((monitor) => monitor !== externalConsistency),
    schedule: { from: ms(300), until: seconds(8), gap: { min: ms(100), max: ms(600) } },
    injectFaults: ({ simulation }) => simulation.apply(fault(random, simulation)),
    observe(event, { count }) {
      if (event.type === 'noted' && event.note.type === 'heard' && event.note.holds.length > 1) count('siblings')
    },
    heal: ({ simulation }) => heal(simulation),
    afterHealing({ simulation }) {
      tellAround(simulation)
      return allAgree(simulation) ? null : 'friends hold different versions after everybody told everybody'
    },
  }),
}

const ODDS = { restart: 0.45, resume: 0.5, mend: 0.6, crash: 0.7, pause: 0.75 }

/** The next fault or repair. */
function fault(random: Random, world: World<Clocks>): Command<Clocks> {
  const friends = world.ids('server')
  const target = random.pick(friends)
  const down = friends.filter((id) => world.status(id) === 'down')
  const dice = random.unit()
  if (down.length > 0 && dice < 0.1) return { type: 'wipe', process: random.pick(down) }
  const usual = usualFault(random, world, target, dice, ODDS)
  if (usual !== null) return usual
  if (dice < 0.85) return { type: 'clock', process: target, offset: random.int(ms(600)) - ms(300) }
  if (dice < 0.86) return { type: 'configure', config: { keep: random.pick(['siblings', 'lastWrite']) } }
  if (dice < 0.89) return { type: 'clock', process: random.pick(world.ids('time')), offset: ms(200) }
  return cutOff(random, world, target)
}

function heal(simulation: Simulation<Clocks>): void {
  simulation.apply({ type: 'workload', workload: null })
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  simulation.apply({ type: 'network', settings: { ...simulation.network, loss: 0 } })
  // A wrong time server would set the watches wrong again, and the friends would refuse each other's notes.
  for (const id of [...simulation.ids('time'), ...simulation.ids('server')]) {
    // The old correction would now be wrong; a restart clears it.
    if (simulation.status(id) !== 'down') simulation.apply({ type: 'crash', process: id })
    simulation.apply({ type: 'clock', process: id, offset: 0 })
    simulation.apply({ type: 'restart', process: id })
  }
  simulation.advanceTo(simulation.now + seconds(1))
}

function tellAround(simulation: Simulation<Clocks>): void {
  const friends = simulation.ids('server')
  const clients = simulation.ids('client')
  for (let n = 0; n < 2 * friends.length; n++) {
    const via = friends[n % friends.length] as string
    const to = friends[(n + 1) % friends.length] as string
    for (const key of ['dinner', 'dinner2']) {
      const client = clients[n % clients.length] as string
      simulation.apply({ type: 'invoke', client, operation: { type: 'tell', key, to, via } })
    }
    simulation.advanceTo(simulation.now + TELLING)
  }
}
