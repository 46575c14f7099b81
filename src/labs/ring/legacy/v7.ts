import type { Env, ProcessId } from '../../../kit/index.ts'
import { dropHints, mergeItems } from '../protocol/disk.ts'
import { isSuspected } from '../protocol/failure-detection.ts'
import { placementOf } from '../protocol/placement.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Item } from '../protocol/store/shelf.ts'
import type { Member, RingView } from '../protocol/store/view.ts'
import { sendParcel } from '../protocol/rebalance/streaming.ts'
import type { Ring } from '../types.ts'

/** Up to version 7, a server that is joining or leaving overrides its own removal. */
export function keepOwnEntry(self: ServerState, merged: RingView, heard: Member | undefined, env: Env<Ring>): RingView {
  const ours = self.disk.view[env.self]
  if (ours === undefined || heard === undefined || heard.version < ours.version) return merged
  if (heard.version === ours.version && heard.status === ours.status) return merged
  if (heard.status === 'left' && (self.moving === null || self.moving.type === 'move')) return merged
  const renewed: Member = { ...ours, version: heard.version + 1 }
  return { ...merged, [env.self]: renewed }
}

/** Sends the hints for a departed server to a current owner. Anti-entropy spreads them to the others. */
export function forwardHints(self: ServerState, id: ProcessId, all: readonly Item[], env: Env<Ring>): void {
  const parcels = new Map<ProcessId, Item[]>()
  for (const item of all) {
    const { owners } = placementOf(env, self.disk.view, item.key, item.place)
    const owner = owners.find((server) => !isSuspected(self, server, env))
    if (owner !== undefined) parcels.set(owner, [...(parcels.get(owner) ?? []), item])
  }
  for (const [owner, part] of parcels) {
    if (owner !== env.self) sendParcel(self, owner, part, { why: 'hint', hintFor: id }, env)
    else {
      mergeItems(self, part, env)
      dropHints(self, id, part, env)
    }
  }
}
