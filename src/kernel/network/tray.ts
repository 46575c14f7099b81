import type { Core } from '../core.ts'
import { type Flight, sendNumber } from '../due.ts'
import { eventCode } from '../event.ts'
import type { Machine } from '../machine.ts'
import type { LabTypes } from '../types.ts'

/*
 * The tray holds messages whose link has `hold` set. They wait at their receiver in arrival order, until a command
 * delivers, drops or delays them, or the link stops holding. A cut loses them. A crash of the receiver loses only
 * stream messages.
 */

/** Whether this flight's link holds messages now. */
export function holdsFlight<T extends LabTypes>(core: Core<T>, flight: Flight<T>): boolean {
  if (core.frozen) return true
  if (flight.course.freedBy !== 0) return false
  const from = core.machines[flight.from] as Machine<T>
  const to = core.machines[flight.to] as Machine<T>
  const own = from.links?.get(flight.to)?.own?.hold
  return own ?? (core.network.hold === true && core.engine.protocol.sharesDevice?.(from.id, to.id, core) !== true)
}

/** Holds a message that has arrived. */
export function hold<T extends LabTypes>(core: Core<T>, flight: Flight<T>): void {
  const seq = core.record(HELD, flight.from, sendNumber(flight.to, flight.n, flight.course.copy), flight.digest)
  if (core.wants(HELD)) {
    const causes = [{ seq: flight.sentSeq, kind: 'message' as const }]
    const from = (core.machines[flight.from] as Machine<T>).id
    const to = (core.machines[flight.to] as Machine<T>).id
    const { message } = flight
    core.emit({ seq, at: core.now, causes, type: 'held', process: from, to, id: core.nameOf(flight), message })
  }
  core.ownTray().push({ flight, heldSeq: seq })
}

const HELD = eventCode('held')
