import {
  castOf,
  type Event,
  type Inquiry,
  type Noted,
  type ProcessId,
  type StateRow,
  type Trace,
  type Trip,
  valueRow,
} from '../../../../kit/index.ts'
import { versionsOf } from '../../protocol/conflicts.ts'
import type { VectorClock } from '../../protocol/logical-clocks.ts'
import type { Clocks } from '../../types.ts'
import { countedEvent, dialOf, hardwareAhead, storedBy } from '../../view-model/observe.ts'
import { errorText } from '../../view-model/times.ts'
import { valuesText, vectorText } from '../labels.ts'

export type Asked = Inquiry<Clocks>

/** An event that the logical clocks count. */
export type Counted = Noted<Clocks, 'decided' | 'told' | 'heard'>

export const countedIn = (trace: Trace<Clocks>): readonly Counted[] => trace.notes('decided', 'told', 'heard')

const idOf = ({ process, note }: Counted): string =>
  `${process}#${note.type === 'decided' ? note.version.event : note.number}`

/** The event with an id such as `ben#7`. */
export const countedAs = (trace: Trace<Clocks>, id: string | undefined): Counted | undefined =>
  countedIn(trace).findLast((one) => idOf(one) === id)

/** What all clocks read at an event. It replays. */
export const readingsAt = (trace: Trace<Clocks>, event: Event<Clocks>) => countedEvent(event, trace.worldAfter(event))

/** A card has room for this many entries of a vector. */
const MOST_ENTRIES = 5

/** Two vectors. An entry that is above the other vector's has a ring. */
export function vectorRows(
  trace: Trace<Clocks>,
  pair: readonly (readonly [name: string, vector: VectorClock])[],
): StateRow[] {
  const friends = trace.world.ids('server')
  return pair.map(([name, vector], i) => {
    if (friends.length > MOST_ENTRIES) return valueRow(name, vectorText(vector, friends))
    const isAhead = (id: ProcessId) => (vector[id] ?? 0) > (pair[1 - i]?.[1][id] ?? 0)
    return {
      name,
      cells: friends.map((id) => ({ text: `${vector[id] ?? 0}`, look: isAhead(id) ? 'decides' : undefined })),
    }
  })
}

/** The letters that lead from one event to another. Null if the first did not happen before the second. */
export function lettersBetween(trace: Trace<Clocks>, first: Counted, second: Pick<Counted, 'process' | 'seq'>) {
  const reached = new Map([[first.process, { seq: first.seq, path: [] as Trip<Clocks>[] }]])
  for (const heard of trace.notes('heard')) {
    if (heard.seq < first.seq || heard.seq > second.seq || reached.has(heard.process)) continue
    const letter = trace.broughtBy(heard)
    const source = letter && reached.get(letter.from)
    const told =
      letter?.message.type === 'Note' ? countedAs(trace, `${letter.from}#${letter.message.number}`) : undefined
    if (letter && source && told && told.seq >= source.seq)
      reached.set(heard.process, { seq: heard.seq, path: [...source.path, letter] })
  }
  return reached.get(second.process)?.path ?? null
}

export function drawLetters({ sketch }: Asked, letters: readonly (Trip<Clocks> | null | undefined)[] | null): void {
  for (const letter of letters ?? [])
    if (letter?.message.type === 'Note')
      sketch.arrow(letter, letter.message.versions[0] ? valuesText(letter.message.versions) : 'letter', {
        hue: castOf(letter.from).hue,
      })
}

/** Bars with the plans that each friend holds. */
export function drawHoldings({ sketch }: Asked, key: string): void {
  sketch.bars((world, id) => {
    const held = versionsOf(storedBy(world, id)?.notes ?? {}, key)
    return held.length === 0 ? null : { label: held.map(({ value }) => value).join(' and ') }
  })
}

/** The last time that somebody set one of these clocks, from `since` up to an event. False if nobody did. */
export function drawClockFault(
  { trace, sketch }: Asked,
  ids: readonly ProcessId[],
  before: Event<Clocks>,
  since = 0,
): boolean {
  const set = trace.lastEvent('adjusted', { process: ids, before, after: since })
  if (set === undefined) return false
  const world = trace.worldAfter(set)
  const error = errorText(hardwareAhead(world, set.process), dialOf(world))
  const drifts = set.at === 0 || error === 'on time' ? world.clock(set.process).driftPpm !== 0 : false
  sketch.mark(set, drifts ? 'clock drifts' : `clock ${error}`)
  return sketch.fault(set)
}
