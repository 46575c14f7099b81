import { capitalize, type ProcessId } from '../../../kit/index.ts'
import type { Action, Offers } from '../../../ui/index.ts'
import type { PaxosConfig } from '../protocol/config.ts'
import type { Request } from '../protocol/operations.ts'
import { claim, invoke, nextPair } from '../view-model/controls.ts'
import type { PaxosView } from '../view-model/view-types.ts'

/** This lab's entries in a server's menu. */
export const serverActions: Offers<PaxosView> = (view, id, world) => [
  actionsOf(view, id),
  requestsAt(view, id, world.config as PaxosConfig),
]

function requestsAt(view: PaxosView, id: ProcessId, config: PaxosConfig): readonly Action[] {
  if (view.mode === 'value') return []
  const { key, value } = nextPair(view)
  const ask = (name: string, label: string, what: Request): Action[] => {
    const command = invoke(view, id, what)
    return command === null ? [] : [{ id: name, label, disabled: null, command }]
  }
  return view.mode === 'log'
    ? [
        ...ask('write', `Write ${key} = ${value} here`, { type: 'write', key, value }),
        ...ask('read', `Read ${key} here`, { type: 'read', key }),
      ]
    : [
        ...ask('insert', `Let ${capitalize(value)} claim “${key}” here`, claim(config, key, value)),
        ...ask('read', `Read ${key} here`, { type: 'serialRead', key }),
      ]
}

function actionsOf(view: PaxosView, id: ProcessId): readonly Action[] {
  const server = view.servers.find((one) => one.id === id)
  if (server === undefined || view.mode === 'keys') return []
  const disabled = server.status === 'up' ? null : `${id} is ${server.status}`
  const leads = server.role === 'leader' ? `${id} leads already` : null
  const begin = (value?: string) =>
    ({ type: 'act', process: id, action: { type: 'begin', ...(value && { value }) } }) as const
  const colours = view.mode === 'value' ? ['blue', 'orange', 'green', 'purple'] : []
  return [
    { id: 'begin', label: 'Begin a ballot', disabled: disabled ?? leads, command: begin() },
    ...colours.map((value) => ({ id: `propose-${value}`, label: `Propose ${value}`, disabled, command: begin(value) })),
  ]
}
