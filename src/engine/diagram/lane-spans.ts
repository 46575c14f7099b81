import { who } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { Violation } from '../../check/monitor.ts'
import { type Event, eventSet } from '../../kernel/event.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import type { LaneMark, LaneSpan } from '../../features/narration/lanes.ts'

/** Events that start or end a fault of a process or link. */
export const FAULTS = eventSet(['crashed', 'started', 'paused', 'resumed', 'stalled', 'cut', 'mended'])

interface Dated extends LaneSpan {
  /** The event numbers of its start and end. The end is Infinity while the span is open. */
  begun: number
  ended: number
}

/** At this many spans, the older half is dropped. */
const MOST = 4_096

/** Records the shaded spans of the space-time diagram: processes that were down or paused, and cut links. */
export class LaneSpans {
  #done: Dated[] = []
  #open = new Map<ProcessId | null, Dated>()
  /** Spans that ended before this instant have been dropped. */
  forgotten: Micros = 0

  /** Opens spans for the faults that are active at `at`. `only` limits them to one process, plus the cuts. */
  begin(world: World<LabTypes>, at: Micros, wants: (id: ProcessId) => boolean): void {
    for (const { id } of world.processes) {
      const status = world.status(id)
      if (status !== 'up' && wants(id)) this.#begin(id, at, status, 0)
    }
    this.#cuts(world, at, 0)
  }

  add(event: Event<LabTypes>, world: World<LabTypes>): void {
    switch (event.type) {
      case 'crashed':
        this.#end(event.process, event.at, event.seq)
        this.#begin(event.process, event.at, 'down', event.seq)
        break
      case 'paused':
      case 'stalled':
        this.#begin(event.process, event.at, event.type, event.seq)
        break
      case 'started':
      case 'resumed':
        this.#end(event.process, event.at, event.seq)
        break
      case 'cut':
      case 'mended':
        this.#end(null, event.at, event.seq)
        this.#cuts(world, event.at, event.seq)
        break
      default:
        break
    }
  }

  /** Discards everything after event number `seq`. */
  truncate(seq: number): void {
    for (const [key, span] of this.#open) if (span.begun > seq) this.#open.delete(key)
    for (const span of this.#done)
      if (span.begun <= seq && span.ended > seq)
        this.#open.set(span.process, { ...span, ended: Number.POSITIVE_INFINITY })
    this.#done = this.#done.filter(({ ended }) => ended <= seq)
  }

  /** The spans that overlap an interval. Open spans end at `to`. */
  list(start: Micros, to: Micros): LaneSpan[] {
    return [...this.#done, ...this.#open.values()]
      .filter((span) => span.from <= to && (span.ended === Number.POSITIVE_INFINITY || span.to >= start))
      .map(({ process, from, to: until, type, links, ended }) => ({
        process,
        from,
        to: ended === Number.POSITIVE_INFINITY ? to : Math.min(until, to),
        type,
        links,
      }))
  }

  #begin(
    process: ProcessId | null,
    at: Micros,
    type: LaneSpan['type'],
    begun: number,
    links: LaneSpan['links'] = [],
  ): void {
    const ended = Number.POSITIVE_INFINITY
    this.#open.set(process, { process, from: at, to: at, type, links, begun, ended })
  }

  #end(process: ProcessId | null, at: Micros, seq: number): void {
    const span = this.#open.get(process)
    if (span === undefined) return
    this.#open.delete(process)
    this.#done.push({ ...span, to: at, ended: seq })
    if (this.#done.length <= MOST) return
    this.#done = this.#done.slice(MOST / 2)
    this.forgotten = this.#done[0]?.from ?? 0
  }

  /** Records cuts between servers only. A client’s links are cut together with its server’s. */
  #cuts(world: World<LabTypes>, at: Micros, begun: number): void {
    const clients = new Set(world.processes.filter((p) => p.beside !== undefined).map((p) => p.id))
    const links = world.cuts().filter(({ from, to }) => !clients.has(from) && !clients.has(to))
    if (links.length > 0) this.#begin(null, at, 'cut', begun, links)
  }
}

/** A fault event as a mark on its process's lane; null for any other event. */
export function faultMark(event: Event<LabTypes>): LaneMark | null {
  switch (event.type) {
    case 'crashed':
      return mark(event.process, event.at, 'crashed', event.isShutdown ? 'shut down' : 'crashed')
    case 'paused':
    case 'resumed':
    case 'stalled':
      return mark(event.process, event.at, event.type, event.type)
    case 'started':
      return event.restarted ? mark(event.process, event.at, 'started', 'restarted') : null
    default:
      return null
  }
}

const mark = (process: ProcessId, at: Micros, type: LaneMark['type'], word: string): LaneMark => ({
  process,
  at,
  type,
  text: `${who(process)} ${word}`,
})

/** Marks for the violations in an interval, each on the lane of the first process involved. */
export function violationMarks(violations: readonly Violation[], from: Micros, to: Micros): LaneMark[] {
  return violations
    .filter(({ at }) => at >= from && at <= to)
    .map(({ nodes, at, monitor, text, named = text }) => ({
      process: nodes[0] ?? '',
      at,
      type: 'violation',
      text: `${monitor}: ${named}`,
    }))
}
