import {
  chosenClient,
  type Command,
  type LabTypes,
  obstacle,
  type ProcessId,
  type WorldView,
} from '../../../kit/index.ts'
import { type Action, useInputs } from '../../../ui/index.ts'
import type { KeyOperation } from '../protocol/operations.ts'
import type { Action as RingAction } from '../types.ts'
import { clientMoves, removerOf, whyNotLeave, whyNotRemove } from '../view-model/table/remove-server.ts'
import { draftOf, inputsAfter } from '../view-model/draft.ts'
import type { RingLabView } from '../view-model/view-types.ts'
import { onlyToken, serverOf } from './describe.ts'

export const act = (process: ProcessId, action: RingAction): Command<LabTypes> => ({ type: 'act', process, action })

/** The lab-specific items of a server's menu. */
export function ringActions(view: RingLabView, id: ProcessId, world: WorldView): readonly Action[] {
  const server = serverOf(view, id)
  if (server === undefined) return []
  const inputs = useInputs.getState()
  const { key, value, badKey, badValue } = draftOf(view, world, inputs)
  // The chosen client asks, unless a cut keeps it from this server and another one can.
  const chosen = chosenClient(inputs, view.clients)
  const client = ([chosen, ...view.clients].find((one) => one && obstacle(world, one.id, id) === null) ?? chosen)?.id
  const wrong = client === undefined ? 'there is no client to ask' : null
  const ask = (operation: KeyOperation): Pick<Action, 'command' | 'inputs'> => ({
    command: { type: 'invoke', client: client ?? id, operation: { ...operation, via: id } },
    inputs: inputsAfter(operation),
  })
  const token = onlyToken(view, id)
  const by = removerOf(view, id)
  // The departure comes last, because the headline tells the last command.
  const depart = (departure: Command<LabTypes>): Pick<Action, 'command' | 'also'> => {
    const [first, ...others] = clientMoves(view, world, server)
    return first ? { command: first, also: [...others, departure] } : { command: departure }
  }
  return [
    {
      id: 'write',
      label: `Write ${key} = ${value} here`,
      disabled: wrong ?? badKey ?? badValue,
      ...ask({ type: 'put', key, value }),
    },
    {
      id: 'read',
      label: `Read ${key} here`,
      disabled: wrong ?? badKey,
      ...ask({ type: 'get', key }),
    },
    ...(token === undefined
      ? []
      : [
          {
            id: 'move',
            label: 'Move to …',
            disabled: server.status === 'up' ? null : `${id} is ${server.status}`,
            command: act(id, { type: 'moveToken', token, to: token }),
            inputs: { moving: id },
            asksFirst: true,
          },
        ]),
    {
      id: 'leave',
      label: 'Leave the ring',
      disabled: whyNotLeave(view, server),
      ...depart(act(id, { type: 'leave' })),
    },
    {
      id: 'remove',
      label: by === undefined ? 'Remove from the ring' : `Remove from the ring, by ${by.id}`,
      disabled: whyNotRemove(view, server, by),
      ...depart(act(by?.id ?? id, { type: 'remove', server: id })),
    },
  ]
}
