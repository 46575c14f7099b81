import type { Micros } from '../../base/units.ts'
import type { Cause, Event } from '../../kernel/event.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import type { CauseDiagram, CauseStep, Instant } from '../cause/diagram.ts'
import type { ListedQuestion } from '../cause/question.ts'
import type { Inquiry } from '../cause/sketch.ts'
import type { Sentence, Tone } from './sentence.ts'

/** The answer to *Why?*. Plain data. */
export interface Explanation {
  /** The lab's question, and its steps in the order of time. Null and empty if the lab has no answer of its own. */
  question: string | null
  steps: readonly CauseStep[]
  /** The same steps as a picture. Null if the order of events is not the reason. */
  diagram: CauseDiagram | null
  /** The question about each step, where the lab has one. Empty unless these were asked for. */
  further: readonly (ListedQuestion | null)[]
  chain: Chain
}

/** The causes of the subject's event, as the kernel has recorded them. It needs no help from the lab. */
export interface Chain {
  /** The faults and decisions in at most three sentences. Empty if the lab has an answer of its own. */
  summary: readonly string[]
  /** From the event back to its root. */
  lines: readonly Line[]
  /** The same path, for *Timeline*. */
  hops: readonly Hop[]
}

export interface Line {
  text: string
  tone: Tone
  about: readonly ProcessId[]
  event: Instant
  /** The root cause. */
  root: Root | null
}

/** The end of a chain of causes. */
export type Root = 'user' | 'scenario' | 'workload' | 'timer' | 'chance' | 'start'

/** One step of the causal past, between two places of the diagram. */
export interface Hop {
  kind: Cause['kind']
  from: Spot
  to: Spot
}

export interface Spot {
  process: ProcessId
  at: Micros
}

/** A lab's own answers to *Why?*. */
export interface Explainer<T extends LabTypes> {
  /** Puts the steps that lead to the subject into the `sketch`. If it asks no question, the lab has no answer. */
  draw(inquiry: Inquiry<T>): void
  /** The items of a process that the list of questions offers, the most telling first. Name a stored key as itself. */
  items?(world: World<T>, process: ProcessId): readonly string[]
}

/** Access to past events, which are replayed on demand. */
export interface Past<T extends LabTypes> {
  /** Null beyond the executed part of the run. */
  event(seq: number): Event<T> | null
  /** The event's narration, if any. */
  told(seq: number): Sentence | null
  /** The event before in the same process; null at its start. */
  before(event: Event<T>): Event<T> | null
}

/** A handler emits far fewer events than this. */
const MOST_IN_HANDLER = 200

/** The event that triggered this event's handler, which may be the event itself. */
export function headOf<T extends LabTypes>(past: Past<T>, event: Event<T>): Event<T> | null {
  let now: Event<T> | null = event
  for (let i = 0; now !== null && i <= MOST_IN_HANDLER; i++, now = past.before(now)) if (HEADS.has(now.type)) return now
  return null
}

/** The event types that trigger a handler. */
const HEADS = new Set<string>(['expired', 'delivered', 'started', 'acted', 'invoked', 'broke'])

/** The event's cause of this kind, or null. */
export function causeOf<T extends LabTypes>(event: Event<T>, kind: Cause['kind']): number | null {
  return event.causes.find((cause) => cause.kind === kind)?.seq ?? null
}
