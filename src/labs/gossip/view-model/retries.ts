import { SECOND, type World } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { isLive, MAX_MATRIX } from './beliefs.ts'
import type { Retries } from './view-types.ts'

const RECENT = 10 * SECOND

/** The pings between running servers that got no ack in time. Null unless a whole network loses messages. */
export function viewRetries(world: World<Gossip>): Retries | null {
  const ids = world.ids('server')
  if (world.network.loss === 0 || ids.length > MAX_MATRIX || world.cuts().length > 0) return null
  const retries: Retries = { open: [], byHelper: 0, byTcp: 0, late: 0, failed: 0 }
  for (const from of ids) {
    const state = world.state(from)
    if (state === null || !isLive(world, from)) continue
    const { probe, missed } = state
    if (probe?.stage === 'indirect' && isLive(world, probe.target)) retries.open.push({ from, to: probe.target })
    for (const { target, via, reliable, endedAt } of missed)
      if (world.now - endedAt < RECENT && isLive(world, target))
        retries[via === null ? 'failed' : via !== target ? 'byHelper' : reliable ? 'byTcp' : 'late']++
  }
  return retries
}
