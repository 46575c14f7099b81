import { expect, it } from 'vitest'
import { ms } from '../../../../base/units.ts'
import type { ConfigChange } from '../../protocol/membership/conf-change.ts'
import { sites } from '../../scripting/sites.ts'
import { ETCD, etcd, put, refusals } from './etcd.testing.ts'

it.each<[number, ConfigChange['type'], string, string | null]>([
  [3, 'addVoter', 'n6', 'remove dead members before adding one'],
  [3, 'addLearner', 'n6', 'remove dead members before adding one'],
  [3, 'remove', 'n2', 'no majority would be left'],
  [3, 'remove', 'n1', 'no majority would be left'],
  [3, 'remove', 'n3', null],
  [5, 'remove', 'n2', null],
])('with n3 of %i down, %s %s: %s', (initialVoters, type, id, why) => {
  const cluster = etcd(6, { initialVoters })
  cluster.sim.apply({ type: 'crash', process: 'n3' })
  const action = { type: 'changeConfig', op: 'simple', changes: [{ type, id }] } as const
  cluster.run(1_200).sim.apply({ type: 'act', process: 'n1', action })
  expect(refusals(cluster)).toEqual(why === null ? [] : [expect.stringContaining(`(no answer from n3); ${why}`)])
  expect(cluster.ask('c1', put('1')).run(500).outcome('c1')?.type).toBe('ok')
})

it('a write that is forwarded to a dead leader fails after 7 s, and is not repeated', () => {
  const cluster = etcd(3)
  cluster.sim.apply({ type: 'crash', process: 'n1' })
  expect(cluster.ask('c2', put('1')).run(6_990).outcome('c2')).toBeNull()
  expect(cluster.run(1_000).outcome('c2')?.type).toBe('unknown')
  expect(cluster.server(cluster.elect()).store.values.size).toBe(0)
})

it.each([
  [1_000, 'ok', 1],
  [7_500, 'unknown', 0],
])('a write that waits %i ms for a majority ends as %s', (wait, outcome, keys) => {
  const cluster = etcd(3)
  for (const process of ['n1', 'n3']) cluster.sim.apply({ type: 'crash', process })
  cluster.run(2_500).ask('c2', put('1')).run(wait).sim.apply({ type: 'restart', process: 'n3' })
  expect(cluster.run(5_000).outcome('c2')?.type).toBe(outcome)
  expect(cluster.server(cluster.elect()).store.values.size).toBe(keys)
})

it('the timeouts follow the election timeout, and not the distances', () => {
  expect(ETCD).toMatchObject(sites.config(ms(400), ETCD, {}))
  expect(sites.config(ms(2), ETCD, { electionTimeoutMin: ms(5_000) })).toMatchObject({
    electionTimeoutMax: ms(10_000),
    clientTimeout: ms(15_000),
  })
})

it('a client whose server is dead goes on to the next one after a failed request', () => {
  const cluster = etcd(3)
  cluster.sim.apply({ type: 'crash', process: 'n2' })
  expect(cluster.ask('c2', put('1')).ask('c2', put('2')).run(7_500).outcome('c2')).toMatchObject({ from: 'n3' })
})

it.each([0, 400])('a leader that is left alone %i ms later steps down at the same periodic check', (delay) => {
  const cluster = etcd(3).run(delay)
  const { ledSince } = cluster.server('n1')
  for (const process of ['n2', 'n3']) cluster.sim.apply({ type: 'crash', process })
  expect(cluster.until(() => cluster.leader === null, 'the step down').sim.now - ledSince).toBe(ms(2_000))
})

it('reads that were sent at the leader’s crash are answered after the election', () => {
  const cluster = etcd(3)
  cluster.sim.apply({ type: 'crash', process: 'n1' })
  for (const client of ['c2', 'c3']) cluster.ask(client, { type: 'get', key: 'x' })
  cluster.elect()
  expect([cluster.run(700).outcome('c2')?.type, cluster.outcome('c3')?.type]).toEqual(['ok', 'ok'])
})

it('refuses a new cluster from a non-member, and a vote for a learner without the log', () => {
  const cluster = etcd(2, { initialVoters: 1 })
  cluster.sim.apply({ type: 'act', process: 'n2', action: { type: 'forceNewCluster' } })
  cluster.sim.apply({ type: 'crash', process: 'n2' })
  for (const type of ['addLearner', 'addVoter'] as const) {
    const action = { type: 'changeConfig', op: 'simple', changes: [{ type, id: 'n2' }] } as const
    cluster.run(100).sim.apply({ type: 'act', process: 'n1', action })
  }
  expect(refusals(cluster).join()).toMatch(/no member.*n2 has not caught up/)
})

it('a leader stays while replies arrive, although a round trip takes almost an election timeout', () => {
  const cluster = etcd(3)
  const { currentTerm } = cluster.server('n1')
  cluster.sim.apply({ type: 'network', settings: { latency: { type: 'constant', value: ms(250) } } })
  cluster.run(2_000).sim.apply({ type: 'network', settings: { latency: { type: 'constant', value: ms(490) } } })
  expect(cluster.run(10_000).server('n1')).toMatchObject({ role: 'leader', currentTerm })
})

it('a follower refuses a held read once', () => {
  const cluster = etcd(3, { notLeader: 'redirect', readMode: 'readIndex' })
  cluster.sim.apply({ type: 'invoke', client: 'c2', operation: { command: { type: 'get', key: 'x' }, via: 'n2' } })
  const sent = cluster.run(3_000).events.filter((one) => one.type === 'sent' && one.message.type === 'NotLeader')
  expect([sent.length, cluster.outcome('c2')?.type]).toEqual([1, 'ok'])
})
