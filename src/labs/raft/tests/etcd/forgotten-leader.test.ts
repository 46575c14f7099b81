import { describe, expect, it } from 'vitest'
import { ms } from '../../../../base/units.ts'
import { linksBetween } from '../../../../features/script/script-command.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import type { Message } from '../../protocol/messages.ts'
import { Cluster } from '../cluster.testing.ts'
import { ETCD, put } from './etcd.testing.ts'

const THESIS = { periodicQuorumCheck: false }
const LEASES = { readMode: 'lease' } as const
const READ = { type: 'get', key: 'x' } as const
const LATE_REPLY = { type: 'RequestVoteReply', term: 2, voteGranted: false } as const

/** Three servers with etcd's timeouts. n1 leads, and has committed x = 1. */
function led(change: Partial<RaftConfig> = {}, version?: string): Cluster {
  const cluster = new Cluster(3, { config: { ...ETCD, ...change } }, version)
  return timeOut(cluster, 'n1').run(500).ask('c1', put('1'), 'n1').run(500)
}

function timeOut(cluster: Cluster, process: string): Cluster {
  cluster.sim.apply({ type: 'fire', process, timer: 'election' })
  return cluster.run(100)
}

function cutOff(cluster: Cluster, id: string, from: string[]): Cluster {
  cluster.sim.apply({ type: 'cut', links: linksBetween([id], from, cluster.sim) })
  return cluster
}

function tell(cluster: Cluster, from: string, to: string, message: Message): Cluster {
  cluster.sim.apply({ type: 'inject', from, to, message })
  return cluster.run(40)
}

/** The ways in which etcd's n2 forgets n1, a moment after it has heard from it. */
const FORGETTING: Record<string, (cluster: Cluster) => void> = {
  campaigns: (cluster) => void timeOut(cluster, 'n2'),
  restarts({ sim }) {
    sim.apply({ type: 'crash', process: 'n2' })
    sim.apply({ type: 'restart', process: 'n2' })
  },
  'learns of a later term'(cluster) {
    tell(cluster, 'n3', 'n2', LATE_REPLY)
    tell(cluster, 'n2', 'n3', LATE_REPLY)
    expect(cluster.server('n2').currentTerm).toBe(2)
  },
}

/** Cuts n1 off, lets n2 forget it, and tells n3 to time out. All of that takes less than an election timeout. */
function afterForgetting(how: string, change: Partial<RaftConfig>, version?: string): Cluster {
  const cluster = led(change, version)
  FORGETTING[how]?.(cutOff(cluster, 'n1', ['n2', 'n3']))
  return timeOut(cluster, 'n3').run(100)
}

describe.each(Object.keys(FORGETTING))('a follower that %s', (how) => {
  it('is free to vote, as in etcd', () => {
    const cluster = afterForgetting(how, {})
    expect(cluster.server('n3').role).toBe('leader')
    expect(cluster.watch.violations).toEqual([])
  })

  it('refuses in version 8', () => {
    expect(afterForgetting(how, {}, '8').server('n3').role).toBe('preCandidate')
  })

  it('keeps its promise if the cluster reads by lease', () => {
    const cluster = afterForgetting(how, LEASES).ask('c1', READ, 'n1').run(100)
    expect(cluster.outcome('c1')).toMatchObject({ type: 'ok', served: { mode: 'lease' } })
    expect(cluster.server('n3').role).toBe('preCandidate')
  })

  it.each([{}, THESIS])('leaves a single read by lease as safe as its assumptions, with %o', (change) => {
    const cluster = afterForgetting(how, change)
    const isReplaced = cluster.server('n3').role === 'leader'
    cluster.sim.apply({ type: 'invoke', client: 'c1', operation: { command: READ, via: 'n1', read: 'lease' } })
    const outcome = cluster.run(100).outcome('c1')
    const isLeased = outcome?.type === 'ok' && outcome.served.mode === 'lease'
    // A forced campaign breaks the assumption of the thesis's lease.
    expect(isLeased && isReplaced).toBe(how === 'campaigns' && change === THESIS)
  })
})

it.each([THESIS, { checkQuorum: false }])('a pre-candidate grants a pre-vote, with %o', (change) => {
  expect(afterForgetting('campaigns', change).server('n3').role).toBe('leader')
})

it('Undisturbed Leader does not count a follower that has campaigned as hearing its leader', () => {
  const cluster = cutOff(led(), 'n1', ['n3'])
  cluster.until(() => cluster.server('n2').leaderCurrentUntil === cluster.sim.now + ms(1_000), 'a heartbeat')
  for (const process of ['n2', 'n3']) cluster.sim.apply({ type: 'fire', process, timer: 'election' })
  expect(cluster.run(80).server('n3').role).toBe('candidate')
  expect(cluster.watch.violations).toEqual([])
})

it('a learner that is told to time out keeps its leader', () => {
  const cluster = led({ initialVoters: 2 })
  const changes = [{ type: 'addLearner', id: 'n3' }] as const
  cluster.sim.apply({ type: 'act', process: 'n1', action: { type: 'changeConfig', op: 'simple', changes } })
  timeOut(cutOff(cluster.run(500), 'n1', ['n3']), 'n3')
  expect(cluster.server('n3').leaderId).toBe('n1')
})

it.each([
  ['8', LEASES, ['Fresh Reads', 'Linearizability']],
  ['8', THESIS, ['Fresh Reads', 'Linearizability']],
  ['9', LEASES, []],
  ['9', THESIS, []],
])('in version %s with %o, a late reply with a candidate’s term breaks %j', (version, change, broken) => {
  const cluster = cutOff(led({ ...change, preVote: false }, version), 'n1', ['n3']).run(200)
  cutOff(cluster, 'n1', ['n2'])
  tell(cluster, 'n3', 'n2', LATE_REPLY)
  timeOut(cluster, 'n3').ask('c3', put('2'), 'n3').run(200)
  cluster.sim.apply({ type: 'invoke', client: 'c1', operation: { command: READ, via: 'n1', read: 'lease' } })
  expect(cluster.run(100).outcome('c1')).toMatchObject({ type: 'ok', served: { mode: 'lease' } })
  expect(cluster.watch.violations.map(({ monitor }) => monitor)).toEqual(broken)
})
