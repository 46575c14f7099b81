import { expect, it } from 'vitest'
import { configWarnings } from '../../../../features/definition/config.ts'
import { labAt } from '../../../../features/definition/versions.ts'
import { defaultSetup } from '../../../../features/definition/setup.ts'
import { faultMark } from '../../../../engine/diagram/lane-spans.ts'
import { eventSet } from '../../../../kernel/event.ts'
import { readScenario } from '../../../../files/scenario/scenario.ts'
import { Simulation } from '../../../../kernel/simulation.ts'
import { ms, SECOND } from '../../../../kit/index.ts'
import { lab } from '../../lab.ts'
import type { Raft } from '../../types.ts'
import { addAgain, replaceActions } from '../../view-model/membership-actions.ts'
import { currentLeader, observe } from '../../view-model/observe.ts'
import type { Cluster } from '../cluster.testing.ts'
import { ETCD, etcd, put, refusals } from './etcd.testing.ts'

type Command = Parameters<Cluster['sim']['apply']>[0]

function apply(cluster: Cluster, ...commands: Command[]): Cluster {
  for (const command of commands) cluster.sim.apply(command)
  return cluster
}

const on = (process: string, ...types: ('crash' | 'wipe' | 'restart')[]) => types.map((type) => ({ type, process }))
const stop = (process: string) => ({ type: 'act', process, action: { type: 'stop' } }) as const
const change = (process: string, type: 'remove' | 'addLearner', id: string) =>
  ({ type: 'act', process, action: { type: 'changeConfig', op: 'simple', changes: [{ type, id }] } }) as const

it.each([
  ['6', true, 'up'],
  ['7', false, 'down'],
])('in version %s, a leader with a slow disk stays: %s, and a wiped member is %s', (version, stays, status) => {
  function play(...commands: Command[]) {
    const setup = { ...defaultSetup<Raft>(lab, 1, 3), config: ETCD }
    const simulation = new Simulation<Raft>(labAt(lab, version), { setup, commands: [] })
    simulation.apply({ type: 'fire', process: 'n1', timer: 'election' })
    simulation.advanceTo(SECOND)
    for (const command of commands) simulation.apply(command)
    simulation.advanceTo(6 * SECOND)
    return simulation
  }
  const slow = { type: 'disk', process: 'n1', sync: { type: 'constant', value: 3 * SECOND } } as const
  expect(currentLeader(play(slow, { type: 'invoke', client: 'c2', operation: { command: put('1') } })) === 'n1').toBe(
    stays,
  )
  expect(play(...on('n3', 'crash', 'wipe', 'restart')).status('n3')).toBe(status)
})

it('a leader that is stopped hands over to a voter that answers, and votes for it', () => {
  const cluster = apply(apply(etcd(3), ...on('n2', 'crash')).run(300), stop('n1')).run(300)
  expect([cluster.leader, cluster.sim.status('n1'), cluster.watch.violations]).toEqual(['n3', 'down', []])
})

it('a stopped server is said to have shut down, until it really crashes', () => {
  const marks: unknown[] = []
  const simulation = new Simulation<Raft>(lab, { setup: defaultSetup<Raft>(lab, 1, 3), commands: [] }, undefined, {
    wants: eventSet(['crashed']),
    observe: (event) => void marks.push(faultMark(event)?.text),
  })
  const shown = [stop('n1'), ...on('n1', 'restart', 'crash')].map((command) => {
    simulation.apply(command)
    simulation.advanceTo(simulation.now + ms(50))
    return observe(simulation, {}).servers[0]?.isShutDown
  })
  expect(shown).toEqual([true, false, false])
  expect(marks).toEqual(['n1 shut down', 'n1 crashed'])
})

it('a leader whose successor never takes over stops all the same', () => {
  const cluster = apply(etcd(3), ...on('n2', 'crash'), ...on('n3', 'crash'), stop('n1'), stop('n1'))
  expect(refusals(cluster).join()).toMatch(/being shut down/)
  expect([cluster.run(6_000).sim.status('n1'), cluster.run(1_100).sim.status('n1')]).toEqual(['up', 'down'])
})

it('a learner serves only dirty reads, and founds no cluster', () => {
  const cluster = apply(etcd(3).ask('c1', put('1')).run(300), change('n1', 'addLearner', 'n3')).run(500)
  expect(cluster.ask('c3', put('2')).run(100).outcome('c3')).toMatchObject({ type: 'failed', why: 'n3 is a learner' })
  expect(cluster.ask('c3', { type: 'get', key: 'x' }, 'n3').run(100).outcome('c3')?.type).toBe('failed')
  apply(cluster, {
    type: 'invoke',
    client: 'c3',
    operation: { command: { type: 'get', key: 'x' }, via: 'n3', read: 'dirty' },
  })
  expect(cluster.run(100).outcome('c3')).toMatchObject({ result: { value: '1' } })
  apply(cluster, ...on('n1', 'crash'), ...on('n2', 'crash'), {
    type: 'act',
    process: 'n3',
    action: { type: 'forceNewCluster' },
  })
  expect([refusals(cluster).join(), observe(cluster.sim, {}).recovery.survivors]).toEqual([
    expect.stringMatching(/learner/),
    [],
  ])
})

