import {
  type Box,
  clamp,
  type Layout,
  middleOf,
  pathOf,
  type Point,
  type Room,
  type Route,
  type Spot,
  straight,
} from '../../../../ui/index.ts'
import type { Ticket, ZooView } from '../../view-model/view-types.ts'

/** A client and the znode above it. A znode that no client knows of has a column too. */
export interface Column {
  key: string
  client: string | null
  ticket: Ticket | null
}

/** Clients keep their places, whatever their numbers. */
export function columnsOf({ queue: { tickets }, clients }: ZooView): Column[] {
  const own = clients.map(({ id }) => {
    const ticket = tickets.findLast(({ author, orphan }) => author === id && !orphan) ?? null
    return { key: id, client: id, ticket }
  })
  const others = tickets.filter((ticket) => !own.some((column) => column.ticket === ticket))
  return [...own, ...others.map((ticket) => ({ key: ticket.path, client: null, ticket }))]
}

/** The keys by how much they matter: the head of the queue first, and clients without a znode last. */
export function byUrgency(columns: readonly Column[], { queue: { tickets } }: ZooView): string[] {
  const places = new Map(tickets.map((ticket, place) => [ticket, place]))
  const rank = ({ ticket }: Column) => (ticket && places.get(ticket)) ?? tickets.length
  return columns.toSorted((a, b) => rank(a) - rank(b)).map(({ key }) => key)
}

interface Cast {
  keys: readonly string[]
  urgent: readonly string[]
  servers: readonly string[]
  hasStore: boolean
}

export interface LocksLayout extends Layout {
  board: Box
  /** The part of the board that has its title and the servers. */
  office: Box
  robot: number
  /** The height of the parent's line, and where it starts. */
  rail: Point
  /** Relative to a column's centre. */
  ticket: Box
  clock: { y: number; r: number }
  worker: { top: number; size: number }
  /** The height at which the lines to the store start. */
  ground: number
  store: Box
  /** The centre of each column that fits, by its key. */
  xs: ReadonlyMap<string, number>
  step: number
  /** Whether words stand beside the figures, and not below them. */
  isRoomy: boolean
  narrow: boolean
}

export function layOutLocks({ width, height, narrow }: Room, { keys, urgent, servers, hasStore }: Cast): LocksLayout {
  const margin = narrow ? 8 : Math.max(16, (width - 1300) / 2)
  const side = narrow ? 0 : clamp(width * 0.23, 224, 290)
  // The lines to the store need room for what happens on them.
  const gap = hasStore && width > 1000 ? 56 : 0
  const inner = width - 2 * margin - side - gap
  const fitting = urgent.slice(0, Math.max(1, Math.floor(inner / 104)))
  const shown = keys.filter((key) => fitting.includes(key))
  const step = Math.min(400, inner / Math.max(2, shown.length))
  const isRoomy = step >= 250
  const tall = narrow ? height - (hasStore ? 148 : 0) : Math.min(height, 560)
  const top = narrow ? 6 : 8 + (height - tall) / 2
  const board = { x: margin, y: top, width: width - 2 * margin, height: narrow ? 128 : clamp(tall * 0.29, 92, 140) }
  const office = narrow ? { ...board, height: 56 } : { ...board, width: side + gap - 12 }
  const rail = { x: margin + side + gap + 12, y: top + (narrow ? 62 : 20) }
  const ticketWidth = isRoomy ? Math.min(240, step - 84) : Math.min(112, step - 44)
  const ticketHeight = top + board.height - rail.y - 28
  const ticket = { x: isRoomy ? -34 : -ticketWidth / 2, y: rail.y + 18, width: ticketWidth, height: ticketHeight }
  const ground = top + tall - (narrow ? 8 : hasStore ? 46 : 24)
  // Without a store, the timers are the subject.
  const r = tall > 380 && !narrow ? (hasStore || !isRoomy ? 21 : 32) : 16
  const clock = { y: top + board.height + (tall > 380 ? Math.max(30, r + 9) : 23), r }
  const head = clock.y + clock.r + (tall > 380 ? 44 : 30)
  const worker = { top: head, size: Math.min(190, step * 0.9, ground - head - (isRoomy ? 0 : 54)) }
  const left = margin + side + gap + (inner - step * shown.length) / 2
  const xs = new Map(shown.map((key, i) => [key, left + step * i + (isRoomy ? 78 : step / 2)]))
  const storeTop = narrow ? tall + 24 : top + board.height + 14
  const storeBottom = (narrow ? height : top + tall - 8) - 6
  const store = { x: margin, y: storeTop, width: narrow ? board.width : side - 24, height: storeBottom - storeTop }
  const { robot, spots } = placeServers(office, servers, narrow)
  for (const [key, x] of xs)
    if (!key.startsWith('/'))
      spots.set(key, { x, y: head + worker.size / 2, width: worker.size * 0.56, height: worker.size })
  if (hasStore) spots.set('store', { ...store, ...middleOf(store) })
  const layout = { board, office, robot, rail, ticket, clock, worker, ground, store, xs, step, isRoomy, narrow, spots }
  return { ...layout, hasSideLetters: true, route: (from, to) => routeOf(layout, from, to) }
}

