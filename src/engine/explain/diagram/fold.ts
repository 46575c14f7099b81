import { groupBy } from '../../../base/collections/maps.ts'
import { MOST_ARROWS, MOST_LANES } from '../../../features/cause/diagram.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Draft, DraftArrow } from './draft.ts'
import type { States } from './states.ts'

/** The processes of one lane. The first stands for all. */
export type Group = readonly [ProcessId, ...ProcessId[]]

export interface Folded {
  groups: readonly Group[]
  leftOut: readonly ProcessId[]
}

/** Up to this many lanes, each server keeps its own. */
const FEW = 3

/** Joins equal servers, and then leaves out lanes until the rest fits. Null if even the marked ones do not. */
export function fold(draft: Draft, states: States, noteOf: (id: ProcessId) => string): Folded | null {
  const isMarked = (id: ProcessId) =>
    draft.marks.some(({ on }) => on === id) || draft.waits.some(({ process }) => process === id)
  const alike = groupBy(draft.processes, (id) =>
    isMarked(id) || draft.processes.size <= FEW ? id : `${signature(draft, states, id)} ${noteOf(id)}`,
  )
  const groups = [...alike.values()].map((ids) => slowestFirst(draft, ids))
  const leftOut: ProcessId[] = []
  while (groups.length > MOST_LANES || arrowsBetween(draft, groups).length > MOST_ARROWS) {
    const last = groups.findLastIndex(([id]) => !isMarked(id))
    if (last < 0) return null
    leftOut.push(...groups.splice(last, 1).flat())
  }
  return { groups, leftOut }
}

/** The arrows that are drawn. */
export function arrowsBetween({ arrows }: Draft, groups: readonly Group[]): DraftArrow[] {
  const isDrawn = (id: ProcessId) => groups.some(([first]) => first === id)
  return arrows.filter(({ trip }) => isDrawn(trip.from) && isDrawn(trip.to))
}

/** Equal for servers that get and send the same, and go through the same states. */
function signature({ arrows, regions, looks }: Draft, { bars, cuts, world }: States, id: ProcessId): string {
  const own = arrows.flatMap(({ trip: { from, to, fate }, label }) =>
    from === id ? `to ${to} ${label} ${fate}` : to === id ? `from ${from} ${label} ${fate}` : [],
  )
  const partners = new Set(arrows.flatMap(({ trip: { from, to } }) => (from === id ? to : to === id ? from : [])))
  return JSON.stringify([
    world.processes.find((process) => process.id === id)?.role,
    looks.get(id)?.role,
    own.toSorted(),
    bars.get(id)?.map(({ label }) => label),
    regions.map(({ processes }) => processes.includes(id)),
    cuts.map(({ links }) => [...partners].map((other) => links.has(`${other}>${id}`))),
  ])
}

/** A quorum is complete with its slowest member, so that one gives the lane its times. */
function slowestFirst({ arrows }: Draft, ids: readonly ProcessId[]): Group {
  const lastOf = (id: ProcessId) =>
    Math.max(0, ...arrows.map(({ trip }) => (trip.from === id || trip.to === id ? (trip.end ?? trip.sent).seq : 0)))
  return ids.toSorted((a, b) => lastOf(b) - lastOf(a)) as unknown as Group
}
