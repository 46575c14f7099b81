import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { whatIfOf } from '../../../../cli/what-if/library.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import { badNews } from '../../../../features/outcome/result.ts'
import { clauseOf } from '../../../../features/what-if/sentences.ts'
import { loadOutcomeParts, outcomeOf } from '../../../../engine/outcome/outcome.ts'
import type { Timeline } from '../../../../engine/timeline/timeline.ts'
import { played, trialsOf } from '../../../../tests/labs/what-if/twins.testing.ts'
import { lab as raft } from '../../lab.ts'

const lab = raft as AnyLab
type Moves = Parameters<typeof played>[2]

const OLD = ['n1', 'n2', 'n3']
const between = (some: string[], others: string[]) =>
  some.flatMap((a) =>
    others.flatMap((b) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
  )
const links = between([...OLD, 'c1'], ['n4', 'n5'])
const each = (type: 'crash' | 'restart', ids: string[]) => ids.map((process) => ({ type, process }))
const ask = (command: object) => ({ type: 'invoke', client: 'c1', operation: { command, via: 'n1' } }) as const
const put = (value: string) => ask({ type: 'put', key: 'x', value })
const change = (process: string, type: string, id: string) =>
  ({ type: 'act', process, action: { type: 'changeConfig', op: 'simple', changes: [{ type, id }] } }) as const

const FORCED: Moves = [
  { type: 'cut', links },
  put('1'),
  300,
  ...each('crash', [...OLD, 'n5']),
  500,
  { type: 'act', process: 'n4', action: { type: 'forceNewCluster' } },
  600,
]
const SPLIT: Moves = [...FORCED, ...each('restart', OLD), 1_500, put('2'), 600]
const HEALED: Moves = [...SPLIT, { type: 'mend', links }, 1_500]

const play = async (moves: Moves) => (await played(lab, 'consensus', moves)).timeline
const parts = await loadOutcomeParts(lab)
const newsOf = (timeline: Timeline) =>
  badNews(outcomeOf(timeline, parts)).flatMap(({ kind, says }) => (kind === 'rule' ? [] : says))
const storyOf = ({ chronicle }: Timeline) => chronicle.stories.map(({ text }) => text).join('\n')
const whatIf = (timeline: Timeline, to: Record<string, string | number>) =>
  whatIfOf(lab, timeline.run(), timeline.moment.at, { change: to })

it('tells a split brain while it lasts, and afterwards', async () => {
  const split = await play(SPLIT)
  expect(newsOf(split)).toEqual([
    '1 acknowledged write is lost (x = 1)',
    '1 acknowledged write will be lost, because only the old cluster has it',
    expect.stringMatching(/^two clusters take writes \(split brain\): n4 leads the new one, and n[123] the old one$/),
    'n4 is the only voter of the new cluster, so it must not fail',
  ])
  expect(storyOf(split)).toMatch(
    /A committed write is lost: c1’s x = 1[^]*Only the old cluster has it, so it will be lost/,
  )
  expect(newsOf(await play(HEALED)).slice(0, 3)).toEqual([
    '2 acknowledged writes are lost (x = 1 and x = 2)',
    'the old cluster took 1 write after the new one was forced (split brain)',
    '3 servers have shut down, because the new cluster removed them',
  ])
})

it('offers the operator’s first decision, also after many others', async () => {
  const later = OLD.flatMap((id) => [change('n4', 'addLearner', id), 100])
  const trials = await trialsOf(await play([...HEALED, ...later]))
  const clause = (name: string) =>
    clauseOf(
      must(
        trials.find(({ names }) => names[1] === name),
        name,
      ).verdict,
    )
  expect(clause('Without forcing a new cluster on n4')).toMatch(/^no acknowledged write is lost/)
})

it('counts the voters of the latest configuration', async () => {
  const timeline = await play([
    change('n1', 'remove', 'n5'),
    300,
    change('n1', 'remove', 'n4'),
    300,
    ...each('crash', OLD),
    10,
  ])
  expect(storyOf(timeline)).toMatch(/0 of 3 voters are up; writes need 2$/m)
})

it('says that leases need check-quorum', async () => {
  const timeline = await play([put('1'), 300, ask({ type: 'get', key: 'x' }), 300])
  const names = (await trialsOf(timeline)).map((trial) => trial.names[1])
  expect(names.filter((name) => /reads/.test(name))).toEqual(['With dirty reads', 'With lease reads and check-quorum'])
  expect(JSON.stringify(await whatIf(timeline, { readMode: 'lease' }))).toContain('Leases need check-quorum')
})

it('changes a setting back that was changed after the last action', async () => {
  const timeline = await play([put('1'), 1_000, { type: 'network', settings: { loss: 0.9 } }, 4_000])
  expect((await whatIf(timeline, { loss: '0%' })).sentence).toMatch(
    /no warning remains\. In your run, a warning remains: “Elections keep ending without a winner/,
  )
  expect((await trialsOf(timeline)).map(({ names }) => names[1])).toContain('Without message loss')
})

it('has no smaller twin in which the minority is the majority', async () => {
  const cut = between(['n1', 'n2', 'c1'], ['n3', 'n4', 'n5'])
  const timeline = await play([{ type: 'cut', links: cut }, put('1'), 1_500])
  await expect(whatIf(timeline, { servers: 3 })).rejects.toThrow(/the same side in the majority/)
})

it('leaves out the wipe and the restart with the crash', async () => {
  const trials = await trialsOf(
    await play([...each('crash', ['n1']), 100, { type: 'wipe', process: 'n1' }, 100, ...each('restart', ['n1']), 900]),
  )
  const { verdict } = must(
    trials.find(({ names }) => names[1] === 'Without the crash of n1'),
    'a twin',
  )
  expect([clauseOf(verdict), verdict.caveats]).toEqual(['n1 stays leader', []])
})
