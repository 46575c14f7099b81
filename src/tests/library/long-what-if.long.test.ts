import { expect, test } from 'vitest'
import { ms, SECOND } from '../../base/units.ts'
import { labs, Simulation } from '../../index.ts'

/** One write while a site is down, and many reads after it. */
async function outage(reads: number) {
  const config = { w: 'LOCAL_QUORUM', r: 'LOCAL_QUORUM', versions: 'lastWrite', hints: 'coordinator' } as never
  const setup = { seed: 1, sites: { east: 3, west: 3 }, roundTrips: '40ms', copies: 3, config }
  const run = new Simulation(await labs.ring(), { setup })
  run.apply({ type: 'crash', process: 'west' })
  run.advanceTo(ms(100))
  run.apply({ type: 'invoke', client: 'c1', operation: { type: 'put', key: 'x', value: '1' } })
  for (let i = 0; i < reads; i++) {
    run.advanceTo(2 * SECOND + i * ms(20))
    run.apply({ type: 'invoke', client: 'c1', operation: { type: 'get', key: 'y' } })
  }
  run.advanceTo(run.now + SECOND)
  return run
}

test('whatIf compares a write that 600 reads follow', async () => {
  const { differences } = await (await outage(600)).whatIf({ w: 'EACH_QUORUM' })
  expect(differences).toContain('answer c1 at 100 ms')
})

test('a write stays in the outcome, however many requests follow', async () => {
  const run = await outage(2_600)
  expect((await run.results()).map(({ id }) => id)).toContain('answer c1 at 100 ms')
  expect((await run.whatIf({ w: 'EACH_QUORUM' })).differences).toContain('answer c1 at 100 ms')
})
