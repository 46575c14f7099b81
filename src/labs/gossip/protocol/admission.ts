import { cutsOfNewcomer, type ProcessId, type World } from '../../../kit/index.ts'
import { since7 } from '../legacy/versions.ts'
import type { Gossip } from '../types.ts'
import type { GossipConfig } from './config.ts'

/** Why no server can be added, or null. */
export const whyFixed = ({ detector }: GossipConfig): string | null =>
  detector === 'swim' ? null : `the detector “${detector}” has fixed members; only “swim” lets a server join`

/** During a partition, a new server stands on one side, by default the first seed's. With whole links, it would bridge the cut. */
export function admit(
  id: ProcessId,
  world: World<Gossip>,
  sideOf = world.ids('server')[0] ?? '',
): { refusal: string } | { cuts: ReturnType<typeof cutsOfNewcomer> } {
  if (!since7.admitsNewcomers(world)) return { cuts: [] }
  const refusal = whyFixed(world.config)
  if (refusal !== null) return { refusal }
  return { cuts: cutsOfNewcomer({ processes: world.processes, cuts: world.cuts() }, { id }, sideOf) }
}
