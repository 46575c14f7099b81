import {
  atLiveSites,
  chosenClient,
  type Command,
  type Inputs,
  type LabTypes,
  type MenuAction,
  obstacle,
  type ProcessId,
  type ProcessMenu,
  type WorldView,
  who,
} from '../../../../kit/index.ts'
import type { KeyOperation } from '../../protocol/operations.ts'
import type { Ring } from '../../types.ts'
import { act } from '../act.ts'
import { draftOf, inputsAfter } from '../draft.ts'
import { onlyToken } from '../free-position.ts'
import { clientMoves, removerOf, whyNotLeave, whyNotRemove } from '../table/remove-server.ts'
import type { RingLabView, ServerView } from '../view-types.ts'
import { chordActions } from './chord-menu.ts'

/** The lab's items in a server's menu. */
export const menu: ProcessMenu<Ring['view']> = (view, id, world, inputs) => [
  view.layout === 'chord' ? chordActions(view, id, inputs) : storeActions(view, id, world, inputs),
]

function storeActions(view: RingLabView, id: ProcessId, world: WorldView, inputs: Inputs): MenuAction[] {
  const server = view.servers.find((one) => one.id === id)
  if (server === undefined) return []
  const { key, value, badKey, badValue } = draftOf(view, world, inputs)
  // The chosen client asks, unless a cut keeps it from this server and another one can.
  const clients = atLiveSites(world, view.clients)
  const chosen = chosenClient(inputs, clients)
  const client = ([chosen, ...clients].find((one) => one && obstacle(world, one.id, id) === null) ?? chosen)?.id
  const wrong = client === undefined ? 'there is no client to ask' : null
  const ask = (operation: KeyOperation): Pick<MenuAction, 'command' | 'inputs'> => ({
    command: { type: 'invoke', client: client ?? id, operation: { ...operation, via: id } },
    inputs: inputsAfter(operation),
  })
  const by = removerOf(view, id)
  // The departure comes last, because the headline tells the last command.
  const depart = (departure: Command<LabTypes>): Pick<MenuAction, 'command' | 'also'> => {
    const [first, ...others] = clientMoves(view, world, server)
    return first ? { command: first, also: [...others, departure] } : { command: departure }
  }
  return [
    {
      id: 'write',
      primary: true,
      label: `Write ${key} = ${value} here`,
      disabled: wrong ?? badKey ?? badValue,
      ...ask({ type: 'put', key, value }),
    },
    {
      id: 'read',
      primary: true,
      label: `Read ${key} here`,
      disabled: wrong ?? badKey,
      ...ask({ type: 'get', key }),
    },
    ...moveItem(view, server),
    ...repairItem(view, server),
    {
      id: 'leave',
      label: 'Leave the ring',
      disabled: whyNotLeave(view, server),
      ...depart(act(id, { type: 'leave' })),
    },
    {
      id: 'remove',
      label: by === undefined ? 'Remove from the ring' : `Remove from the ring, by ${who(by.id)}`,
      disabled: whyNotRemove(view, server, by),
      ...depart(act(by?.id ?? id, { type: 'remove', server: id })),
    },
  ]
}

/** Only a server with a single token can move. */
function moveItem(view: RingLabView, { id, status }: ServerView): MenuAction[] {
  const token = onlyToken(view, id)
  if (token === undefined) return []
  const disabled = status === 'up' ? null : `${who(id)} is ${status}`
  const command = act(id, { type: 'moveToken', token, to: token })
  return [{ id: 'move', label: 'Move to …', disabled, command, inputs: { moving: id }, asksFirst: true }]
}

/** Only keys with several copies can be repaired. */
function repairItem({ layout, n }: RingLabView, { id, status, member, isRepairing }: ServerView): MenuAction[] {
  if (layout !== 'ring' || n === 1) return []
  const state = status === 'up' ? (member === 'normal' ? isRepairing && 'running a repair' : 'no full member') : status
  const disabled = state ? `${who(id)} is ${state}` : null
  return [{ id: 'repair', label: 'Run a repair', disabled, command: act(id, { type: 'repair' }) }]
}
