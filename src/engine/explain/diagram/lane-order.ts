import type { CauseWall } from '../../../features/cause/diagram.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Draft } from './draft.ts'
import { arrowsBetween, type Group } from './fold.ts'
import { contains, type CutState } from './states.ts'

interface Cast {
  draft: Draft
  cuts: readonly CutState[]
  isPerson(id: ProcessId): boolean
}

/** The order with the shortest arrows, people at the edges, and each side of a cut and each quorum together. */
export function orderLanes(groups: readonly Group[], cast: Cast): readonly Group[] {
  const costs = permutations(groups).map((order) => ({ order, cost: costOf(order, cast) }))
  return costs.reduce((best, one) => (one.cost < best.cost ? one : best)).order
}

function permutations<T>(all: readonly T[]): T[][] {
  if (all.length < 2) return [[...all]]
  return all.flatMap((first, i) => permutations(all.toSpliced(i, 1)).map((rest) => [first, ...rest]))
}

function costOf(order: readonly Group[], cast: Cast): number {
  const { draft, isPerson } = cast
  const laneOf = (id: ProcessId) => order.findIndex((group) => group.includes(id))
  const crossings = arrowsBetween(draft, order).map(
    ({ trip }) => (Math.abs(laneOf(trip.from) - laneOf(trip.to)) - 1) * (trip.fate === 'arrived' ? 2 : 3),
  )
  const gaps = draft.regions.map(({ processes }) => {
    const lanes = [...new Set(processes.map(laneOf))].filter((lane) => lane >= 0)
    return lanes.length === 0 ? 0 : 5 * (Math.max(...lanes) - Math.min(...lanes) + 1 - lanes.length)
  })
  const people = order.map(([id], lane) => (isPerson(id) && lane > 0 ? (lane < order.length - 1 ? 5 : 0.5) : 0))
  const model = draft.model.map(laneOf).filter((lane) => lane >= 0)
  const swaps = 20 * model.filter((lane, i) => lane < (model[i - 1] ?? 0)).length
  const walls = wallsOf(order, cast).length > 0 ? -12 : 0
  return [...crossings, ...gaps, ...people, swaps, walls].reduce((sum, cost) => sum + cost, 0)
}

/** The times during which no server on one side of a gap between lanes reaches one on the other side. */
export function wallsOf(order: readonly Group[], { draft, cuts, isPerson }: Cast): CauseWall[] {
  const walls: CauseWall[] = []
  const arrows = arrowsBetween(draft, order)
  const isUnreached = ([id]: Group) => !arrows.some(({ trip }) => trip.from === id || trip.to === id)
  // A cut that stops nothing is not part of the cause.
  if (!arrows.some(({ trip }) => trip.fate === 'cut') && !order.some(isUnreached)) return walls
  for (let after = 0; after < order.length - 1; after++) {
    const above = order.slice(0, after + 1).flat()
    const below = order.slice(after + 1).flat()
    const all = above.flatMap((a) => below.map((b) => [a, b] as const))
    const ofServers = all.filter((pair) => !pair.some(isPerson))
    const pairs = ofServers.length > 0 ? ofServers : all
    const passing = arrows.filter(
      ({ trip }) => trip.fate !== 'cut' && above.includes(trip.from) !== above.includes(trip.to),
    )
    for (const cut of cuts) {
      const { links, from, to } = cut
      if (!pairs.every(([a, b]) => links.has(`${a}>${b}`) && links.has(`${b}>${a}`))) continue
      const last = walls.at(-1)
      const goesOn = last?.after === after && last.to === from
      const crossing = passing.filter(({ trip }) => contains(cut, trip.sent.seq))
      // A client that moves to the other side does not heal the cut.
      if (crossing.some(({ trip }) => !goesOn || !(isPerson(trip.from) || isPerson(trip.to)))) continue
      if (goesOn) last.to = to
      else walls.push({ after, from, to })
    }
  }
  return walls
}
