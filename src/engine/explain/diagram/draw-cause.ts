import { must } from '../../../base/assert.ts'
import type { Micros } from '../../../base/units.ts'
import type { Inquiry } from '../../../features/cause/sketch.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Explainer, Explanation } from '../../../features/narration/explain.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import { wrongAnswersOf } from '../../timeline/answers-of.ts'
import { RunPast } from '../../timeline/past.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { assemble } from './assemble.ts'
import { Draft } from './draft.ts'
import { Recording } from './recording.ts'
import { sentencesOf } from './steps.ts'

export type LabAnswer = Pick<Explanation, 'question' | 'steps' | 'diagram'>

export const NO_ANSWER: LabAnswer = { question: null, steps: [], diagram: null }

export interface Asking {
  timeline: Timeline
  explainer: Explainer<LabTypes> | undefined
  /** The lanes of a twin's diagram. */
  lanes: readonly ProcessId[]
  /** Nothing after this instant counts. */
  until: Micros
  mayDraw: boolean
}

/** The lab's own steps that lead to a subject, and their diagram if they have one. */
export function drawCause(subject: Subject, { timeline, explainer, lanes, until, mayDraw }: Asking): LabAnswer {
  if (explainer === undefined) return NO_ANSWER
  const trace = new Recording(timeline, Math.min(until, timeOf(timeline, subject)), until)
  const focus = trace.isEmpty ? null : focusOf(trace, subject)
  if (focus === null) return NO_ANSWER
  const sketch = new Draft(timeline, trace)
  const isResult = resultsOf(trace, focus)
  const isAbout = ({ seq }: { seq: number }) => isResult(must(trace.event(seq), 'a recorded event'))
  const violation = timeline.chronicle.violations.find(({ seq }) => seq === focus.event?.seq) ?? null
  const about = { event: null, request: null, process: null, item: null, headline: null, ...focus }
  explainer.draw({ trace, sketch, violation, isAbout, ...about })
  const { question } = sketch
  if (question === null) return NO_ANSWER
  sketch.imitate(lanes.filter((id) => trace.world.has(id)))
  const diagram = mayDraw ? assemble(timeline, trace, sketch) : null
  return { question, steps: diagram?.steps ?? sentencesOf(trace, sketch), diagram }
}

function timeOf(timeline: Timeline, subject: Subject): Micros {
  const { chronicle, moment } = timeline
  switch (subject.type) {
    case 'event':
    case 'headline':
      return timeline.past(RunPast).event(subject.seq ?? 0)?.at ?? moment.at
    case 'operation':
      // A write is lost later than it is answered.
      return (
        wrongAnswersOf(timeline).find(({ operation }) => operation === subject.id)?.at ??
        chronicle.operation(subject.id)?.return ??
        moment.at
      )
    case 'mark':
    case 'moment':
      return subject.at
    default:
      return moment.at
  }
}

type Focus = Partial<Omit<Inquiry<LabTypes>, 'trace' | 'sketch'>>

/** Null if the subject is not in the recording, or is a single message, whose words say all. */
function focusOf(trace: Recording, subject: Subject): Focus | null {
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
      return subject.seq === 0 ? {} : focusOn(trace, trace.event(subject.seq))
    case 'headline':
      return { headline: subject, event: trace.event(subject.seq) }
    case 'mark': {
      const marks = trace.events('crashed', 'started', 'paused', 'resumed', 'stalled', 'invoked', 'completed')
      const isIt = ({ type, process, at }: (typeof marks)[number]) =>
        type === subject.kind && process === subject.process && at === subject.at
      return focusOn(trace, marks.find(isIt) ?? null)
    }
    case 'message':
      return null
  }
}

function resultsOf(trace: Recording, { event, process, request }: Focus): (result: AnyEvent) => boolean {
  if (process) return (result) => 'process' in result && result.process === process
  if (event && !request && trace.trigger(event).type !== 'commanded') return (result) => trace.isSameStep(result, event)
  const start = request?.invoked ?? event ?? trace.events('commanded').at(-1)
  return ({ at }) => at >= (start?.at ?? 0)
}

/** An event that begins, ends or loses a request stands for that request. */
function focusOn(trace: Recording, event: AnyEvent | null): Focus | null {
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
