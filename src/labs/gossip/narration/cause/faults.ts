import { type Command, type Event, type Inquiry, isLostTrip, type ProcessId, type Trip } from '../../../../kit/index.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import type { Gossip } from '../../types.ts'

/** Each of these makes a numbered step of the command behind something, and returns false if there is none. */

/** The latest fitting command before an event. It has no bar or wall of its own, so it needs a label. */
export function drawCommand(
  { trace, sketch }: Inquiry<Gossip>,
  before: Event<Gossip>,
  { on, label }: { on: ProcessId; label: string },
  fits: (command: Command<Gossip>) => boolean,
): boolean {
  const event = trace.events('commanded').findLast(({ command, seq }) => seq < before.seq && fits(command))
  sketch.mark(event, label, { on })
  return sketch.fault(event, { on })
}

export const sets = (name: keyof GossipConfig) => (command: Command<Gossip>) =>
  command.type === 'configure' && name in command.config

/** The crash, pause or stall that holds a server up at an event. */
export const drawStop = ({ trace, sketch }: Inquiry<Gossip>, id: ProcessId, at: Event<Gossip>): boolean =>
  sketch.fault(trace.event(trace.worldAfter(at).stopOf(id)))

/** The crash, the cut or the packet loss that took one of these messages. */
export function drawLoss(inquiry: Inquiry<Gossip>, trips: readonly (Trip<Gossip> | undefined)[], on: ProcessId) {
  const lost = trips.find((trip) => trip !== undefined && isLostTrip(trip))
  if (lost === undefined) return false
  if (lost.fate === 'down') return inquiry.sketch.fault(trips.filter((trip) => trip?.fate === 'down'))
  if (lost.fate !== 'loss') {
    // The step belongs on the lane of the server that is more cut off.
    const cuts = inquiry.trace.worldAfter(lost.end ?? lost.sent).cuts()
    const [mine = 0, theirs = 0] = [lost.from, lost.to].map((id) => cuts.filter(({ from }) => from === id).length)
    return inquiry.sketch.fault(lost, { on: mine > theirs ? lost.from : on })
  }
  return drawCommand(inquiry, lost.sent, { on, label: 'packet loss begins' }, (one) => setsLink(one, lost, 'loss'))
}

const setsLink = (command: Command<Gossip>, { from, to }: Trip<Gossip>, name: string): boolean =>
  (command.type === 'network' || (command.type === 'link' && command.link.from === from && command.link.to === to)) &&
  name in command.settings

/** Why the answer of `node` did not reach `waiter` in time. `trips` are the messages of that exchange. */
export function drawSilence(
  inquiry: Inquiry<Gossip>,
  { node, waiter, timeout }: { node: ProcessId; waiter: ProcessId; timeout: Event<Gossip> },
  trips: readonly (Trip<Gossip> | undefined)[],
): boolean {
  if (trips.some((trip) => trip && isLostTrip(trip))) return drawLoss(inquiry, trips, node)
  if (drawStop(inquiry, node, timeout) || drawStop(inquiry, waiter, timeout)) return true
  const world = inquiry.trace.worldAfter(timeout)
  const slowsLink = (command: Command<Gossip>) => trips.some((trip) => trip && setsLink(command, trip, 'latency'))
  const slows = (id: ProcessId) => (command: Command<Gossip>) => {
    if (command.type === 'slow') return command.process === id && world.config.handling > 0
    return (
      command.type === 'clock' &&
      command.process === id &&
      Math.sign(command.driftPpm ?? 0) === (id === waiter ? 1 : -1)
    )
  }
  if (drawCommand(inquiry, timeout, { on: node, label: 'network slowed' }, slowsLink)) return true
  return [node, waiter].some((id) => drawCommand(inquiry, timeout, { on: id, label: 'speed changed' }, slows(id)))
}
