import { expect, it } from 'vitest'
import { readRecords } from '../../../../check/reader.ts'
import { readScenario } from '../../../../files/scenario/scenario.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import { type AnyLab, seconds, type World } from '../../../../kit/index.ts'
import { history } from '../../checks/history-model.ts'
import { lab } from '../../lab.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'
import { valuesText } from '../../view-model/standing.ts'

const QUORUMS = { w: 'LOCAL_QUORUM', r: 'LOCAL_QUORUM' }

/** Plays commands at their seconds, under the preset. */
async function play(setup: object, steps: [number, object][], until: number) {
  const read = await readScenario(
    { ring: async () => lab as AnyLab },
    {
      format: 1,
      lab: 'ring',
      title: 'Cassandra',
      seed: 1,
      ...(!('sites' in setup || 'start' in setup) && { servers: 3 }),
      setup: { preset: 'cassandra-5', ...setup },
      script: steps.map(([at, command]) => ({ at: `${at}s`, do: command })),
      until: `${until}s`,
    },
  )
  if (!read.ok) throw new Error(read.error)
  const timeline = new Timeline(read.value.lab, read.value.scenario.run, { script: read.value.scenario.script })
  timeline.seek(seconds(until))
  const { records } = timeline.chronicle.history
  return {
    records,
    config: timeline.world.config,
    outcomes: records.map(({ outcome }) => (outcome as { type: string }).type),
    story: timeline.chronicle.stories.map(({ text }) => text),
    status: (id: string) => timeline.world.status(id),
    held: (key: string) =>
      timeline.world.ids('server').map((id) => valuesText(copyOn(timeline.world as World<Ring>, id, key))),
  }
}

/** A server misses a write, whose coordinator crashes before it has a hint. */
const missed = (key: string, via: string, away: string, at: number): [number, object][] => [
  [at, { crash: away }],
  [at + 0.1, { write: `${key} = 1`, via }],
  [at + 0.2, { crash: via }],
  [at + 0.5, { restart: `${via} ${away}` }],
]

it('waits out a pause of a second', async () => {
  const steps: [number, object][] = [
    [1, { pause: 'n2 n3' }],
    [1, { write: 'x = 1', via: 'n1' }],
    [1.5, { write: 'y = 1', via: 'n1' }],
    [2, { resume: 'n2 n3' }],
  ]
  expect((await play({ config: QUORUMS }, steps, 4)).outcomes).toEqual(['written', 'written'])
})

it('times out until servers count as down, and then refuses a write for good', async () => {
  const steps: [number, object][] = [
    [1, { crash: 'n2 n3' }],
    [2, { write: 'x = 1', via: 'n1' }],
    [5, { read: 'x', via: 'n1' }],
    [21, { write: 'y = 1', via: 'n1' }],
  ]
  const { records, outcomes, held, story } = await play({ config: QUORUMS }, steps, 40)
  expect(outcomes).toEqual(['unknown', 'failed', 'failed'])
  expect(records.map((one) => Math.round((Number(one.return) - one.call) / 1e6))).toEqual([2, 5, 0])
  expect(held('y')).toEqual(['–', '–', '–'])
  expect(readRecords(history, records.slice(2)).operations).toEqual([])
  expect(story.filter((text) => text.includes('unreachable'))).toHaveLength(2)
})

it('tells once that a server is unreachable, also in the simplified preset', async () => {
  const { story } = await play({ preset: 'cassandra' }, [[1, { crash: 'n3' }]], 30)
  expect(story.filter((text) => text.includes('unreachable'))).toHaveLength(2)
})

it('repairs nothing by itself or by a read at ONE, but does by a read that asks the old copy', async () => {
  const steps: [number, object][] = [...missed('x', 'n1', 'n3', 1), [5, { read: 'x', via: 'n3' }]]
  expect((await play({}, steps, 60)).held('x')).toEqual(['1', '1', '–'])
  expect((await play({ config: QUORUMS }, steps, 6)).held('x')).toEqual(['1', '1', '1'])
})

