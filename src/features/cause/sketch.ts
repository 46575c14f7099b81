import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import type { SavedWrite } from '../../check/ledger/store.ts'
import type { Violation } from '../../check/monitor.ts'
import type { Event, EventOf } from '../../kernel/event.ts'
import type { LabTypes, OperationId, ProcessId, Traced, World } from '../../kernel/types.ts'
import type { Sentence } from '../narration/sentence.ts'
import type { Holding, StateRow, Verdict } from './diagram.ts'
import type { Search } from './search.ts'
import type { AskedHeadline } from './subject.ts'
import type { Trip } from './trip.ts'

/** What a lab gets to draw a cause. If nothing is set but `trace` and `sketch`, the question is about the whole run. */
export interface Inquiry<T extends LabTypes> {
  trace: Trace<T>
  sketch: CauseSketch<T>
  event: Event<T> | null
  request: Requested<T> | null
  process: ProcessId | null
  /** An item of `process`, as the lab names it. */
  item: string | null
  /**
   * Whether the question may be about this result: it is part of `event` or happens at `process`. If the question is
   * about a command or the whole run, it follows that command or the last one.
   */
  isAbout: (result: { seq: number }) => boolean
  /** The state of affairs that a headline or a result has named. */
  headline: AskedHeadline | null
  /** The property that was found broken at `event`. */
  violation: Violation | null
  /** The write that was lost at `event`, if no request made it. */
  lost: SavedWrite | null
}

/** A client's operation. */
export interface Requested<T extends LabTypes> {
  id: OperationId
  client: ProcessId
  what: T['operation']
  /** The lab's `operationText`. */
  text: string
  invoked: Event<T>
  completed: EventOf<T, 'completed'> | null
  /** The crash of its client, if that has ended it without an answer. */
  abandoned: Event<T> | null
  /** Whether its client still waits for it, as the ledger has it. */
  isOpen: boolean
  /** Set if its answer is wrong, or its write was lost. */
  wrong: JudgedAnswer | null
  /** Amber or red if it is `wrong`. */
  verdict: Verdict | null
}

/** A bounded stretch of the run, up to the moment on screen. */
export interface Trace<T extends LabTypes> extends Search<T> {
  /** The last event, and the state after it. */
  readonly end: Event<T>
  readonly world: World<T>
  event(seq: number | null | undefined): Event<T> | null
  /** Searches only up to an event. `concerns` also narrows the notes and messages. */
  upTo(end: Event<T>, concerns?: (content: T['note'] | T['message']) => boolean): Search<T>
  requests(): readonly Requested<T>[]
  /** The first event of the same step, which ran the handler. */
  trigger(event: Event<T>): Event<T>
  /** The message whose arrival led to this event in the same step. */
  broughtBy(event: Event<T>): Trip<T> | null
  /** The hops by which news first got from one process to another. `carriers` are the messages that contain it. */
  way<One extends Trip<T>>(carriers: readonly One[], from: ProcessId, to: ProcessId): One[]
  isSameStep(a: Event<T> | null | undefined, b: Event<T> | null | undefined): boolean
  /** The crash, pause or cut that keeps a process from each of these others, for those that have one. */
  faultsAround(world: World<T>, id: ProcessId, others: readonly ProcessId[]): Event<T>[]
  told(event: Event<T>): Sentence | null
  /** It replays up to a thousand steps, so it is not for loops over events. */
  worldAfter(event: Event<T>): World<T>
  /** The state before the event's step. It replays like `worldAfter`. */
  worldBefore(event: Event<T>): World<T>
  /** The rules that were tested in the event's step, with the values that they compared. It replays like `worldAfter`. */
  tests(event: Event<T>): readonly Traced<T>[]
}

export interface ArrowLook {
  hue?: number | null
  verdict?: Verdict | null
}

export interface LaneLook {
  hue?: number
  role?: string
}

type Nothing = false | null | undefined

export interface MarkLook {
  /** Defaults to the event's process. */
  on?: ProcessId | Nothing
  /** Defaults to `broken` if the mark has a `mistake`. */
  verdict?: Verdict | null | undefined
  /** Makes it a numbered step with this sentence. */
  tell?: string | Nothing
  /** The things that were compared here, side by side. Rows without cells are left out. */
  shows?: readonly StateRow[] | Nothing
  /** The name of the planted mistake that acts in this step. */
  mistake?: string | Nothing
}

type Some<Thing> = Thing | null | undefined | readonly (Thing | null | undefined)[]

/**
 * Collects the parts of a diagram. It takes only events of the run, and reads bars from the replayed state. Crashes,
 * pauses and cuts are added. If there are too many lanes, those without a mark go, the last mentioned first.
 */
export interface CauseSketch<T extends LabTypes> {
  /** Null until the lab has asked one. */
  readonly question: string | null
  /** Without a question, the lab gives no answer. */
  ask(question: string): void
  /** Messages with the same ends and the same fate become one arrow with a count. */
  arrow(trips: Some<Trip<T>>, label: string, look?: ArrowLook): void
  mark(event: Event<T> | null | undefined, label: string, look?: MarkLook): void
  /**
   * Makes a numbered step of the command behind an event or a lost message, such as “You cut n1 off.”, and adds `tell`
   * to that sentence. Returns false if no command caused it. Several causes share one step, at the earliest command.
   */
  fault(causes: Some<Event<T> | Trip<T>>, look?: MarkLook): boolean
  /** A step without a place in a diagram, by default about the present. The whole answer is then sentences alone. */
  say(text: string, event?: Event<T> | null): void
  /** Asks a question, and answers it with `say`. Empty sentences are left out. */
  answer(question: string, sentences: readonly (string | false | null | undefined)[], event?: Event<T> | null): void
  /** Like `fault`, for the stop or cut that keeps two processes apart, by default at present. */
  faultBetween(a: ProcessId, b: ProcessId, world?: World<T>): boolean
  /** The label defaults to `waits 207 ms`. */
  wait(process: ProcessId, from: Event<T>, to: Event<T>, label?: string): void
  shade(processes: readonly ProcessId[], from: Event<T>, to: Event<T>, label: string, verdict?: Verdict | null): void
  outline(processes: readonly ProcessId[], from: Event<T>, to: Event<T>, label: string): void
  /** Gives a process a lane, even if nothing else is drawn on it. */
  show(...processes: ProcessId[]): void
  /** Draws these processes as people. Those with the role `client` always are. */
  people(...processes: ProcessId[]): void
  /** Gives a lane its own colour, and a role such as `sequencer` under its name. */
  cast(process: ProcessId, look: LaneLook): void
  /** What a running process is or holds. It may depend only on that process's state. */
  bars(holding: (world: World<T>, process: ProcessId) => Holding | null): void
  /** The colour of all servers, in place of that of the lab's `lane`. */
  colour(hue: number): void
  toScale(): void
  /** Why these messages were lost, as a clause: `n2 and n3 are down`. Empty if none was. */
  obstacle(trips: Some<Trip<T>>): string
  /** The time between two events, rounded: `207 ms`. */
  between(from: Event<T>, to: Event<T>): string
}
