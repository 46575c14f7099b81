import { expect, it } from 'vitest'
import { completeSetup, type PlannedSetup } from '../../../../features/definition/planned-run.ts'
import { freshRun, withUsualServers } from '../../../../features/definition/setup.ts'
import { readVariation } from '../../../../features/what-if/variation.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import { configProblem } from '../../../../files/saved-runs/commands/config-problem.ts'
import { readShared } from '../../../../files/saved-runs/read.ts'
import { dataOf, ONE_FUTURE } from '../../../../files/saved-runs/shared-run.ts'
import { scenarioOfRun } from '../../../../files/scenario/scenario-export.ts'
import { readScenario } from '../../../../files/scenario/scenario.ts'
import { type AnyLab, seconds } from '../../../../kit/index.ts'
import { lab } from '../../lab.ts'
import type { Ring } from '../../types.ts'

const labs = { ring: async () => lab as AnyLab }
const PLAN = { sites: { A: 4, B: 3 }, roundTrips: '20ms', copies: { A: 3, B: 2 } }
const SETUP = { ...PLAN, config: { w: 'each_quorum', r: 'LOCAL_QUORUM' } } as const

async function play(setup: object, ...commands: object[]) {
  const script = commands.map((one) => ({ at: '1s', do: one }))
  const read = await readScenario(labs, {
    format: 1,
    lab: 'ring',
    title: 'Levels',
    seed: 1,
    setup,
    script,
    until: '2s',
  })
  if (!read.ok) throw new Error(read.error)
  const timeline = new Timeline(read.value.lab, read.value.scenario.run, { script: read.value.scenario.script })
  timeline.seek(seconds(2))
  return timeline
}

it.each([
  [{ copies: 3 }, 'setup.copies: expected “sites” beside it'],
  [{ ...PLAN, copies: 4 }, 'setup.copies.B: expected 0 to 3'],
  [{ ...PLAN, copies: 1.5 }, 'setup.copies.A: expected 0 to 4'],
  [{ ...PLAN, copies: 0 }, 'at least one copy'],
  [{ ...PLAN, copies: [3, 2] }, 'found a list of 2'],
  [{ ...PLAN, copies: { 'A:3': null } }, 'expected a space after the colon, as in “A: 3”'],
  [{ ...PLAN, copies: { class: 'SimpleStrategy' } }, 'use config.n'],
  [{ config: { w: '2' } }, 'leave out the quotes'],
  [{ config: { W: 2 } }, 'did you mean w?'],
  [{ config: { num_tokens: 16 } }, 'did you mean tokens?'],
  [{ config: { consistency: 'ONE' } }, 'did you mean r and w?'],
  [{ ...PLAN, copies: { A: 3 } }, 'a number for B too'],
  [{ ...PLAN, copies: { A: 3, a: 2 } }, 'A is named twice'],
  [{ ...PLAN, copies: { A: 3, C: 2 } }, 'setup.copies.C: expected one of A, B'],
  [{ ...PLAN, config: { n: 3 } }, 'setup.config.n: the copies at the sites add up to 5'],
  [{ ...PLAN, config: { copies: '3 2' } }, 'setup.config.copies'],
  [{ ...PLAN, config: { w: 'SERIAL' } }, 'setup.config.w: SERIAL is not modelled; use a number or one of ONE, '],
  [{ ...PLAN, config: { w: 'MOST' } }, 'setup.config.w: expected a whole number from 1 to 9 or one of ONE, '],
  [{ ...PLAN, copies: 1, config: { w: 3 } }, 'setup.config.w: w must not be above the 2 copies in setup.copies'],
])('refuses %j in a file and in the library', async (setup, error) => {
  await expect(play(setup)).rejects.toThrow(error)
  expect(() => completeSetup(lab, setup as PlannedSetup<Ring>)).toThrow(error)
})

it.each(['LocalQuorum', 'local quorum', 'LOCAL-QUORUM', 'ConsistencyLevel.LOCAL_QUORUM'])(
  'reads the level %s',
  async (w) => {
    expect((await play({ config: { w } })).world.config).toMatchObject({ writeLevel: 'LOCAL_QUORUM', w: 2 })
  },
)

it.each([
  [{ class: 'org.apache.cassandra.locator.NetworkTopologyStrategy', A: '3', B: '2' }, '3 2'],
  [{ class: 'NetworkTopologyStrategy', replication_factor: 3, B: 1 }, '3 1'],
  ['2', '2 2'],
])('reads the copies %j', async (copies, expected) => {
  expect((await play({ ...PLAN, copies })).world.config).toMatchObject({ copies: expected })
})

it('names our word for a field or a verb of Cassandra', async () => {
  await expect(play({ ...PLAN, replication: 3 })).rejects.toThrow('did you mean copies?')
  await expect(play({}, { decommission: 'n1' })).rejects.toThrow('did you mean leave?')
})

it('takes a host name that begins with a digit', async () => {
  const { world } = await play({ sites: { A: ['db', '1.db.example.com'] } }, { crash: '1.db.example.com' })
  expect(world.status('n2')).toBe('down')
})

it('refuses an unknown level in a run file, and a change of the copies', () => {
  expect(configProblem(lab, { writeLevel: 'MOST' }, 'setup.config')).toContain('expected one of ONE')
  expect(configProblem(lab, { copies: '1 1' }, '')).toContain('cannot change')
})

it('keeps N, W and R numbers, and ends a level at a number', async () => {
  const timeline = await play(SETUP, { configure: { w: 2, r: 'All' } })
  expect(timeline.run().setup).toEqual(completeSetup(lab, SETUP))
  expect(timeline.run().setup.config).toMatchObject({ n: 5, w: 4, r: 2, writeLevel: 'EACH_QUORUM' })
  expect(timeline.world.config).toMatchObject({ w: 2, writeLevel: '', r: 5, readLevel: 'ALL' })
  expect((await play({ config: { w: 'QUORUM' } }, { configure: { n: 5 } })).world.config).toMatchObject({ w: 3 })
})

it('drops the copies with the sites', () => {
  const { config } = withUsualServers(lab, completeSetup(lab, SETUP), 6)
  expect(config).toMatchObject({ copies: '', writeLevel: 'EACH_QUORUM', readLevel: 'LOCAL_QUORUM', w: 3 })
})

it('compares a level with another, and with its own number', () => {
  const run = freshRun(lab as AnyLab, completeSetup(lab, SETUP))
  expect(readVariation(lab, run, { w: 'quorum', r: 2 })).toMatchObject({ value: { config: { w: 'QUORUM', r: 2 } } })
})

it('survives a link and an exported scenario', async () => {
  const timeline = await play(SETUP, { configure: { r: 'ONE' } }, { write: 'x = 1' })
  const { moment } = timeline
  const run = timeline.run()
  const view = { panel: null, selected: null, speed: 1 }
  const data = dataOf(lab, { run, plan: null, fired: [], moment, view, fingerprint: null, futures: ONE_FUTURE })
  expect(await readShared(labs, JSON.parse(JSON.stringify(data)), async () => null, 'It')).toMatchObject({
    value: { shared: { run } },
  })
  expect(await scenarioOfRun(lab, run, { title: 'Again', about: '', until: moment.at, broken: [] })).toMatchObject({
    value: { setup: { copies: PLAN.copies, config: { w: 'EACH_QUORUM', r: 'LOCAL_QUORUM' } } },
  })
})
