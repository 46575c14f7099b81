import type { Box, Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { inset, middleOf, type Plan, ringIn, type Room, type Spot, split } from '../../../../ui/stage/scene/plan.ts'

export interface ZabPlan extends Plan {
  radius: number
  phases: Point & { width: number }
  /** Whether there is room for the lines that explain the phase and the log. */
  isTall: boolean
  /** On a phone, all logs share this card. Otherwise each is a lane that starts at its server. */
  card: Box | null
  /** The cells lie between `left` and `right`. The lane's rest, up to `end`, is for the election. */
  lanes: { top: number; row: number; height: number; left: number; right: number; end: number }
  cell: { width: number; height: number }
}

export function planZab(room: Room, processes: readonly Standing[]): ZabPlan {
  const servers = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const clientAt = (id: string) => processes.find(({ beside }) => beside === id)?.id
  return (room.narrow ? stacked : inLanes)(room, servers, clientAt)
}

type ClientAt = (server: string) => string | undefined

function inLanes({ width, height }: Room, servers: readonly string[], clientAt: ClientAt): ZabPlan {
  const margin = Math.max(16, (width - 1200) / 2)
  const inner = width - 2 * margin
  const isTall = height > 200 + 80 * Math.min(5, servers.length)
  const [top, foot] = isTall ? [140, 34] : [80, 2]
  const row = Math.min(170, (height - top - foot) / servers.length)
  const radius = Math.min(56, row * 0.37)
  const x = margin + inner * 0.26
  const spots = new Map<string, Spot>()
  for (const [i, id] of servers.entries()) {
    const [y, client] = [top + row * (i + 0.5), clientAt(id)]
    spots.set(id, { x, y, r: radius })
    if (client !== undefined && (row >= 70 || i % 3 === 0)) spots.set(client, { x: margin + 28, y, r: 22 })
  }
  // Messages between servers swing out to the left, away from the logs.
  const route = (from: string, to: string) => {
    const [a, b] = [spots.get(from), spots.get(to)]
    if (a?.x !== x || b?.x !== x) return undefined
    const start = a.y + Math.sign(b.y - a.y) * radius * 0.4
    const span = b.y - a.y - Math.sign(b.y - a.y) * radius * 0.8
    const depth = Math.min(inner * 0.14, 20 + Math.abs(span) * 0.45)
    return (t: number) => ({ x: x - radius * 0.92 - depth * 4 * t * (1 - t), y: start + span * t })
  }
  const end = width - margin
  const lanes = { top, row, height: 2 * radius, left: x + radius + 16, right: end - 220, end }
  const cell = { width: radius > 44 && inner > 1100 ? 118 : 84, height: Math.max(radius * 1.45, 2 * radius - 28) }
  const span = Math.min(880, inner)
  const phases = { x: (width - span) / 2, y: isTall ? 24 : 14, width: span }
  return { spots, route, radius, phases, isTall, card: null, lanes, cell }
}

/** The first client of each server stands outside the ring, beside it. */
function stacked(room: Room, servers: readonly string[], clientAt: ClientAt): ZabPlan {
  const { main, aside: card } = split(room, 0.47, servers.length > 5 ? 0.56 : servers.length > 3 ? 0.5 : 0.42)
  const radius = Math.min(40, Math.min(main.width * 0.8, main.height) / (4.2 + servers.length * 0.6))
  const ring = inset(main, 60, 16)
  const spots = ringIn(ring, servers, radius, 1.5)
  for (const id of servers) {
    const [client, home] = [clientAt(id), spots.get(id)]
    if (client === undefined || home === undefined) continue
    const offset = home.x - middleOf(ring).x
    const reach = radius + (Math.abs(offset) < 1 ? 84 : 38)
    spots.set(client, { x: home.x + (offset > 1 ? reach : -reach), y: home.y, r: 14 })
  }
  const row = (card.height - 76) / servers.length
  const end = card.x + card.width - 12
  const lanes = { top: card.y + 70, row, height: row, left: card.x + 52, right: end, end }
  const cell = { width: 66, height: Math.min(76, row - Math.min(12, row * 0.15)) }
  const phases = { x: card.x + 12, y: card.y + 16, width: card.width - 24 }
  return { spots, area: main, radius, phases, isTall: false, card, lanes, cell }
}
