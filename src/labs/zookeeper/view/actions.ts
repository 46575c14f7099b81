import { who } from '../../../kit/index.ts'
import type { Action, Offers } from '../../../ui/index.ts'
import type { Action as ClientAction } from '../protocol/client/state.ts'
import { cutsOff } from '../view-model/controls.ts'
import type { ClientView, ServerView, ZooView } from '../view-model/view-types.ts'

export const offers: Offers<ZooView> = (view, id) => {
  const client = view.clients.find((one) => one.id === id)
  const server = view.servers.find((one) => one.id === id)
  if (client !== undefined) return clientActions(view, client)
  return server === undefined ? [] : [serverActions(view, server)]
}

function serverActions({ leader }: ZooView, { id, status }: ServerView): Action[] {
  const link = { from: leader ?? id, to: id }
  const disabled = leader === null || leader === id ? 'it follows no leader' : null
  const holds = (hold: boolean) => ({ disabled, command: { type: 'link', link, settings: { hold } } }) as const
  return [
    {
      id: 'kill',
      label: 'Crash only its process: peers notice at once',
      disabled: status === 'down' ? `${id} is down` : null,
      command: { type: 'crash', process: id, keepsWrites: true },
    },
    { id: 'delay', label: 'Delay updates from the leader', ...holds(true) },
    { id: 'catchUp', label: 'Stop delaying updates', ...holds(false) },
  ]
}

function clientActions({ servers, queue, topic }: ZooView, client: ClientView): Action[][] {
  const { id, status, activity, server, phase } = client
  const disabled = status === 'up' ? null : `${who(id)} is ${status}`
  const act = (key: string, label: string, action: ClientAction): Action => ({
    id: key,
    label,
    disabled,
    command: { type: 'act', process: id, action },
  })
  const isRegistry = queue.kind === 'register'
  const path = isRegistry ? `${queue.path}/${id}` : queue.path
  const join = act('join', isRegistry ? 'Register as a service' : `Queue for ${path}`, { type: queue.kind, path })
  const leave = act('unlock', activity === 'holding' ? 'Release the lock' : 'Leave the queue', { type: 'unlock' })
  return [
    [
      ...(activity === 'idle' && topic === 'locks' ? [join] : []),
      ...(activity !== 'idle' && !isRegistry ? [leave] : []),
      {
        id: 'close',
        label: 'Close its session',
        disabled: disabled ?? (phase === 'closed' ? 'it has none' : null),
        command: { type: 'invoke', client: id, operation: { type: 'closeSession' } },
      },
      { id: 'cutOff', label: 'Cut off from ZooKeeper', disabled: null, command: cutsOff(id, servers).commands[0] },
    ],
    servers
      .filter((one) => one.id !== server)
      .map((one) => act(`move ${one.id}`, `Move to ${one.id}`, { type: 'moveTo', server: one.id })),
  ]
}
