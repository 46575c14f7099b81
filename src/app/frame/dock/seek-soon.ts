import type { Micros } from '../../../base/units.ts'
import { actions } from '../../core/actions.ts'

let pending: Micros | null = null

/** A drag seeks once per painted frame. */
export function seekSoon(at: Micros): void {
  if (pending === null) requestAnimationFrame(flushSeek)
  pending = at
}

export function flushSeek(): void {
  if (pending !== null) actions.seek(pending)
  pending = null
}
