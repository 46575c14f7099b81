import type { Command, LabTypes, ProcessId, ProcessMenu } from '../../../kit/index.ts'
import type { Action } from '../types.ts'
import { joining } from './add-server.ts'
import { isGone } from './beliefs.ts'
import { asksInput, CLIENTS, whySilent, nextRumour } from './clients.ts'
import type { GossipView } from './view-types.ts'

const act = (process: ProcessId, action: Action): Command<LabTypes> => ({ type: 'act', process, action })

/** The lab's own items in a server's menu. */
export const menu: ProcessMenu<GossipView> = (view, id, _world, inputs) => {
  const server = view.servers.find((one) => one.id === id)
  if (server === undefined || view.heartbeats !== null) return []
  const rumour = nextRumour(view)
  const gone = whySilent(server)
  const stranger = strangerTo(view, id)
  const leaves = server.phase === 'leaving' ? `${id} is leaving` : null
  const items = [
    {
      id: 'tell',
      label: 'Tell it the news',
      primary: true,
      disabled: gone,
      command: act(id, { type: 'tell', rumour }),
    },
    ...CLIENTS.map(({ id: client, name }, i) => ({
      id: i === 0 ? 'read' : `read-${client}`,
      label: `Let ${name} read here`,
      disabled: gone,
      command: act(id, { type: 'read', client }),
      inputs: { client, [asksInput(client)]: id },
    })),
    { id: 'probe', label: 'Probe now', disabled: gone, command: act(id, { type: 'probeNow' }) },
    { id: 'leave', label: 'Leave', disabled: gone ?? leaves, command: act(id, { type: 'leave' }) },
    {
      id: 'join',
      label:
        server.phase === 'left' && server.status === 'up'
          ? 'Join again'
          : `Rejoin ${stranger === null ? id : `through ${stranger}`}`,
      disabled: server.status !== 'up' ? `${id} is ${server.status}` : leaves,
      // Its seeds may be on its own side of a cut that has healed.
      command: act(id, stranger === null ? { type: 'join' } : { type: 'join', via: stranger }),
    },
  ]
  const add = { id: 'add-here', label: 'Add a server on this side', primary: true, disabled: null }
  return [view.sides.length > 0 ? [...items, { ...add, ...joining(view, inputs, id) }] : items]
}

/** The first live server that this one has lost or forgotten. Joining through it merges a split cluster. */
function strangerTo({ servers, matrix }: GossipView, id: ProcessId): ProcessId | null {
  const row = matrix?.[servers.findIndex((server) => server.id === id)] ?? ''
  const stranger = servers.find(
    (server, i) => server.id !== id && whySilent(server) === null && server.phase !== 'leaving' && isGone(row[i]),
  )
  return stranger?.id ?? null
}
