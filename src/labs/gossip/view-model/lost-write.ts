import type { World } from '../../../kit/index.ts'
import { valueIn } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import { carries, type Trail } from './trails.ts'
import type { Cost, GossipView, RumourView, Write } from './view-types.ts'
import { numbered } from './words.ts'

/** Null while a server has the write, or a message may still bring it to one. */
export function lossOf(
  world: World<Gossip>,
  write: Write,
  rumours: readonly RumourView[],
  costs: readonly [string, Cost][],
  trails: readonly Trail[],
): GossipView['lostWrite'] {
  const { rumour } = write
  if (rumours.some(({ id }) => id === rumour) || world.flights().some(({ message }) => carries(message, rumour)))
    return null
  const name = numbered(valueIn(rumour), rumours.filter(({ text }) => text === valueIn(rumour)).length)
  const lostAt = trails.find(({ id }) => id === rumour)?.lostAt ?? write.at
  return { ...write, name, lostAt, wasSent: costs.some(([id]) => id === rumour) }
}
