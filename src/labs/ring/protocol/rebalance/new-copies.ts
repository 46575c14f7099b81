import type { Env, Place, ProcessId } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import { isStreamingCopies } from '../config.ts'
import { save } from '../disk.ts'
import { isSuspected } from '../failure-detection.ts'
import { placement } from '../placement.ts'
import { distinct } from '../quorum.ts'
import type { Copying, ServerState } from '../state.ts'
import { type Item, items } from '../store/shelf.ts'
import { viewDigest } from '../store/view.ts'
import { isStreamingTo, sendParcel } from './streaming.ts'

/**
 * With `streamCopies`, a higher N makes each owner send its keys to their further owners. All owners send, because any
 * of them may have missed a write. The disk remembers the last N that was completed, so a crash only delays the work.
 */
export function sendNewCopies(self: ServerState, env: Env<Ring>): void {
  if (!hasCopiesToPlan(self, env)) return
  const { n } = env.config
  const parcels = newCopies(self, env)
  const ring = viewDigest(self.disk.view)
  if (self.copying?.n !== n || self.copying.ring !== ring) {
    // Acknowledgements of an earlier plan must not count for this one.
    for (const [request, { errand }] of self.parcels) if (errand.why === 'copies') self.parcels.delete(request)
    advance(self, { n, ring, waitsFor: [...parcels.keys()] }, env)
  }
  for (const to of self.copying?.waitsFor ?? [])
    if (!isStreamingTo(self, to, 'copies') && !isSuspected(self, to, env))
      sendParcel(self, to, parcels.get(to) ?? [], { why: 'copies' }, env)
}

export const hasCopiesToPlan = ({ disk, copying }: ServerState, { config }: Place<Ring>): boolean =>
  isStreamingCopies(config) && (disk.copies !== config.n || copying !== null)

/** Records that a further owner has stored its last parcel. */
export function onCopiesStored(self: ServerState, to: ProcessId, env: Env<Ring>): void {
  const { copying } = self
  if (copying !== null) advance(self, { ...copying, waitsFor: copying.waitsFor.filter((id) => id !== to) }, env)
}

function advance(self: ServerState, copying: Copying, env: Env<Ring>): void {
  self.copying = copying.waitsFor.length > 0 ? copying : null
  if (self.copying === null) save(self, { copies: copying.n }, env)
}

/** For each server, the items that it owns only because N has risen. */
function newCopies({ disk }: ServerState, env: Env<Ring>): Map<ProcessId, Item[]> {
  const before = { labVersion: env.labVersion, config: { ...env.config, n: disk.copies ?? env.config.n } }
  const parcels = new Map<ProcessId, Item[]>()
  for (const item of items(disk.shelf)) {
    const [former = [], present = []] = [before, env].map((at) => {
      const { owners, coming } = placement(at, disk.view, env.peers('server'), item.key, item.place)
      return distinct([...owners, ...(coming ?? [])])
    })
    if (!former.includes(env.self)) continue
    for (const id of present) if (!former.includes(id)) parcels.set(id, [...(parcels.get(id) ?? []), item])
  }
  return parcels
}
