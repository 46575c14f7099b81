import type { ProcessId } from '../../../../kit/index.ts'
import { clamp, type Layout, type Room, type Route, type Spot } from '../../../../ui/index.ts'

/** The landscape's measures. `size` scales the figures. */
export interface Terrain extends Room {
  size: number
  /** The distance of a waiting general from the middle. */
  peak: number
  crest: number
  floor: number
  /** Where the foreground begins, on which the letters lie. */
  bottom: number
}

export interface ArmiesLayout extends Layout {
  terrain: Terrain
}

export function layOutArmies(room: Room): ArmiesLayout {
  const { width, height, narrow } = room
  const size = narrow ? clamp(height / 860, 0.45, 0.6) : clamp(Math.min(width / 1400, height / 650), 0.45, 1.25)
  const bottom = height - (narrow ? 104 : Math.max(82, 122 * size))
  const floor = bottom - 62 * size
  const crest = floor - (narrow ? 120 : 136) * size
  const terrain = { ...room, size, peak: width * (narrow ? 0.36 : 0.285), crest, floor, bottom }
  const camp = (side: number): Spot => ({
    x: width / 2 + side * terrain.peak * (narrow ? 1.1 : 1.28),
    y: crest - 75 * size,
    width: (narrow ? 150 : 320) * size,
    height: 190 * size,
  })
  const spots = new Map<ProcessId, Spot>([
    ['A1', camp(-1)],
    ['A2', camp(1)],
    ['B', { x: width / 2, y: floor - 150 * size, width: 260 * size, height: 220 * size }],
    ['c1', { x: 90 * size, y: bottom - 62 * size, r: 44 * size }],
  ])
  return { terrain, spots }
}

const ease = (t: number): number => (1 - Math.cos(Math.PI * clamp(t, 0, 1))) / 2

/** The outline of the two hills. */
export const groundAt = ({ width, peak, crest, floor }: Terrain, x: number): number =>
  floor + (crest - floor) * ease((Math.abs(x - width / 2) / peak - 0.2) / 0.8)

/** Everybody stands on the road. */
export const roadAt = (terrain: Terrain, x: number): number =>
  groundAt(terrain, x) + terrain.size * (24 + 10 * ease(1 - Math.abs(x - terrain.width / 2) / terrain.peak))

const SIDES: Readonly<Record<ProcessId, number>> = { A1: -1, B: 0, A2: 1 }

/** The road between two camps, or to the enemy in the middle, `above` higher. Null for a client. */
export function roadBetween(terrain: Terrain, from: ProcessId, to: ProcessId, above = 0): Route | null {
  const a = SIDES[from]
  const b = SIDES[to]
  if (a === undefined || b === undefined) return null
  return (share) => {
    const x = terrain.width / 2 + (a + (b - a) * share) * terrain.peak * 0.82
    return { x, y: roadAt(terrain, x) - above }
  }
}