it('asks the other owners if the one that it reads from is down', async () => {
  const steps = ['n2', 'n3'].flatMap((id, i): [number, object][] => [
    [1 + 2 * i, { crash: id }],
    [1.1 + 2 * i, { read: 'x', via: 'n1' }],
    [2 + 2 * i, { restart: id }],
  ])
  expect((await play({ config: QUORUMS }, steps, 5)).outcomes).toEqual(['read', 'read'])
})

it.each(['n1', 'n2', 'n3'])('makes all copies alike by a repair on %s', async (repair) => {
  const steps: [number, object][] = [...missed('x', 'n1', 'n3', 1), ...missed('y', 'n3', 'n2', 2), [4, { repair }]]
  const { held, story } = await play({}, steps, 6)
  expect([...held('x'), ...held('y')].join('')).toBe('111111')
  expect(story.at(-1)).toContain('has finished its repair')
})

it.each([2, 25])('fails a repair at %i s while an owner is down', async (at) => {
  const steps: [number, object][] = [
    [1, { crash: 'n3' }],
    [at, { repair: 'n1' }],
  ]
  expect((await play({}, steps, 30)).story).toContain('n1’s repair fails, because n3 does not answer')
})

it('takes sites without copies for the zones of one data centre', async () => {
  const writes = ['apples', 'mango', 'corn'].map((key, i): [number, object] => [
    2 + i,
    { write: `${key} = 1`, via: 'n3', client: 'B' },
  ])
  const zones = { sites: { A: 2, B: 2, C: 2 }, roundTrips: '2ms', config: QUORUMS }
  expect((await play(zones, [[1, { crash: 'A' }], ...writes], 6)).outcomes).toEqual(['written', 'written', 'written'])
})

it('keeps its timeouts at any distance, and lets a client wait longer than its coordinator', async () => {
  const far = { sites: { A: 3, B: 3 }, roundTrips: '200ms', copies: 3 }
  expect((await play(far, [], 1)).config).toMatchObject({ requestTimeout: seconds(2), clientTimeout: seconds(6) })
  const patient = { ...far, preset: 'cassandra', roundTrips: '40ms', config: { requestTimeout: '2s' } }
  expect((await play(patient, [], 1)).config).toMatchObject({ clientTimeout: seconds(4) })
})

const WIPE: [number, object][] = [
  [1, { write: 'x = 1', via: 'n1' }],
  [2, { crash: 'n4' }],
  [2, { wipe: 'n4' }],
  [3, { restart: 'n4' }],
]
const FOUR = { sites: { A: 2, B: 2 }, roundTrips: '40ms', config: { n: 4, w: 'ALL' } }

it('does not start a wiped server until it is removed', async () => {
  const again: [number, object][] = [...WIPE, [10, { restart: 'n4' }]]
  const refused = await play(FOUR, again, 30)
  expect([refused.status('n4'), refused.held('x')]).toEqual(['down', ['1', '1', '1', '–']])
  expect(refused.story.filter((text) => text.includes('refuses to start'))).toHaveLength(2)
  const replaced = await play(FOUR, [...again, [11, { remove: 'n4' }], [20, { restart: 'n4' }]], 30)
  expect([replaced.status('n4'), replaced.held('x')]).toEqual(['up', ['1', '1', '1', '1']])
})

it('lets a wiped server answer nothing while it has not heard from the ring', async () => {
  const steps: [number, object][] = [
    ...WIPE,
    [3, { read: 'x', via: 'n4', client: 'B' }],
    [3, { write: 'y = 1', via: 'n1' }],
  ]
  const { outcomes, held } = await play(FOUR, steps, 12)
  expect([outcomes, held('y')]).toEqual([
    ['written', 'unknown', 'unknown'],
    ['1', '1', '1', '–'],
  ])
})