function placeServers(office: Box, servers: readonly string[], narrow: boolean) {
  const rows = !narrow && servers.length > 5 ? 2 : 1
  const across = Math.ceil(servers.length / rows)
  const left = narrow ? 112 : 8
  const pitch = Math.min(narrow ? 76 : 108, (office.width - left - 6) / across)
  const tallest = rows > 1 ? (office.height - 44) / 2 / 1.05 : (office.height - 34) / 1.24
  const robot = Math.min(pitch - 3, narrow ? 40 : tallest)
  const start = office.x + (narrow ? office.width - 6 - pitch * across : left)
  const spots = new Map<string, Spot>(
    servers.map((id, i) => {
      const y = office.y + office.height - (narrow ? 2 : 6) - robot * (rows - Math.floor(i / across) - 0.5)
      return [id, { x: start + pitch * ((i % across) + 0.5), y, r: robot / 2 }]
    }),
  )
  return { robot, spots }
}

/** A client talks to ZooKeeper along its session's line. Messages among the servers are not drawn here. */
function routeOf(layout: LocksLayout, from: string, to: string): Route | null {
  const { board, worker, store, ground, narrow } = layout
  const x = layout.xs.get(from) ?? layout.xs.get(to)
  if (x === undefined) return null
  if (to === 'store' && narrow) return straight({ x, y: ground }, { x, y: store.y })
  if (to === 'store') {
    // Each client has a lane of its own on the floor.
    const end = store.x + store.width
    const lane = ground + 9 + 10 * ([...layout.xs.keys()].indexOf(from) % 2)
    return (share) => ({
      x: x + (end - x) * share,
      y: lane - (lane - ground) * Math.max(0, 1 - ((x - end) * share) / 30) ** 2,
    })
  }
  const low = { x, y: worker.top }
  const high = { x, y: board.y + board.height }
  return layout.xs.has(from) ? straight(low, high) : straight(high, low)
}

/** Where a held write waits on its lane, clear of the clients that the lane passes. */
export function waitingPlace({ xs, step, store, narrow }: LocksLayout, client: string): number {
  const length = (xs.get(client) ?? 0) - store.x - store.width
  return narrow ? 0.66 : Math.min(0.66, (step * 0.36) / length)
}

export const bellOf = ({ worker, isRoomy }: LocksLayout, x: number): Point => ({
  x: x - worker.size * 0.2 - (isRoomy ? 36 : 22),
  y: worker.top + worker.size * 0.12,
})

/** From the watched znode, or else from the parent's line, to the client's bell. It passes below the znodes in between. */
export function watchLine(layout: LocksLayout, x: number, watchedKey: string | null): { start: Point; d: string } {
  const { ticket, rail, board, step } = layout
  const bell = bellOf(layout, x)
  const watchedX = layout.xs.get(watchedKey ?? '')
  const end = { x: bell.x, y: bell.y - 16 }
  const foot = ticket.y + ticket.height
  if (watchedX === undefined) {
    const start = { x: bell.x - (layout.isRoomy ? 0 : 12), y: rail.y }
    return { start, d: pathOf(straight(start, end)) }
  }
  if (Math.round((x - watchedX) / step) === 1) {
    const start = { x: watchedX + ticket.x + ticket.width, y: foot - 8 }
    const curve: Route = (t) => ({
      x: end.x + (start.x - end.x) * (1 - t) ** 3,
      y: start.y + (end.y - start.y) * t ** 2,
    })
    return { start, d: pathOf(curve) }
  }
  // Each direction has its own lane.
  const [turn, lane] = x > watchedX ? [10, board.y + board.height + 5] : [-10, board.y + board.height - 3]
  const start = { x: watchedX + 2 * turn, y: foot }
  return { start, d: `M${start.x} ${foot}V${lane - 10}q0 10 ${turn} 10H${end.x - turn}q${turn} 0 ${turn} 10V${end.y}` }
}
