import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Given } from '../../../../features/start/given.ts'
import { assumptionsOf, type JudgedStart, loadStart, readStart } from '../../../../features/start/read-start.ts'
import { verdictOf } from '../../../../features/start/verdict.ts'
import { freshRun } from '../../../../features/definition/setup.ts'
import { replayDecisions } from '../../../../features/rules/replay-decisions.ts'
import { lab } from '../../lab.ts'
import { roundTripText } from '../../narration/round-trip.ts'
import { rulebook } from '../../narration/rules/rulebook.ts'
import { findingsOf } from '../../scripting/start/findings.ts'
import { violationsOf } from '../../scripting/start/open-terms.ts'
import { startModel } from '../../scripting/start/model.ts'
import { readState } from '../../scripting/start/read.ts'
import { Cluster } from '../cluster.testing.ts'
import { runsOf } from '../../../../kit/testing/sample.testing.ts'

await loadStart(lab)
const judged = (file: Record<string, unknown>, count: number) =>
  readStart(lab, file, count, lab.defaults.config) as JudgedStart

function given(file: object, count = 5) {
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`)
  const start = readState(new Given(file), ids)
  return {
    broken: violationsOf(start, ids).map(({ text }) => text),
    findings: () => findingsOf(lab, start, ids),
    cluster: () => new Cluster(count, { config: { ...lab.defaults.config, start: JSON.stringify(start) } }),
  }
}

it.each([
  [{ logs: '1 2 4 3' }, 'n1 has term 3 at index 4 after term 4, but terms never fall'],
  [{ logs: '1 _ 2' }, 'n1 has a hole at index 2'],
  [{ logs: '1; 1 1 3; 1 2 3' }, 'n2 and n3 agree at index 3 but differ at index 2, which Log Matching forbids'],
  [{ logs: '1 2; 1 1 2' }, 'term 2 begins at index 2 on n1 but at index 3 on n2'],
  [{ logs: '1 3', terms: '2' }, 'n1 is in term 2 with an entry of term 3'],
  [{ logs: '1 3', terms: '3; 3; 2; 2; 1' }, 'no majority has reached that term'],
  [{ logs: '1 2; 1 1; 1 1; 1 1', terms: [2, 2, 2, 2, 2] }, 'n2, n3 and n4 would have refused'],
  [
    { logs: '1', terms: [1, 1, 1, 1, 1], votes: { n1: 'n1', n3: 'n2', n4: 'n4', n5: 'n5' } },
    'the votes leave its leader no majority',
  ],
  [{ terms: [1, 1], votes: { n1: 'n2', n2: 'n3' } }, 'a candidate votes for itself'],
  [{ votes: { n1: 'n2', n2: 'n1' } }, 'has voted for'],
  [{ logs: '1; 1 1', terms: { n1: 1 }, leader: 'n1' }, 'Leader Append-Only'],
  [{ logs: '1 1; 1 1; 1', leader: 'n1', commit: 2 }, 'in only 2 of 5 logs'],
  [{ logs: '1 2 4; 1 2; 1 2; 1; 1 3', leader: 'n1', commit: 2 }, 'Leader Completeness'],
])('%j breaks an invariant: %s', (file, text) => expect(given(file).broken.join()).toContain(text))

it('refuses a log or a term beyond the limits, and a commit index without a leader', () => {
  expect(() => given({ logs: '1 '.repeat(41) })).toThrow('at most 40 entries')
  expect(() => given({ logs: '100' })).toThrow('a term from 1 to 99')
  expect(() => given({ logs: '1', commit: 1 })).toThrow('name a leader')
})

it.each(startModel(lab).examples)('$label: the engine produces it, and elects just the named servers', (example) => {
  const { findings, cluster } = given(example.start, example.servers)
  const [election, ...rest] = findings()
  expect(rest.at(-1)?.text).toMatch(/^Yes/)
  const played = election?.runs?.map(({ commands }) => {
    const run = cluster()
    for (const command of commands) run.sim.apply(command)
    return run.run(100).leader === null ? 'no' : 'yes'
  })
  expect(played).toEqual(election?.table?.rows.map((row) => row.at(-1)))
})

it('an entry on a majority is not safe while a server without it can win', () => {
  const [, safe] = given({ logs: '1 2 2 4; 1 2 2; 1 2 2; 1; 1 3', leader: 'n1' }).findings()
  expect(safe?.text).toMatch(
    /will have entry 1\. A majority holds entries 2 to 3, but n5 can win with the votes of n2, n3, n4 and n5/,
  )
})

it('entries on half of the servers survive, but are not applied', () => {
  const logs = ['4 4 4 4 4', '3 5 5 5', '3', '3 5 5', '3', '3 5 5 5'].map((end) => `1 1 1 1 ${end}`)
  const [, safe] = given({ logs, leader: 'n2', commit: 4 }, 6).findings()
  expect(safe?.text).toMatch(/entries 1 to 7\. No majority holds entries 6 to 7.* applies .* up to index 4\.$/)
})

it('a term that has entries cannot be won again, and a given leader does not lead after a crash', () => {
  const run = given({ logs: '1 2; 1; 1', terms: { n3: 1 }, leader: 'n1' }, 3).cluster()
  expect(run.leader).toBe('n1')
  for (const type of ['crash', 'restart'] as const) run.sim.apply({ type, process: 'n1' })
  run.sim.apply({ type: 'fire', process: 'n3', timer: 'election' })
  expect(run.run(100).leader).toBeNull()
})

it.each([
  [{ logs: '1 2; 1 2; 1 2; 1; 1 3' }, 5],
  [{ logs: '1 2; 1 1; 1 1' }, 3],
  [{ logs: '1; 1 1', leader: 'n1' }, 5],
  [{ logs: '1; 1 2; 1 3', leader: 'n1' }, 3],
  [{ logs: '1 1 2 2 4; 1 1 5 5 5', leader: 'n1' }, 5],
  [{ logs: '1', votes: { n1: 'n2', n2: 'n3' } }, 5],
])('finds terms with which %j is possible, and the engine produces its logs', (file, count) => {
  const { broken, findings } = given(file, count)
  expect(broken).toEqual([])
  if (!('leader' in file)) expect(findings().at(-1)?.text).toMatch(/^Yes/)
})

it.each([
  [{ logs: '1 1; 1 1; 1', terms: [2, 2, 2], votes: ['n3', 'n3', 'n3'] }, /n1 has voted for n3, whose log is less/],
  [{ logs: '1; 2 4; 3' }, /term 3, .* was empty, and at least 2 of 3/],
])('only warns of %j, which stored files may hold', (file, text) => {
  const { type, problems } = judged(file, 3)
  expect([type, problems[0]?.text]).toEqual(['valid', expect.stringMatching(text)])
})

it('names the size of the cluster, and one in which the logs are possible', () => {
  const file = { logs: '1 1 2 2 4; 1 1 5 5 5' }
  expect(judged(file, 2).type).toBe('impossible')
  expect(assumptionsOf(lab, file, judged(file, 2))).toMatch(/exactly 2 servers.*With 3 servers, it breaks no/)
})

it('gives every row a verdict, and still compares the logs', () => {
  const file = { logs: '1 1 2 4; 1 3 3 4; 1 2 1; 1' }
  expect(verdictOf(judged(file, 4), '').table?.rows.map(([, text]) => text)).toEqual([
    expect.stringContaining('✕ conflicts with n2'),
    expect.stringContaining('Log Matching'),
    expect.stringContaining('terms never fall'),
    '✓ breaks no invariant',
  ])
  expect(given(file, 4).findings()[1]?.table?.rows[0]).toEqual(['n1', '', '= 1', '> 1', '> 1'])
})

it('a leader sends from the given nextIndex on', () => {
  const file = { logs: '1 2 2; 1 1 1; 1', leader: 'n1', nextIndex: { n2: 4, n3: 2 } }
  const { findings, cluster } = given(file, 3)
  expect(findings()[3]?.table?.rows).toEqual([
    ['n2', '4', 'index 3, term 2', 'refuses 2 times, then accepts prevLogIndex 1'],
    ['n3', '2', 'index 1, term 1', 'accepts'],
  ])
  expect(cluster().server('n1').progress.get('n3')?.next).toBe(2)
  expect(() => given({ ...file, nextIndex: { n2: 5 } })).toThrow('from 1 to 4')
  expect(() => given({ logs: '1', nextIndex: { n2: 1 } })).toThrow('name a leader')
})

it('says so if a majority holds none of the leader’s log', () => {
  expect(given({ logs: '1', leader: 'n1' }).findings()[2]?.text).toMatch(/^A majority holds none of its log: /)
})

it.each(['1 _ 2; 1 1; 1', '2 1 1; 1 3; 3 1', '1 1 2 4; 1 3 3 4; 1 2 1'])('plays the impossible logs %s', (logs) => {
  for (const leader of ['n1', 'n2', 'n3']) expect(given({ logs, leader }, 3).cluster().run(2000).leader).not.toBeNull()
})

it('shows the rule behind each step of a candidate that loses', () => {
  const run = given({ logs: '1 1; 1 1; 1 1' }, 3).cluster()
  for (const process of ['n1', 'n2']) run.sim.apply({ type: 'fire', process, timer: 'election' })
  run.run(150)
  const told: string[] = []
  replayDecisions(
    lab,
    rulebook,
    { ...freshRun(lab, run.sim.run.setup), ...run.sim.run },
    { at: run.sim.now },
    ({ tests }) => {
      told.push(...tests.map(({ text }) => text))
    },
  )
  expect(told.join()).toMatch(/and campaign.*at nextIndex 3 and matchIndex 0.*restart my election timer, and step down/)
})

it('blames a round trip that is longer than the election timeout', () => {
  const { network, config } = lab.defaults
  const slow = { ...network, latency: { type: 'constant', value: config.electionTimeoutMax } } as const
  expect([roundTripText({ network }, config), roundTripText({ network: slow }, config)]).toEqual([
    null,
    expect.stringContaining('Raise'),
  ])
})

it('answers and plays any state, whatever it breaks', async () => {
  const three = <V>(one: fc.Arbitrary<V>) => fc.tuple(one, one, one)
  const server = fc.constantFrom('n1', 'n2', 'n3')
  const log = fc.array(fc.constantFrom('1', '1', '2', '3', '_'), { maxLength: 4 }).map((terms) => terms.join(' '))
  const files = fc.record({ logs: three(log), terms: three(fc.nat(4)), leader: server, commit: fc.nat(4) })
  const property = fc.property(files, ({ logs: [n1, n2, n3], ...rest }) => {
    const file = { logs: { n1, n2, n3 }, ...rest }
    const { findings, cluster } = given(file, 3)
    const read = judged(file, 3)
    for (const { fields, answer } of startModel(lab).questions?.slice(2) ?? [])
      answer(
        new Given(Object.fromEntries(fields.map(({ name }) => [name, file.leader === 'n2' ? 'n3' : 'n2']))),
        read.state as never,
        read as never,
      )
    expect(findings().length).toBeGreaterThan(2)
    expect(cluster().run(600).sim.now).toBe(600_000)
  })
  await fc.assert(property, { numRuns: runsOf(150), seed: 1 })
})
