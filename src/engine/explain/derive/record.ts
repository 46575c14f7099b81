import { cached } from '../../../base/collections.ts'
import { must } from '../../../base/assert.ts'
import type { Instant } from '../../../features/cause/diagram.ts'
import { causeOf } from '../../../features/narration/explain.ts'
import type { Command } from '../../../kernel/command.ts'
import type { Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes, ProcessId, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import type { SavedMoment } from '../../timeline/checkpoints.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import type { Replayed } from '../diagram/replayed.ts'
import { type AnyTrip, endOf, Interval, type Sent, type Turn } from './interval.ts'

export type Commanded = AnyEvent & { type: 'commanded' }

/** A search of a long stretch reads this many intervals at each of its ends. */
const SEARCHED = 3

/** A run up to one event. It executes only the intervals between checkpoints that somebody asks about. */
export class RunRecord implements Replayed {
  readonly timeline: Timeline
  /** The last event. */
  readonly end: number
  readonly isCauseOlder = false
  readonly #saved: readonly SavedMoment[]
  readonly #intervals = new Map<number, Interval>()
  readonly #worlds = new Map<number, World<LabTypes>>()

  constructor(timeline: Timeline, end: number) {
    this.timeline = timeline
    this.end = end
    this.#saved = timeline.savedMoments.filter(({ checkpoint }, i) => i === 0 || checkpoint.core.seq < end)
  }

  #indexOf(seq: number): number {
    return Math.max(
      0,
      this.#saved.findLastIndex(({ checkpoint }) => checkpoint.core.seq < seq),
    )
  }

  #interval(index: number): Interval {
    return cached(this.#intervals, index, () => {
      const { checkpoint } = must(this.#saved[index], 'a checkpoint')
      const end = this.#saved[index + 1]?.checkpoint.core.seq ?? this.end
      return new Interval(this.timeline.lab, checkpoint, this.timeline.replayFromStep(0).commands, end)
    })
  }

  #placeOf(seq: number) {
    const interval = this.#interval(this.#indexOf(seq))
    return interval.places[interval.indexOf(seq)]
  }

  event(seq: number | null | undefined): AnyEvent | null {
    if (!seq || seq > this.end) return null
    const interval = this.#interval(this.#indexOf(seq))
    return interval.events[interval.indexOf(seq)] ?? null
  }

  /** The handler that made an event. A message that waited for the disk belongs to the handler that sent it. */
  turnOf(event: AnyEvent): Turn | null {
    const isOutput = event.type === 'sent' || event.type === 'completed'
    return this.turnAt((isOutput ? causeOf(event, 'disk') : null) ?? event.seq)
  }

  turnAt(seq: number | null): Turn | null {
    return seq && seq <= this.end ? (this.#placeOf(seq)?.turn ?? null) : null
  }

  /** The intervals that overlap a stretch. Those in the middle of a long one are left out. */
  #intervalsOf(from: number, to: number): Interval[] {
    const first = this.#indexOf(from)
    const last = this.#indexOf(Math.min(to, this.end))
    const indexes = Array.from({ length: last - first + 1 }, (_, i) => first + i)
    return indexes.filter((i) => i < first + SEARCHED || i > last - SEARCHED).map((i) => this.#interval(i))
  }

  isSearchedWhole(from: number, to: number): boolean {
    return this.#indexOf(to) - this.#indexOf(from) < 2 * SEARCHED
  }

  turns(from: number, to: number): Turn[] {
    const all = this.#intervalsOf(from, to).flatMap(({ turns }) => turns)
    return all.filter((turn) => endOf(turn) >= from && turn.trigger.seq <= to)
  }

  /** The messages that were sent in a stretch. */
  trips(from: number, to: number, fits: (sent: Sent) => boolean): AnyTrip[] {
    const all = this.#intervalsOf(from, to).flatMap(({ sends }) => sends)
    return all.filter((sent) => sent.seq >= from && sent.seq <= to && fits(sent)).map((sent) => this.#tripOf(sent))
  }

  /** The messages that a handler sent, also those that first waited for its disk. */
  sentIn(turn: Turn): AnyTrip[] {
    const index = this.#indexOf(turn.trigger.seq)
    const { seq } = turn.trigger
    const end = endOf(turn)
    const isOwn = (sent: Sent) => {
      const made = causeOf(sent, 'disk') ?? sent.seq
      return sent.process === turn.process && made >= seq && made <= end
    }
    const later = this.#saved[index + 2]?.checkpoint.core.seq ?? this.end
    return this.trips(seq, later, isOwn)
  }

  /** The message that a delivery or a loss ends. */
  tripTo(end: AnyEvent): AnyTrip | null {
    const sent = end.type === 'delivered' || end.type === 'lost' ? this.event(causeOf(end, 'message')) : null
    return sent?.type === 'sent' && (end.type === 'delivered' || end.type === 'lost') ? this.#tripOf(sent, end) : null
  }

  #tripOf(sent: Sent, end = this.#endOfTrip(sent)): AnyTrip {
    const { process: from, to } = sent
    const fate = end === null ? 'flying' : end.type === 'lost' ? end.why : 'arrived'
    const arrival = end?.type === 'delivered' ? end.seq : Infinity
    return { from, to, message: end?.message ?? sent.message, sent, end, fate, arrival }
  }

  #endOfTrip({ seq }: Sent) {
    const first = this.#indexOf(seq)
    for (let i = first; i < Math.min(this.#saved.length, first + 2 * SEARCHED); i++) {
      const end = this.#interval(i).ends.get(seq)
      if (end !== undefined) return end.seq <= this.end ? end : null
    }
    return null
  }

  /**
   * A process's states up to an event, newest first, each with the turn that made it. An interval that has not been
   * executed is skipped if `isKnown` accepts the state with which it begins.
   */
  *#states(id: ProcessId, seq: number, isKnown: (state: object) => boolean): Generator<[object, Turn | null]> {
    for (let i = this.#indexOf(seq); i >= 0; i--) {
      const [machine, next] = [i, i + 1].map((n) => this.#saved[n]?.checkpoint.machines.find((one) => one.id === id))
      const first = machine?.state ?? null
      const staysDown = first === null && next !== undefined && next.life === machine?.life
      if (!this.#intervals.has(i) && (staysDown || (first !== null && isKnown(first)))) {
        if (first !== null) yield [first, null]
        continue
      }
      for (const turn of this.#interval(i).turns.toReversed())
        if (turn.process === id && turn.trigger.seq <= seq && turn.after !== null) yield [turn.after, turn]
      if (machine === undefined) return
      if (first !== null && i > 0) yield [first, null]
    }
  }

  /** A process's state after an event, or its last one if it is down by then. */
  stateOf(id: ProcessId, seq: number): object | null {
    return this.#states(id, seq, () => false).next().value?.[0] ?? null
  }

  /** The turns in which a process gained or lost a property, newest first. */
  *changes(id: ProcessId, holds: (state: object) => boolean, seq: number): Generator<Turn> {
    let value: boolean | undefined
    let later: Turn | null = null
    for (const [state, turn] of this.#states(id, seq, (first) => holds(first) === value)) {
      const earlier = holds(state)
      if (later !== null && earlier !== value) yield later
      value = earlier
      later = turn
    }
    if (value === true && later !== null) yield later
  }

  /** The latest command up to an event that fits, and that was not refused. */
  lastCommand(seq: number, fits: (command: Command<LabTypes>) => boolean): Commanded | null {
    const at = this.event(Math.min(seq, this.end))?.at ?? 0
    for (const [index, timed] of [...this.timeline.run().commands.entries()].toReversed()) {
      if (timed.at > at || !fits(timed.command)) continue
      const { events } = this.#interval(this.#saved.findLastIndex(({ commandsDone }) => commandsDone <= index))
      const event = events.find((one): one is Commanded => one.type === 'commanded' && one.index === index)
      if (event && event.seq <= seq && this.event(event.seq + 1)?.type !== 'refused') return event
    }
    return null
  }

  stepOf(seq: number): number {
    return must(this.#placeOf(seq), 'a recorded event').step
  }

  instantOf(event: AnyEvent): Instant {
    const { seq, at } = this.#placeOf(event.seq)?.first ?? event
    return { seq, at }
  }

  isSameStep(a: AnyEvent | null | undefined, b: AnyEvent | null | undefined): boolean {
    return a != null && b != null && this.stepOf(a.seq) === this.stepOf(b.seq)
  }

  worldAfter({ seq }: { seq: number }): World<LabTypes> {
    const steps = this.stepOf(seq)
    return cached(this.#worlds, steps, () => this.replayTo(steps))
  }

  replayTo(steps: number): Simulation<LabTypes> {
    const sim = this.timeline.replayFromStep(steps)
    while (sim.steps < steps && sim.step());
    return sim
  }
}
