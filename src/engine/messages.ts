import type { Findings } from '../features/conditions/findings.ts'
import type { Worded } from '../base/names.ts'
import type { Result } from '../base/result.ts'
import type { Micros } from '../base/units.ts'
import type { OperationRecord } from '../check/history.ts'
import type { Upshot, Violation } from '../check/monitor.ts'
import type { MarkJob, MarkNews } from '../assignments/job.ts'
import type { Branch } from '../features/run/branch.ts'
import type { Comparison, Pair, Stride } from '../files/comparison/comparison.ts'
import type { HuntAnswer, HuntTask, HuntTargetNames } from '../hunt/task.ts'
import type { Command } from '../kernel/command.ts'
import type { Event } from '../kernel/event.ts'
import type { LabTypes, MessageId, OperationId, ProcessId } from '../kernel/types.ts'
import type { Run } from '../kernel/run.ts'
import type { CutHistory } from '../features/cuts/cut-model.ts'
import type { Window } from '../features/definition/definition.ts'
import type { Sentence, Tone } from '../features/narration/sentence.ts'
import type { RunOutcome } from '../features/outcome/result.ts'
import type { Outline, ScenarioWords } from '../features/pace/outline.ts'
import type { ExportedTest, Outcome, Replay, RunSummary, TestTitles } from '../features/pace/played.ts'
import type { Stretch, Viewer } from '../features/pace/stretch.ts'
import type { DecisionTarget, OpenedServer, ServerChoice } from '../features/rules/opened-server.ts'
import type { Moment, Place } from '../features/run/moment.ts'
import type { Expectation, Fired, Foreseen, Script, ScriptCommand, Watch } from '../features/script/script.ts'
import type { Focus, QuestionList } from '../features/cause/question.ts'
import type { Subject } from '../features/cause/subject.ts'
import type { MoveAnswer, MoveQuestion } from '../features/move/strip.ts'
import type { Explanation } from '../features/narration/explain.ts'
import type { Lanes, Overview } from '../features/narration/lanes.ts'
import type { Exercise } from '../files/exercise/exercise.ts'
import type { TestNews } from '../files/exercise/test-news.ts'
import type { MessageBytes } from '../wire/inspect/message-bytes.ts'
import type { MessageContents } from '../features/narration/contents-view.ts'
import type { MetricsView } from '../features/definition/metrics.ts'
import type { StudyProgress } from '../features/definition/study.ts'
import type { WorldView } from '../features/narration/world-view.ts'
import type { CompareJob, ComparedSide } from './compare/compare-job.ts'
import type { TrialJob, WhatIfJob, WhatIfNews } from './what-if/what-if-job.ts'
import type { SurveyJob } from '../features/survey/plan.ts'
import type { Dot } from '../features/survey/survey.ts'
import type { SearchJob, SearchNews } from './search/search-job.ts'
import type { Action } from '../features/script/script-command.ts'

/**
 * The protocol between a page (or test) and an engine: two ordered, non-blocking, one-way streams of plain data.
 *
 * `run` increases when the page opens or changes a run; replies with an older number are dropped. `turn` numbers the
 * requests that produce a frame, and each frame carries the last one it reflects.
 */
export type ToEngine =
  | (FrameRequest & { run: number; turn: number; window: Window })
  | JobMessage
  | { type: 'ask'; run: number; id: number; question: Question }
  | { type: 'cancel'; id: number }
  /** Opens a server in all later frames, or none. */
  | { type: 'choose'; choice: ServerChoice | undefined }
  /** After `compare`, moves both runs one event forward or back. */
  | { type: 'stride'; run: number; from: Pair<Place>; by: 1 | -1 }

