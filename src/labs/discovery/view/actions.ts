import type { ProcessId } from '../../../kernel/types.ts'
import type { Action, Offers } from '../../../ui/lab-view.ts'
import type { Operation } from '../protocol/state.ts'
import type { Action as Order } from '../types.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'

const order = (process: ProcessId, label: string, action: Order, disabled: string | null = null): Action => ({
  id: label,
  label,
  disabled,
  command: { type: 'act', process, action },
})

const ask = (client: ProcessId, label: string, operation: Operation): Action => ({
  id: label,
  label,
  disabled: null,
  command: { type: 'invoke', client, operation },
})

const rollOut = (value: string): Operation => ({
  type: 'write',
  changes: [{ type: 'put', key: 'foo/features/search', value }],
})

export const offers: Offers<DiscoveryView> = ({ instances, callers }, id) => {
  const instance = instances.find((one) => one.id === id)
  if (instance !== undefined) {
    const stopped = instance.running ? null : 'it has stopped'
    return [
      [
        order(id, 'Kill the instance', { type: 'stop' }, stopped),
        order(id, 'Deregister', { type: 'drain' }, stopped),
        order(id, 'Replace at a new address', { type: 'replace' }),
        order(id, 'Give its address to another service', { type: 'reuse' }, instance.running ? 'it still runs' : null),
      ],
      [
        order(id, 'Fail requests, but pass checks', { type: 'behave', as: 'grey' }, stopped),
        order(id, 'Work normally', { type: 'behave', as: 'passing' }, stopped),
      ],
    ]
  }
  if (instances.some(({ agent }) => agent?.id === id)) return [[order(id, 'Reload the agent', { type: 'reload' })]]
  if (/^p\d/.test(id)) return [[order(id, 'Publish a new plan', { type: 'publish' })]]
  if (!callers.some((one) => one.id === id)) return []
  return [
    [
      ask(id, 'Where is foo?', { type: 'where' }),
      ask(id, 'Is it healthy?', { type: 'health' }),
      ask(id, 'What is its configuration?', { type: 'config' }),
      ask(id, 'Who leads it?', { type: 'leader' }),
    ],
    ['60%', '100%'].map((share) => ask(id, `Roll out search to ${share}`, rollOut(share))),
  ]
}
