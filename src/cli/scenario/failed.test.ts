import { expect, it } from 'vitest'
import { ms } from '../../base/units.ts'
import { readLink } from '../../files/saved-runs/read-link.ts'
import { labsOnDisk } from '../loaders.ts'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

const { file } = scratch()

/** n1 is down from 1 s to 3 s, and the run ends at 5 s. */
const scenario = (...expectations: unknown[]): string =>
  file(
    'window.json',
    JSON.stringify({
      format: 1,
      lab: 'raft',
      title: 'A server returns',
      seed: 1,
      servers: 3,
      script: [
        { at: '1s', do: { crash: 'n1' } },
        { at: '3s', do: { restart: 'n1' } },
      ],
      expect: expectations,
      until: '5s',
    }),
  )

const LATE = { expect: 'n1 is up', after: '1500ms', within: '500ms' }

it.each([
  [LATE, 'n1 is up, between 1.500 s and 2.000 s', 'It had not come true by 2.000 s.', 2_000],
  ['n1 is down within 500ms', 'n1 is down within 500ms, between 0.000 s and 0.500 s', 'by 0.500 s.', 500],
  ['n2 is down within 1s or n3 is down within 2s', 'between 0.000 s and 2.000 s', 'by 2.000 s.', 2_000],
  [{ expect: 'always n1 is up', after: '500ms' }, 'between 0.500 s and 5.000 s', 'decided at 1.000 s.', 1_000],
])('the report on %j ends where it failed', async (expectation, heading, why, atMs) => {
  const { stdout } = await netsplit('run', scenario(expectation))
  const report = stdout.slice(stdout.lastIndexOf('\nfailed    ') + 1)
  expect(report.split('\n').slice(0, 2)).toEqual([expect.stringContaining(heading), expect.stringContaining(why)])
  expect(report).not.toContain('restarted n1')
  expect(report).toContain(`--at ${atMs}ms`)
  const link = await readLink(labsOnDisk(), /#run=\S+/.exec(report)?.[0] ?? '', async () => null)
  expect(link).toMatchObject({ value: { shared: { moment: { at: ms(atMs) } } } })
})

it('tells each window of one condition with the state that it ended in', async () => {
  const windows = ['0ms', '1500ms'].map((after) => ({ expect: 'n2 is down', after, within: '500ms' }))
  const { stdout } = await netsplit('run', scenario(...windows))
  const states = stdout.split('\nfailed    ').slice(-2)
  expect(states.map((report) => report.includes('n1: down'))).toEqual([false, true])
})

it('names the window in a check of many seeds, and in JSON', async () => {
  expect((await netsplit('check', scenario(LATE))).stdout).toContain('n1 is up, between 1.500 s and 2.000 s')
  const { stdout } = await netsplit('run', scenario(LATE, 'n2 is down'), '--json')
  expect(JSON.parse(stdout).expectations).toEqual([
    { text: 'n1 is up', ok: false, atMs: null, windowMs: { from: 1_500, to: 2_000 } },
    { text: 'n2 is down', ok: false, atMs: null },
  ])
})