/** The requests that produce a frame. */
type FrameRequest =
  /** Opens a run at an instant. Script parts become commands when their time comes or their condition holds. */
  | {
      type: 'open'
      value: AnyRun
      script: Script
      fired: readonly Fired[]
      expectations: readonly Expectation[]
      at: Micros
      /** Stops at this step count, if that is before the end of instant `at`. */
      steps?: number
      /** Stops right after this script part, if it fires by `at`. */
      stopAtPart?: number
      /** The other branches and the current branch's name. */
      tree?: Tree
    }
  /**
   * Shows the state after everything up to and including `at`. Only the latest request counts.
   * - `stopAtViolation` stops right after the first violation of a property.
   * - `stopAtPart` stops right after that script part fires.
   * - `waitBefore` stops right before that part, so that a presenter can trigger it.
   * - `steps` stops at that step count, for a known moment.
   */
  | { type: 'show'; at: Micros; stopAtViolation?: boolean; stopAtPart?: number; waitBefore?: number; steps?: number }
  /** Resends the current frame for another window. */
  | { type: 'look' }
  /** Moves one step forward or back. */
  | { type: 'step'; by: 1 | -1 }
  /** Applies a command at a moment and discards the future. `also` is applied right after it and undone with it. */
  | {
      type: 'command'
      /** Null means right after the previous command, whose frame has not arrived yet. */
      at: Moment | null
      command: Command<LabTypes>
      also?: readonly Command<LabTypes>[]
      /** Saves the discarded future as a branch, because the user has seen it. */
      keeps?: boolean
    }
  /** Replaces the run's commands, as one step of undo. Shows the instant `at`, and plays on up to `reached`. */
  | { type: 'rewrite'; commands: AnyRun['commands']; at: Micros; reached: Micros }
  /** Undoes the last unscripted command. */
  | { type: 'undo' }
  | { type: 'redo' }
  /** Switches to another branch at the same instant. */
  | { type: 'switch'; branch: number }
  /** Deletes or renames a branch. Null means the current one. */
  | { type: 'prune'; branch: number }
  | { type: 'rename'; branch: number | null; name: string }
  /** Undoes the deletion of a branch, but never a command. */
  | { type: 'restore' }

/** The messages that start background work, which is independent of the displayed run. */
export type JobMessage =
  /** Runs one setup with the seeds in [`from`, `to`) and reports each result when it is ready. */
  | { type: 'survey'; run: number; job: SurveyJob; from: number; to: number }
  /** Runs a range of a hunt's seeds, or shrinks one seed. The reply is one `hunted`. */
  | { type: 'hunt'; run: number; huntTarget: HuntTargetNames; task: HuntTask }
  /** Tries every order of events, and reports the states as they grow. `cancel` ends it with a verdict. */
  | { type: 'search'; run: number; job: SearchJob }
  /** Runs a lab's calculation and reports its progress and result. */
  | { type: 'study'; run: number; lab: string; name: string; request: unknown }
  /** Runs an exercise's tests on a program and reports each run. */
  | { type: 'test'; run: number; lab: string; code: string; exercise: Exercise }
  /** Plays twins of a run. The replies are `twins`. */
  | { type: 'whatIf'; run: number; job: WhatIfJob }
  /** Marks a student's answer and reports each run. */
  | { type: 'mark'; run: number; job: MarkJob }
  /** Executes two runs in lockstep and reports their first difference and their metrics. */
  | { type: 'compare'; run: number; job: CompareJob }

export type AnyRun = Run<LabTypes>
export type AnyEvent = Event<LabTypes>

