import type { Explainer } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { draw } from './cause/draw.ts'
import { logIn } from './cause/lookups.ts'

export const explainer: Explainer<Raft> = {
  draw,
  // The last entry of its log.
  items: (world, id) => (world.ids('server').includes(id) ? [String(logIn(world, id).length)] : []),
}