it('counts its peers as down after a restart, until it hears from them', async () => {
  const steps: [number, object][] = [
    [1, { crash: 'n1 n2 n3' }],
    [60, { restart: 'n1' }],
    [60, { write: 'x = 1', via: 'n1' }],
    [65, { write: 'x = 2', via: 'n1' }],
    [75, { restart: 'n2 n3' }],
    [75, { read: 'x', via: 'n2' }],
  ]
  const { outcomes, held } = await play({ config: QUORUMS }, steps, 97)
  expect([outcomes, held('x')]).toEqual([
    ['failed', 'failed', 'read'],
    ['–', '–', '–'],
  ])
})

it('takes a peer for up while others hear from it, so that a write times out and is not refused', async () => {
  const steps: [number, object][] = [
    [1, { cut: 'n1 | n3' }],
    [40, { write: 'x = 1', via: 'n1' }],
    [45, { crash: 'n3' }],
    [70, { write: 'y = 1', via: 'n1' }],
  ]
  expect((await play({ config: { w: 'ALL' } }, steps, 71)).outcomes).toEqual(['unknown', 'failed'])
})

const NEW_ON_N2 = { versions: { n1: 'x = old t=1', n2: 'x = new t=2', n3: 'x = old t=1' } }

it('repairs nothing by a read at ONE that has asked all owners', async () => {
  const start = { servers: '10 30 50 70', keys: 'x: 20', versions: { n2: 'x = old t=1', n3: 'x = new t=2' } }
  const slow = ['n2', 'n3', 'n4'].map((id): [number, object] => [1, { latency: `${id} > n1 200ms` }])
  const { outcomes, held } = await play({ start }, [...slow, [2, { read: 'x', via: 'n1' }]], 9)
  expect([outcomes, held('x')]).toEqual([['read'], ['–', 'old', 'new', '–']])
})

it('repairs nothing by a read that times out', async () => {
  const steps: [number, object][] = [
    [1, { crash: 'n3' }],
    [2, { read: 'x', via: 'n1' }],
  ]
  const { outcomes, held } = await play({ start: NEW_ON_N2, config: { r: 'ALL' } }, steps, 9)
  expect([outcomes, held('x')]).toEqual([['failed'], ['old', 'new', 'old']])
})

it.each([
  ['is slow', { latency: 'n2 > n1 80ms' }],
  ['is cut off', { cut: 'n2 > n1' }],
  ['crashes', { crash: 'n1' }],
])('answers a read at QUORUM only when a quorum has the value, if the old copy %s', async (_, fault) => {
  const steps: [number, object][] = [
    [1, { read: 'x', via: 'n2', client: 'c2' }],
    // n1 has sent its old copy, and has not got the repair.
    [1.035, fault],
  ]
  const network = { latency: '10ms' }
  const setup = { start: { ...NEW_ON_N2, servers: '10 40 70', keys: 'x: 5' }, network, config: QUORUMS }
  const [read] = (await play(setup, steps, 3)).records
  expect(read?.outcome).toMatchObject({ values: ['new'], from: ['n2', 'n1'] })
  const { held } = await play(setup, steps, Number(read?.return) / 1e6)
  expect(held('x').filter((value) => value === 'new')).toHaveLength(2)
})

it('needs one more confirmation for each owner that is still joining', async () => {
  const start = { servers: '10 40 70', keys: 'x: 5' }
  const steps = (down: string): [number, object][] => [
    [1, { join: 'n4' }],
    [1, { moveToken: 'n4', to: '20' }],
    [2, { crash: down }],
    [2.5, { write: 'x = 2', via: 'n1' }],
    [25, { write: 'x = 3', via: 'n1' }],
  ]
  const outcomesWithout = async (down: string) =>
    (await play({ start, config: { ...QUORUMS, tokens: 1 } }, steps(down), 26)).outcomes
  expect(await outcomesWithout('n4')).toEqual(['written', 'written'])
  expect(await outcomesWithout('n3 n4')).toEqual(['unknown', 'failed'])
})

