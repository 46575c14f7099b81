import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { survey, type SurveyOptions } from '../../index.ts'
import { netsplit } from '../tests/netsplit.testing.ts'

const play = (target: string | object, last: number, options: SurveyOptions) =>
  survey(target, { ...options, seeds: { first: 1, last } })
const raft = (more: object) => ({ format: 1, lab: 'raft', title: 'Test', seed: 1, servers: 5, until: '2s', ...more })
const at1s = (...commands: object[]) => ({ script: [{ at: '1s', do: commands }] })
const BUSY = { setup: { workload: { rate: 5, readShare: 0, keys: 5, distribution: 'uniform' } }, until: '5s' }
const SIZES = { metric: 'latency-p99', vary: { servers: [3, 5] } }

it('tells the unanswered requests of a cluster without a majority before its latency', async () => {
  const { headline } = await play(raft({ ...BUSY, ...at1s({ crash: 'n1' }, { crash: 'n2' }) }), 5, SIZES)
  expect(headline).toMatch(/^With 3 servers, \d+ of \d+ requests got no answer.* The median/)
})

it('finds, as Raft’s chapter says, that narrow timeouts split votes and that wide ones end later', async () => {
  const vary = { electionTimeoutMax: ['200ms', '300ms', '1000ms'] }
  const { rows } = await play('raft/failover', 100, { vary, set: { servers: 5, latency: '25 ms' } })
  const [narrow, usual = 0, wide] = rows.map(({ median }) => median ?? Infinity)
  expect(narrow).toBeGreaterThan(usual)
  expect(wide).toBeGreaterThan(usual)
  expect(rows[0]?.costs['elections']).toBeGreaterThan(2)
  expect(rows[2]?.costs['elections']).toBeLessThan(1.1)
})

it('counts a request that is open at the end only if it is overdue', async () => {
  const script = ['1500ms', '1999ms'].map((at) => ({ at, do: { write: 'x = 1' } }))
  const { rows, headline } = await play(raft({ script }), 3, { metric: 'latency-p50', vary: { loss: ['0%', '100%'] } })
  expect(rows.map(({ failures }) => failures.unanswered?.count)).toEqual([undefined, 6])
  expect(headline).toMatch(/3 of 3 runs had nothing to measure\. The median is \d+ ms with no loss/)
})

it('counts the runs that broke a property, under any metric', async () => {
  const scenario = raft({ setup: { mistakes: ['voteTwice'] }, until: '1s' })
  const { headline, rows } = await play(scenario, 20, { metric: 'broken' })
  const count = rows[0]?.runs.filter(({ value }) => value !== 0).length
  expect(headline).toBe(`With your settings, ${count} of 20 runs broke a property.`)
  expect((await play(scenario, 20, { metric: 'messages' })).headline).toContain(`${headline} The median`)
  expect((await play(raft({}), 2, { metric: 'broken' })).headline).toBe('No run broke a property.')
})

it('tells of a lost write that breaks no property', async () => {
  const file = readFileSync(new URL('../../labs/ring/scenarios/last-write-loses-one.yaml', import.meta.url), 'utf8')
  const { headline } = await play(parse(file) as object, 3, { metric: 'broken' })
  expect(headline).toMatch(/^With your settings, 3 of 3 runs lost a write or gave a wrong answer\./)
})

it.each([
  [{ crash: 'g1' }, 2],
  [{ read: 'g2' }, 2],
  [{ read: 'g1' }, undefined],
])('judges a write in gossip, followed by %j', async (next, count) => {
  const scenario = raft({ lab: 'gossip', ...at1s({ write: 'tea', via: 'g1' }, next) })
  expect((await play(scenario, 2, { metric: 'broken' })).rows[0]?.failures.wrong?.count).toBe(count)
})

