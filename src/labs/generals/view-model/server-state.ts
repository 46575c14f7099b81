import { diskLies, type ProcessId, type World } from '../../../kit/index.ts'
import type { Stored } from '../protocol/pbft/state.ts'
import type { Generals, ServerState } from '../types.ts'

/** Null unless the process is a running server. */
export function serverState(world: World<Generals>, id: ProcessId): ServerState | null {
  const state = world.has(id) ? world.state(id) : null
  return state === null || state.kind === 'client' ? null : state
}

/** A replica's stored state, read from its disk while it is down. */
export function storedBy(world: World<Generals>, id: ProcessId): Stored | null {
  const state = serverState(world, id)
  return state?.kind === 'replica' ? state.stored : diskOf(world, id)
}

/** Whether a replica has a write that it has not synced. A disk that lies never shows its writes, so it is left out. */
export const isSaving = (world: World<Generals>, id: ProcessId): boolean =>
  world.unsynced(id) > 0 && !diskLies(world, id)

export function diskOf(world: World<Generals>, id: ProcessId): Stored | null {
  const stored = world.durable(id)
  return stored?.kind === 'replica' ? stored : null
}
