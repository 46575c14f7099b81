import type { Micros } from '../../base/units.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { Subject } from './subject.ts'

/** An entry of the list beside *Why?*. Plain data. */
export interface Question {
  /** It begins with “Why”. */
  text: string
  subject: Subject
  /** Null if it is about the moment on screen. */
  at: Micros | null
  /** The processes and the stored key by which the list can be narrowed to it. Its own process is the first. */
  about: readonly ProcessId[]
  key?: string | undefined
  /** Of the questions of one series, the list shows only the newest. */
  series: string
}
