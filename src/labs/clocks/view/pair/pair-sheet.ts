import type { Placed as Standing, Room } from '../../../../ui/index.ts'
import type { Placed as AnyPlaced } from '../diagram/Lanes.tsx'
import { friendsAmong, type Sheet as PlainSheet } from '../diagram/sheet.ts'
import { gapAt } from '../figures/street.ts'
import { type Look, NARROW, WIDE } from './look.ts'

export type Sheet = PlainSheet & { look: Look }
export type Placed = AnyPlaced<Sheet>

/** The places along a lane that fit without scrolling: two plans, a letter between them, and a third plan. */
const PLACES = 340

/** Two paths that begin at the friends' houses. The board is at their end, or below them on a narrow stage. */
export const pairSheetOf = (room: Room, processes: readonly Standing[]): Sheet =>
  (room.narrow ? upright : level)(room, friendsAmong(processes), processes)

function level({ width, height }: Room, friends: readonly string[], processes: readonly Standing[]): Sheet {
  const all = Math.min(width, 1600)
  const left = (width - all) / 2
  const top = (height - 620) * 0.6
  const pitch = 346
  const board = Math.round(all * 0.222)
  const frame = { x: left + 204, y: top, width: all - 204 - board - 30, height: 620 }
  const zoom = (frame.width - 24) / PLACES
  const at = (along: number, lane: number) => ({ x: frame.x - 24 + along, y: top + 200 + lane * pitch })
  return {
    look: WIDE,
    across: 'y',
    friends,
    frame,
    card: { x: left + all - board - 32, y: top + 14, width: board, height: 226 },
    length: frame.width,
    pitch,
    radius: Math.min(26, Math.round(zoom * 10.6)),
    zooms: [zoom, zoom],
    gaps: gapAt({ x: frame.x + frame.width + board / 2, y: top + 322 }, processes),
    at,
    spots: new Map(friends.map((id, lane) => [id, { x: left + 116, y: at(0, lane).y - 70, width: 170, height: 220 }])),
  }
}

function upright({ width, height }: Room, friends: readonly string[], processes: readonly Standing[]): Sheet {
  const all = Math.min(width, 440)
  const pitch = 116
  const frame = { x: (width - all) / 2, y: 84, width: all, height: height - 84 - 142 }
  const at = (along: number, lane: number) => ({ x: width / 2 + (lane - 0.5) * pitch, y: frame.y + along })
  return {
    look: NARROW,
    across: 'x',
    friends,
    frame,
    card: { x: frame.x + 10, y: height - 138, width: all - 20, height: 132 },
    length: frame.height,
    pitch,
    area: { x: 0, y: 0, width, height: frame.y + frame.height },
    radius: 15,
    zooms: [0.8, 1],
    gaps: gapAt({ x: width / 2, y: frame.y + frame.height - 16 }, processes),
    at,
    spots: new Map(friends.map((id, lane) => [id, { x: at(0, lane).x, y: 42, width: 70, height: 72 }])),
  }
}
