import type { LabTypes, ProcessId, World } from '../kernel/types.ts'

/** A process's state, or null if it is of another kind, is down or does not exist. */
export function stateOfKind<State extends { readonly kind: string }, const Kind extends string>(
  world: { has(id: ProcessId): boolean; state(id: ProcessId): State | null },
  id: ProcessId,
  kind: Kind,
): Extract<State, { kind: Kind }> | null {
  const state = world.has(id) ? world.state(id) : null
  return state?.kind === kind ? (state as Extract<State, { kind: Kind }>) : null
}

export const runningServers = <T extends LabTypes>(world: World<T>): ProcessId[] =>
  world.ids('server').filter((id) => world.status(id) === 'up')
