import { expect, it } from 'vitest'
import { must } from '../../base/assert.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { readScenarioOf } from '../../files/scenario/scenario.ts'
import { runToEnd } from './run-scenario.ts'

async function run(id: string, command: object, more: object = {}, strict = false) {
  const lab = await must(labsOnDisk()[id], id)()
  const file = { format: 1, lab: id, title: 'Test', seed: 1, script: [{ at: '1s', do: command }], until: '3s', ...more }
  const read = readScenarioOf(lab, file)
  if (!read.ok) throw new Error(read.error)
  return runToEnd(read.value.lab, read.value.scenario, { strict })
}

it.each<[string, object, string]>([
  ['raft', { write: 'x==5' }, 'has the value “=5”'],
  ['raft', { compareAndSwap: 'x: nothing -> "tea"' }, 'keeps the quotes'],
  ['ring', { write: 'x=1,y=2' }, 'has the one value “1,y=2”'],
  ['zookeeper', { create: '/a == 5' }, 'write a single ='],
])('%s runs %j with a warning, which fails a strict run', async (lab, command, warning) => {
  expect((await run(lab, command)).result).toMatchObject({
    outcome: 'passed',
    expectations: [],
    warnings: [expect.stringContaining(warning)],
  })
  expect((await run(lab, command, {}, true)).result.outcome).toBe('failed')
})

it.each(['x = 5', 'x=dGVh==', 'x = a,b', "x = it's"])('does not warn of %s', async (write) => {
  expect((await run('raft', { write })).result.warnings).toBeUndefined()
})

it.each([
  ['drink = green tea', 'without spaces'],
  ['drink = "green tea"', 'without spaces'],
  ['größe = 5', 'letters a to z'],
])('names the rule that %s breaks', (write, rule) => expect(run('raft', { write })).rejects.toThrow(rule))

it.each(['"tea"', "'tea'", '“tea”'])('matches %s with the same spelling, and with a plain tea', async (value) => {
  for (const stored of [value, 'tea']) {
    const raft = await run('raft', { write: `x = ${stored}` }, { expect: [`always not key x is ${value} somewhere`] })
    const gossip = await run(
      'gossip',
      { write: stored },
      { expect: [`always not rumour ${value} has reached everyone`], until: '10s' },
    )
    expect([raft, gossip].map(({ result }) => result.expectations[0]?.ok)).toEqual([false, false])
  }
})

it.each(['campaign', 'timeout'])('says that a %s has no effect on a server that is no voter', async (verb) => {
  const { result, stories } = await run('raft', { [verb]: 'n3' }, { setup: { config: { initialVoters: 2 } } })
  expect(result.warnings).toEqual([`script[0]: “${verb}: n3” had no effect: n3 is no voter`])
  expect(stories.find(({ kind }) => kind === 'command')?.text).toContain('with no effect: n3 is no voter')
})

it('reads on and off as the values of a switch', async () => {
  const done = await run('raft', { read: 'x' }, { setup: { config: { preVote: 'on', checkQuorum: 'off' } } })
  expect(done.run.setup.config).toMatchObject({ preVote: true, checkQuorum: false })
})
