import type { Env, ProcessId } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { shuffled, slotAt } from './probe-order.ts'
import { pick } from './sending.ts'
import type { ServerState } from './state.ts'

/**
 * Counts skips: itself, dead members and the end of a round. Gives up this tick when the count reaches the number of
 * members. With two servers, 4 of 7 ticks probe.
 */
export function nextInOrder(self: ServerState, env: Env<Gossip>): ProcessId | null {
  for (let skipped = 0; skipped < self.members.known;) {
    if (self.place >= self.order.size) {
      newRound(self, env)
      skipped++
      continue
    }
    const name = self.members.at(nextSlot(self))
    if (isTarget(self, name, env)) return name
    // Forgotten members keep their slots here, but not in memberlist.
    if (self.members.get(name) !== undefined) skipped++
  }
  return null
}

/** Returns the next slot and precomputes the one after it, so that the next target is known early. */
export function nextSlot(self: ServerState): number {
  const slot = self.upcoming < 0 ? slotAt(self.order, self.place) : self.upcoming
  self.place++
  self.upcoming = self.place < self.order.size ? slotAt(self.order, self.place) : -1
  return slot
}

export const randomTarget = (self: ServerState, env: Env<Gossip>): ProcessId | null =>
  pick(self, 1, (_, name) => isTarget(self, name, env), env)[0] ?? null

export function isTarget({ members }: ServerState, name: ProcessId, env: Env<Gossip>): boolean {
  if (name === env.self) return false
  if (members.untouched) return true
  const standing = members.get(name)?.standing
  return standing === 'alive' || standing === 'suspect'
}

/** Forgets the long dead and shuffles the order again (memberlist `state.go`, resetNodes). */
export function newRound(self: ServerState, env: Env<Gossip>): void {
  const now = env.elapsed()
  const nodes: ProcessId[] = []
  for (const [name, { standing, since }] of self.members.changed()) {
    if ((standing === 'dead' || standing === 'left') && now - since > env.config.gossipToTheDead) nodes.push(name)
  }
  for (const name of nodes) self.members = self.members.without(name)
  if (nodes.length > 0) {
    self.touched = [...self.touched, ...nodes]
    env.note({ type: 'forgets', nodes })
  }
  self.order = shuffled(self.members.slots, () => env.random())
  self.place = 0
  self.upcoming = -1
}
