import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point } from '../../../../ui/stage/geometry.ts'
import { bent, edgeOf, type Plan, type Room, type Spot, straight } from '../../../../ui/stage/scene/plan.ts'

/** The height of the cut, as a share of the cluster's height. The style sheet draws its line there. */
export const CUT_AT = 0.645

export interface Seating extends Plan {
  r: number
  /** Whether the store's name is above the servers rather than beside them. */
  isSlim: boolean
  /** The backgrounds above and below the cut. */
  slabs: readonly [Box, Box]
  /** The servers, clockwise. */
  around: readonly (Point & { id: ProcessId })[]
}

/** A server's place across the cluster, from 0 to 1. The lower row runs from right to left, so the order is clockwise. */
export function acrossOf(id: ProcessId, servers: readonly ProcessId[], apart: readonly ProcessId[], isSlim: boolean) {
  const row = apart.includes(id) ? apart.toReversed() : servers.filter((other) => !apart.includes(other))
  const step = Math.min(isSlim ? 0.36 : apart.includes(id) ? 0.33 : 0.27, 0.98 / row.length)
  return 0.5 + (row.indexOf(id) - (row.length - 1) / 2) * step
}

/** Seats the larger group in an arch above the cut and the smaller one in a row below it. */
export function seat(
  { width, height }: Room,
  {
    servers,
    apart,
    isSlim,
    side,
  }: { servers: readonly ProcessId[]; apart: readonly ProcessId[]; isSlim: boolean; side: 0 | 1 },
): Seating {
  const upper = servers.filter((id) => !apart.includes(id))
  const cut = height * CUT_AT
  const gap = isSlim ? 8 : 14
  const most = Math.max(upper.length, apart.length)
  const r = clamp(Math.min((height - cut - gap) / 2 - (isSlim ? 6 : 12), (width * 0.47) / most), 9, 54)
  const low = cut - gap - r - (isSlim ? 8 : 14)
  const high = Math.min(low, (isSlim ? 72 : r > 40 ? 36 : 24) + r)
  const around = [...upper, ...apart].map((id) => {
    const across = acrossOf(id, servers, apart, isSlim)
    const out = upper.length < 3 ? 0.6 : Math.abs(upper.indexOf(id) / ((upper.length - 1) / 2) - 1)
    return { id, x: across * width, y: apart.includes(id) ? (cut + gap + height) / 2 : high + (low - high) * out ** 2 }
  })
  const spots = new Map<ProcessId, Spot>(around.map(({ id, x, y }) => [id, { x, y, r }]))
  /** Clients are between the two clusters, on their server's side of the cut. */
  const door = ({ y }: Point): Point => ({ x: side === 0 ? width : 0, y: y > cut ? height - 8 : cut - gap - 8 })
  const route = (from: ProcessId, to: ProcessId) => {
    const [a, b] = [spots.get(from), spots.get(to)]
    if (a !== undefined && b !== undefined) return undefined
    const server = a ?? b
    if (server === undefined) return null
    const client = door(spots.get((a === undefined ? from : to).replace('c', 'n')) ?? server)
    const edge = edgeOf(server, client)
    return a === undefined ? straight(client, edge) : bent(edge, client, 0.06)
  }
  const slab = (y: number, tall: number): Box => ({ x: 0, y, width, height: tall })
  return { spots, route, r, isSlim, around, slabs: [slab(0, cut - gap), slab(cut + gap, height - cut - gap)] }
}
