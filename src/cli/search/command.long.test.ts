import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { netsplit, netsplitWith, scratch } from '../tests/netsplit.testing.ts'

vi.setConfig({ testTimeout: 30_000 })

const { folder, file } = scratch()
const setup = 'setup: { config: { ownValues: 0 }, disk: { sync: 0ms } }'
const script = 'script: [{ at: 0ms, do: { begin: n1, value: blue } }]'
const oneProposer = file('one.yaml', `format: 1\nlab: paxos\ntitle: T\nseed: 1\n${setup}\n${script}\nuntil: 5ms\n`)
const echo = file('echo.js', 'server({ on: { echo(self, m) { self.role = 1; reply(m, { echo: m.echo }) } } })')
const coin = file('coin.js', 'server({ on: { echo(self, m) { self.n = random(9); reply(m, { echo: m.echo }) } } })')

it.each([
  [[oneProposer], 0, /No violation in all \d+ states.*\nChecked: Agreement/],
  [[oneProposer, '--goal', 'blue is chosen'], 0, /The goal is reached in 3 steps/],
  [[oneProposer, '--goal', 'orange is chosen'], 1, /The goal is false in all/],
  [[oneProposer, '--from', 'blue is chosen'], 0, /began after one way to “blue is chosen”, of 3 steps/],
  [
    ['raft', '--servers', '2', '--goal', 'there is a leader', '--timeouts', '0'],
    1,
    /2 servers[^]*\n1 state and 0 moves/,
  ],
  [['paxos', '--max-states', '1,000'], 3, /Not finished after .*\nIt reached the limit on states/],
  [['paxos', '--crashes', '3', '--time', '0.1s'], 3, /It reached the time limit/],
])('search %j exits with %i', async (args, status, words) => {
  expect(await netsplit('search', ...args)).toMatchObject({ status, stdout: expect.stringMatching(words) as unknown })
})

it('says that it does not keep to network.fifo, only if that is on', async () => {
  const unordered = file(
    'unordered.yaml',
    'format: 1\nlab: paxos\ntitle: T\nseed: 1\nsetup: { config: { ownValues: 0 }, network: { fifo: false } }\nscript: []\nuntil: 5ms\n',
  )
  expect((await netsplit('search', oneProposer)).stdout).toContain('network.fifo is on, but')
  expect((await netsplit('search', unordered, '--max-states', '50')).stdout).toMatch(/^(?![^]*fifo)[^]*Not varied/)
})

it('refuses an option that is given twice, where other commands warn and take the last', async () => {
  expect(await netsplit('search', 'paxos', '--drops', '1', '--drops', '2')).toMatchObject({
    status: 2,
    stderr: '--drops: expected one value, found “1” and “2”; give the option once\n',
  })
  expect(await netsplit('run', oneProposer, '--seed', '1', '--seed', '2')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('seed 2') as unknown,
    stderr: '--seed: expected one value, found “1” and “2”; using “2”\n',
  })
})

it('writes a counterexample that replays, with its captions', async () => {
  const out = join(folder, 'found.json')
  const found = await netsplit('search', 'paxos', '--mistake', 'promiseWithoutVote', '--out', out, '--json')
  expect(found.status).toBe(1)
  expect(JSON.parse(found.stdout)).toMatchObject({ verdict: { type: 'broken', monitor: 'Vote Is Safe' } })
  const replayed = await netsplit('run', out)
  expect(replayed.status).toBe(0)
  expect(replayed.stdout).toMatch(/Step 1: [^]*violated {2}Vote Is Safe/)
})

it('writes a way to a goal that replays, also if the goal is about messages', async () => {
  const out = join(folder, 'held.json')
  expect((await netsplit('search', 'raft', '--goal', '3 messages are held', '--out', out)).status).toBe(0)
  expect((await netsplit('run', out)).status).toBe(0)
})

it('searches a program in the sandbox', async () => {
  const program = file('echo.js', 'server({ start: () => ({}), on: { echo(self, m) { throw new Error("no") } } })')
  const { status, stdout } = await netsplit('search', program, '--exercise', 'echo')
  expect({ status, stdout }).toEqual({ status: 1, stdout: expect.stringContaining('No Exception') as unknown })
})

it('saves a run with chosen random numbers that breaks an invariant', async () => {
  const out = join(folder, 'coin.json')
  const rule = file('rule.js', '// No seven.\r\n(states) => states.n0?.n !== 7;\r\n')
  const found = await netsplit('search', coin, '--exercise', 'echo', '--invariant', rule, '--out', out)
  expect(found.status).toBe(1)
  expect(found.stdout).toContain('n0.n: none → 7')
  expect((await netsplit('run', out)).stdout).toContain('violated  Own Invariant')
})

it('keeps to the servers and settings of an exercise file', async () => {
  const exercise = file(
    'four.yaml',
    'exercise: echo\ntask: T\nservers: 4\nsetup: { config: { messageLimit: 20 } }\ntests: [{ title: T, faults: quiet }]',
  )
  expect((await netsplit('search', coin, '--exercise', exercise)).stdout).toMatch(/4 servers[^]*Message too large/)
})

it('reports how far it came after Ctrl-C', async () => {
  const onInterrupt = (stop: () => void) => (setImmediate(stop), () => {})
  const { status, stdout } = await netsplitWith({ onInterrupt }, 'search', 'paxos', '--crashes', '3')
  expect({ status, stdout }).toEqual({ status: 130, stdout: expect.stringContaining('It was cancelled') as unknown })
})

it.each([
  [[], 'expected one lab, scenario or program'],
  [['paxoss'], 'did you mean paxos?'],
  [['gossip'], 'cannot try every order'],
  [['paxos', '--drops', '1.5'], '--drops: expected a whole number from 0 to 99'],
  [['paxos', '--mistake', 'emptyDisc'], 'did you mean emptyDisk?'],
  [['paxos', '--goal', 'n9 is down'], '--goal: there is no process called n9'],
  [['paxos', '--exercise', 'echo'], '--exercise: expected a program'],
  [['paxos', '--servers', '0'], '--servers: expected a whole number from 1 to 8'],
  [[oneProposer, '--servers', '3'], '--servers: a scenario has its own'],
  [[oneProposer, '--from', 'orange is chosen'], '--from: no state within these bounds'],
  [['paxos', '--stuck', '--goal', 'n1 is down'], '--stuck: a search looks for a goal or'],
  [['paxos', '--invariant', '() => true'], '--invariant: expected a program'],
  [[coin, '--exercise', 'echo', '--invariant', '1 < 2'], '--invariant: expected a function'],
  [[echo, '--exercise', 'echo', '--goal', 'not n0 has rol 1'], '--goal: no state had the field “rol”'],
  [[echo, '--exercise', 'echo', '--from', 'not n0 has rol 1'], '--from: no state had the field “rol”'],
  [['paxos', '--out', 'found'], '--out: expected a file ending in .json'],
])('refuses search %j', async (args, words) => {
  expect(await netsplit('search', ...args)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(words) as unknown,
  })
})
