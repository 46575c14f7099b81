import { act, pairWarning, serverVerb, type Verb, type VerbResult, withServer, type World } from '../../../kit/index.ts'
import { savedBy } from '../checks/values.ts'
import { ownerOf } from '../narration/words.ts'
import { NOT_FOUND } from '../protocol/refusal.ts'
import type { Request } from '../protocol/requests.ts'

import type { Crdt } from '../types.ts'

type Options = Record<string, string>
type Read = VerbResult<Crdt>

/** A verb for the device that `via` names. */
function onDevice(
  verb: Pick<Verb<Crdt>, 'name' | 'says' | 'example' | 'warning'> & { options?: string[] },
  read: (value: string, device: string, options: Options, world: World<Crdt>) => Read,
): Verb<Crdt> {
  return {
    ...verb,
    options: ['via', ...(verb.options ?? [])],
    read(value, options, world) {
      const { via = 'n1' } = options
      const devices = world.ids('server')
      return devices.includes(via)
        ? read(value, via, options, world)
        : { error: `via: expected ${devices.join(', ')}, found “${via}”` }
    },
  }
}

const asks = (device: string, operation: Request): Read => ({
  command: { type: 'invoke', client: ownerOf(device), operation },
})
const lengthOf = (text: string): number => Array.from(text).length
const withLineFeeds = (text: string): string => text.replaceAll(/\r\n?/g, '\n')

export const verbs: readonly Verb<Crdt>[] = [
  serverVerb('offline', 'n1', 'A device stops sending to the others and listening to them. It still takes updates.'),
  serverVerb('online', 'n1', 'An offline device connects again, and synchronises with all others at once.'),
  onDevice(
    {
      name: 'synchronise',
      says: 'The device `via` sends its state to this peer now. With a map or a text, it asks the peer for operations.',
      example: { synchronise: 'n2', via: 'n1' },
    },
    (id, device, _options, world) => withServer(id, world, (peer) => act(device, { type: 'synchronise', peer })),
  ),
  onDevice(
    {
      name: 'insert',
      says: 'Types a text on the device `via` (n1 by default): at the end, or after `position` characters.',
      example: { insert: 'A', via: 'n1', position: '0' },
      options: ['position'],
    },
    (text, device, { position }, world) => {
      if (position !== undefined && !/^\d+$/.test(position))
        return { error: `position: expected a whole number, found “${position}”` }
      const at = position === undefined ? savedBy(world, device).chars.visible.length : Number(position)
      return act(device, { type: 'edit', at, remove: 0, insert: withLineFeeds(text) })
    },
  ),
  onDevice(
    { name: 'erase', says: 'Deletes the first occurrence of a text.', example: { erase: 'Hello', via: 'n1' } },
    (given, device, _options, world) => {
      const whole = savedBy(world, device).chars.text
      const text = withLineFeeds(given)
      const at = whole.includes(text) ? lengthOf(whole.slice(0, whole.indexOf(text))) : NOT_FOUND
      return act(device, { type: 'edit', at, remove: lengthOf(text), insert: '' })
    },
  ),
  onDevice(
    { name: 'count', says: 'Adds to the counter, or subtracts.', example: { count: '-1', via: 'n1' } },
    (by, device) =>
      /^[+−-]?\d+$/.test(by)
        ? act(device, { type: 'count', by: Number(by.replace('−', '-')) })
        : { error: `expected a whole number such as 3 or -1, found “${by}”` },
  ),
  onDevice({ name: 'add', says: 'Adds an item to the set.', example: { add: 'milk', via: 'n1' } }, (item, device) =>
    act(device, { type: 'add', item }),
  ),
  onDevice(
    { name: 'remove', says: 'Removes an item from the set.', example: { remove: 'milk', via: 'n1' } },
    (item, device) => act(device, { type: 'remove', item }),
  ),
  onDevice(
    {
      name: 'write',
      says: 'The device’s owner writes a key of the map.',
      example: { write: 'time = 7 pm', via: 'n1' },
      warning: pairWarning,
    },
    (text, device) => {
      const [key = '', ...rest] = text.split('=')
      const value = rest.join('=').trim()
      return key.trim() === '' || value === ''
        ? { error: `expected a key and a value, such as “time = 7 pm”, found “${text}”` }
        : asks(device, { type: 'write', key: key.trim(), value })
    },
  ),
  onDevice(
    {
      name: 'delete',
      says: 'The device’s owner deletes a key of the map. A concurrent write to it stays.',
      example: { delete: 'time', via: 'n1' },
    },
    (key, device) => asks(device, { type: 'delete', key: key.trim() }),
  ),
  onDevice(
    {
      name: 'read',
      says: 'The device’s owner reads a key of the map, with its conflicts.',
      example: { read: 'time', via: 'n1' },
    },
    (key, device) => asks(device, { type: 'read', key }),
  ),
]
