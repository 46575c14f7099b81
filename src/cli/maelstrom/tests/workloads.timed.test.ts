import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { WORKLOADS } from '../../../check/maelstrom/answers.ts'
import { netsplit } from '../../tests/netsplit.testing.ts'
import {
  EXAMPLE,
  file,
  folder,
  isRunning,
  maelstrom,
  ownWarnings,
  pidsIn,
  programWith,
  WITH_CHILD,
} from './programs.testing.ts'

const ECHO = '-w echo --node-count 1 --time-limit 0.2'

it.each(WORKLOADS)('tells a right %s program from a wrong one, also in the replay', async (workload) => {
  const level = workload === 'txn-rw-register' ? 'read-committed' : 'strict-serializable'
  const options = `-w ${workload} --node-count 2 --time-limit 1.5 --rate 200 --latency 2 --recovery-time 1 --consistency-models ${level}`
  const right = await maelstrom(options, [EXAMPLE, workload])
  const wrong = await maelstrom(options, [EXAMPLE, workload, 'wrong'])
  expect([right.report.text, right.status, wrong.status]).toEqual(['No wrong answer was found.', 0, 1])
  const replay = JSON.parse((await netsplit('run', wrong.report.recording, '--json')).stdout) as unknown
  expect(replay).toMatchObject({ sameFingerprint: true, violations: [{ text: wrong.report.text }] })
  if (workload !== 'lin-kv' && workload !== 'txn-list-append') return
  const judged = [right, wrong].map(({ report }) => join(dirname(report.recording), 'history.edn'))
  for (const [status, history] of judged.entries()) expect((await netsplit('history', history)).status).toBe(status)
})

it('kills, restarts and pauses programs', async () => {
  const options =
    '-w g-counter --node-count 2 --time-limit 4 --rate 50 --nemesis kill,pause --nemesis-interval 0.4 --recovery-time 0 --log-stderr'
  const { report, stderr } = await maelstrom(options, [EXAMPLE, 'g-counter'])
  expect(ownWarnings(report)).toEqual([])
  expect(stderr.match(/runs g-counter/g)?.length).toBeGreaterThan(2)
  expect((await netsplit('run', report.recording)).status).toBe(0)
})

it.each([
  ['setInterval(() => {}, 1000)', 'n0 did not answer init within 10 s'],
  ['process.stdout.write("{}"); setInterval(() => {}, 1000)', 'n0 printed this without a newline after it: {}'],
])('explains a missing init_ok after %s', async (code, text) => {
  expect((await maelstrom(ECHO, [file('silent.cjs', code)])).report.text).toContain(text)
})

it('fails an unavailable program only if availability is asked for', async () => {
  const program = programWith("reply(body.msg_id === 3 ? { type: 'error', code: 11 } : { id: body.msg_id })")
  const options = '-w unique-ids --node-count 1 --time-limit 1 --rate 100'
  expect((await maelstrom(`${options} --availability 0.5`, program)).status).toBe(0)
  expect((await maelstrom(`${options} --availability total`, program)).report.text).toContain('with error 11')
})

it('stops a program that passes each message on for ever', async () => {
  const program = programWith("for (const to of ['n0', 'n1', 'n0', 'n1']) send(to, { type: 'again' })")
  // The flood shows after about a million messages. The time limit must not come first on a slow machine.
  const { status, report } = await maelstrom('-w g-counter --node-count 2 --latency 50 --time-limit 200', program)
  expect([status, report.text]).toEqual([1, expect.stringContaining('The commonest type is "again"')])
})

it('judges on when the recording is full', async () => {
  const program = programWith(
    "for (let i = 0; i < 2000 && body.msg_id < 105; i++) send('c0', { in_reply_to: -1 }); reply({ id: Math.min(body.msg_id, 110) })",
  )
  const { report } = await maelstrom('-w unique-ids --node-count 1 --time-limit 45 --rate 50', program)
  expect(report.text).toContain('gave out the id 110')
  expect(report.recordingEndsAtMs).toBeLessThan(report.wrongAnswerAtMs ?? 0)
  expect((await netsplit('run', report.recording)).status).toBe(0)
})

it.each(['SIGTERM', 'SIGKILL'] as const)('leaves no process behind after %s', async (signal) => {
  const words = [
    'maelstrom',
    '-w',
    'echo',
    '--node-count',
    '1',
    '--log-stderr',
    '--out',
    folder,
    '--bin',
    process.execPath,
  ]
  const command = spawn(process.execPath, [
    '--import',
    'tsx',
    'src/cli/main.ts',
    ...words,
    '--',
    ...programWith('', WITH_CHILD),
  ])
  let log = ''
  command.stderr.on('data', (text: Buffer) => (log += text.toString()))
  await expect.poll(() => pidsIn(log).filter(isRunning), { timeout: 60_000 }).toHaveLength(2)
  command.kill(signal)
  await once(command, 'exit')
  await expect.poll(() => pidsIn(log).filter(isRunning), { timeout: 10_000 }).toEqual([])
})
