import { roughDuration } from '../../../base/units.ts'
import { cached } from '../../../base/collections.ts'
import type { AnyClaim, AnyFact, AnyReasons, Handled, Scene } from '../../../features/cause/reasons.ts'
import { causeOf } from '../../../features/narration/explain.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import { type AnyTrip, endOf, type Turn } from './interval.ts'
import type { RunRecord } from './record.ts'

/** A claim about one run of a handler. `event` is its note, its message, or else the trigger. */
export interface Decision {
  readonly claim: AnyClaim
  readonly turn: Turn
  readonly event: AnyEvent
}

type Table = Record<
  string,
  ((one: never, handled: Handled<LabTypes, object>) => AnyClaim | AnyClaim[] | null) | undefined
>

/** Applies a lab's declarations to a recorded run. */
export class Claims {
  readonly record: RunRecord
  readonly reasons: AnyReasons
  readonly #decisions = new Map<Turn, Decision[]>()

  constructor(record: RunRecord, reasons: AnyReasons) {
    this.record = record
    this.reasons = reasons
  }

  isClient(id: ProcessId): boolean {
    return this.record.timeline.world.ids('client').includes(id)
  }

  /** Whether a server has a fact after an event. If it is down, its last state counts. */
  holds(id: ProcessId, fact: AnyFact, seq: number): boolean {
    const state = this.isClient(id) ? null : this.record.stateOf(id, seq)
    return state !== null && fact.holds(state)
  }

  /** The latest turn up to an event in which a server gained a fact, or lost it. */
  lastChange(id: ProcessId, fact: AnyFact, seq: number, way: 'gained' | 'lost'): Turn | null {
    if (this.isClient(id)) return null
    for (const turn of this.record.changes(id, (state) => fact.holds(state), seq))
      if (turn.after !== null && fact.holds(turn.after) === (way === 'gained')) return this.#bringer(turn, fact)
    return null
  }

  /** A process that resumes handles all waiting messages in one step. One of them may carry the fact. */
  #bringer(first: Turn, fact: AnyFact): Turn {
    const { record } = this
    let turn: Turn | null = first
    for (; turn && record.isSameStep(turn.trigger, first.trigger); turn = record.turnAt(endOf(turn) + 1))
      if (turn.trigger.type === 'delivered' && fact.isIn?.(turn.trigger.message)) return turn
    return first
  }

  sceneAt(seq: number): Scene<LabTypes, object> {
    const { record } = this
    return {
      get world() {
        return record.worldAfter({ seq })
      },
      stateOf: (id) => (this.isClient(id) ? null : record.stateOf(id, seq)),
    }
  }

  /** A handler's decisions: those of its rules and its notes. */
  of(turn: Turn): Decision[] {
    return cached(this.#decisions, turn, () => {
      const { rules, notes } = this.reasons
      const { tests, events, trigger } = turn
      return [
        ...tests.flatMap(([rule, fired, values]) => (fired ? this.#decide(rules, rule, values, turn, trigger) : [])),
        ...events.flatMap((one) =>
          one.type === 'noted' ? this.#decide(notes, one.note.type, one.note, turn, one) : [],
        ),
      ]
    })
  }

  /** The decision that wrote a fact: the one that says so, or else the last one that names no other fact. */
  making(turn: Turn, fact?: AnyFact): Decision | undefined {
    const all = this.of(turn)
    return (
      all.find(({ claim }) => fact && claim.makes?.name === fact.name) ??
      all.findLast(({ claim }) => !fact || !claim.makes)
    )
  }

  /** The decision to send a message: the one declared for it, or else the handler's last one before it. */
  behind({ sent, message }: AnyTrip): Decision | null {
    const turn = this.record.turnOf(sent)
    if (turn === null) return null
    const [own] = this.#decide(this.reasons.sends, message.type, message, turn, turn.trigger)
    const made = causeOf(sent, 'disk') ?? sent.seq
    return own ?? this.of(turn).findLast(({ event }) => event.seq <= made) ?? null
  }

  /** The planted mistakes that act in a handler, each with its sentence. */
  mistakesIn(turn: Turn): { name: string; says: string }[] {
    const { mistakes = {} } = turn.config as { mistakes?: Record<string, boolean> }
    return Object.entries(this.reasons.mistakes ?? {}).flatMap(([name, acts]) => {
      const handled = mistakes[name] && !this.isClient(turn.process) ? this.#handled(turn) : null
      const says = handled && acts(handled)
      return says ? { name, says } : []
    })
  }

  #decide(table: object | undefined, id: string, one: unknown, turn: Turn, event: AnyEvent): Decision[] {
    const declared = (table as Table | undefined)?.[id]
    const handled = declared && this.#handled(turn)
    const claims = (handled && declared(one as never, handled)) || []
    return [claims].flat().map((claim) => ({ claim, turn, event }))
  }

  #handled(turn: Turn): Handled<LabTypes, object> | null {
    const { record } = this
    const { process: self, before, after, config, trigger, tests, events } = turn
    if (after === null) return null
    return {
      self,
      before: before ?? after,
      after,
      config,
      trigger,
      tests,
      notes: events.flatMap((event) => (event.type === 'noted' ? event.note : [])),
      scene: this.sceneAt(endOf(turn)),
      get waited() {
        const set = record.event(causeOf(trigger, 'timer'))
        return set === null ? '' : roughDuration(trigger.at - set.at)
      },
    }
  }
}
