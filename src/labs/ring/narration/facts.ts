import type { ProcessId, ToldEvent, World } from '../../../kit/index.ts'
import { keyPlace } from '../protocol/placement.ts'
import { EMPTY_SHELF, lookUp } from '../protocol/store/shelf.ts'
import type { Ring } from '../types.ts'
import { copyOn, diskOf } from '../view-model/cluster.ts'
import { valuesText } from '../view-model/standing.ts'

/** What an event line means to the situation. The line's `about` begins with the process at which it happened. */
export interface Fact {
  type: Ring['note']['type'] | 'completed'
  /** For each of the line's `keys`: the written value, or what the receiver of a repair holds after it. For a hint: its values. */
  values?: readonly (string | null)[]
}

export type Line = ToldEvent & { details: Fact }

/** The lines with one of these facts. */
export const linesOf = (events: readonly ToldEvent[], ...types: Fact['type'][]): Line[] =>
  events.filter((event): event is Line => types.includes(event.details?.type as Fact['type']))

/** The servers that a repair or a transfer went to. */
export const receiversOf = ({ details, about }: Line): readonly ProcessId[] =>
  details.type === 'healed' ? about.slice(0, 1) : about.slice(1)

export function factOf(id: ProcessId, note: Ring['note'], world: World<Ring>): Fact {
  const { type } = note
  if (note.type === 'wrote') return { type, values: [note.version.value] }
  if (note.type === 'keepsHint') {
    const shelf = diskOf(world, id)?.hints[note.server] ?? EMPTY_SHELF
    return {
      type,
      values: lookUp(shelf, note.key, keyPlace(world.config, note.key))?.siblings.map(({ value }) => value) ?? [],
    }
  }
  if (note.type !== 'healed' && note.type !== 'handedBack') return { type }
  const receiver = note.type === 'healed' ? id : note.to
  return { type, values: note.keys.map((key) => valuesText(copyOn(world, receiver, key))) }
}
