import {
  type Box,
  clamp,
  type Layout,
  type Placed as Standing,
  type Point,
  type Room,
  type Spot,
  spreadLines,
} from '../../../../ui/index.ts'
import { type Look, NARROW, WIDE } from './look.ts'

/** The diagram's layout. Time runs to the right, or downwards on a narrow stage. */
export interface Sheet extends Layout {
  /** The axis that crosses the lanes. */
  across: 'x' | 'y'
  frame: Box
  card: Box
  friends: readonly string[]
  /** The frame's length along time, and the distance between lanes. */
  length: number
  pitch: number
  /** The radius of a decision. */
  radius: number
  /** The least and the greatest zoom of the time axis. */
  zooms: readonly [number, number]

  /** The point at a distance along time, on a lane. Lanes may be fractions. */
  at(along: number, lane: number): Point
}

export interface DiagramSheet extends Sheet {
  look: Look
  /** The frame's two edges across time, in lanes. */
  edges: readonly [number, number]
  /** Where the card has a number of the first (0) or the second (1) event. */
  cell(k: number, lane: number): Point
  /** The lane beside which the card has a single number. */
  middleLane: number
}

/** Friends are the processes with a client beside them. */
export const friendsAmong = (processes: readonly Standing[]): string[] =>
  processes.filter(({ id }) => processes.some(({ beside }) => beside === id)).map(({ id }) => id)

export function sheetOf(room: Room, processes: readonly Standing[]): DiagramSheet {
  const friends = friendsAmong(processes)
  return room.narrow ? upright(room, friends) : level(room, friends)
}

function level({ width, height }: Room, friends: readonly string[]): DiagramSheet {
  const [names, aside] = width > 1150 ? [232, 224] : [148, 196]
  const frame = { x: names, y: 10, width: width - names - aside - 36, height: height - 22 }
  const [head, foot] = height > 500 ? [clamp(height * 0.16, 92, 116), 128] : [74, 86]
  const { pitch, across } = spreadLines(friends.length, frame.y + head, frame.y + frame.height - foot, 170)
  const top = across(0)
  const at = (along: number, lane: number) => ({ x: frame.x + along, y: across(lane) })
  const spot = (lane: number): Spot => ({
    x: names / 2,
    y: at(0, lane).y,
    width: names - 30,
    height: Math.min(60, pitch - 12),
  })
  return {
    look: WIDE,
    area: { x: 0, y: 0, width: frame.x + frame.width, height },
    across: 'y',
    cell: (k, lane) => ({ x: width - 20 - aside * (0.745 - 0.49 * k), y: at(0, lane).y }),
    middleLane: (friends.length - 1) / 2,
    frame,
    card: { ...frame, x: width - aside - 20, width: aside },
    friends,
    length: frame.width,
    pitch,
    radius: pitch >= 96 ? 26 : 19,
    zooms: pitch >= 96 ? [0.76, 1.25] : [0.7, 1.2],
    edges: [(frame.y - top) / pitch, (frame.y + frame.height - top) / pitch],
    at,
    spots: new Map(friends.map((id, i) => [id, spot(i)])),
  }
}

function upright({ width, height }: Room, friends: readonly string[]): DiagramSheet {
  const frame = { x: 6, y: 46, width: width - 12, height: height - 46 - 108 }
  const pitch = Math.min(130, (width - 160) / Math.max(1, friends.length - 1))
  const at = (along: number, lane: number) => ({ x: 118 + lane * pitch, y: frame.y + along })
  return {
    look: NARROW,
    across: 'x',
    cell: (k, lane) => ({ x: at(0, lane).x, y: height - 75 + k * 44 }),
    middleLane: 0.3,
    frame,
    card: { x: 6, y: height - 102, width: width - 12, height: 98 },
    friends,
    length: frame.height,
    pitch,
    radius: 16,
    zooms: [0.4, 0.8],
    edges: [(frame.x - 118) / pitch, (frame.x + frame.width - 118) / pitch],
    at,
    spots: new Map(friends.map((id, i) => [id, { x: at(0, i).x, y: 23, width: Math.min(pitch, 80) - 12, height: 34 }])),
  }
}
