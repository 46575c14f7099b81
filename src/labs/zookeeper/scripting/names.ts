import { asks, ms, type ProcessId, type Requests, type Topic, type World } from '../../../kit/index.ts'
import type { Action, Operation } from '../protocol/client/state.ts'
import type { ZooConfig } from '../protocol/config.ts'
import type { Message } from '../protocol/messages.ts'
import type { Zoo } from '../types.ts'
import { moveTo } from '../view-model/controls.ts'
import { holdersOf, leaderOf, serverState } from '../view-model/states.ts'

export const messageTypes = [
  ...([
    'Notification',
    'FOLLOWERINFO',
    'LEADERINFO',
    'ACKEPOCH',
    'DIFF',
    'TRUNC',
    'SNAP',
    'NEWLEADER',
    'UPTODATE',
  ] as const),
  ...(['REQUEST', 'PROPOSAL', 'ACK', 'COMMIT', 'INFORM', 'PING', 'SYNC', 'REVALIDATE', 'Close'] as const),
  ...(['Connect', 'Connected', 'Request', 'Reply', 'WatchEvent', 'Heartbeat', 'StoreWrite'] as const),
] satisfies Message['type'][]

export const timerNames = {
  server: [
    'resendVote',
    'finalize',
    'connect',
    'leaderSilent',
    'initLimit',
    'tick',
    'expiry',
    'reap',
    'notify',
    'retransmit',
  ],
  client: ['heartbeat', 'serverSilent', 'sessionLost', 'reconnect', 'begin', 'work', 'release', 'retransmit'],
  store: [],
}

const PATH = ['path']

export const requests: Requests<Action['type'], Operation['type']> = {
  actions: {
    lock: PATH,
    elect: PATH,
    register: PATH,
    discover: PATH,
    readConfig: PATH,
    unlock: [],
    moveTo: ['server'],
  },
  operations: {
    create: PATH,
    setData: ['path', 'data'],
    setACL: ['path', 'acl'],
    delete: PATH,
    multi: ['paths'],
    closeSession: [],
    getData: PATH,
    exists: PATH,
    getChildren: PATH,
    getACL: PATH,
    getEphemerals: PATH,
    getAllChildrenNumber: PATH,
    sync: PATH,
    removeWatches: ['path', 'kinds'],
    auth: ['scheme', 'credentials'],
    write: ['path', 'data'],
    publish: ['path', 'data'],
    console: ['line'],
  },
  fields: {
    path: 'text',
    paths: { listOf: 'text' },
    data: { orNull: 'text' },
    'write.data': 'text',
    'publish.data': 'text',
    line: 'text',
    server: 'text',
    version: 'number',
    ttl: 'number',
    padTo: 'number',
    mode: { among: ['persistent', 'ephemeral', 'container', 'ttl'] },
    kinds: { listOf: { among: ['data', 'exists', 'children'] } },
    acl: { listOf: { has: ['scheme', 'id', 'perms'] } },
    scheme: 'text',
    id: 'text',
    perms: 'text',
    credentials: { orNull: 'text' },
  },
}

export const aliases: Record<string, (world: World<Zoo>) => ProcessId | null> = {
  leader: leaderOf,
  follower: (world) => world.ids('server').find((id) => serverState(world, id)?.role.type === 'learner') ?? null,
  crashed: (world) => world.ids('server').find((id) => world.status(id) === 'down') ?? null,
  holder: (world) => holdersOf(world)[0] ?? null,
}

const topic = (id: ZooConfig['topic'], title: string, opening: string): Topic<Zoo> => ({
  id,
  title,
  opening,
  includes: ({ config }) => config.topic === id,
})

const created = (znodes: Readonly<Record<string, string>>) => ({
  commands: Object.entries(znodes).flatMap(([path, data]) => asks('c1', { type: 'create', path, data }).commands ?? []),
})

const SHOP = { ...created({ '/shop': '', '/shop/stock': '40', '/shop/price': '3' }), speed: 0.25 }

export const topics: readonly Topic<Zoo>[] = [
  { ...topic('locks', 'Locks', 'intro'), experiment: { setupOf: 'paused-holder', speed: 1.5 } },
  {
    ...topic('znodes', 'Znodes', 'intro-znodes'),
    experiment: SHOP,
    // The dock’s field has room only for a short path.
    sandbox: { ...SHOP, ...created({ '/price': '3', '/shop': '', '/shop/stock': '40' }), headStart: ms(600) },
  },
  {
    ...topic('zab', 'Zab', 'intro-zab'),
    experiment: { ...created({ '/a': '1' }), speed: 0.25 },
    // Ben asks the first leader, so that cutting it off leaves a client on each side.
    sandbox: {
      config: { clients: 2 },
      commands: [...created({ '/a': '1' }).commands, ...moveTo('c2', 'n3')],
      headStart: ms(400),
      speed: 0.25,
    },
  },
]
