import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { linksBetween } from '../../../features/script/script-command.ts'
import { clientBeside } from '../../../kit/verbs.ts'
import { runsOf } from '../../../kit/testing/sample.testing.ts'
import { lab } from '../lab.ts'
import { Cluster } from './cluster.testing.ts'

const cases = fc.record({
  seed: fc.integer({ min: 1, max: 1e6 }),
  size: fc.integer({ min: 3, max: 7 }),
  faults: fc.array(fc.constantFrom('crash', 'pause', 'cut'), { minLength: 1, maxLength: 3 }),
  hitsLeader: fc.boolean(),
  config: fc.record({
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
    notLeader: fc.constantFrom('redirect', 'forward'),
    readMode: fc.constantFrom('log', 'readIndex', 'followerRead'),
  }),
})

it('answers a write and a read through each server of a majority that is up and connected', async () => {
  const property = fc.property(cases, ({ seed, size, faults, hitsLeader, config }) => {
    const cluster = new Cluster(size, defaultSetup(lab, seed, size, { ...lab.defaults.config, ...config }))
    const { sim, servers } = cluster
    const leader = cluster.elect()
    cluster.run(seed % 200)
    const victims = [...(hitsLeader ? [leader] : []), ...servers.filter((id) => id !== leader)]
    const minority = victims.slice(0, Math.min(faults.length, Math.floor((size - 1) / 2)))
    const majority = servers.filter((id) => !minority.includes(id))
    for (const [i, process] of minority.entries()) {
      const type = faults[i] ?? 'crash'
      sim.apply(type === 'cut' ? { type, links: linksBetween([process], majority, sim) } : { type, process })
    }
    // An election may outlast a client's patience, so the promise begins when the majority knows its leader.
    cluster.until(
      () => majority.every((id) => majority.includes(cluster.server(id).leaderId ?? '')),
      'a leader of the majority',
    )
    for (const via of majority) {
      const client = clientBeside(sim, via) as string
      for (const command of [
        { type: 'put', key: 'x', value: via },
        { type: 'get', key: 'x' },
      ] as const) {
        const before = cluster.outcome(client)
        cluster.ask(client, command, via).until(() => cluster.outcome(client) !== before, 'an outcome')
        expect(cluster.outcome(client), `${command.type} through ${via}`).toMatchObject({ type: 'ok' })
      }
      expect(cluster.outcome(client)).toMatchObject({ result: { value: via } })
    }
  })
  await fc.assert(property, { numRuns: runsOf(200) })
})
