import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { netsplit } from '../../tests/netsplit.testing.ts'
import {
  EXAMPLE,
  file,
  isRunning,
  maelstrom,
  ownWarnings,
  pidsIn,
  programWith,
  WITH_CHILD,
} from './programs.testing.ts'

// No verdict here depends on how many requests fit into the time limit.
vi.setConfig({ testTimeout: 60_000 })
const ECHO = '-w echo --node-count 1 --time-limit 0.2 --rate 50'

it('passes a right program, and replays its recording without it', async () => {
  const { status, report } = await maelstrom(
    '-w g-counter --node-count 2 --time-limit 0.3 --rate 100 --latency 5 --recovery-time 0',
    [EXAMPLE, 'g-counter'],
  )
  expect([status, ownWarnings(report)]).toEqual([0, []])
  expect(report.messages.betweenServers).toBeGreaterThan(10)
  expect(readFileSync(join(dirname(report.recording), 'node-logs/n1.log'), 'utf8')).toBe('n1 runs g-counter\n')
  expect(readFileSync(join(dirname(report.recording), 'history.edn'), 'utf8')).toMatch(
    /:type :ok, :process 1, :f :read, :value \d+, :final\? true/,
  )
  const replay = await netsplit('run', report.recording, '--json')
  expect(JSON.parse(replay.stdout)).toMatchObject({ sameFingerprint: true, recorded: 'passed', violations: [] })
})

it('fails a wrong program, and the replay finds the same wrong answer', async () => {
  const { status, report } = await maelstrom(ECHO, [EXAMPLE, 'echo', 'wrong'])
  expect(status).toBe(1)
  expect(report.text).toMatch(/^n0 was asked to echo "Please echo \d+" and answered "PLEASE ECHO/)
  expect(JSON.parse((await netsplit('run', report.recording, '--json')).stdout)).toMatchObject({
    sameFingerprint: true,
    violations: [{ text: report.text, atMs: report.wrongAnswerAtMs }],
    commandLine: expect.stringMatching(/^netsplit maelstrom --seed 1 --workload echo .* echo wrong$/),
  })
  const bytes = readFileSync(report.recording)
  expect((await netsplit('run', file('cut.recording', bytes.subarray(0, -9)))).stderr).toContain('damaged or cut off')
})

it.each([
  ["console.log('got it')", 'n0 printed a line that is not JSON (logs belong on standard error): got it'],
  ["console.error('oops'); process.exit(4)", 'n0 exited with code 4 during the test. Its log ends: oops'],
])('names the node and the line after %s', async (code, text) => {
  expect(await maelstrom(ECHO, programWith(code))).toMatchObject({ status: 1, report: { text } })
})

it('ends the children of a program after Ctrl-C', async () => {
  let interrupt = (): void => {}
  const { status, stderr } = await maelstrom('-w echo --node-count 1 --log-stderr', programWith('', WITH_CHILD), {
    onInterrupt: (listener) => ((interrupt = listener), () => {}),
    err: () => interrupt(),
  })
  expect([status, pidsIn(stderr).length]).toEqual([130, 2])
  await expect.poll(() => pidsIn(stderr).filter(isRunning), { timeout: 20_000 }).toEqual([])
})

it('blames the machine when the network falls behind', async () => {
  const stall = (): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 900)
  const { status, report } = await maelstrom('-w lin-kv --node-count 1 --log-stderr', [EXAMPLE, 'lin-kv'], {
    err: stall,
  })
  expect(status).toBe(3)
  expect(report.text).toMatch(
    /^This machine was too slow, so there is no verdict on the program\. The network fell \d+ ms behind/,
  )
})
