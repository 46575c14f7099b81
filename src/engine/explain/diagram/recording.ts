import { must } from '../../../base/assert.ts'
import type { Micros } from '../../../base/units.ts'
import type { Instant } from '../../../features/cause/diagram.ts'
import { type Search, type Searched, searchIn } from '../../../features/cause/search.ts'
import type { Requested, Trace } from '../../../features/cause/sketch.ts'
import { bySeq, type Trip } from '../../../features/cause/trip.ts'
import type { Sentence } from '../../../features/narration/sentence.ts'
import { originalOf } from '../../../kernel/due.ts'
import type { Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes, MessageId, ProcessId, Traced, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import { wrongAnswersOf } from '../../timeline/answers-of.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { Replayer } from './replayer.ts'

/** The steps that are searched before the subject, and after it if it lies further back than that. */
const STEPS_BEFORE = 24_000
const STEPS_AFTER = 6_000
/** Counted back from the present, the subjects within each block of this many steps get the same stretch. */
const BLOCK = 6_000

/** The steps of a run after `first`, up to `last`. */
export interface Steps {
  first: number
  last: number
}

/** The stretch in which to search for the causes of a subject at this time. */
export function stretchAround(timeline: Timeline, at: Micros): Steps {
  const now = timeline.moment.steps
  const age = at < timeline.moment.at ? Math.max(0, now - timeline.stepsBefore(at)) : 0
  const blockEnd = now - age + (age % BLOCK)
  return {
    first: Math.max(0, blockEnd - BLOCK - STEPS_BEFORE),
    last: age < STEPS_BEFORE + BLOCK ? now : blockEnd + STEPS_AFTER,
  }
}

/** For each run, the last recording that reaches the displayed moment. */
const previous = new WeakMap<Timeline, { key: string; recording: Recording }>()

/** A stretch of the run, executed again with all its events. */
export class Recording implements Trace<LabTypes> {
  readonly world: World<LabTypes>
  /** Whether somebody has asked for an event before the stretch. */
  isCauseOlder = false
  readonly #timeline: Timeline
  readonly #replayer: Replayer
  readonly #events: AnyEvent[] = []
  /** For each event, the first event of its step, and the number of that step. */
  readonly #triggers: AnyEvent[] = []
  readonly #steps: number[] = []
  readonly #byType = new Map<string, AnyEvent[]>()
  readonly #trips = new Map<MessageId, Trip<LabTypes>>()
  readonly #lists = new Map<string, readonly unknown[]>()
  readonly #all: Searched = {
    events: (types) =>
      this.#list(`events ${types.join()}`, () => types.flatMap((type) => this.#byType.get(type) ?? []).toSorted(bySeq)),
    notes: (types) =>
      this.#list(`notes ${types.join()}`, () => this.events('noted').filter(({ note }) => types.includes(note.type))),
    trips: (types) =>
      this.#list(`trips ${types.join()}`, () =>
        [...this.#trips.values()]
          .filter(({ message }) => types.length === 0 || types.includes(message.type))
          .toSorted((a, b) => bySeq(a.sent, b.sent)),
      ),
    isSameStep: (a, b) => this.isSameStep(a, b),
  }
  readonly #search = searchIn(this.#all)
  readonly events: Search<LabTypes>['events'] = this.#search.events
  readonly firstEvent: Search<LabTypes>['firstEvent'] = this.#search.firstEvent
  readonly lastEvent: Search<LabTypes>['lastEvent'] = this.#search.lastEvent
  readonly notes: Search<LabTypes>['notes'] = this.#search.notes
  readonly firstNote: Search<LabTypes>['firstNote'] = this.#search.firstNote
  readonly lastNote: Search<LabTypes>['lastNote'] = this.#search.lastNote
  readonly trips: Search<LabTypes>['trips'] = this.#search.trips
  readonly firstTrip: Search<LabTypes>['firstTrip'] = this.#search.firstTrip
  readonly lastTrip: Search<LabTypes>['lastTrip'] = this.#search.lastTrip

  /** Reuses the previous recording if it is the same, as it mostly is for an answer, its list and the next answer. */
  static of(timeline: Timeline, stretch: Steps, until: Micros): Recording {
    const key = `${timeline.fingerprint()} ${timeline.moment.steps} ${stretch.first} ${stretch.last} ${until}`
    const known = previous.get(timeline)
    if (known?.key === key) {
      // Their words have the names that the previous question asked for.
      known.recording.#lists.delete('requests')
      return known.recording
    }
    const recording = new Recording(timeline, stretch, until)
    if (stretch.last === timeline.moment.steps) previous.set(timeline, { key, recording })
    return recording
  }

  /** Nothing after `until` is recorded. */
  private constructor(timeline: Timeline, { first, last }: Steps, until: Micros) {
    this.#timeline = timeline
    this.#replayer = new Replayer(timeline)
    const observer = { wants: -1, observe: (event: AnyEvent) => void this.#events.push(event) }
    const sim = first === 0 ? timeline.replay(0, observer) : this.replayTo(first)
    sim.observer = observer
    do this.#endStep(sim.steps)
    while (sim.steps < last && sim.seq < timeline.seq && sim.step(until))
    this.world = sim
  }

  #endStep(step: number): void {
    const first = this.#steps.length
    for (let place = first; place < this.#events.length; place++) {
      const event = this.#events[place] as AnyEvent
      this.#triggers.push(this.#events[first] ?? event)
      this.#steps.push(step)
      const alike = this.#byType.get(event.type)
      if (alike === undefined) this.#byType.set(event.type, [event])
      else alike.push(event)
      if (event.type === 'sent') {
        const { process: from, to, message } = event
        this.#trips.set(event.id, { from, to, message, sent: event, end: null, fate: 'flying', arrival: Infinity })
      } else if (event.type === 'delivered' || event.type === 'lost') this.#endTrip(event)
    }
  }

  #endTrip(end: AnyEvent & { type: 'delivered' | 'lost' }): void {
    const trip = this.#trips.get(end.id) ?? this.#trips.get(originalOf(end.id))
    if (trip === undefined) return
    const fate = end.type === 'lost' ? end.why : 'arrived'
    const arrival = end.type === 'lost' ? Infinity : end.seq
    this.#trips.set(end.id, { ...trip, message: end.message, end, fate, arrival })
  }

  get isEmpty(): boolean {
    return this.#events.length === 0
  }

  get reachesPresent(): boolean {
    return this.end.seq === this.#timeline.seq
  }

  get end(): AnyEvent {
    return must(this.#events.at(-1), 'an event')
  }

  #placeOf(seq: number): number {
    return seq - (this.#events[0]?.seq ?? 0)
  }

  event(seq: number | null | undefined): AnyEvent | null {
    if (!seq) return null
    if (this.#placeOf(seq) < 0) this.isCauseOlder = true
    return this.#events[this.#placeOf(seq)] ?? null
  }

  #list<Item>(key: string, make: () => readonly Item[]): readonly Item[] {
    if (!this.#lists.has(key)) this.#lists.set(key, make())
    return this.#lists.get(key) as readonly Item[]
  }

  upTo(end: AnyEvent, concerns = (_content: { type: string }) => true): Search<LabTypes> {
    const { events, notes, trips, isSameStep } = this.#all
    return searchIn({
      events: (types) => events(types).filter(({ seq }) => seq <= end.seq),
      notes: (types) => notes(types).filter(({ seq, note }) => seq <= end.seq && concerns(note)),
      trips: (types) => trips(types).filter(({ sent, message }) => sent.seq <= end.seq && concerns(message)),
      isSameStep,
    })
  }

  requests(): readonly Requested<LabTypes>[] {
    return this.#list('requests', () => {
      const wrongs = wrongAnswersOf(this.#timeline).filter((answer) => answer.seq <= this.end.seq)
      const answers = new Map(this.events('completed').map((event) => [event.operation, event]))
      return this.events('invoked').map((invoked): Requested<LabTypes> => {
        const { operation: id, process: client, what } = invoked
        const wrong = wrongs.find(({ operation }) => operation === id) ?? null
        const verdict = wrong && (wrong.promise === 'broken' ? 'broken' : 'allowed')
        const completed = answers.get(id) ?? null
        const abandoned = completed === null ? this.#crashThatEnded(invoked) : null
        const isOpen = completed === null && abandoned === null
        const text = this.#timeline.lab.operationText(what)
        return { id, client, what, text, invoked, completed, abandoned, isOpen, wrong, verdict }
      })
    })
  }

  /** The ledger closes a request without an answer when its client crashes. */
  #crashThatEnded({ operation, process, seq }: AnyEvent & { type: 'invoked' }): AnyEvent | null {
    if (this.#timeline.ledger.isOpen(operation)) return null
    return this.firstEvent('crashed', { process, after: seq }) ?? null
  }

  trigger(event: AnyEvent): AnyEvent {
    return this.#triggers[this.#placeOf(event.seq)] ?? event
  }

  broughtBy(event: AnyEvent): Trip<LabTypes> | null {
    // A process that resumes handles all waiting messages in one step.
    for (let seq = event.seq; seq >= this.trigger(event).seq; seq--) {
      const earlier = this.event(seq)
      if (earlier?.type === 'delivered') return this.#trips.get(earlier.id) ?? null
      if (earlier?.type === 'expired') return null
    }
    return null
  }

  way<One extends Trip<LabTypes>>(carriers: readonly One[], from: ProcessId, to: ProcessId, before = Infinity): One[] {
    const arrived = carriers.filter((trip) => trip.to === to && trip.arrival < before)
    const [last] = arrived.toSorted((a, b) => a.arrival - b.arrival)
    return from === to || last === undefined ? [] : [...this.way(carriers, from, last.from, last.sent.seq), last]
  }

  isSameStep(a: AnyEvent | null | undefined, b: AnyEvent | null | undefined): boolean {
    return a != null && b != null && this.trigger(a) === this.trigger(b)
  }

  faultsAround(world: World<LabTypes>, id: ProcessId, others: readonly ProcessId[]): AnyEvent[] {
    return others
      .filter((other) => other !== id && world.has(other) && world.has(id))
      .flatMap((other) => this.event(world.stopOf(other) || world.cutOf(id, other) || world.cutOf(other, id)) ?? [])
  }

  told(event: AnyEvent): Sentence | null {
    const line = this.#timeline.chronicle.stories.findLast(({ seq }) => seq === event.seq)
    return line === undefined ? null : { ...line, text: line.named ?? line.text }
  }

  worldAfter(event: AnyEvent): World<LabTypes> {
    return this.replayTo(this.stepOf(event.seq))
  }

  worldBefore(event: AnyEvent): Simulation<LabTypes> {
    return this.replayTo(Math.max(0, this.stepOf(event.seq) - 1))
  }

  tests(event: AnyEvent): readonly Traced<LabTypes>[] {
    const tests: Traced<LabTypes>[] = []
    const sim = this.worldBefore(event)
    // The handler may go on to change the values.
    sim.observer = {
      wants: 0,
      observe() {},
      trace: (_process, rule, fired, values) => void tests.push([rule, fired, { ...values }]),
    }
    sim.step()
    return tests
  }

  instantOf(event: AnyEvent): Instant {
    const { seq, at } = this.trigger(event)
    return { seq, at }
  }

  stepOf(seq: number): number {
    return must(this.#steps[this.#placeOf(seq)], 'a recorded event')
  }

  /** An independent simulation after this many steps. */
  replayTo(steps: number): Simulation<LabTypes> {
    return this.#replayer.to(steps)
  }
}
