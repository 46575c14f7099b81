import type { Micros } from '../../base/units.ts'
import type { Violation } from '../../check/monitor.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes, OperationId, ProcessId, Traced, World } from '../../kernel/types.ts'
import type { Holding, StateRow, Verdict } from './diagram.ts'
import type { Subject } from './subject.ts'

/* What a lab declares for *Why?*. The engine follows these declarations backwards, and draws. `S` is a server's state. */

/** Something that a server has or lacks, such as a log entry or a belief. */
export interface Fact<T extends LabTypes, S> {
  /** It follows “sends”, “gets” and “without”: `entry 3`. Facts with the same name are the same. */
  readonly name: string
  /** Its words on arrows and bars, if they are shorter than the name. */
  readonly label?: string
  readonly hue?: number | null
  /** Whether a server keeps it on disk. */
  readonly isDurable?: boolean
  /** A server must have this first, as it must have an entry before it can apply it. */
  readonly needs?: Fact<T, S> | undefined
  holds(state: S): boolean
  /** Whether the message carries it. If omitted, none does. */
  isIn?(message: T['message']): boolean
  /** A server's bar, if its label alone would not do. Null if the fact is never shown on bars. */
  readonly bar?: ((state: S) => Holding | null) | null
}

/** A server waits for answers from several others. */
export interface Quorum<T extends LabTypes, S> {
  readonly members: readonly ProcessId[]
  readonly counted: readonly ProcessId[]
  readonly isMet: boolean
  /** The wait began when the server got this fact, or this long ago. */
  readonly since: Fact<T, S> | Micros
  asks(message: T['message']): boolean
  /** Whether it is an answer that counts. */
  answers(message: T['message']): boolean
}

/** One cause of a claim. `on` is another server than the claim's own. */
export type Ground<T extends LabTypes, S> =
  | { type: 'has' | 'lacks' | 'lost'; fact: Fact<T, S>; on?: ProcessId | undefined }
  | { type: 'quorum'; quorum: Quorum<T, S> }
  | { type: 'trigger' }
  | { type: 'away' | 'clock'; of: readonly ProcessId[] }

export const grounds = {
  /** The server has or had this fact. */
  has: <T extends LabTypes, S>(fact: Fact<T, S>, on?: ProcessId): Ground<T, S> => ({ type: 'has', fact, on }),
  /** The server lacks or lacked this fact. */
  lacks: <T extends LabTypes, S>(fact: Fact<T, S>, on?: ProcessId): Ground<T, S> => ({ type: 'lacks', fact, on }),
  /** Like `lacks`, but only if the server has had the fact before. */
  lost: <T extends LabTypes, S>(fact: Fact<T, S>, on?: ProcessId): Ground<T, S> => ({ type: 'lost', fact, on }),
  quorum: <T extends LabTypes, S>(quorum: Quorum<T, S>): Ground<T, S> => ({ type: 'quorum', quorum }),
  /** The message, timeout or command that ran the handler. */
  trigger: { type: 'trigger' },
  /** Those of these servers that are stopped, or cut off from the claim's own. */
  away: (...of: ProcessId[]) => ({ type: 'away', of }) as const,
  /** Those of these servers whose clocks were changed. */
  clock: (...of: ProcessId[]) => ({ type: 'clock', of }) as const,
} as const

/** A decision of a server, or something that holds for it now. */
export interface Claim<T extends LabTypes, S> {
  /** `Why did n5 refuse entry 4?` */
  readonly question: string
  /** A word or two beside its mark. */
  readonly label: string
  /** Its numbered step, in a sentence or two. */
  readonly says: string
  /** The most important first. The default is the trigger. */
  readonly grounds?: readonly (Ground<T, S> | false | null | undefined)[]
  /** The things that were compared, side by side. */
  readonly card?: readonly StateRow[] | undefined
  readonly verdict?: Verdict | null
  /** The fact that it writes, if its handler makes several decisions. */
  readonly makes?: Fact<T, S>
  /** The messages that it sends and that belong in its own diagram, such as a refusal. */
  sends?(message: T['message']): boolean
  /** The stored key, and the other processes, by which the list of questions can be narrowed to it. */
  readonly key?: string | undefined
  readonly about?: readonly ProcessId[]
  /** The list shows only the newest claim of a series. The default is the question. */
  readonly series?: string
  /** Its step, if the server has made a decision of this series several times in a row. */
  again?(times: number): string
  /** Set if it is not listed. It can still be a step. */
  readonly isRoutine?: boolean
}

