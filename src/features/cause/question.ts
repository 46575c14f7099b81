import type { Micros } from '../../base/units.ts'
import type { Subject } from './subject.ts'

/** An entry of the list beside the answer to *Why?*. */
export interface ListedQuestion {
  /** The heading of its answer. */
  text: string
  subject: Subject
  /** The time of its answer's last step. Null if that step is about the present. */
  at: Micros | null
}

/** A server, a client or a stored key to which the list is narrowed. */
export interface Focus {
  type: 'process' | 'key'
  name: string
}

export interface QuestionList {
  /** Newest first. */
  questions: readonly ListedQuestion[]
  /** The stored keys to which the list can be narrowed. */
  keys: readonly string[]
  /** The errors that a lab's `draw` has thrown. Each costs the list only one question. */
  errors: readonly string[]
}

export const MOST_QUESTIONS = 8
