import {
  act,
  clientBeside,
  pairWarning,
  parseDuration,
  type Verb,
  type VerbResult,
  withServer,
  type World,
} from '../../../kit/index.ts'
import { MAX_PADDING } from '../protocol/client/operations.ts'
import type { Action, Operation } from '../protocol/client/state.ts'
import { MAX_CLIENTS } from '../protocol/config.ts'
import { parseAcl } from '../protocol/data/acl.ts'
import { pathProblem } from '../protocol/data/paths.ts'
import type { Zoo } from '../types.ts'

type Options = Readonly<Record<string, string>>
type Recipe = Extract<Action, { path: string }>['type']

const MODES = ['persistent', 'ephemeral', 'sequential', 'ephemeral sequential', 'container']

/** What each option accepts: a test, and its description. */
const OPTIONS: Readonly<Record<string, readonly [(text: string) => boolean, string]>> = {
  mode: [(text) => MODES.includes(text), `one of ${MODES.join(', ')}`],
  ttl: [(text) => (parseDuration(text) ?? 0) > 0, 'a time such as 5s'],
  acl: [(text) => parseAcl(text).warnings.length === 0, 'a list such as world:anyone:r,ip:10.0.0.1:cdrwa'],
  bytes: [(text) => /^\d+$/.test(text) && Number(text) <= MAX_PADDING, `a number up to ${MAX_PADDING}`],
  version: [(text) => /^(-1|\d+)$/.test(text), 'a version, or -1 for any'],
  syncFirst: [(text) => text === 'yes' || text === 'no', 'yes or no'],
  watch: [(text) => text === 'yes' || text === 'no', 'yes or no'],
}

const version = ({ version: text }: Options) => (text === undefined ? {} : { version: Number(text) })

export const verbs: readonly Verb<Zoo>[] = [
  request(
    'create',
    '/a = 1',
    'Creates a znode. The value is optional; `bytes` pads it to that size.',
    ['mode', 'ttl', 'acl', 'bytes'],
    create,
  ),
  request('set', '/a = 2', 'Changes the data of a znode.', ['version'], (path, data, options) =>
    withData(path, data, (text) => ({ type: 'setData', path, data: text, ...version(options) })),
  ),
  request('write', '/a = 2', 'Like `set`, but creates the znode if it is missing.', [], (path, data) =>
    withData(path, data, (text) => ({ type: 'write', path, data: text })),
  ),
  request(
    'publish',
    '/config = v2',
    'Deletes `ready` under the path, changes three znodes, and creates `ready` again.',
    [],
    (path, data) => withData(path, data, (text) => ({ type: 'publish', path, data: text })),
  ),
  pathRequest('delete', 'Deletes a znode.', ['version'], (path, options) => ({
    type: 'delete',
    path,
    ...version(options),
  })),
  pathRequest(
    'get',
    'Reads a znode at the client’s own server. With `syncFirst`, that server catches up first.',
    ['watch', 'syncFirst'],
    (path, { watch, syncFirst }) => ({
      type: 'getData',
      path,
      watch: watch === 'yes',
      ...(syncFirst === 'yes' && { syncFirst: true }),
    }),
  ),
  read('exists', 'exists', 'Asks whether a znode exists. Its watch also works on a missing znode.'),
  read('children', 'getChildren', 'Lists the children of a znode.'),
  pathRequest('sync', 'Waits until the client’s server has caught up with its leader.', [], (path) => ({
    type: 'sync',
    path,
  })),
  recipe('lock', '/lock', 'The client queues for a lock, and writes to the shared store while it holds it.'),
  recipe('elect', '/election', 'The client stands for leader, with the same recipe as a lock.'),
  recipe('register', '/services/web', 'The client keeps an ephemeral znode at this path.'),
  recipe('discover', '/services', 'The client lists the children, and lists them again after each watch event.'),
  recipe('readConfig', '/config', 'The client reads what `publish` writes, whenever `ready` exists.'),
  {
    name: 'unlock',
    says: 'The client releases its lock, or leaves the queue.',
    example: { unlock: 'c1' },
    read: (client, _options, world) => withClient({ client }, world, (id) => act(id, { type: 'unlock' })),
  },
  {
    name: 'closeSession',
    says: 'The client ends its session. Its next operation opens a new one.',
    example: { closeSession: 'c1' },
    read: (client, _options, world) => invoke({ type: 'closeSession' }, { client }, world),
  },
  {
    name: 'moveTo',
    says: 'The client takes its session to this server.',
    example: { moveTo: 'n2', client: 'c1' },
    options: ['client'],
    namesProcesses: true,
    read: (name, options, world) =>
      withServer(name, world, (server) => withClient(options, world, (id) => act(id, { type: 'moveTo', server }))),
  },
  {
    name: 'console',
    says: 'The client runs a line of zkCli.',
    example: { console: 'create -e /a 1' },
    options: ['client', 'via'],
    read: (line, options, world) => invoke({ type: 'console', line }, options, world),
  },
  {
    name: 'addClient',
    says: 'Starts another client.',
    example: { addClient: 'c4' },
    read(id, _options, world) {
      const servers = world.ids('server')
      const clients = world.ids('client')
      if (!/^c[1-9]\d?\d?$/.test(id) || world.has(id))
        return { error: `expected a new name such as “c${clients.length + 1}”, found “${id}”` }
      if (clients.length >= MAX_CLIENTS) return { error: `there are already ${MAX_CLIENTS} clients` }
      return {
        command: {
          type: 'join',
          process: { id, role: 'client', beside: servers[clients.length % servers.length] ?? 'n1' },
        },
      }
    },
  },
]