/** A claim about the moment on screen. */
export interface Standing<T extends LabTypes, S> extends Claim<T, S> {
  readonly on: ProcessId
  /** The request that waits because of it. */
  readonly delays?: OperationId | undefined
  /** Set if order is not its cause. The answer is then these sentences and `says`, beside the stage. */
  readonly words?: readonly string[]
}

/** One run of a handler. */
export interface Handled<T extends LabTypes, S> {
  readonly self: ProcessId
  readonly before: S
  readonly after: S
  readonly config: T['config']
  readonly trigger: Event<T>
  /** If a timer ran the handler, how long ago it was set, rounded: `207 ms`. Otherwise empty. */
  readonly waited: string
  readonly notes: readonly T['note'][]
  readonly tests: readonly Traced<T>[]
  /** The run just after it. Reading this replays up to a thousand steps. */
  readonly scene: Scene<T, S>
}

/** The run at one moment. */
export interface Scene<T extends LabTypes, S> {
  readonly world: World<T>
  /** A server's state, or its last one if it is down. */
  readonly stateOf: (id: ProcessId) => S | null
}

type Maybe<Value> = Value | false | null | undefined
type Typed = { readonly type: string }
type ByType<Union extends Typed, T extends LabTypes, S> = {
  readonly [K in Union['type']]?: (
    one: Union & { type: K },
    handled: Handled<T, S>,
  ) => Maybe<Claim<T, S>> | Claim<T, S>[]
}

/** What a question stands for: a claim, or the event that gave a server a fact. */
export type Target<T extends LabTypes, S> = Standing<T, S> | Gain<T, S>

export interface Gain<T extends LabTypes, S> {
  readonly got: Fact<T, S>
  readonly on: ProcessId
  /** Set to ask about the server with which the fact began, and not about one that only heard it. */
  readonly atOrigin?: boolean
  /** The default is the question of the decision. */
  readonly question?: string
}

export interface Reasons<T extends LabTypes, S> {
  /** The decisions: by note, by rule that fired, and by message that was sent. */
  readonly notes?: ByType<T['note'], T, S>
  readonly rules?: {
    readonly [Id in keyof T['rules']]?: (values: T['rules'][Id], handled: Handled<T, S>) => Maybe<Claim<T, S>>
  }
  readonly sends?: ByType<T['message'], T, S>
  /** What holds for a server now and is worth a question, the most pressing first. */
  standing?(id: ProcessId, scene: Scene<T, S>): Maybe<Standing<T, S>>[]
  /** The target of a headline, an item or an event that is no decision. */
  target?(subject: Subject, scene: Scene<T, S>): Maybe<Target<T, S>>
  /** The fact that an answered request has written or read, and the servers that answered it, alone or as a quorum. */
  answer?(
    what: T['operation'],
    outcome: T['outcome'],
    scene: Scene<T, S>,
  ): Maybe<{ fact: Maybe<Fact<T, S>>; from: readonly ProcessId[]; isQuorum?: boolean }>
  /** For each planted mistake, the sentence for a handler in which it acts. */
  readonly mistakes?: Readonly<Record<string, (handled: Handled<T, S>) => Maybe<string>>>
  /** The causes of a broken rule, besides the decision that broke it. */
  broken?(violation: Violation, scene: Scene<T, S>): Claim<T, S>['grounds']
  /** A message's words on an arrow. The default is the lab's `label`. */
  arrow?(message: T['message']): { label: string; hue?: number | null }
  /** A server's bar in a diagram that follows no fact. One that `leads` is always shown. */
  role?(state: S): Holding | null
  /** A server's part in the key that a question is about, under its name: `owner`. */
  part?(id: ProcessId, key: string, scene: Scene<T, S>): Maybe<string>
  /** The colour of all servers, in place of that of the lab's `lane`. */
  readonly hue?: number
}

/** Erases the type of a server's state, so that the declarations fit in a lab. */
export const defineReasons = <T extends LabTypes, S>(reasons: Reasons<T, S>) => reasons as unknown as Reasons<T, object>

export type AnyFact = Fact<LabTypes, object>
export type AnyClaim = Claim<LabTypes, object>
export type AnyReasons = Reasons<LabTypes, object>
