import {
  asks,
  type ButtonControl,
  chosenClient,
  deciding,
  nextValue,
  pairsAcross,
  replays,
  requestControls,
  type Control,
  type ControlContext,
  type Controls,
  crashButton,
  type Effect,
  type ProcessId,
  restartButton,
  who,
  type WorldView,
} from '../../../kit/index.ts'
import type { Operation } from '../protocol/client/state.ts'
import { MAX_CLIENTS, type ZooConfig } from '../protocol/config.ts'
import { pathProblem } from '../protocol/data/paths.ts'
import type { ZooView } from './view-types.ts'

export function controls(view: ZooView, context: ControlContext): Controls {
  const isOpen = context.inputs['console'] !== undefined
  const toggle = { on: isOpen, inputs: { console: isOpen ? undefined : 'open' } }
  return [
    ...{ locks: ofLocks, znodes: ofZnodes, zab: ofZab }[view.topic](view, context),
    { id: 'console', label: 'Console', setting: true, uses: 'ask', ...toggle },
  ]
}

// A challenge hides the settings that start a new run, because they would hint at its solution.

function ofLocks(view: ZooView, { world, mayBegin }: ControlContext): Controls {
  const config = world.config as ZooConfig
  return [
    addWorker(view),
    { ...pauseHolder(view), primary: true },
    ...faultsOf(view),
    mayBegin &&
      view.queue.kind !== 'register' && {
        ...deciding('switch', 'fencing', 'Fencing'),
        on: !config.mistakes.noFencing,
        ...replaysWith(config, { noFencing: !config.mistakes.noFencing }),
      },
  ]
}

function ofZnodes(view: ZooView, context: ControlContext): Controls {
  const syncs = context.inputs['sync-first'] !== undefined
  return [
    ...requests(view, context),
    ...crashes(view),
    { ...delay(view, context.world), place: 'cut' },
    {
      ...deciding('switch', 'sync-first', 'Sync before a read'),
      short: 'Sync first',
      on: syncs,
      inputs: { 'sync-first': syncs ? undefined : 'on' },
    },
  ]
}

function ofZab(view: ZooView, context: ControlContext): Controls {
  const { world, mayBegin } = context
  const config = world.config as ZooConfig
  const follower = view.servers.findLast(({ role }) => role === 'follower')?.id
  return [
    ...requests(view, context),
    ...crashes(view),
    { ...crashProcess('kill-follower', follower, 'follower'), place: 'named' },
    mayBegin && {
      ...deciding('select', 'election', 'Who wins an election'),
      short: 'Elect',
      value: config.mistakes.electById ? 'id' : 'log',
      options: [
        { value: 'log', label: 'Newest log', ...replaysWith(config, { electById: false }) },
        { value: 'id', label: 'Highest id', ...replaysWith(config, { electById: true }) },
      ],
    },
  ]
}

const replaysWith = ({ mistakes }: ZooConfig, change: Partial<ZooConfig['mistakes']>): Effect =>
  replays({ mistakes: { ...mistakes, ...change } })

/** Puts a client on a server's side of all cuts, and connects it there. */
export const moveTo = (process: ProcessId, server: ProcessId) =>
  [
    { type: 'move', process, beside: server },
    { type: 'act', process, action: { type: 'moveTo', server } },
  ] as const

/** Cuts a client off from every server, but not from the store. */
export const cutsOff = (client: ProcessId, servers: readonly { id: ProcessId }[]) => {
  const links: WorldView['cuts'] = servers.flatMap(({ id }) => pairsAcross([[client], [id]]))
  return { commands: [{ type: 'cut', links }] } as const
}

const crashProcess = (id: string, process: ProcessId | null | undefined, role: string): ButtonControl => ({
  id,
  label: `Crash ${role}’s process`,
  title: 'Its machine closes the connections, so the others notice at once',
  place: 'crash',
  disabled: process ? null : `there is no ${role}`,
  commands: [{ type: 'crash', process: process ?? '', keepsWrites: true }],
})

function crashes({ leader, servers }: ZooView): Controls {
  const down = servers.find(({ status }) => status === 'down')?.id
  return [
    {
      ...crashButton(leader ?? '', 'Crash leader'),
      title: 'Its machine falls silent, so the others notice only by a timeout',
      disabled: leader === null ? 'there is no leader' : null,
    },
    crashProcess('kill', leader, 'leader'),
    down !== undefined && { ...restartButton(down), place: 'named' },
  ]
}

function addWorker({ clients, servers }: ZooView): ButtonControl {
  const beside = servers[clients.length % servers.length]?.id ?? 'n1'
  return {
    id: 'add-worker',
    label: 'Add worker',
    disabled: clients.length < MAX_CLIENTS ? null : `there are ${MAX_CLIENTS} already`,
    commands: [{ type: 'join', process: { id: `c${clients.length + 1}`, role: 'client', beside } }],
  }
}

/** The running client with the lowest number. */
const firstInQueue = ({ clients, queue }: ZooView): ProcessId | null =>
  queue.tickets.find(
    ({ owner, deleted }) => !deleted && clients.some(({ id, status }) => id === owner && status === 'up'),
  )?.owner ?? null

