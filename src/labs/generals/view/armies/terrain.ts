import type { ProcessId } from '../../../../kernel/types.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'
import type { Plan, Room, Route, Spot } from '../../../../ui/stage/scene/plan.ts'

/** The landscape's measures. `size` scales the figures. */
export interface Terrain extends Room {
  isShort: boolean
  size: number
  /** The distance of a hilltop from the middle. */
  peak: number
  crest: number
  floor: number
  /** Where the landscape ends and the table begins. */
  bottom: number
  speechHeight: number
}

export interface ArmiesPlan extends Plan {
  terrain: Terrain
}

export function planArmies(room: Room): ArmiesPlan {
  const { width, height, narrow } = room
  const isShort = height < 520
  const speechHeight = isShort ? (narrow ? 70 : 56) : narrow ? 80 : 86
  const bottom = height - (isShort ? 122 : narrow ? 150 : 184)
  const size = clamp(Math.min(width / 1300, (bottom - speechHeight) / 430), narrow ? 0.52 : 0.42, 1.1)
  const floor = bottom - 62 - 56 * size
  const crest = Math.min(floor - 16, Math.max(speechHeight + 26 + 100 * size, floor - 190))
  const terrain = { ...room, isShort, size, peak: width * (narrow ? 0.4 : 0.368), crest, floor, bottom, speechHeight }
  const camp = (side: number): Spot => {
    const x = width / 2 + side * terrain.peak * (narrow ? 0.9 : 0.96)
    return { x, y: crest - 24 * size, width: narrow ? 96 : width * 0.17, height: 130 * size }
  }
  const spots = new Map<ProcessId, Spot>([
    ['A1', camp(-1)],
    ['A2', camp(1)],
    ['B', { x: width / 2, y: floor - 105 * size, width: 220 * size, height: 140 * size }],
    ['c1', { x: 22, y: floor + 30, r: 14 }],
  ])
  return { terrain, spots }
}

const ease = (t: number): number => (1 - Math.cos(Math.PI * clamp(t, 0, 1))) / 2

/** The height of the ground. Everything stands on it. */
export function groundAt({ width, peak, crest, floor }: Terrain, x: number): number {
  const [distance, foot] = [Math.abs(x - width / 2), peak * 0.22]
  if (distance < peak) return floor + (crest - floor) * ease((distance - foot) / (peak - foot))
  return crest + (floor - crest) * 0.85 * ease((distance - 1.24 * peak) / peak)
}

export const roadAt = (terrain: Terrain, x: number): number =>
  groundAt(terrain, x) + terrain.size * (20 + 30 * ease(1 - Math.abs(x - terrain.width / 2) / terrain.peak))

const SIDES: Readonly<Record<ProcessId, number>> = { A1: -1, B: 0, A2: 1 }

/** The road between two camps, or to the enemy in the middle, `below` lower. Null for a client. */
export function roadBetween(terrain: Terrain, from: ProcessId, to: ProcessId, below = 0): Route | null {
  const [a, b] = [SIDES[from], SIDES[to]]
  if (a === undefined || b === undefined) return null
  return (share) => {
    const x = terrain.width / 2 + (a + (b - a) * share) * terrain.peak * 0.92
    return { x, y: roadAt(terrain, x) + below }
  }
}
