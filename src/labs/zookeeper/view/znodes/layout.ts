import {
  arcOver,
  between,
  type Box,
  clamp,
  type Layout,
  type Point,
  reversed,
  type Room,
  type Route,
  type Spot,
  type Standing,
  straight,
} from '../../../../ui/index.ts'
import { gapsOf, type Sides } from '../sides.ts'

export interface ZnodesLayout extends Layout {
  /** One card beside each server. Without room for that, one card has a column of values below each server. */
  cards: readonly Box[]
  isShared: boolean
  /** The width of a server's column. */
  step: number
  robot: number
  clientStep: number
  clientSize: number
  /** Whether each client has room for a bubble beside it. Otherwise one bubble stands above them. */
  hasBubbles: boolean
  floor: number
  /** Where the first held message waits, if the servers stand too close for that. */
  tray: Point | null
}

const MIN_STEP = 265

export function layOutZnodes(room: Room, sides: Sides, processes: readonly Standing[]): ZnodesLayout {
  const { width, height, narrow } = room
  const servers = sides.flat()
  const margin = narrow ? 8 : Math.max(12, (width - 1360) / 2)
  const inner = width - 2 * margin
  const isShared = inner / servers.length < MIN_STEP
  const names = isShared ? Math.min(220, inner * (servers.length > 5 ? 0.24 : 0.3)) : 0
  const step = Math.min(460, (inner - names) / servers.length)
  const left = isShared ? margin + names : (width - step * servers.length) / 2
  const robot = Math.min(104, height * (isShared ? 0.16 : 0.24), step * (isShared ? 0.8 : 0.26))
  const clients = processes.filter(({ beside }) => beside !== null).slice(0, Math.floor(inner / 68))
  const isAligned = clients.length <= servers.length && step >= 68
  const clientStep = isAligned ? step : Math.min(460, inner / clients.length)
  const hasBubbles = clientStep >= MIN_STEP && !isShared
  const clientSize = clamp(height * (hasBubbles ? 0.27 : 0.17), 54, Math.min(140, clientStep))
  const clientTop = height - 28 - clientSize
  const top = isShared ? 46 : clamp(height * 0.18, 58, 84)
  const cardTop = isShared ? top + robot + 6 : top
  const card = { y: cardTop, height: clientTop - cardTop - (hasBubbles ? 16 : 72) }
  const robotX = (i: number) => left + step * i + (isShared ? step / 2 : robot / 2 + 10)
  const cards = isShared
    ? [{ ...card, x: margin, width: inner }]
    : servers.map((_, i) => ({ ...card, x: left + step * i + robot + 20, width: step - robot - 32 }))
  const spots = new Map<string, Spot>(servers.map((id, i) => [id, { x: robotX(i), y: top + robot / 2, r: robot / 2 }]))
  const start = (width - clientStep * clients.length) / 2
  for (const [i, { id }] of clients.entries()) {
    const x = isAligned
      ? robotX(servers.indexOf(processes[i]?.id ?? ''))
      : start + clientStep * i + (hasBubbles ? 64 : clientStep / 2)
    spots.set(id, { x, y: clientTop + clientSize / 2, width: clientSize * 0.56, height: clientSize })
  }
  const around = (client: Point, { x }: Point): Route => {
    const head = { x: client.x, y: clientTop }
    return isShared ? straight(head, { x, y: card.y + card.height }) : belowCards(head, { x, y: top + robot })
  }
  const route = (from: string, to: string) => {
    const a = servers.indexOf(from)
    const b = servers.indexOf(to)
    const start = spots.get(from)
    const finish = spots.get(to)
    if (start === undefined || finish === undefined) return null
    if (a < 0) return around(start, finish)
    if (b < 0) return reversed(around(finish, start))
    const end = (i: number, other: number) => ({ x: robotX(i) + Math.sign(other - i) * robot * 0.3, y: top - 6 })
    return arcOver(end(a, b), end(b, a), top - (Math.abs(a - b) > 1 ? 22 : 30))
  }
  const tray = isShared ? { x: margin + names / 2, y: 44 } : null
  const floor = clientTop + clientSize * 0.8
  const scissors = isShared ? { left, y: top - 16 } : { left: left + 2, y: top + robot + 34 }
  const gaps = gapsOf(sides, { ...scissors, step, top: 4, bottom: height })
  return { spots, route, cards, isShared, step, robot, clientStep, clientSize, hasBubbles, floor, tray, ...gaps }
}

/** A client's line runs below the cards, and then up to its server. */
function belowCards(head: Point, foot: Point): Route {
  if (head.x === foot.x) return straight(head, foot)
  const corner = { x: foot.x + Math.sign(head.x - foot.x) * 14, y: head.y - 8 }
  return (share) =>
    share < 0.7
      ? between({ ...head, y: corner.y }, corner, share / 0.7)
      : between(corner, { ...foot, x: corner.x }, (share - 0.7) / 0.3)
}