export type Question =
  /** Runs until the condition holds, for at most `limit`, then shows that moment. */
  | { type: 'until'; condition: string; limit: Micros; window: Window }
  /**
   * Jumps to the next or previous event of a kind. Searches forward for at most `limit`, or back to the start.
   * With a `viewer`, phases and headlines count as a `change`.
   */
  | {
      type: 'jump'
      to: JumpKind | { answerTo: OperationId }
      by: 1 | -1
      limit: Micros
      window: Window
      viewer?: Viewer
    }
  /** Like `jump`, to a server's decision. */
  | { type: 'decision'; to: DecisionTarget; by: 1 | -1; limit: Micros; window: Window }
  | { type: 'fingerprint' }
  /** The space-time diagram of an interval. `only` limits it to one process. */
  | { type: 'lanes'; from: Micros; to: Micros; only?: ProcessId }
  /** Like `lanes`, for an interval of any length. Returns counts in at most `columns` bins instead of messages. */
  | { type: 'overview'; from: Micros; to: Micros; columns: number }
  /** The events that a consistent cut divides, up to the displayed moment. */
  | { type: 'cuts' }
  /** Every event in an interval, up to the furthest instant reached. */
  | { type: 'trace'; from: Micros; to: Micros }
  /** Metrics up to the furthest instant reached. */
  | { type: 'metrics' }
  /** What came of the run up to the displayed moment. */
  | { type: 'outcome' }
  /** Whether a condition holds at the displayed moment. */
  | { type: 'holds'; condition: string }
  | TestQuestion
  /** Which result will come first from the displayed moment on. The run stays where it is. */
  | { type: 'result'; script: Script; watch: Watch }
  /** How long the caption stays as it is at `from`. `speed` sets how far to look. The run stays where it is. */
  | { type: 'stretch'; from: Micros; speed: number; viewer: Viewer }
  /** When a scenario's captions come, and where it has its answer. The run stays where it is. */
  | {
      type: 'outline'
      script: Script
      expectations: readonly Expectation[]
      words: ScenarioWords
      until: Micros
      speed: number
    }
  /** The moment before the user's first action, and the outcome of each. The run stays where it is. */
  | { type: 'outcomes'; replay: Replay }
  /** The workload's figures are those of `sharedAt`, even if an action is followed beyond that. */
  | { type: 'summary'; until: Micros; sharedAt: Micros; speed: number }
  /** Asks for the next results for the menu of *What if…*. With a `job`, the trials start again. */
  | { type: 'trials'; job?: TrialJob }
  /** What would come of an event at another time. The run stays where it is. */
  | ({ type: 'move' } & MoveQuestion)
  /** The user's actions as the source of a Playwright test. The run stays where it is. */
  | { type: 'test'; replay: Replay; titles: TestTitles }
  /** Explains a subject's causes and what it is waiting for. Its diagram takes the `lanes` of another run's, if it can. */
  | { type: 'why'; subject: Subject; keepsIds?: boolean; lanes?: readonly string[]; offersSteps?: boolean }
  /** The questions that *Why?* offers. */
  | { type: 'questions'; focus: Focus | null; keepsIds: boolean }
  /** What happened in another branch from an instant on. */
  | { type: 'branch'; id: number; from: Micros }
  /** The contents of a message in flight, and the actions that it allows. */
  | { type: 'message'; id: MessageId }
  /** What is needed to show a message in flight as bytes. */
  | { type: 'bytes'; id: MessageId }

/** The questions about the displayed moment that only `window.netsplit` asks. */
export type TestQuestion =
  /** Why a condition holds or does not. */
  | { type: 'findings'; condition: string }
  /** The command that a verb of scenarios stands for. */
  | { type: 'verb'; said: ScriptCommand }
  /** What a server has just answered to a read that was an action on it. */
  | { type: 'valueRead'; server: ProcessId }

/** `change` (whatever is not routine), `fault`, `operation`, `violation`, `message`, a kind that the lab defines, or a message type. */
export type JumpKind = string | { message: string }

export type Answer =
  | { type: 'until'; found: boolean; at: Micros }
  | { type: 'jump'; found: boolean; at: Micros; process?: ProcessId }
  | { type: 'fingerprint'; fingerprint: string }
  | { type: 'holds'; holds: boolean }
  | { type: 'outcome'; outcome: RunOutcome }
  | { type: 'valueRead'; value: string | null }
  | { type: 'findings'; findings: Findings }
  | { type: 'verb'; commands: Action }
  | { type: 'result'; found: Foreseen | null }
  | { type: 'stretch'; stretch: Stretch }
  /** Null if the run is too long to play in advance. */
  | { type: 'outline'; outline: Outline | null }
  /** `broken` names the monitors that have found a violation by `until`. */
  | { type: 'outcomes'; outcomes: Outcome[]; until: Micros; broken: string[] }
  | { type: 'summary'; summary: RunSummary }
  | { type: 'trials'; news: WhatIfNews | null }
  | ({ type: 'move' } & MoveAnswer)
  | { type: 'test'; test: Result<ExportedTest> }
  | { type: 'lanes'; lanes: Lanes }
  | { type: 'overview'; overview: Overview }
  | { type: 'cuts'; history: Result<CutHistory> }
  | { type: 'trace'; events: readonly AnyEvent[] }
  /** Null if it is no longer in flight. */
  | { type: 'message'; message: MessageContents | null }
  | { type: 'bytes'; bytes: MessageBytes | null }
  | { type: 'metrics'; metrics: MetricsView }
  | { type: 'branch'; stories: readonly EventLine[]; violations: readonly Violation[] }
  | { type: 'why'; explanation: Explanation }
  | { type: 'questions'; list: QuestionList }
  | { type: 'error'; text: string }

