import { groups, max, mean, range } from 'd3'
import type { SearchGraph } from '../../../search/types.ts'
import type { Size } from '../../../ui/use-size.ts'

export type Point = readonly [x: number, y: number]

/** The plane of the picture. Steps run to the right, or downwards in a narrow room. */
export interface Plane {
  isUpright: boolean
  /** The distance between two depths. */
  pitch: number
  /** The room for the states of one depth. */
  breadth: number
  /** `aside` is measured from the middle line. */
  at(depth: number, aside: number): Point
}

/** Room on either side of the states, for the counts and the axis. */
export const MARGIN = 46

export function planeOf({ width, height }: Size, depths: number): Plane {
  const isUpright = width < 560 && height > width / 2
  const [length, across] = isUpright ? [height - 30, width] : [width - 84, height]
  const pitch = Math.min(isUpright ? 110 : 260, length / depths)
  const first = (isUpright ? 24 : 56) + (length - pitch * (depths - 1)) / 2
  return {
    isUpright,
    pitch,
    breadth: Math.max(20, across - 2 * MARGIN),
    at: (depth, aside) =>
      isUpright ? [across / 2 + aside, first + depth * pitch] : [first + depth * pitch, across / 2 + aside],
  }
}

/** Each state's place among those of its depth, counted from the middle. States sit near their predecessors. */
export function placesOf({ states, edges }: SearchGraph): number[] {
  const places = states.map(() => 0)
  const before = new Map(groups(edges, ({ to }) => to))
  for (const [depth, layer] of groups(range(states.length), (i) => states[i]?.depth ?? 0)) {
    const pull = (state: number): number =>
      mean(before.get(state) ?? [], ({ from }) => (states[from]?.depth === depth - 1 ? places[from] : undefined)) ?? 0
    const sorted = layer.toSorted((a, b) => pull(a) - pull(b))
    for (const [i, state] of sorted.entries()) places[state] = i - (layer.length - 1) / 2
  }
  return places
}

/** The edges of a shortest path from the start to a state. */
export function pathTo({ edges }: SearchGraph, state: number): SearchGraph['edges'] {
  const path = []
  for (let at = state; at !== 0;) {
    const edge = edges.find(({ to }) => to === at)
    if (edge === undefined) break
    path.unshift(edge)
    at = edge.from
  }
  return path
}

/** The first two paths that end in the same state, or none. */
export function meetingPaths(graph: SearchGraph): SearchGraph['edges'][] {
  const [, lastSteps = []] = groups(graph.edges, ({ to }) => to).find(([, edges]) => edges.length > 1) ?? []
  return lastSteps.slice(0, 2).map((edge) => [...pathTo(graph, edge.from), edge])
}

/** A search too large to draw state by state: each depth is a block of dots, and a dot stands for `unit` states. */
export interface Cloud {
  unit: number
  /** The distance between two dots. */
  gap: number
  /** Dots beside each other along the steps. */
  abreast: number
}

export function cloudOf(byDepth: readonly number[], { pitch, breadth }: Plane): Cloud {
  const abreast = Math.max(1, Math.min(8, Math.floor((pitch * 0.84) / 7)))
  const gap = Math.min(11, (pitch * 0.84) / abreast)
  const fit = abreast * Math.max(1, Math.floor(breadth / gap))
  return { unit: roundUp((max(byDepth) ?? 1) / fit), gap, abreast }
}

/** The next of 1, 2, 3, 5, 10, 20… */
function roundUp(least: number): number {
  for (let power = 1; ; power *= 10) {
    const round = [1, 2, 3, 5].map((digit) => digit * power).find((value) => value >= least)
    if (round !== undefined) return round
  }
}
