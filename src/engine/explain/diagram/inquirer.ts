import { must } from '../../../base/assert.ts'
import type { Micros } from '../../../base/units.ts'
import type { SavedWrite } from '../../../check/ledger/store.ts'
import { drawAbandoned } from '../../../features/cause/abandoned.ts'
import type { Inquiry } from '../../../features/cause/sketch.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Explainer } from '../../../features/narration/explain.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import { wrongAnswersOf } from '../../timeline/answers-of.ts'
import { RunPast } from '../../timeline/past.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { Draft } from './draft.ts'
import { Recording, stretchAround } from './recording.ts'

/** A lab's question about a subject, and what it has drawn to answer it. */
export interface Sketched {
  question: string
  trace: Recording
  draft: Draft
}

interface Limits {
  /** Nothing after this instant counts. */
  until?: Micros
  /** How many stretches of the run it may replay. A subject in a further one gets no answer. */
  mostStretches?: number
}

/** Puts subjects to a lab's `draw`. Subjects in the same stretch of the run share one recording. */
export class Inquirer {
  readonly #timeline: Timeline
  readonly #explainer: Explainer<LabTypes> | undefined
  readonly #limits: Limits
  readonly #recordings = new Map<string, Recording>()

  constructor(timeline: Timeline, explainer: Explainer<LabTypes> | undefined, limits: Limits = {}) {
    this.#timeline = timeline
    this.#explainer = explainer
    this.#limits = limits
  }

  /** The time around which a subject's causes are searched. */
  timeOf(subject: Subject): Micros {
    return timeOf(this.#timeline, subject)
  }

  /** Whether its limits let it replay the stretch around this time. */
  reaches(at: Micros): boolean {
    return this.#recordingAround(at) !== null
  }

  /** Null if the lab has no answer. */
  sketch(subject: Subject, at = this.timeOf(subject)): Sketched | null {
    const trace = this.#recordingAround(at)
    const target = trace === null || trace.isEmpty ? null : targetOf(trace, subject)
    if (trace === null || target === null) return null
    trace.isCauseOlder = false
    const draft = new Draft(this.#timeline, trace)
    const isResult = resultsOf(trace, target)
    const isAbout = ({ seq }: { seq: number }) => isResult(must(trace.event(seq), 'a recorded event'))
    const violation = this.#timeline.chronicle.violations.find(({ seq }) => seq === target.event?.seq) ?? null
    const about = { event: null, request: null, process: null, item: null, headline: null, ...target }
    const lost = about.event && !about.request ? this.#lostAt(about.event) : null
    const inquiry = { trace, sketch: draft, violation, lost, isAbout, ...about }
    if (!about.request || !drawAbandoned(inquiry, about.request)) this.#explainer?.draw(inquiry)
    return draft.question === null ? null : { question: draft.question, trace, draft }
  }

  #lostAt({ seq }: AnyEvent): SavedWrite | null {
    const { ledger } = this.#timeline
    const losses = [...ledger.lostWrites(), ...ledger.returnedWrites()]
    return losses.find((one) => one.seq === seq && one.operation === null)?.write ?? null
  }

  #recordingAround(at: Micros): Recording | null {
    const { until = Infinity, mostStretches = Infinity } = this.#limits
    const stretch = stretchAround(this.#timeline, Math.min(until, at))
    const key = `${stretch.first} ${stretch.last}`
    if (!this.#recordings.has(key) && this.#recordings.size < mostStretches)
      this.#recordings.set(key, Recording.of(this.#timeline, stretch, until))
    return this.#recordings.get(key) ?? null
  }
}

function timeOf(timeline: Timeline, subject: Subject): Micros {
  const { chronicle, moment } = timeline
  switch (subject.type) {
    case 'event':
    case 'headline':
      return timeline.past(RunPast).event(subject.seq ?? 0)?.at ?? moment.at
    case 'operation': {
      const record = timeline.ledger.isOpen(subject.id) ? null : chronicle.operation(subject.id)
      // A write is lost later than it is answered.
      const wrong = wrongAnswersOf(timeline).find(({ operation }) => operation === subject.id)
      return wrong?.at ?? record?.return ?? record?.call ?? moment.at
    }
    case 'mark':
    case 'moment':
      return subject.at
    default:
      return moment.at
  }
}

type Target = Partial<Omit<Inquiry<LabTypes>, 'trace' | 'sketch'>>

/** Null if the subject is not in the recording, or is a single message, whose words say all. */
function targetOf(trace: Recording, subject: Subject): Target | null {
  switch (subject.type) {
    case 'process':
      return { process: subject.process }
    case 'moment':
      return subject.of === undefined ? {} : { process: subject.of }
    case 'item':
      return { process: subject.process, item: subject.name }
    case 'operation': {
      const request = trace.requests().find(({ id }) => id === subject.id)
      return request === undefined ? null : { request }
    }
    case 'event':
      return subject.seq === 0 ? {} : targetAt(trace, trace.event(subject.seq))
    case 'headline':
      return { headline: subject, event: trace.event(subject.seq) }
    case 'mark': {
      const marks = trace.events('crashed', 'started', 'paused', 'resumed', 'stalled', 'invoked', 'completed')
      const isIt = ({ type, process, at }: (typeof marks)[number]) =>
        type === subject.kind && process === subject.process && at === subject.at
      return targetAt(trace, marks.find(isIt) ?? null)
    }
    case 'message':
      return null
  }
}

function resultsOf(trace: Recording, { event, process, request }: Target): (result: AnyEvent) => boolean {
  if (process) return (result) => 'process' in result && result.process === process
  if (event && !request && trace.trigger(event).type !== 'commanded') return (result) => trace.isSameStep(result, event)
  const start = request?.invoked ?? event ?? trace.events('commanded').at(-1)
  return ({ at }) => at >= (start?.at ?? 0)
}

/** An event that begins, ends or loses a request stands for that request. */
function targetAt(trace: Recording, event: AnyEvent | null): Target | null {
  if (event === null) return null
  const isAsking = event.type === 'commanded' && event.command.type === 'invoke'
  const request =
    trace.requests().find(({ wrong }) => wrong?.seq === event.seq) ??
    trace
      .requests()
      .find(
        ({ invoked, completed }) =>
          invoked === event || completed === event || (isAsking && invoked.seq > event.seq && invoked.at === event.at),
      )
  return { event, request: request ?? null }
}
