import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { survey } from '../../index.ts'
import { netsplit, netsplitWith, scratch } from '../tests/netsplit.testing.ts'

const run = (line: string, ...more: string[]) => netsplit('survey', ...line.split(' '), ...more)
const ROUNDS = 'gossip/rounds --vary gossipNodes=1,2,4 --seeds 3..14'

it('prints a row for each value, and writes a line for each run, as the library measures it', async () => {
  const csv = join(scratch().folder, 'rounds.csv')
  const { status, stdout } = await run(`${ROUNDS} --jobs 2 --csv`, csv)
  const { rows, headline } = await survey('gossip/rounds', {
    vary: { gossipNodes: [1, 2, 4] },
    seeds: { first: 3, last: 14 },
  })
  expect(status).toBe(0)
  expect(stdout.match(/^fan-out \d +12 /gm)).toHaveLength(3)
  expect(stdout).toContain(headline)
  const lines = readFileSync(csv, 'utf8').trim().split('\r\n')
  expect(lines.map((line) => line.split(',', 3).join())).toEqual([
    'gossipNodes,seed,value',
    ...rows.flatMap(({ settings, runs }) =>
      runs.map(({ seed, value }) => [settings['gossipNodes'], seed, value].join()),
    ),
  ])
})

it('gives a row to each combination of two settings', async () => {
  const { stdout } = await run('ring/old-reads --vary w=1,2 --vary r=1,3 --set loss=1% --seeds 1..2 --json')
  expect(JSON.parse(stdout)).toMatchObject({
    about: expect.stringContaining('1 %'),
    rows: ['W = 1, R = 1', 'W = 1, R = 3', 'W = 2, R = 1', 'W = 2, R = 3'].map((name) => ({ name })),
  })
})

it('measures a scenario with one of its lab’s metrics', async () => {
  const scenario = { format: 1, lab: 'raft', title: 'Quiet', seed: 1, script: [], until: '2s' }
  const file = scratch().file('quiet.json', JSON.stringify(scenario))
  const { stdout } = await run('--metric messages --vary servers=3,7 --seeds 1..3 --json', file)
  const report = await survey(scenario, { metric: 'messages', vary: { servers: [3, 7] }, seeds: { first: 1, last: 3 } })
  expect(JSON.parse(stdout)).toEqual(report)
  // Heartbeats go to six followers instead of two.
  expect(Number(report.rows[1]?.median) / Number(report.rows[0]?.median)).toBeCloseTo(3, 0)
})

it('stops at Ctrl-C, and prints no table', async () => {
  const onInterrupt = (stop: () => void) => (setImmediate(stop), () => {})
  const stopped = await netsplitWith({ onInterrupt }, 'survey', 'raft/failover', '--jobs', '1')
  expect(stopped).toMatchObject({ status: 130, stdout: '' })
  await expect(survey('raft/failover', { signal: AbortSignal.abort(new Error('enough')) })).rejects.toThrow('enough')
})

it.each([
  ['gossip/runds', /did you mean gossip\/rounds/],
  ['gossip/rounds --vary gossipNode=1,2', /gossipNode: .*did you mean gossipNodes/],
  ['gossip/rounds --vary gossipNodes=1,many', /gossipNodes: expected/],
  ['gossip/rounds --vary gossipNodes=1,,2', /--vary: expected a setting as in/],
  ['gossip/rounds --vary loss=0 --vary loss=1', /--vary: found loss twice/],
  ['gossip/rounds --vary servers=3,3', /--vary: found servers=3 twice/],
  ['ring/old-reads --vary w=1,2,3 --vary r=1,2,3', /--vary: expected 1 to 8 rows, found 9/],
  ['gossip/rounds --set gossipNodes=2', /--set: the rows differ in gossipNodes/],
  ['gossip/rounds --set servers=5,6', /--set: expected one value/],
  ['gossip/rounds --compare size', /--compare: expected one of fan-out, servers/],
  ['gossip/rounds --compare loss --vary servers=5', /--compare: .*leave one of them out/],
  ['gossip/rounds --seeds 1..4000000000', /--seeds: .*too much work/],
  ['raft/failover --metric messages', /--metric: raft\/failover has its own/],
  ['raft/leader-crash', /--metric: a scenario needs one of .*messages/],
  ['missing.yaml --metric messages', /missing\.yaml/],
])('refuses “%s”', async (line, why) => {
  expect(await run(line)).toEqual({ status: 2, stdout: '', stderr: expect.stringMatching(why) })
})

it.each([
  [{ very: {} }, /did you mean vary/],
  [{ vary: { servers: 3 } }, /^vary: expected a list/],
  [{ seeds: '1..5' }, /^seeds: expected \{ first, last \}/],
])('the library refuses %j', async (options, why) => {
  await expect(survey('raft/failover', options as never)).rejects.toThrow(why)
})
