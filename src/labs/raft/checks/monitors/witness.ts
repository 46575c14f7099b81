import { type Event, HANDLED, type ProcessId, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'

/*
 * Some monitors compare a server with what another one held earlier. If that one has been wiped since, the stage shows
 * no such difference, so the finding must name the wipe.
 */

/** A server at the time when a monitor looked at it, with the number of its wipes until then. */
export interface Witness {
  readonly id: ProcessId
  readonly wipes: number
}

/** Each server as it is now. */
export type Witnesses = Map<ProcessId, Witness>

export const HANDLED_OR_WIPED = [...HANDLED, 'wiped'] as const

export function witnessOf(witnesses: Witnesses, id: ProcessId): Witness {
  const witness = witnesses.get(id) ?? { id, wipes: 0 }
  witnesses.set(id, witness)
  return witness
}

export function countWipe(witnesses: Witnesses, event: Event<Raft>): void {
  if (event.type !== 'wiped') return
  const { id, wipes } = witnessOf(witnesses, event.process)
  witnesses.set(id, { id, wipes: wipes + 1 })
}

/** ` before n1 was wiped`, or nothing if that server still has its disk. The finding is about `subject`. */
export const beforeWipe = (witnesses: Witnesses, { id, wipes }: Witness, subject: ProcessId): string =>
  witnesses.get(id)?.wipes === wipes ? '' : ` before ${id === subject ? 'it' : who(id)} was wiped`
