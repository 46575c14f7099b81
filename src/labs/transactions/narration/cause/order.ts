import {
  type Event,
  type Inquiry,
  isLostTrip,
  listOf,
  type MarkLook,
  type Noted,
  type ProcessId,
  type Search,
  type Trip,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { Shop } from '../../types.ts'

export type Note<K extends Shop['note']['type']> = Noted<Shop, K>

export type Loss = Event<Shop> & { process: ProcessId }

/** One order's part of the run, up to the event that is explained. */
export interface Order extends Pick<Inquiry<Shop>, 'trace' | 'sketch'>, Search<Shop> {
  id: string
  customer: ProcessId
  /** `Ada’s order`. */
  name: string
  end: Event<Shop>
  /** The state after `end`. */
  world: World<Shop>
}

export function orderAt({ trace, sketch }: Pick<Order, 'trace' | 'sketch'>, id: string, end: Event<Shop>): Order {
  const customer = id.slice(0, 2)
  return {
    trace,
    sketch,
    id,
    customer,
    name: `${who(customer)}’s order`,
    end,
    world: end === trace.end ? trace.world : trace.worldAfter(end),
    ...trace.upTo(end, (content) => 'order' in content && content.order === id),
  }
}

export const BROKEN = { verdict: 'broken' } as const

/** `the till`, `the till and the bar`, `Ada`. */
export const the = (...ids: ProcessId[]): string => listOf(ids.map((id) => (who(id) === id ? `the ${id}` : who(id))))

/** The crashes and wipes of a process after an event. */
export const lossesOf = (order: Order, id: ProcessId, after: { seq: number }) =>
  order.events(['crashed', 'wiped'], { process: id, after })

/** A crash as a step. It names the command, unless the process was set to crash by itself. */
export function drawCrash({ sketch }: Order, crash: Loss, label: string, look: MarkLook): void {
  const { tell = '', ...rest } = look
  const isCommanded = sketch.fault(crash, { on: crash.process, tell })
  const own = `${capitalized(crash.process)} crashes. ${tell}`
  sketch.mark(crash, label, { ...rest, tell: !isCommanded && own })
}

/** `the`, at the start of a sentence. */
export const capitalized = (...ids: ProcessId[]): string => the(...ids).replace(/^t(?=he )/, 'T')

/** Makes one step of the faults that have lost these messages, or left them unread at `end`. Returns whether there are any. */
export function drawFaults(order: Order, trips: readonly Trip<Shop>[], end = order.end): boolean {
  const { sketch, trace } = order
  const world = end === order.end ? order.world : trace.worldAfter(end)
  const faults = trips.flatMap((trip) => {
    if (trip.arrival <= end.seq || trip.sent.seq > end.seq) return []
    if (isLostTrip(trip)) return trip.end !== null && trip.end.seq <= end.seq ? trip.end : []
    return (world.status(trip.to) !== 'down' && trace.event(world.stopOf(trip.to))) || []
  })
  sketch.fault(faults)
  return faults.length > 0
}

/** What keeps two processes apart, as a clause. Empty if nothing does. */
export function obstacleBetween({ world }: Order, a: ProcessId, b: ProcessId): string {
  const stopped = [...new Set([b, a])].filter((id) => world.stopOf(id) !== 0)
  if (stopped.length > 0) return stopped.map((id) => `${the(id)} is ${world.status(id)}`).join(' and ')
  return world.isCut(a, b) || world.isCut(b, a) ? `the link between ${the(a, b)} is cut` : ''
}