export type FromEngine =
  | Frame
  /** A chronicle update. Replaces everything after event `after`. */
  | Chronicle
  /** The current run. Sent after opening, forking or a scripted command. */
  | { type: 'run'; run: number; value: AnyRun; fired: readonly Fired[]; tree: Tree }
  | { type: 'surveyed'; run: number; dots: readonly Dot[] }
  | { type: 'progress'; run: number; at: Micros; target: Micros }
  | { type: 'studying'; run: number; progress: StudyProgress }
  /** A study's result, or why its request is invalid. */
  | { type: 'studied'; run: number; outcome: Result<unknown> }
  | { type: 'twins'; run: number; news: WhatIfNews }
  | { type: 'hunted'; run: number; answer: HuntAnswer }
  | { type: 'searched'; run: number; news: SearchNews }
  | { type: 'tested'; run: number; news: TestNews }
  | { type: 'marked'; run: number; news: MarkNews }
  | { type: 'comparing'; run: number; at: Micros; until: Micros }
  | { type: 'compared'; run: number; comparison: Comparison }
  /** `stride` is null if neither run has another event in that direction. */
  | { type: 'strode'; run: number; by: 1 | -1; stride: Stride | null }
  | { type: 'answer'; id: number; answer: Answer }
  /**
   * Code loading has started or finished; the engine may be silent in between. An engine's first message reports that
   * its own code has loaded.
   */
  | { type: 'loading'; loading: boolean }
  /** The engine has failed: a handler threw, a limit was reached, or code could not be fetched. */
  | { type: 'broken'; run: number; text: string; at: Micros; missingCode?: true }

/** The branches of a run. */
export interface Tree {
  /** The current branch's name. */
  name: string
  branches: readonly Branch[]
  redoable: boolean
  /** The name of the deleted branch that the next undo puts back. */
  deleted?: string
}

export interface Frame {
  type: 'frame'
  run: number
  /** This frame reflects all requests up to this number. */
  turn: number
  moment: Moment
  /** The events executed at this instant, and the commands executed so far. They say where the next command would go. */
  stepsHere: number
  commandsDone: number
  /** Events so far: two frames with the same number show the same world. */
  seq: number
  /** The furthest instant reached on the current branch. */
  reached: Micros
  /** Nothing happens before this instant. */
  until: Micros
  world: WorldView
  view: unknown
  opened?: OpenedServer
  /** Set in the answer to a single step. */
  stepped?: ToldStep
  /** How many events each monitor has watched. */
  watched: readonly Watched[]
  /** How many acknowledged writes are lost. */
  lostWrites: number
  /** The violation that stopped the run before the requested instant. */
  stoppedAt?: Violation
  /** Set if the run stopped at the part requested by `stopAtPart`. */
  arrived?: number
  /** Set if the run is waiting at the part requested by `waitBefore`. */
  awaits?: number
}

export interface ToldStep {
  seq: number
  text: string
  /** The rule that decided; may be empty. */
  hint: string
}

/** A monitor's progress and status. */
export interface Watched {
  monitor: string
  events: number
  /** Why the monitor cannot decide its property, or null. */
  undecided: string | null
  /** Why its property is not promised in this run, or null. */
  unpromised: string | null
  unpromisedLabel: string
  upshot: Upshot | null
}

export interface Chronicle {
  type: 'chronicle'
  run: number
  /** Everything with a number above this is replaced. */
  after: number
  stories: readonly EventLine[]
  operations: readonly OperationRecord[]
  violations: readonly Violation[]
  expectations: readonly ExpectationResult[]
}

export interface EventLine
  extends Worded,
    Pick<Sentence, 'kind' | 'command' | 'action' | 'keys' | 'actor' | 'fact' | 'brief' | 'isTurn' | 'isRoutine'> {
  seq: number
  at: Micros
  steps: number
  text: string
  about: readonly ProcessId[]
  tone: Tone
  details?: NonNullable<Sentence['details']>
}

export interface ExpectationResult {
  text: string
  ok: boolean | null
  /** When it was met or violated. Null if neither happened. */
  at: Micros | null
  /** The end of its time window, if it had not come true by then. */
  missedAt?: Micros
}

export type {
  Branch,
  ComparedSide,
  CompareJob,
  Expectation,
  Fired,
  TrialJob,
  WhatIfJob,
  WhatIfNews,
  Moment,
  Script,
  SearchJob,
  SearchNews,
}
