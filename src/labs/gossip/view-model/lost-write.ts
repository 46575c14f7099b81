import type { World } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import { valueIn } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import type { Cost, GossipView, RumourView, Write } from './view-types.ts'
import { numbered } from './words.ts'

/** Null while a server has the write, or a message may still bring it to one. */
export function lossOf(
  world: World<Gossip>,
  write: Write,
  rumours: readonly RumourView[],
  costs: readonly [string, Cost][],
): GossipView['lostWrite'] {
  const { rumour } = write
  if (rumours.some(({ id }) => id === rumour) || world.flights().some(({ message }) => carries(message, rumour)))
    return null
  const name = numbered(valueIn(rumour), rumours.filter(({ text }) => text === valueIn(rumour)).length)
  return { ...write, name, wasSent: costs.some(([id]) => id === rumour) }
}

export function carries(message: Message, rumour: string): boolean {
  if (message.type === 'Rumours') return message.rumours.includes(rumour)
  return 'updates' in message && message.updates.some((one) => one.type === 'rumour' && one.rumour === rumour)
}