it('tells of refused commands and of a script that did not finish', async () => {
  const script = [
    { at: '1s', do: { restart: 'n1' } },
    { when: 'there is a leader', do: { crash: 'n2' } },
  ]
  const { headline } = await play(raft({ script }), 2, { metric: 'messages', set: { loss: '100%' } })
  expect(headline).toMatch(
    /2 of 2 runs refused a command\. \(One refusal: .*n1.* 2 of 2 runs did not finish the script/,
  )
})

it('refuses a row without a server that a command names, but not one that a value names', async () => {
  await expect(play(raft(at1s({ latency: 'n1 > n4 10ms' })), 1, SIZES)).rejects.toThrow('there is no n4')
  expect((await play(raft(at1s({ write: 'n4 = n5' })), 1, SIZES)).rows).toHaveLength(2)
})

it('suggests a length that fits', async () => {
  const long = raft({ lab: 'gossip', servers: 1000, until: '400min' })
  await expect(play(long, 1, { metric: 'messages' })).rejects.toThrow(/^until: .*at most 20000s/)
})

const HASTY = { electionTimeoutMin: '12ms', heartbeatInterval: '6ms', latency: '5ms..10ms' }

it.each<[string, SurveyOptions, RegExp]>([
  [
    'raft/failover',
    { vary: { electionTimeoutMax: ['24ms'] }, set: HASTY },
    /^With [^.]* runs had no first leader\. The median of the other runs is [\d,]+ ms/,
  ],
  ['raft/failover', { compare: 'narrow-timeouts' }, /^With 20–30 ms delay, 20 of 20 runs had no leader after 3 s/],
  [
    'gossip/detection',
    { vary: { loss: ['40%'] }, set: { streamProbe: 'off' } },
    /^With 40 % loss, a run wrongly suspected [\d.]+ of 14 live/,
  ],
  ['ring/join', {}, /^The runs range from .* with 1 virtual node, and from .* with 64 virtual nodes\./],
  ['ring/balance', { compare: 'servers' }, /\(3[.\d]* times the fair share\) with 16 servers, and .* with 2 servers/],
  [
    'ring/old-reads',
    { vary: { loss: ['0%', '20%'] }, set: { w: 2, r: 2 } },
    /^With 20 % loss, \d+ of 20 runs had a failed request\. No answered reads were old\.$/,
  ],
])('concludes %s with %j', async (name, options, headline) => {
  expect((await play(name, 20, options)).headline).toMatch(headline)
})

it.each<[string, SurveyOptions, string]>([
  ['ring/balance', { vary: { racks: [0, 3] }, set: { n: 3 } }, '“N: copies of each key” has no effect'],
  ['ring/balance', { vary: { loss: ['0%', '50%'] } }, '“Packet loss” has no effect'],
  ['raft/failover', { vary: { readMode: ['log', 'lease'] } }, 'no client sends a request'],
  ['raft/failover', { vary: { maxEntriesPerMessage: [32, 64] } }, 'made no difference'],
])('plays the equal rows of %s with %j, and warns', async (name, options, warning) => {
  const { rows, warnings } = await play(name, 3, options)
  expect(rows[0]?.runs).toEqual(rows[1]?.runs)
  expect(warnings[0]).toContain(warning)
})

it.each([
  ['ring/old-reads --vary w=2,3', /can miss\n.*must overlap\n[^]*The 0 for .* 2 is no guarantee/],
  ['ring/balance --vary racks=0,3 --set servers=5', /fair share\n.* 20 %\n[^]*Warning: “Racks”/],
])('prints the caveats of %s', async (line, text) => {
  expect((await netsplit('survey', ...line.split(' '), '--seeds', '1..3')).stdout).toMatch(text)
})

it('plots the share of a new server that the balance of the smaller ring predicts', async () => {
  const before = await play('ring/balance', 10, { vary: { servers: [4] } })
  const after = await play('ring/join', 10, { vary: { servers: [5] } })
  expect(after.rows[0]?.mean).toBeCloseTo(Number(before.rows[0]?.costs['joinMovesPercent']))
})
