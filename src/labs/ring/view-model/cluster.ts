import { canonical, diskLies, getOrInsert, type OperationId, type ProcessId, type World } from '../../../kit/index.ts'
import { keyPlace } from '../protocol/placement.ts'
import type { Durable, ServerState } from '../protocol/state.ts'
import { lookUp } from '../protocol/store/shelf.ts'
import type { Versions } from '../protocol/store/versions.ts'
import { type RingView, viewDigest } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'

export function serverState(world: World<Ring>, id: ProcessId): ServerState | null {
  const state = world.state(id)
  return state?.kind === 'server' ? state : null
}

/** The key of `operation` if it is the client's last completed one; otherwise null. */
export function keyOfLast(world: World<Ring>, client: ProcessId, operation: OperationId): string | null {
  const state = world.state(client)
  return state?.kind === 'client' && state.last?.operation === operation ? state.last.key : null
}

/** A server's stored data, read from disk while it is down; null if it never wrote. */
export const diskOf = (world: World<Ring>, id: ProcessId): Durable | null =>
  serverState(world, id)?.disk ?? world.durable(id)

/** The part of `diskOf` that a crash cannot take back. A lying disk is taken at its word. */
export const syncedDiskOf = (world: World<Ring>, id: ProcessId): Durable | null =>
  world.unsynced(id) > 0 && !diskLies(world, id) ? world.durable(id) : diskOf(world, id)

/** A server's own copy of a key, or null. */
export function copyOn(world: World<Ring>, id: ProcessId, key: string): Versions | null {
  const disk = diskOf(world, id)
  return disk === null ? null : lookUp(disk.shelf, key, keyPlace(world.config, key))
}

/** The most common ring view among running servers. Ties go to the first server's view. */
export function commonView(world: World<Ring>): RingView {
  const votes = new Map<number, { view: RingView; count: number }>()
  const ids = world.ids('server')
  const up = ids.filter((id) => world.status(id) !== 'down')
  for (const id of up.length > 0 ? up : ids) {
    const disk = diskOf(world, id)
    if (disk === null) continue
    const digest = viewDigest(disk.view)
    const vote = votes.get(digest)
    if (vote) vote.count++
    else votes.set(digest, { view: disk.view, count: 1 })
  }
  let best: { view: RingView; count: number } = { view: {}, count: 0 }
  for (const vote of votes.values()) if (vote.count > best.count) best = vote
  return best.view
}

/** Whether the server with this disk has left or was removed. With a new disk it is a newcomer. */
export const hasDeparted = (view: RingView, id: ProcessId, disk: Durable): boolean =>
  view[id]?.status === 'left' && view[id].host === disk.view[id]?.host

/** Whether all servers that are up know the same ring. */
export function allKnowOneRing(world: World<Ring>): boolean {
  const common = commonView(world)
  return world.ids('server').every((id) => {
    const disk = world.status(id) === 'down' ? null : diskOf(world, id)
    return disk === null || disk.view === common || ringText(disk.view) === ringText(common)
  })
}

const ringTexts = new WeakMap<RingView, string>()

/** Unlike the digest that servers gossip, it covers the tokens. */
function ringText(view: RingView): string {
  return getOrInsert(ringTexts, view, () => canonical(view))
}
