import type { Micros } from '../../base/units.ts'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import type { Violation } from '../../check/monitor.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes, OperationId, ProcessId } from '../../kernel/types.ts'
import type { ControlContext, Effect } from '../controls/control.ts'
import type { Sentence } from '../narration/sentence.ts'
import type { Fault } from './fault.ts'
import type { WipedDisks } from './wiped-disks.ts'

/** The things to try next in an experiment, best first. The page offers the first that can be done. */
export type Suggest<V> = (view: V, context: SuggestionContext) => Suggestions

/** Best first, with gaps for those that do not apply. */
export type Suggestions = readonly (Suggestion | false | null | undefined)[]

/** A dock control, named by its id or as `ID=VALUE`, or an effect of its own. The label is a few words: an order. */
export type Suggestion = (
  | { control: string; label?: string | undefined }
  | (Effect & { label: string; title?: string | undefined })
) & {
  /** It only ever stands in the menu. */
  more?: true
}

/** What has happened up to the instant on screen. */
export interface SuggestionContext extends ControlContext {
  /** The user's commands, oldest first. */
  done: readonly Command<LabTypes>[]
  last: Command<LabTypes> | undefined
  /** The instant of `last`, or 0. */
  actedAt: Micros
  /** The event of the user's first command at that instant. Earlier events of the instant are not its outcome. */
  actedSeq?: number | undefined
  /** The instant of the user's first command. The page prepared whatever came before. */
  firstActedAt?: Micros | undefined
  /** The user's latest request. */
  request: Request | undefined
  /** The latest request of each client that the user has asked, oldest first. */
  requests: readonly Request[]
  /** The latest event lines, oldest first. */
  events: readonly ToldEvent[]
  /** The verdicts on the clients' answers, oldest first. */
  answers: readonly JudgedAnswer[]
  violations: readonly Violation[]
  /** The names of the monitors that have reported a violation. */
  broken: readonly string[]
  /** Every fault in force. */
  faults: readonly Fault[]
  /** The faults, in force or just past, of a kind that is not in the lab's `accountsFor`. */
  unaccounted: readonly Fault[]
  wiped?: WipedDisks | undefined
}

export interface Request {
  id: OperationId
  client: ProcessId
  operation: unknown
  /** Undefined until the answer arrives. */
  outcome: unknown
  verdict: 'waiting' | 'ok' | 'failed' | 'open'
  answeredAt: Micros | undefined
  /** The lab's `operationText` and `outcomeText`. */
  words: { asked: string; answer: string | undefined }
  /** The lab's `requestWords`, if it has some for this request. */
  plain?: { request: string; owner?: string; success?: string } | null | undefined
  /** The request as a link of the chain: `Ada asked: x = 5`. */
  cause: Required<Cause>
  /** The oldest request of the same client that has no answer yet, if that is another. */
  ahead?: Request
}

export interface ToldEvent extends Sentence {
  seq: number
  at: Micros
  steps: number
}

/** One link of the chain below the headline. With an instant, it leads to that moment. */
export interface Cause {
  text: string
  at?: Micros
  seq?: number
}
