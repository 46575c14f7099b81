import { medianSync, type Micros, monitor, seconds, type World } from '../../../../kit/index.ts'
import { isHealingOn } from '../../protocol/config.ts'
import type { Ring } from '../../types.ts'
import { allAgree } from '../../view-model/key-view.ts'

interface Calm {
  /** The time of the last write or fault. */
  since: Micros
  lookedAt: Micros
}

/** Long enough for every pair of a dozen servers to compare their trees. */
const PATIENCE = 15

/** A liveness check: replicas agree after a period without writes or faults. */
export const replicasConverge = monitor<Ring, Calm>({
  name: 'Replicas converge',
  says: `With anti-entropy on, every server up, no stalled disk and no cut for ${PATIENCE} rounds of comparing, all replicas of a key hold the same.`,
  source: 'DeCandia et al. 2007 §4.7',
  on: [
    'noted',
    'completed',
    'expired',
    'crashed',
    'started',
    'cut',
    'mended',
    'lost',
    'changed',
    'adjusted',
    'resumed',
  ],
  begin: () => ({ since: 0, lookedAt: 0 }),
  watch(memory, event, world) {
    if (event.type !== 'expired') {
      if (disturbs(event)) memory.since = event.at
      return null
    }
    const { layout, antiEntropyInterval, mistakes } = world.config
    if (layout !== 'ring' || (antiEntropyInterval === 0 && !mistakes.noHealing) || mistakes.noTombstones) return null
    const interval = Math.max(antiEntropyInterval, seconds(1))
    if (event.at - memory.since < PATIENCE * interval || event.at - memory.lookedAt < interval) return null
    memory.lookedAt = event.at
    if (!isCalm(world) || allAgree(world)) return null
    memory.since = event.at
    const means = isHealingOn(world.config) ? '' : ' (neither read repair nor anti-entropy is on)'
    return {
      text: `nothing has disturbed the ring for ${PATIENCE} rounds, and replicas still differ${means}`,
      nodes: [],
    }
  },
})

function disturbs(event: { type: string; note?: unknown }): boolean {
  if (event.type !== 'noted') return true
  return ['wrote', 'joined', 'left', 'removed', 'movedToken', 'moved'].includes((event.note as { type: string }).type)
}

function isCalm(world: World<Ring>): boolean {
  const servers = world.ids('server')
  return (
    world.cuts().length === 0 &&
    servers.every((from) => servers.every((to) => world.lossOf(from, to) < 0.5)) &&
    servers.every((id) => world.status(id) === 'up' && medianSync(world, id) < seconds(1))
  )
}
