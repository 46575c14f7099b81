import type { Event, Micros, ProcessId, World } from '../../../kit/index.ts'
import { hasSeen, type Id, type Vector } from '../protocol/ids.ts'
import type { Crdt } from '../types.ts'
import { savedBy } from './values.ts'

const MOST_KEPT = 100

export interface Updates {
  /** Each replica's latest update. */
  latest: Record<ProcessId, Id>
  recent: readonly Id[]
  /** The updates that each replica had on its disk when it last crashed. */
  onDisk: Record<ProcessId, Vector>
  /** The updates that no other replica had when a disk was lost. */
  wiped: readonly { id: Id; at: Micros }[]
}

const isHeld = (world: World<Crdt>, id: Id): boolean =>
  world.ids('server').some((device) => hasSeen(savedBy(world, device).seen, id))

export function trackUpdates(memory: Updates, event: Event<Crdt>, world: World<Crdt>): void {
  if (event.type === 'noted' && event.note.type === 'updated') {
    memory.latest = { ...memory.latest, [event.process]: event.note.id }
    memory.recent = [...memory.recent.slice(1 - MOST_KEPT), event.note.id]
  } else if (event.type === 'crashed' && world.ids('server').includes(event.process)) {
    const seen = world.durable(event.process)?.seen ?? {}
    memory.onDisk = { ...memory.onDisk, [event.process]: seen }
  } else if (event.type === 'wiped') {
    const seen = memory.onDisk[event.process] ?? {}
    const gone = memory.recent.filter((id) => hasSeen(seen, id) && !isHeld(world, id))
    memory.recent = memory.recent.filter((id) => !gone.includes(id))
    memory.wiped = [...memory.wiped, ...gone.map((id) => ({ id, at: event.at }))]
  }
}

/** When each saved update was lost with a disk. A message in flight may still bring one to another replica. */
export const lostUpdates = (world: World<Crdt>, updates: Updates | undefined): Micros[] =>
  (updates?.wiped ?? []).flatMap(({ id, at }) => (isHeld(world, id) ? [] : at))
