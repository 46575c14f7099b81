import type { Box, Point } from '../../../../ui/stage/geometry.ts'
import { bent, type Plan, type Room, type Route, type Spot } from '../../../../ui/stage/scene/plan.ts'
import type { Ticket, ZooView } from '../../view-model/view-types.ts'

/** One place in the queue. A client that has no znode, and a znode that no client knows of, have one too. */
export interface Column {
  key: string
  client: string | null
  ticket: Ticket | null
}

const ALWAYS_FIT = 3

export function columnsOf({ queue, clients }: ZooView): Column[] {
  const columns = queue.tickets.map((ticket): Column => {
    const isOwn = !ticket.orphan && queue.tickets.findLast(({ owner }) => owner === ticket.owner) === ticket
    const client = isOwn ? ticket.owner : null
    return { key: client ?? ticket.path, client, ticket }
  })
  const others = clients.filter(({ id }) => !columns.some(({ client }) => client === id))
  const all = [...columns, ...others.map(({ id }) => ({ key: id, client: id, ticket: null }))]
  // Only the latest deleted znode is shown. In a long queue, old crashes also make way for its head.
  const stale = all.filter(({ ticket }) => ticket?.deleted === true).slice(0, -1)
  const bare = (column: Column): Column => (stale.includes(column) ? { ...column, ticket: null } : column)
  return (all.length <= ALWAYS_FIT ? all : [...all.filter((column) => !stale.includes(column)), ...stale]).map(bare)
}

export interface LocksPlan extends Plan {
  card: Box
  /** The label of the parent znode, from which the rail starts. */
  root: Box
  rail: number
  ticket: { top: number; width: number; height: number }
  clock: { y: number; r: number }
  worker: { y: number; size: number }
  store: Point & { size: number }
  /** The centre of each column that fits, by its key. */
  xs: ReadonlyMap<string, number>
  step: number
  serverRadius: number
}

export function planLocks(
  { width, height, narrow }: Room,
  keys: readonly string[],
  servers: readonly string[],
  hasStore: boolean,
): LocksPlan {
  const margin = narrow ? 8 : Math.max(16, (width - 1360) / 2)
  const tall = narrow ? height - (hasStore ? 96 : 0) : Math.min(height, 700)
  const top = narrow ? 4 : 6 + (height - tall) / 2
  const card = { x: margin, y: top, width: width - 2 * margin, height: Math.max(narrow ? 168 : 150, tall * 0.41) }
  const left = narrow ? margin : margin + Math.min(290, card.width * 0.21)
  const shown = keys.slice(0, Math.max(1, Math.floor((width - margin - left) / (narrow ? 88 : 118))))
  const step = Math.min(360, (width - margin - left) / Math.max(narrow ? 2 : 3, shown.length))
  const ticketHeight = Math.min(92, card.height * 0.34)
  const ticket = {
    top: top + card.height * 0.87 - ticketHeight,
    width: step >= 250 ? Math.min(268, step - 34) : Math.min(120, step - 34),
    height: ticketHeight,
  }
  const rail = ticket.top - Math.max(20, card.height * 0.14)
  const rootHeight = narrow || card.height < 220 ? 30 : 46
  const root = { x: margin + (narrow ? 14 : 28), y: rail - rootHeight / 2, width: 0, height: rootHeight }
  const size = Math.min(1.12, step / 190, tall / 600)
  const worker = { y: top + tall - (narrow ? 56 : tall > 480 ? 84 : 66) - 48 * size, size }
  const clock = { y: (top + card.height + worker.y - 58 * size) / 2, r: Math.min(29, 8 + size * 19) }
  const storeSize = narrow
    ? 0.34
    : Math.min(1, (worker.y + 48 * size - top - card.height - 26) / 256, (left - margin) / 270)
  const store = narrow
    ? { x: width / 2 - 92, y: height - 48, size: storeSize }
    : { x: (margin + left) / 2, y: worker.y + 48 * size - 128 * storeSize, size: storeSize }
  const xs = new Map(shown.map((key, i) => [key, left + step * (i + 0.5)]))
  const serverRadius = narrow ? Math.min(16, 92 / servers.length) : 19
  const spots = new Map<string, Spot>(
    servers.map((id, i) => [
      id,
      {
        x: card.x + card.width - 12 - (servers.length - i - 0.5) * (2 * serverRadius + (narrow ? 4 : 8)),
        y: top + (card.height > 220 ? 26 : 17) + serverRadius,
        r: serverRadius,
      },
    ]),
  )
  for (const [key, x] of xs)
    if (!key.startsWith('/')) spots.set(key, { x, y: worker.y, width: 140 * size, height: 104 * size })
  if (hasStore) spots.set('store', { x: store.x, y: store.y, width: 216 * store.size, height: 256 * store.size })
  const plan = { card, root, rail, ticket, clock, worker, store, xs, step, serverRadius, spots }
  return { ...plan, route: (from, to) => routeOf(plan, narrow, from, to) }
}

/** A client talks to ZooKeeper beside its session's cord. Messages among the servers are not drawn here. */
function routeOf(plan: LocksPlan, narrow: boolean, from: string, to: string): Route | null {
  const { card, worker, store, clock } = plan
  const x = plan.xs.get(from) ?? plan.xs.get(to)
  if (x === undefined) return null
  if (to === 'store' && narrow)
    return bent({ x: x + 70 * worker.size, y: worker.y }, { x: store.x + 30, y: store.y - 44 }, -0.15)
  if (to === 'store')
    return bent(
      { x: x - 60 * worker.size, y: worker.y - 44 * worker.size },
      { x: store.x + 108 * store.size, y: worker.y - 60 * worker.size },
      -Math.min(0.12, 34 / (x - store.x)),
    )
  const [low, high] = [
    { x: x + 30 * worker.size, y: worker.y - 50 * worker.size },
    { x: x + 30 * worker.size, y: card.y + card.height },
  ]
  const bend = (clock.r + Math.min(30, plan.step * 0.08)) / (low.y - high.y)
  return plan.xs.has(from) ? bent(low, high, -bend) : bent(high, low, bend)
}

/** From an eye down to the watching client. */
export function watchRoute(eye: Point, { worker }: LocksPlan, x: number): Route {
  const end = { x: x - Math.sign(x - eye.x || 1) * 52 * worker.size, y: worker.y - 48 * worker.size }
  return (t) => ({ x: eye.x + (end.x - eye.x) * t * t, y: eye.y + (end.y - eye.y) * (1.5 * t - 0.5 * t * t) })
}

/** Where a client's eye sits: on the corner of the znode that it watches, or on the rail if it watches the parent. */
export function eyeOf(plan: LocksPlan, x: number, watchedKey: string | null): Point {
  const { ticket, rail, step } = plan
  const watchedX = plan.xs.get(watchedKey ?? '')
  return watchedX === undefined
    ? { x: x - step / 2 + 4, y: rail }
    : { x: watchedX + ticket.width / 2 - 2, y: ticket.top + ticket.height + 6 }
}