function faultsOf(view: ZooView): Controls {
  const first = firstInQueue(view)
  const down = view.clients.find(({ status }) => status === 'down')?.id
  const name = who(first ?? 'worker')
  const disabled = first ? null : 'no worker has a znode'
  return [
    { id: 'cut-line', place: 'cut', label: `Cut ${name} off`, disabled, ...cutsOff(first ?? '', view.servers) },
    { ...crashButton(first ?? '', `Crash ${name}`), disabled },
    down !== undefined && restartButton(down, `Restart ${who(down)}`),
  ]
}

function pauseHolder(view: ZooView): ButtonControl {
  const paused = view.clients.find(({ status }) => status === 'paused')?.id
  if (paused !== undefined)
    return { id: 'resume', label: `Resume ${who(paused)}`, commands: [{ type: 'resume', process: paused }] }
  const first = firstInQueue(view)
  return {
    id: 'pause',
    label: `Pause ${who(first ?? 'worker')}`,
    disabled: first ? null : 'no worker has a znode',
    commands: [{ type: 'pause', process: first ?? '' }],
  }
}

/** Holds back the leader's messages to the reader's server, or lets them go. */
function delay({ leader, servers, clients }: ZooView, { flights }: WorldView): ButtonControl {
  const held = flights.find((flight) => flight.held)
  if (held !== undefined) {
    const link = { from: held.from, to: held.to }
    const commands = [{ type: 'link', link, settings: { hold: false } }] as const
    return { id: 'release', label: 'End the delay', short: 'Release', commands }
  }
  const followers = servers.filter((one) => one.leader === leader && one.id !== leader).map(({ id }) => id)
  const to = followers.find((id) => id === clients[1]?.server) ?? followers[0]
  return {
    id: 'delay',
    label: `Delay ${to ?? 'a follower'}`,
    title: 'Hold back the leader’s messages to this follower',
    disabled: leader === null || to === undefined ? 'nobody follows a leader' : null,
    commands: [{ type: 'link', link: { from: leader ?? '', to: to ?? '' }, settings: { hold: true } }],
  }
}

/** The next request. It needs no typing: it takes the first znode that has data, and a value that differs from its own. */
export function draftOf({ rows, leader }: ZooView, { inputs }: ControlContext) {
  const usual = rows.find(({ copies, owner }) => owner === null && copies.some((copy) => copy?.data))
  const path = inputs['key'] ?? inputs['write-path'] ?? inputs['read-path'] ?? usual?.path ?? '/a'
  const row = rows.find((one) => one.path === path && !one.deleted)
  const now = row?.copies.find((copy) => copy?.old === false)?.data ?? '0'
  const data = inputs['value'] ?? inputs['data'] ?? now.replace(/\d{0,9}$/, (digits) => String(Number(digits) + 1))
  // Setting a znode that is missing would leave a failed write in every log.
  const write: Operation = { type: row === undefined && leader !== null ? 'create' : 'write', path, data }
  const read = { type: 'getData', path, ...(inputs['sync-first'] !== undefined && { syncFirst: true }) } as const
  return { path, data, write, read, spent: { value: nextValue(data) }, problem: pathProblem(path) }
}

function requests(view: ZooView, context: ControlContext): Controls {
  const { inputs } = context
  const { path, data, write, read, spent, problem } = draftOf(view, context)
  const clients = view.clients.map(({ id }) => ({ id, name: who(id) }))
  const chosen = chosenClient(inputs, clients)?.id ?? 'c1'
  const [writer = chosen, reader = chosen] = [inputs['write-client'], inputs['read-client']]
  const place = view.topic === 'znodes' ? 'more' : 'named'
  const more = (id: string, label: string, client: ProcessId, operation: Operation): Control => ({
    id,
    label,
    place,
    disabled: problem,
    ...asks(client, operation),
  })
  const options = clients.map(({ id, name }) => ({ value: id, label: name }))
  const namedInputs = (type: string, client: ProcessId): Controls => [
    { type: 'select', id: `${type}-client`, label: 'Client', place: 'named', value: client, options },
    { type: 'field', id: `${type}-path`, label: 'Path', place: 'named', value: path, maxLength: 200 },
  ]
  return [
    ...requestControls({
      inputs,
      clients,
      key: { value: path, problem, maxLength: 200 },
      value: { value: data, maxLength: 200 },
      write: { ...asks(writer, write), inputs: spent },
      read: asks(reader, read),
    }),
    more('watch', 'Read and watch', reader, { ...read, watch: true }),
    more('sync-read', 'Sync, then read', reader, { ...read, syncFirst: true }),
    { ...more('sync', 'Sync', reader, { type: 'sync', path }), place: 'named' },
    more('create', 'Create ephemeral', writer, { type: 'create', path, data, mode: 'ephemeral' }),
    more('delete', 'Delete', writer, { type: 'delete', path }),
    ...namedInputs('write', writer),
    ...namedInputs('read', reader),
    { type: 'field', id: 'data', label: 'Data', place: 'named', value: data, maxLength: 200 },
  ]
}
