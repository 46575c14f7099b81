import type { Event, EventOf, ProcessId, World } from '../../../../kit/index.ts'
import {
  covers,
  type Dot,
  dotText,
  type KnownWrite,
  sameDot,
  type VersionVector,
} from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'

/** Writes by key and dot. */
export type Writes<W extends KnownWrite = KnownWrite> = Map<string, Map<string, W>>

export const copyWrites = <W extends KnownWrite>(writes: Writes<W>): Writes<W> =>
  new Map(Array.from(writes, ([key, all]) => [key, new Map(all)]))

/** Records the write that a coordinator reports. */
export function learn(writes: Writes, event: Event<Ring>): void {
  if (event.type !== 'noted' || event.note.type !== 'wrote') return
  const { key, version, context } = event.note
  add(writes, key, { version, context })
}

/** A write with the circumstances that decide which others it may replace. */
export interface MadeWrite extends KnownWrite {
  /** Its coordinator, and the event at which that made it. */
  readonly by: ProcessId
  readonly seq: number
  /** What the coordinator's copy had seen, and the servers that it could not reach. */
  readonly held: VersionVector
  readonly cutOff: readonly ProcessId[]
}

/** Like `learn`, with the circumstances. */
export function learnMade(writes: Writes<MadeWrite>, event: EventOf<Ring, 'noted'>, world: World<Ring>): void {
  if (event.note.type !== 'wrote') return
  const { key, version, context } = event.note
  const { process: by, seq } = event
  const cutOff = world.ids('server').filter((id) => world.isCut(by, id))
  add(writes, key, { version, context, by, seq, held: copyOn(world, by, key)?.clock ?? {}, cutOff })
}

function add<W extends KnownWrite>(writes: Writes<W>, key: string, write: W): void {
  const all = writes.get(key) ?? new Map<string, W>()
  writes.set(key, all.set(dotText(write.version.dot), write))
}

/** Whether the client that wrote `later` had seen `dot`, or wrote it. */
export function follows(writes: Writes, key: string, later: Dot, dot: Dot): boolean {
  if (sameDot(later, dot)) return true
  const known = writes.get(key)?.get(dotText(later))
  return known !== undefined && covers(known.context, dot)
}
