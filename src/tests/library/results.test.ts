import { expect, test } from 'vitest'
import { SECOND } from '../../base/units.ts'
import { netsplit, scratch } from '../../cli/tests/netsplit.testing.ts'
import { labs, runScenario, search, Simulation, survey } from '../../index.ts'

const NO_LOSS = 'no acknowledged write is lost'

/** A forced cluster gives up an acknowledged write, which breaks no promise. */
const forced = (...expectations: string[]) => ({
  format: 1,
  lab: 'raft',
  title: 'Forced',
  seed: 1,
  servers: 3,
  setup: { preset: 'etcd' },
  script: [
    { at: '0ms', do: { campaign: 'n1' } },
    { at: '900ms', do: { isolate: 'n3' } },
    { at: '1s', do: { write: 'x = 1', via: 'n1' } },
    { at: '2s', do: { crash: 'n1 n2' } },
    { at: '3s', do: { forceNewCluster: 'n3' } },
  ],
  expect: expectations,
  until: '6s',
})

test('a run’s report and its JSON name a lost write, and note it beside “no violation”', async () => {
  const file = scratch().file('forced.json', JSON.stringify(forced('always no violation')))
  const { status, stdout } = await netsplit('run', file, '--strict')
  expect(status).toBe(0)
  expect(stdout).toMatch(/worst first:\nallowed +1 acknowledged write is lost \(x = 1\)/)
  expect(stdout).toMatch(/^note +“no violation” holds, but 1 acknowledged write is lost/m)
  const { results } = JSON.parse((await netsplit('run', file, '--json')).stdout) as { results: unknown[] }
  expect(results[0]).toMatchObject({ id: 'lost writes', kind: 'loss', grade: 'allowed', state: 'lost', value: 1 })
  const checked = await netsplit('check', file, '--strict', '--jobs', '1')
  expect(checked).toMatchObject({ status: 0, stderr: expect.stringMatching(/^note: .*write is lost/) })
})

test.each(['1 acknowledged write is lost', `not ${NO_LOSS}`, '1 writes are given up'])(
  'a scenario that expects “%s” gets no note',
  async (loss) => {
    const { outcome, notes } = await runScenario(forced('always no violation', loss), { strict: true })
    expect({ outcome, notes }).toEqual({ outcome: 'passed', notes: undefined })
  },
)

test('the condition fails at the loss, with or without “always”', async () => {
  const { expectations, findings } = await runScenario(
    forced(NO_LOSS, `always ${NO_LOSS}`, '2 acknowledged writes are lost'),
  )
  expect(expectations.map(({ ok }) => ok)).toEqual([false, false, false])
  expect(findings?.[0]?.found.join()).toContain('x = 1 was lost at 3')
})

test('the condition is refused or gets a warning where it would be true of any run', async () => {
  for (const early of [`n1 is up and ${NO_LOSS}`, '0 acknowledged writes are lost', 'not 1 acknowledged write is lost'])
    await expect(runScenario(forced(early))).rejects.toThrow('could come true before a loss')
  await expect(search('raft', { goal: `not ${NO_LOSS}` })).rejects.toThrow('a search cannot tell')
  const idle = await runScenario({ ...forced(NO_LOSS), script: [], until: '1s' }, { strict: true })
  expect(idle).toMatchObject({ outcome: 'failed', warnings: [expect.stringContaining('no write was acknowledged')] })
})

test('the condition counts gossip’s writes, which are no requests', async () => {
  const script = [{ at: '1ms', do: [{ isolate: 'g1' }, { write: 'deploy', via: 'g1' }, { crash: 'g1' }] }]
  const { expectations } = await runScenario({
    format: 1,
    lab: 'gossip',
    title: 'Lost',
    seed: 1,
    until: '1s',
    script,
    expect: [NO_LOSS],
  })
  expect(expectations).toMatchObject([{ ok: false }])
})

test('a simulation has the results of its moment', async () => {
  const simulation = new Simulation(await labs.raft(), { setup: { seed: 1, servers: 3 } })
  simulation.advanceTo(SECOND)
  expect((await simulation.results()).filter(({ grade }) => grade !== 'fine')).toEqual([])
  for (const process of simulation.ids('server')) simulation.apply({ type: 'crash', process })
  expect(await simulation.results()).toContainEqual(expect.objectContaining({ id: 'servers', kind: 'stuck' }))
})

test('whatIf refuses too much work, and stops at a signal', async () => {
  const gossip = await labs.gossip()
  const simulation = new Simulation(gossip, { setup: { seed: 1, servers: 3 } })
  simulation.advanceTo(60 * SECOND)
  await expect(simulation.whatIf({ servers: 10_000 })).rejects.toThrow(/^servers: .* too much work; use at most/)
  const signal = AbortSignal.timeout(20)
  await expect(simulation.whatIf({ servers: 2_000 }, { signal })).rejects.toMatchObject({ name: 'TimeoutError' })
})

test('a huge input gets a short error', async () => {
  const ring = await labs.ring()
  const simulation = new Simulation(ring)
  const huge = 'A'.repeat(100_000)
  const many = Object.fromEntries(Array.from({ length: 50_000 }, (_, i) => [`field${i}`, 1]))
  const scenario = { format: 1, lab: 'ring', title: 'Huge', seed: 1, until: '1s' }
  const calls = [
    ...[{ w: huge }, { loss: huge }, { servers: huge }, { seed: huge }, many].map(
      (change) => () => simulation.whatIf(change),
    ),
    ...[{ w: huge }, { [huge]: 1 }, many].flatMap((config) => [
      () => runScenario({ ...scenario, setup: { config } }),
      () => survey('gossip/rounds', { set: config }),
      async () => new Simulation(ring, { setup: { config: await Promise.resolve(config as never) } }),
    ]),
  ]
  for (const call of calls) {
    const { length } = await call().then(() => '', String)
    expect(length, String(call)).toBeGreaterThan(0)
    expect(length, String(call)).toBeLessThan(1_000)
  }
})
