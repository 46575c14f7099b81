import { expect, it } from 'vitest'
import { History } from '../../../../check/history.ts'
import { labAt } from '../../../../features/definition/versions.ts'
import { defaultSetup } from '../../../../features/definition/setup.ts'
import { eventSet } from '../../../../kernel/event.ts'
import { Simulation } from '../../../../kernel/simulation.ts'
import { ms, Random, seconds, stream } from '../../../../kit/index.ts'
import { cutOff, usualFault } from '../../../../kit/testing/faults.ts'
import { lab } from '../../lab.ts'
import { configure } from '../../protocol/levels.ts'
import type { Outcome } from '../../protocol/operations.ts'
import { CASSANDRA_5 } from '../../scripting/presets.ts'
import type { Ring } from '../../types.ts'

const ODDS = { restart: 0.35, resume: 0.4, mend: 0.65, crash: 0.8, pause: 0.85 }

/** Whether a read at QUORUM returns an older value than one that had ended before it began. */
function goesBack(version: string, seed: number): boolean {
  const engine = labAt(lab, version)
  // With short timeouts, the clients ask more often.
  const timeouts = { requestTimeout: ms(300), readTimeout: ms(500), clientTimeout: ms(600) }
  const config = configure(lab.defaults.config, { ...CASSANDRA_5, ...timeouts, w: 'QUORUM', r: 'QUORUM' })
  const base = defaultSetup(engine, seed, 5, config)
  const network = { ...base.network, latency: { type: 'uniform', min: ms(1), max: ms(80) }, loss: 0.15 } as const
  const workload = { rate: 40, readShare: 0.8, keys: 1, distribution: 'uniform' } as const
  const history = new History()
  const world = new Simulation<Ring>(engine, { setup: { ...base, network, workload }, commands: [] }, undefined, {
    wants: eventSet(['invoked', 'completed']),
    observe: (event) => history.add(event),
  })
  const random = new Random(stream(seed, 'faults'))
  while (world.now < seconds(40)) {
    world.advanceTo(world.now + seconds(1))
    const target = random.pick(world.ids('server'))
    world.apply(usualFault<Ring>(random, world, target, random.unit(), ODDS) ?? cutOff<Ring>(random, world, target))
  }
  const reads = history.records.flatMap((record) => {
    const outcome = record.outcome as Outcome | null
    return outcome?.type === 'read' ? { ...record, stamp: outcome.versions.siblings[0]?.stamp ?? -1 } : []
  })
  return reads.some((late) => reads.some((early) => Number(early.return) < late.call && early.stamp > late.stamp))
}

const SEEDS = Array.from({ length: 30 }, (_, i) => i + 1)

it('lets no read at QUORUM go back in time, as a repair after the answer does', () => {
  expect(SEEDS.filter((seed) => goesBack(lab.version, seed))).toEqual([])
  expect(SEEDS.some((seed) => goesBack('8', seed))).toBe(true)
})
