import type { Explainer } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { beliefOf } from '../view-model/beliefs.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Gossip> = {
  draw,
  // The servers that it doubts, or should.
  items: (world, holder) =>
    world.ids('server').filter((id) => beliefOf(world, holder, id) !== 'alive' || world.status(id) !== 'up'),
}
