import type { Event, ProcessId, World } from '../../../../kit/index.ts'
import {
  covers,
  type Dot,
  dotText,
  sameDot,
  type KnownWrite,
  type VersionVector,
} from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'

export interface MadeWrite extends KnownWrite {
  /** Its coordinator, and the event at which that made it. */
  readonly by: ProcessId
  readonly seq: number
  /** What the coordinator's copy had seen, and the servers that it could not reach. */
  readonly held: VersionVector
  readonly cutOff: readonly ProcessId[]
}

/** Writes by key and dot. */
export type Writes = Map<string, Map<string, MadeWrite>>

export const copyWrites = (writes: Writes): Writes => new Map(Array.from(writes, ([key, all]) => [key, new Map(all)]))

/** Records the write that a coordinator reports. */
export function learn(writes: Writes, event: Event<Ring>, world: World<Ring>): void {
  if (event.type !== 'noted' || event.note.type !== 'wrote') return
  const { key, version, context } = event.note
  const { process: by, seq } = event
  const cutOff = world.ids('server').filter((id) => world.isCut(by, id))
  const made = { version, context, by, seq, held: copyOn(world, by, key)?.clock ?? {}, cutOff }
  const all = writes.get(key)
  if (all) all.set(dotText(version.dot), made)
  else writes.set(key, new Map([[dotText(version.dot), made]]))
}

/** Whether the client that wrote `later` had seen `dot`, or wrote it. */
export function follows(writes: Writes, key: string, later: Dot, dot: Dot): boolean {
  if (sameDot(later, dot)) return true
  const known = writes.get(key)?.get(dotText(later))
  return known !== undefined && covers(known.context, dot)
}
