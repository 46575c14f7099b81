import type { Explainer } from '../../../kit/index.ts'
import { walk } from '../protocol/data/tree.ts'
import type { Zoo } from '../types.ts'
import { serverState } from '../view-model/states.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Zoo> = {
  draw,
  items(world, id) {
    const root = serverState(world, id)?.db.root
    return root ? Array.from(walk(root), ({ path }) => path).slice(1) : []
  },
}
