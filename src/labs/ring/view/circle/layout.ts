import { type Box, clamp, type Layout, type Point, type Room } from '../../../../ui/index.ts'
import { CIRCLE } from '../arcs.ts'
import type { Stand } from '../stage/Client.tsx'

/** The places of the board and the client, and the room that is left for the servers. */
export interface Market extends Layout {
  area: Box
  board: Box
  stand: Stand
  robot: number
  /** The part of `area` for the stalls. */
  street: Box
  settings: Point & { width: number; size: number }
  /** Whether the client and the board take turns in one place. */
  sharesBoard: boolean
}

export const least = (narrow: boolean) => (narrow ? { width: 340, height: 340 } : { width: 680, height: 300 })
/** A presented picture of this width keeps the size of its text beside an opened server. */
export const leastBesidePanel = (narrow: boolean) => ({ ...least(narrow), ...(!narrow && { width: 586 }) })

type Grounds = Omit<Market, 'spots' | 'robot'>

export const marketIn = (room: Room): Grounds => (room.narrow ? narrowMarket : wideMarket)(room)

/** The client and the board share the bottom. */
function narrowMarket({ width, height }: Room): Grounds {
  const board = { x: 12, y: height - 122, width: width - 24, height: 112 }
  const speech = { x: 88, y: height - 108, width: width - 104, height: 58 }
  const area = { x: 0, y: 0, width, height: board.y - 8 }
  return {
    area,
    board,
    stand: { x: 44, y: height - 30, size: 80, speech },
    street: { ...area, x: 4, width: width - 8 },
    settings: { x: 6, y: 12, width: 110, size: 13 },
    sharesBoard: true,
  }
}

/** The client is on the left, and the board on the right. */
function wideMarket({ width, height }: Room): Grounds {
  const wide = clamp(width * 0.22, 210, 280)
  const tall = Math.min(height - 40, 400)
  const board = { x: width - wide - 24, y: (height - tall) / 2, width: wide, height: tall }
  const size = clamp(height * 0.27, 70, 140)
  // Above the client, its words would cover the first stall.
  const stand = { x: 84, y: height - 32, size, speech: { x: 132, y: height - 96, width: 170, height: 58 } }
  const from = (x: number) => ({ x, y: 0, width: board.x - 16 - x, height })
  return {
    area: from(0),
    board,
    stand,
    street: from(140),
    settings: { x: 16, y: 24, width: 260, size: 17 },
    sharesBoard: false,
  }
}

/** Pushes neighbours along the circle until they keep `gap` between them. */
export function spread<T extends { place: number }>(places: readonly T[], gap: number): T[] {
  const sorted = places.map((one) => ({ ...one })).toSorted((a, b) => a.place - b.place)
  for (let round = 0; round < 200 && sorted.length > 1; round++) {
    for (const [i, one] of sorted.entries()) {
      const next = sorted[(i + 1) % sorted.length] as T
      const lack = gap - (next.place + (i === sorted.length - 1 ? CIRCLE : 0) - one.place)
      if (lack <= 0) continue
      one.place -= lack / 2
      next.place += lack / 2
    }
  }
  return sorted
}
