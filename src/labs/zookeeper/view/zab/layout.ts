import {
  arcOver,
  type Box,
  clamp,
  CLIENT_WORDS,
  type Layout,
  type Room,
  type Spot,
  type Standing,
} from '../../../../ui/index.ts'
import { gapsOf, type Sides } from '../sides.ts'

export interface ZabLayout extends Layout {
  /** The width of a server's column. */
  step: number
  robot: number
  /** Whether a ballot has room beside its server. Otherwise it takes the place of the words below it. */
  isRoomy: boolean
  /** The heights of the words below the servers, and of the floor. */
  words: number
  floor: number
  log: { box: Box; rows: number; width: number }
  phases: Box
  clientSize: number
  clientStep: number
  /** The area for a client's bubble. */
  lobby: Box
  /** In free play on a wide stage, two clients stand left and right of the servers. Each has this width. */
  wing: number | null
}

const MOST_CLIENTS = 3
/** The room for the banners of the sides. */
const BANNERS = 38

export function layOutZab(room: Room, sides: Sides, isFree: boolean, processes: readonly Standing[]): ZabLayout {
  const { width, height, narrow } = room
  const servers = sides.flat()
  const clients = processes.filter(({ beside }) => beside !== null).slice(0, MOST_CLIENTS)
  const margin = narrow ? 6 : Math.max(12, (width - 1360) / 2)
  const hasWings = isFree && !narrow && clients.length === 2
  const side = narrow ? 0 : hasWings ? clamp(width * 0.15, 150, 200) : clamp(width * 0.19, 180, 240)
  const inner = width - 2 * margin - side * (hasWings ? 2 : 1)
  const head = isFree ? BANNERS : 0
  const step = Math.min(380, inner / servers.length)
  const isRoomy = step >= 210
  const widest = step * (isRoomy ? 0.33 : isFree && !narrow ? 0.56 : 0.8)
  const robot = Math.min(108, (height - head) * (isRoomy ? 0.23 : 0.17), widest)
  const top = head + clamp(height * (isFree ? 0.1 : 0.14), 44, 64)
  const left = margin + side + (inner - step * servers.length) / 2
  const logWidth = Math.min(250, step - (narrow ? 6 : isFree && isRoomy ? 58 : isFree ? 10 : 24))
  const xOf = (i: number) => left + step * (i + 0.5) - (isRoomy ? (logWidth - robot) / 2 : 0)
  const spots = new Map<string, Spot>(servers.map((id, i) => [id, { x: xOf(i), y: top + robot / 2, r: robot / 2 }]))
  const phases = { x: margin + side, y: height - 34, width: narrow ? 170 : inner, height: 28 }
  const { people, ...lobby } = placeClients(clients, room, { margin, side, hasWings, bottom: phases.y })
  const { clientSize, ground } = lobby
  const logTop = top + robot + (isRoomy ? 30 : 62)
  const space = (narrow ? ground - clientSize - 8 : phases.y - 8) - logTop
  const rows = Math.max(2, Math.floor(space / (narrow ? 32 : height > 380 && !isFree ? 44 : 30)))
  const route = (from: string, to: string) => {
    const a = servers.indexOf(from)
    const b = servers.indexOf(to)
    if (a < 0 || b < 0) return undefined
    const end = (i: number, other: number) => ({ x: xOf(i) + Math.sign(other - i) * robot * 0.3, y: top - 6 })
    return arcOver(end(a, b), end(b, a), top - head - (Math.abs(a - b) > 1 ? 22 : 28))
  }
  const log = { box: { x: left, y: logTop, width: step * servers.length, height: space }, rows, width: logWidth }
  const floor = narrow ? ground - 12 : phases.y - 6
  const gaps = gapsOf(sides, { left, step, y: narrow ? top - 16 : top + robot * 0.7, top: 4, bottom: logTop + space })
  for (const [id, spot] of people) spots.set(id, spot)
  return { ...lobby, ...gaps, spots, route, step, robot, isRoomy, words: top + robot + 15, floor, log, phases }
}

function placeClients(
  clients: readonly Standing[],
  { width, height, narrow }: Room,
  { margin, side, hasWings, bottom }: { margin: number; side: number; hasWings: boolean; bottom: number },
) {
  const clientSize = narrow ? 62 : Math.min(hasWings ? 136 : clients.length > 1 ? 96 : 160, height * 0.36)
  const ground = narrow ? bottom - 26 : height - (hasWings ? CLIENT_WORDS + 4 : 30)
  const clientStep = narrow ? 50 : hasWings ? side : side / clients.length
  const people = clients.map(({ id }, i): [string, Spot] => {
    const x = hasWings && i === 1 ? width - margin - side / 2 : margin + clientStep * (i + 0.5)
    return [id, { x, y: ground - clientSize / 2, width: clientSize * 0.5, height: clientSize }]
  })
  const taken = margin + clientStep * clients.length
  const lobby = { x: narrow ? taken : 4, y: 0, width: narrow ? width - margin - taken : margin + side, height: bottom }
  return { people, clientSize, clientStep, ground, lobby, wing: hasWings ? side : null }
}
