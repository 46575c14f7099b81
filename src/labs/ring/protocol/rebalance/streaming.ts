import type { Env, ProcessId } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import type { ParcelPurpose, ServerState } from '../state.ts'
import type { Item } from '../store/shelf.ts'

/** Sends the first batch of items. The next batch follows when this one is acknowledged. */
export function sendParcel(
  self: ServerState,
  to: ProcessId,
  all: readonly Item[],
  errand: ParcelPurpose,
  env: Env<Ring>,
): void {
  const items = all.slice(0, env.config.streamBatch)
  const rest = all.slice(env.config.streamBatch)
  const request = `${self.life}-${++self.requests}`
  self.parcels.set(request, { to, items, rest, errand, sentAt: env.elapsed() })
  const passedOn = errand.why === 'hint' && errand.keepers && to !== errand.hintFor && { hintFor: errand.hintFor }
  const message = { type: 'HandOff', request, why: errand.why, items, last: rest.length === 0, ...passedOn } as const
  env.send(to, message, { channel: 'stream' })
}

export const isStreamingTo = (self: ServerState, server: ProcessId, why: ParcelPurpose['why']): boolean =>
  [...self.parcels.values()].some(({ to, errand }) => to === server && errand.why === why)
