import type { LabResults } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { balance, moves, work } from './results/balance.ts'
import { lookups, pointers } from './results/chord.ts'
import { agreement, availability, lostKeys } from './results/keys.ts'

export const results: LabResults<Ring> = (run) => {
  const { view, world, context } = run
  if (view.layout === 'chord') return [...lookups(run), pointers(view, context)]
  return [
    lostKeys(view, context),
    availability(view, context.world),
    agreement(view, run),
    work(view),
    moves(view, world.config),
    ...balance(view, world.config),
  ]
}
