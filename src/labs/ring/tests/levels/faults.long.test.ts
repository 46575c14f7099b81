import { expect, it } from 'vitest'
import { completeSetup } from '../../../../contract/definition/planned-run.ts'
import { ms, Random, stream } from '../../../../kit/index.ts'
import { IS_EXHAUSTIVE } from '../../../../kit/testing/exhaustive.testing.ts'
import { faultRun } from '../../../../kit/testing/fault-runs.ts'
import { plan } from '../../checks/fault-plan.testing.ts'
import { lab } from '../../lab.ts'
import { configure, LEVELS } from '../../protocol/levels.ts'

const SEEDS = Array.from({ length: IS_EXHAUSTIVE ? 100 : 6 }, (_, i) => i + 1)
const { sites = [], processes } = completeSetup(lab, { sites: { A: 4, B: 3 }, roundTrips: '40ms' })

const withLevels = (hasSites: boolean): typeof plan => ({
  ...plan,
  script(draw) {
    const script = plan.script(draw)
    const random = new Random(stream(draw.seed, 'ring levels'))
    const copies = hasSites && { copies: `${1 + random.int(4)} ${random.int(4)}`, racks: 0 }
    const levels = { w: random.pick(LEVELS), r: random.pick(LEVELS) }
    const real = draw.seed % 2 === 0 && {
      downAfter: random.pick([ms(300), ms(2000)]),
      readsAskAll: false,
      readTimeout: ms(900),
    }
    const config = configure(script.setup.config, { ...levels, ...copies, ...real })
    return { ...script, setup: { ...script.setup, config, ...(hasSites && { sites, processes }) } }
  },
})

it.each(SEEDS)(
  'keeps the promises of all levels in one data centre under faults and an operator, with seed %i',
  (seed) => {
    expect(faultRun(lab, withLevels(false), seed).failure).toBeNull()
  },
)

// A run of a named version has no operator, who would change N.
it.each(SEEDS)('keeps the promises of all levels at two sites under faults, with seed %i', (seed) => {
  expect(faultRun(lab, withLevels(true), seed, { version: lab.version }).failure).toBeNull()
})