const JOIN: [number, object][] = [
  [1, { join: 'n4' }],
  [1, { moveToken: 'n4', to: '20' }],
]
const BEFORE_JOIN = { start: { servers: '10 40 70', keys: 'x: 5' }, config: { ...QUORUMS, tokens: 1 } }

it.each(['n2', 'n3'])('stops counting a dead joiner after 30 s, also after a restart, with %s down', async (down) => {
  const steps: [number, object][] = [
    ...JOIN,
    [2, { crash: `n4 ${down}` }],
    [29, { write: 'x = 1', via: 'n1' }],
    [36, { write: 'x = 2', via: 'n1' }],
    [40, { crash: 'n1' }],
    [41, { restart: 'n1' }],
    [45, { write: 'x = 3', via: 'n1' }],
    [50, { restart: 'n4' }],
    [53, { write: 'x = 4', via: 'n1' }],
  ]
  const { outcomes, held } = await play(BEFORE_JOIN, steps, 54)
  expect([outcomes, held('x')[3]]).toEqual([['failed', 'written', 'written', 'written'], '4'])
})

it.each([
  [{ pause: 'n4' }, { resume: 'n4' }],
  [{ cut: 'n4 | n1 n2 n3' }, { heal: 'all' }],
])('lets a joiner fetch the writes that went on without it after %j', async (fault, cure) => {
  const steps: [number, object][] = [
    ...JOIN,
    // Only n2 has not streamed its keys when n4 falls silent.
    [3, { pause: 'n2' }],
    [7, fault],
    [8, { resume: 'n2' }],
    [45, { write: 'x = new', via: 'n1' }],
    [51, cure],
  ]
  const { outcomes, held, story } = await play(BEFORE_JOIN, steps, 59)
  expect([outcomes, held('x')[3]]).toEqual([['written'], 'new'])
  expect(story.filter((text) => text.includes('n4 has joined'))).toHaveLength(1)
})

it('serves its first client after a restart in a healthy cluster with a slow network', async () => {
  const setup = { network: { latency: '80ms' }, config: QUORUMS }
  const steps: [number, object][] = [
    [1, { crash: 'n1' }],
    [3, { restart: 'n1' }],
    [3, { write: 'x = 1', via: 'n1' }],
  ]
  expect((await play(setup, steps, 7)).outcomes).toEqual(['written'])
})

it('needs a peer’s own answer to count it as up after a restart', async () => {
  const steps: [number, object][] = [
    [1, { cut: 'n1 | n3' }],
    [2, { crash: 'n1' }],
    [3, { restart: 'n1' }],
    [60, { write: 'x = 1', via: 'n1' }],
    [61, { heal: 'all' }],
    [64, { write: 'x = 2', via: 'n1' }],
  ]
  expect((await play({ config: { w: 'ALL' } }, steps, 65)).outcomes).toEqual(['failed', 'written'])
})

it('lets reads at QUORUM go back in time across a join, because a read repairs no future owner', async () => {
  const versions = { n1: 'x = new t=2', n2: 'x = old t=1', n3: 'x = old t=1' }
  const steps: [number, object][] = [
    ...JOIN,
    [3, { cut: 'n2 > n4' }],
    [7, { read: 'x', via: 'n3', client: 'c3' }],
    [8, { heal: 'all' }],
    [15, { crash: 'n1' }],
    [16, { read: 'x', via: 'n2', client: 'c2' }],
  ]
  const { records } = await play({ ...BEFORE_JOIN, start: { ...BEFORE_JOIN.start, versions } }, steps, 18)
  expect(records.map(({ outcome }) => outcome)).toMatchObject([{ values: ['new'] }, { values: ['old'] }])
})
