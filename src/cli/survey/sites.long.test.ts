import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { survey } from '../../index.ts'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

const run = (line: string, ...more: string[]) => netsplit('survey', '--jobs', '1', ...line.split(' '), ...more)

it('prints the table for the topic’s plan', async () => {
  const { stdout } = await run('raft/sites --seeds 1..2 --set leaderIn=Virginia')
  expect(stdout).toMatch(/^Frankfurt fails +down +saved in .* writes go on at once/m)
  expect(stdout).toMatch(/^Virginia fails .* down +pause: median [\d.]+ s, longest of \d+: [\d.]+ s/m)
})

it('adds the cables and servers on request', async () => {
  const { stdout } = await run('raft/sites --seeds 1..2 --set preset=etcd --all-failures')
  expect(stdout).toMatch(/^The cable Frankfurt – Dublin fails +saved in \S+ ms +stopped +saved/m)
  expect(stdout).toMatch(/^If n1 fails: new leader after .* fails after 7 s/m)
})

it('takes the plan of a file, as the library does', async () => {
  const setup = { sites: { Paris: 2, Rome: 2 }, roundTrips: '20ms' }
  const scenario = { format: 1, lab: 'ring', title: 'Two sites', seed: 1, setup, until: '1s' }
  const { folder } = scratch()
  const file = join(folder, 'plan.json')
  const csv = join(folder, 'runs.csv')
  writeFileSync(file, JSON.stringify(scenario))
  const { stdout } = await run('ring/sites', file, '--json', '--csv', csv)
  const report = await survey('ring/sites', { scenario })
  expect(JSON.parse(stdout)).toEqual(report)
  expect(report.headline).toBe(
    'Some writes stop if Paris or Rome fails. Saved writes may be lost if Paris or Rome fails.',
  )
  // Each key has two of its three copies at exactly one site.
  expect(readFileSync(csv, 'utf8').match(/not saved/g)).toHaveLength(20)
  expect(readFileSync(csv, 'utf8')).toContain('"Paris","Rome",1,')
})

it('a failed run and its decisions show own names', async () => {
  const setup = { sites: { Home: ['db-a', 'db-b', 'db-c'] } }
  const file = join(scratch().folder, 'names.json')
  writeFileSync(
    file,
    JSON.stringify({
      format: 1,
      lab: 'raft',
      title: 'Names',
      seed: 1,
      setup,
      expect: ['db-a is down'],
      until: '400ms',
    }),
  )
  const [told] = (await netsplit('run', file, '--explain')).stdout.split('to run it again')
  expect(told).toMatch(/^Decisions.*^found /ms)
  expect(told).not.toMatch(/\bn\d/)
})

it.each([
  ['raft/sites --vary loss=0,1%', '--vary: raft/sites has its own rows'],
  ['raft/failover --all-failures', '--all-failures: only raft/sites'],
  ['raft/sites --set leaderIn=Rome', 'leaderIn: expected Frankfurt, Dublin, Virginia or any'],
  ['ring/sites --set leaderIn=Dublin', 'leaderIn: there is no such setting'],
  ['raft/sites raft/leader-crash', 'setup.sites: expected two sites or more'],
  ['ring/sites raft/leader-crash', 'lab: expected a scenario of ring'],
])('refuses %s', async (line, why) => {
  expect((await run(line)).stderr).toContain(why)
})
