import { type Requests, seconds, type Topic, type World } from '../../../kit/index.ts'
import type { Operation } from '../protocol/state.ts'
import { MODES, TITLES } from '../protocol/config.ts'
import type { Message } from '../protocol/messages.ts'
import type { Action, Discovery } from '../types.ts'
import { leaderOf } from '../view-model/states.ts'

export const messageTypes = [
  'RequestVote Vote Append Appended Write Written Query Waiting Answer KeepAlive Renewed Probe Alive Register',
  'Watch Events ReadMachine MachineRows Heartbeat ServerUp IndirectProbe IndirectAlive',
  'Check CheckReply Request Reply Discover Offer Accept Ack Enrol Members Full ReadPlan Plan ApplyPlan CleanUp',
].flatMap((line) => line.split(' ')) as Message['type'][]

export const timerNames = {
  server: ['election', 'tick', 'heartbeat'],
  agent: ['check', 'fullSync', 'retry', 'reap'],
  instance: ['work', 'announce', 'watch', 'heartbeat'],
  client: ['request', 'lookup', 'file', 'giveUp NUMBER', 'retry NUMBER', 'reply PROCESS NUMBER'],
  balancer: ['check', 'lookup', 'reply PROCESS NUMBER'],
  host: ['begin', 'offer', 'cleanUp'],
}

export const requests: Requests<Action['type'], Operation['type']> = {
  actions: { stop: [], replace: [], drain: [], reuse: [], reload: [], publish: [], behave: ['as'] },
  operations: { ask: [], where: [], health: [], config: [], leader: [], write: ['changes'] },
  fields: {
    as: { among: ['passing', 'warning', 'critical', 'grey'] },
    mode: { among: MODES },
    filter: { has: [] },
    changes: {
      listOf: {
        types: {
          sync: ['machine', 'seq', 'row'],
          register: ['row'],
          deregister: ['id'],
          machine: ['machine', 'alive'],
          grant: ['lease', 'ttl'],
          revoke: ['lease'],
          put: ['key', 'value'],
          save: [],
          restore: [],
        },
      },
    },
    row: { orNull: { has: ['id', 'service', 'machine', 'address', 'tags', 'status'] } },
    tags: { listOf: 'text' },
    ttl: 'number',
    key: 'text',
    value: 'text',
  },
}

export const aliases = {
  leader: leaderOf,
  paused: (world: World<Discovery>) => world.ids('server').find((id) => world.status(id) === 'paused') ?? null,
}

/** As in the course: DNS and the load balancer build on the registry. */
const TOPIC_ORDER = ['hardcoded', 'configured', 'watch', 'dns', 'balancer'] as const

const EXPERIMENT = { speed: 0.7, inputs: { plain: 'on' } }

export const topics: readonly Topic<Discovery>[] = TOPIC_ORDER.map((lookup) => ({
  id: lookup,
  title: TITLES[lookup],
  opening: lookup === 'hardcoded' ? 'intro' : `intro-${lookup}`,
  experiment: EXPERIMENT,
  // Nobody would wait half an hour for the next rewrite.
  ...(lookup === 'configured' && { sandbox: { ...EXPERIMENT, config: { fileEvery: seconds(30) } } }),
  includes: ({ config }) => config.lookup === lookup,
}))
