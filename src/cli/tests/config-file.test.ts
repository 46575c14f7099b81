import { join } from 'node:path'
import { expect, it } from 'vitest'
import { home } from '../home.ts'
import { netsplit, scratch } from './netsplit.testing.ts'

const sample = (name: string): string => join(home.labs, 'kafka/config-file/samples', name)
const { file } = scratch()
const scenario = (fields: object): string =>
  file('scenario.json', JSON.stringify({ format: 1, lab: 'kafka', title: 'T', seed: 1, until: '100ms', ...fields }))

it.each([
  ['application.yml', '6 of 6'],
  ['compose.yml', '2 of 2'],
  ['pod-variables.yaml', '2 of 2'],
  ['strimzi-topic.yaml', '3 of 3'],
  ['topic-describe.txt', '3 of 4'],
  ['streams.properties', '2 of 3'],
])('--config runs a scenario with %s', async (name, count) => {
  const { status, stdout, stderr } = await netsplit('run', scenario({}), '--config', sample(name))
  expect([status, stderr]).toEqual([0, ''])
  expect(stdout).toContain(`${name}: ${count} settings have an effect here`)
  expect((await netsplit('run', sample(name))).stderr).toContain(`--config ${sample(name)} takes it`)
})

it('--config exits with 2 if Kafka would not start', async () => {
  expect(await netsplit('run', scenario({}), '--config', sample('refused-lag.properties'))).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('Kafka’s broker would not start'),
  })
})

it('a scenario keeps the partitions that its script needs, and the report says so', async () => {
  const { status, stdout } = await netsplit(
    'run',
    'kafka/all-or-nothing',
    '--config',
    sample('one-partition.properties'),
  )
  expect(stdout).toMatch(
    /line 1 {2}num\.partitions is ignored: the scenario cannot run with it, and keeps its own value \(.*found “?p1/,
  )
  expect(status).toBe(0)
})
