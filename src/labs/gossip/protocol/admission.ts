import { type ProcessId, sidesOf, type World } from '../../../kit/index.ts'
import { since7 } from '../legacy/versions.ts'
import type { Gossip } from '../types.ts'
import type { GossipConfig } from './config.ts'

/** Why no server can be added, or null. */
export const whyFixed = ({ detector }: GossipConfig): string | null =>
  detector === 'swim' ? null : `the detector “${detector}” has fixed members; only “swim” lets a server join`

/** During a partition, a new server stands on the side of the first seed. With whole links, it would bridge the cut. */
export function admit(id: ProcessId, world: World<Gossip>) {
  if (!since7.admitsNewcomers(world)) return { cuts: [] }
  const refusal = whyFixed(world.config)
  if (refusal !== null) return { refusal }
  const cuts = world.cuts()
  if (cuts.length === 0) return { cuts }
  const [seed] = world.ids('server')
  const side = new Set(sidesOf({ processes: world.processes, cuts })[0])
  return {
    cuts: [
      ...cuts.filter(({ from, to }) => from === seed && !side.has(to)).map(({ to }) => ({ from: id, to })),
      ...cuts.filter(({ from, to }) => to === seed && !side.has(from)).map(({ from }) => ({ from, to: id })),
    ],
  }
}