it('a wiped leader exits too, and returns when it is removed and added again', () => {
  const cluster = apply(etcd(3).ask('c1', put('1')).run(300), ...on('n1', 'crash', 'wipe', 'restart')).run(5_000)
  expect(cluster.sim.status('n1')).toBe('down')
  apply(cluster, change(cluster.elect(), 'remove', 'n1')).run(500)
  const { command, also = [] } = addAgain(observe(cluster.sim, {}), 'n1')
  apply(cluster, ...([command, ...also] as Command[])).run(3_000)
  expect([cluster.server('n1').store.values.get('x'), cluster.watch.violations]).toEqual(['1', []])
})

it.each([400, 2_000])('one action removes, wipes, adds and starts a member that was wiped %i ms ago', (pause) => {
  const cluster = apply(etcd(3).ask('c1', put('1')).run(300), ...on('n3', 'crash', 'wipe', 'restart')).run(pause)
  const commands = replaceActions(observe(cluster.sim, {}), 'n3').flatMap(({ command, also = [] }) => [
    command,
    ...also,
  ])
  expect(commands.map(({ type }) => type)).toEqual(['act', 'wipe', 'act', 'restart'])
  apply(cluster, ...(commands as Command[])).run(3_000)
  expect(cluster.server('n1').configs.map(({ config }) => config.voters.join(' '))).toEqual([
    'n1 n2 n3',
    'n1 n2',
    'n1 n2 n3',
  ])
  expect([cluster.server('n3').store.values.get('x'), refusals(cluster), cluster.watch.violations]).toEqual([
    '1',
    [],
    [],
  ])
})

it('no member is replaced while another is down', () => {
  const cluster = apply(etcd(5), ...on('n2', 'crash'), ...on('n3', 'crash', 'wipe')).run(2_000)
  expect(replaceActions(observe(cluster.sim, {}), 'n3')[0]?.disabled).toMatch(/unhealthy cluster \(no answer from n2\)/)
})

it('a wiped member does not help to commit its own removal', () => {
  const cluster = apply(etcd(3).ask('c1', put('1')).run(300), ...on('n2', 'crash'), ...on('n3', 'crash', 'wipe'))
  apply(cluster, change('n1', 'remove', 'n3'), change('n1', 'addLearner', 'n3'), ...on('n3', 'restart')).run(800)
  expect([cluster.server('n1').config.voters, cluster.server('n3').log.length]).toEqual([['n1', 'n2', 'n3'], 0])
})

it('a member that was down from the start is not taken for wiped', () => {
  const cluster = apply(etcd(3, {}, on('n3', 'crash')), ...on('n3', 'restart')).run(3_000)
  expect(cluster.server('n3').log.length).toBe(1)
})

it('the menu wipes, adds and starts a server of the old cluster, in this order', () => {
  const force = { type: 'act', process: 'n3', action: { type: 'forceNewCluster' } } as const
  const cluster = apply(etcd(3), ...on('n1', 'crash'), ...on('n2', 'crash'), force).run(3_000)
  const { command, also = [] } = addAgain(observe(cluster.sim, {}), 'n1')
  expect([command, ...also].map(({ type }) => type)).toEqual(['wipe', 'act', 'restart'])
  apply(cluster, ...([command, ...also] as Command[])).run(3_000)
  expect([cluster.server('n1').config.voters, cluster.notes('startedEmpty'), cluster.watch.violations]).toEqual([
    ['n1', 'n3'],
    [],
    [],
  ])
})

it('in a file, the request timeout follows the election timeout, and a slow heartbeat gets a warning', async () => {
  const setup = { preset: 'etcd', config: { electionTimeoutMin: '5s', heartbeatInterval: '3s' } }
  const read = await readScenario(
    { raft: async () => lab },
    { format: 1, lab: 'raft', title: 'Any', seed: 1, setup, until: '1s' },
  )
  expect(read.ok && read.value.scenario.run.setup.config).toMatchObject({ clientTimeout: ms(15_000) })
  expect(JSON.stringify(read.ok && read.value.scenario)).toContain('at least five heartbeats')
})

it('outside a file, a request timeout that has not followed the election timeout gets a warning', () => {
  const slow = { ...ETCD, electionTimeoutMin: ms(5_000), electionTimeoutMax: ms(10_000) }
  expect([configWarnings(lab, ETCD), configWarnings(lab, slow)]).toEqual([
    [],
    [expect.stringMatching(/^setup\.config\.clientTimeout: .* after 15 s, not 7 s/)],
  ])
})
