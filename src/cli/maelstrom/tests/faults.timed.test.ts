import { realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit, scratch } from '../../tests/netsplit.testing.ts'
import { lastRecording } from '../store.ts'
import { EXAMPLE, file, folder, maelstrom, programWith } from './programs.testing.ts'

const ECHO = '-w echo --node-count 1 --time-limit 0.2'

const TELLS_ONCE = `
  if (body.type === 'read') return reply({ messages: values })
  if ('message' in body) values.push(body.message)
  if (body.type === 'broadcast') for (const to of ['n0', 'n1']) if (to !== dest) send(to, { type: 'tell', message: body.message })
  if (body.type !== 'tell') reply({})`

it.each(['partition', 'one-way', 'partition,one-way'])(
  'finds lost values with %s, also in the replay',
  async (faults) => {
    const options = `-w broadcast --node-count 2 --time-limit 3 --rate 100 --nemesis ${faults} --recovery-time 1`
    const { report } = await maelstrom(options, programWith(TELLS_ONCE, 'const values = []'))
    expect(report.text).toContain('final read lacks')
    expect((await netsplit('run', report.recording)).status).toBe(0)
    expect((await maelstrom(`${options} --recovery-time 3`, [EXAMPLE, 'broadcast'])).report.outcome).not.toBe('failed')
  },
)

it.each(['kill', 'pause'])('does not blame echo for the answers that a %s takes away', async (fault) => {
  const options = `-w echo --node-count 1 --time-limit 3 --rate 50 --nemesis ${fault} --nemesis-interval 1`
  const { report } = await maelstrom(options, [EXAMPLE, 'echo'])
  expect(report.outcome).not.toBe('failed')
  expect(JSON.parse((await netsplit('run', report.recording, '--json')).stdout)).toMatchObject({ violations: [] })
})

/** n1 is slow to handle init. With `waits`, a node answers init only after its peer has greeted it. */
const greeter = (waits: boolean): string[] => [
  file(
    `greeter-${waits}.cjs`,
    `let id = null, init, isGreeted = ${!waits}
    const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
    const answerInit = () => id && isGreeted && init && (send(init.src, { type: 'init_ok', in_reply_to: init.id }), (init = null))
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, body } = JSON.parse(line)
      if (body.type === 'hello') (isGreeted = true), answerInit(), send(src, { type: 'hello_ok' })
      if (body.type === 'echo') send(src, { type: 'echo_ok', echo: body.echo, in_reply_to: body.msg_id })
      if (body.type === 'init') setTimeout(() => {
        id = body.node_id
        init = { src, id: body.msg_id }
        answerInit()
        send(id === 'n0' ? 'n1' : 'n0', { type: 'hello' })
      }, body.node_id === 'n1' ? 1000 : 0)
    })`,
  ),
]

it.each([false, true])('keeps a peer’s message from overtaking init; the node waits for it: %s', async (waits) => {
  const { report } = await maelstrom('-w echo --node-count 2 --time-limit 0.2', greeter(waits))
  expect(report.text).toBe('No wrong answer was found.')
})

it('shows the cause of a crash, and names the log', async () => {
  const { report } = await maelstrom(ECHO, programWith("require('fs').readFileSync('settings.json')"))
  expect(report.text).toContain("Error: ENOENT: no such file or directory, open 'settings.json'")
  expect(report.log?.path).toBe(join(dirname(report.recording), 'node-logs/n0.log'))
  const relative = await maelstrom(ECHO, ['examples/maelstrom/node.mjs', 'echo'])
  expect(relative.report.text).toContain('Cannot find module')
  expect(relative.report.warnings).toEqual([expect.stringContaining(`write ${EXAMPLE}`)])
})

it('links the last test, and finds it for serve', async () => {
  await maelstrom(ECHO, [EXAMPLE, 'echo'])
  const { recording } = (await maelstrom(ECHO, [EXAMPLE, 'echo', 'wrong'])).report
  for (const link of ['latest', 'echo/latest'])
    expect(realpathSync(join(folder, link, 'run.recording'))).toBe(realpathSync(recording))
  expect((await netsplit('maelstrom', 'serve', '--out', scratch().folder)).stderr).toContain('expected a recorded test')
  expect(await lastRecording(folder)).toBe(recording)
})