function create(
  path: string,
  data: string | null,
  { mode = 'persistent', ttl, acl, bytes }: Options,
): Operation | string {
  const lifetime = mode.startsWith('ephemeral') ? 'ephemeral' : mode === 'container' ? mode : 'persistent'
  if (ttl !== undefined && lifetime !== 'persistent')
    return `ttl: expected a persistent znode, found the mode “${mode}”`
  return {
    type: 'create',
    path,
    data,
    mode: ttl === undefined ? lifetime : 'ttl',
    sequential: mode.endsWith('sequential'),
    ...(ttl !== undefined && { ttl: parseDuration(ttl) ?? 0 }),
    ...(acl !== undefined && { acl: parseAcl(acl).acl }),
    ...(bytes !== undefined && { padTo: Number(bytes) }),
  }
}

function withData(path: string, data: string | null, make: (data: string) => Operation): Operation | string {
  return data === null ? `expected “${path} = value”, found “${path}”` : make(data)
}

function request(
  name: string,
  example: string,
  says: string,
  further: readonly string[],
  make: (path: string, data: string | null, options: Options) => Operation | string,
): Verb<Zoo> {
  return {
    name,
    says,
    example: { [name]: example },
    options: ['client', 'via', ...further],
    warning: pairWarning,
    read(text, options, world) {
      const [before = '', ...after] = text.split('=')
      const path = before.trim()
      const problem = pathProblem(path, options['mode']?.endsWith('sequential'))
      if (problem !== null) return { error: `expected a path such as /a, found “${path}”: ${problem}` }
      for (const [option, value] of Object.entries(options)) {
        const [accepts, expected] = OPTIONS[option] ?? []
        if (accepts?.(value) === false) return { error: `${option}: expected ${expected}, found “${value}”` }
      }
      const operation = make(path, after.length === 0 ? null : after.join('=').trim(), options)
      return typeof operation === 'string' ? { error: operation } : invoke(operation, options, world)
    },
  }
}

function pathRequest(
  name: string,
  says: string,
  further: readonly string[],
  make: (path: string, options: Options) => Operation,
): Verb<Zoo> {
  return request(name, '/a', says, further, (path, data, options) =>
    data === null ? make(path, options) : `expected only a path, found “${path} = ${data}”`,
  )
}

function read(name: string, type: 'exists' | 'getChildren', says: string): Verb<Zoo> {
  return pathRequest(name, says, ['watch'], (path, { watch }) => ({ type, path, watch: watch === 'yes' }))
}

function recipe(type: Recipe, example: string, says: string): Verb<Zoo> {
  return {
    name: type,
    says,
    example: { [type]: example, client: 'c1' },
    options: ['client'],
    read(path, options, world) {
      const problem = pathProblem(path)
      if (problem !== null) return { error: `expected a path such as ${example}, found “${path}”: ${problem}` }
      return withClient(options, world, (id) => act(id, { type, path }))
    },
  }
}

function invoke(operation: Operation, options: Options, world: World<Zoo>): VerbResult<Zoo> {
  return withClient(options, world, (client) => ({ command: { type: 'invoke', client, operation } }))
}

/** `via` chooses the client that started at this server. */
function withClient(
  { client, via }: Options,
  world: World<Zoo>,
  then: (id: string) => VerbResult<Zoo>,
): VerbResult<Zoo> {
  const id = client ?? clientBeside(world, via) ?? ''
  if (!world.ids('client').includes(id))
    return { error: `client: expected a client, found “${id}”; this run has ${world.ids('client').join(', ')}` }
  if (via === undefined || world.processes.some((one) => one.id === id && one.beside === via)) return then(id)
  return { error: `via: expected the server that ${id} started at, found “${via}”; moveTo changes a client’s server` }
}
