import type { Command } from '../../kernel/command.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Findings } from '../../features/conditions/findings.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import type { RenderOptions } from '../../features/run/clip.ts'
import type { SlideFile, SlideOptions } from '../../features/run/slides.ts'
import type { ReportedResult } from '../../features/outcome/report.ts'
import type { Verbs } from './test-verb-names.ts'
import type { WhatIfReport } from '../../features/what-if/report.ts'
import type { WhatIfChange } from '../../features/what-if/variation.ts'

export type { Grade, ResultKind } from '../../features/outcome/result.ts'
export type { Findings, ReportedResult, ScriptCommand, Verbs }

/** One entry of a scenario's `expect`, or a challenge's goal. */
export interface ExpectationState {
  text: string
  /** Null while the run has not decided it. */
  ok: boolean | null
  /** When it was met or broken, in simulated microseconds. Null if neither happened. */
  at: number | null
  /** The end of its time window, if it had not come true by then. */
  missedAt?: number
}

export interface ScenarioState {
  untilMs: number
  /** The texts of the expectations that have failed. A goal that the user has missed is not among them. */
  failed: readonly string[]
  /** The scenario is ready-made, and the user has acted in it. Its expectations may then be about another run. */
  isAltered: boolean
  /** In a comparison, the expectations about both sides' answers. */
  together?: readonly ExpectationState[]
}

/** What a story or lesson has on screen. Steps and pages are counted from 1. A story counts its stops. */
export interface ShownBeat {
  step: number
  steps: number
  page: number
  pages: number
  kind: 'tell' | 'ask' | 'reveal' | 'do' | 'recap'
}

/** The displayed state and position of the run, for tests. */
export interface PageSnapshot {
  lab: string
  seed: number
  atMs: number
  steps: number
  playing: boolean
  world: unknown
  view: unknown
  /** The last 1,000 client operations. */
  operations: readonly unknown[]
  violations: readonly unknown[]
  expectations: ExpectationState[]
  /** Missing in a run without a scenario. */
  scenario?: ScenarioState
  /** The last 1,000. */
  stories: readonly { atMs: number; text: string }[]
  commands: readonly unknown[]
  /** The settings whose values are probably not meant. Missing if there are none. */
  warnings?: readonly string[]
  /** Both runs of a comparison. The fields above are then those of the first, but `violations` has those of both. */
  sides?: readonly (PageSnapshot & { name: string })[]
}

/** The options of the verbs `write` and `read`, and how long to wait for the answer. */
export interface RequestOptions {
  /** The server to ask. */
  via?: string
  client?: string
  /** How Raft reads, such as `dirty`. */
  mode?: string
  /** By default 60,000. */
  limitMs?: number
}

/** The answer to a write or a read, or the lack of one. */
export interface Reply {
  /**
   * `unknown`: the client gave up or was refused, and a write may still take effect. `failed`: it had no effect.
   * `waiting`: the limit came first.
   */
  status: 'ok' | 'unknown' | 'failed' | 'waiting'
  /** The value that a read returned. Null for none, and for siblings. */
  value: string | null
  /** All values that a read returned. The ring may return several siblings. */
  values: readonly string[]
  /** Its name in conditions, such as `c1#2`. Null if no client was involved. */
  operation: string | null
  tookMs: number
}

/** The diagram that *Why?* draws. */
export interface WhyPicture {
  question: string
  /** Its numbered sentences. */
  steps: readonly string[]
  svg: string
}

/** In a comparison, the name of the side that a call is about. Without it, the call is about both. */
interface OnSide {
  side?: string | undefined
}

/**
 * `window.netsplit`, for Playwright and similar tools. Each promise resolves after its frame is painted, so tests need
 * not sleep. Times are simulated milliseconds.
 */
export interface TestApi {
  /** Resolves when the first run is on screen. */
  ready: Promise<void>
  /** Resolves when nothing is opening or loading and, unless the run plays, the engine and the layout are at rest. */
  settled(): Promise<void>
  /** What the page could not follow in the address that it was loaded with, such as an unknown lab or parameter, or a damaged link. */
  addressProblems(): Promise<string[]>
  /** The displayed state. If a lab or scenario is being opened, waits for its first frame. */
  state(): Promise<PageSnapshot>
  /** Applies a command, or a verb of scenarios such as `{ write: 'x = 5' }`, at the displayed instant. */
  dispatch(command: Command<LabTypes> | Verbs | ScriptCommand): Promise<PageSnapshot>
  /** Pauses, writes as the verb `write` does, and runs on to the answer. */
  write(what: string, options?: RequestOptions): Promise<Reply>
  /** The same for the verb `read`. */
  read(what: string, options?: RequestOptions): Promise<Reply>
  /** Plays at `speed` simulated seconds per second. 0 pauses. Any other speed under 0.01 plays at 0.01, with a warning. */
  play(speed?: number): Promise<PageSnapshot>
  /** Pauses at the displayed moment. */
  pause(): Promise<PageSnapshot>
  /** Pauses and advances by `ms`. */
  advance(ms: number): Promise<PageSnapshot>
  /** Pauses, and shows this instant. */
  seek(ms: number): Promise<PageSnapshot>
  /** Pauses, and runs on until a condition of the predicate language holds. Rejects if it does not within the limit. */
  runUntil(condition: string, options?: { limitMs?: number } & OnSide): Promise<PageSnapshot>
  /** Opens a scenario, paused at its start: a ready-made one by its name, or any as YAML text, JSON text or an object. */
  open(scenario: string | object, options?: { seed?: number }): Promise<PageSnapshot>
  /** A hash of every event up to the displayed moment, as 16 hexadecimal digits. Two sides give two, with a space. */
  fingerprint(options?: OnSide): Promise<string>
  /** Whether a condition of the predicate language holds at the displayed instant. Rejects if it is invalid. */
  holds(condition: string, options?: OnSide): Promise<boolean>
  /** Why a condition holds or does not: each sentence's truth, the state behind it, the faults and the last commands. */
  findings(condition: string, options?: OnSide): Promise<Findings>
  /** What has come of the run by the displayed instant, worst first. A comparison needs a `side`. */
  results(options?: OnSide): Promise<ReportedResult[]>
  /** Draws the cause of the worst result, or of a scenario's answer. Null if it has no diagram, and in a comparison. */
  why(): Promise<WhyPicture | null>
  /** Replays the run so far with one thing changed, as in `{ preVote: true }`, and returns both outcomes. */
  whatIf(change: WhatIfChange): Promise<WhatIfReport>
  /** Pauses and returns the text of a run file that opens at the displayed moment. */
  runFile(): Promise<string>
  /** Pauses and returns a URL that opens this page at the displayed moment. */
  link(): Promise<string>
  /** The beat of the story or lesson on screen, once playback has come to it. Null in a free run. */
  beat(): Promise<ShownBeat | null>
  /** Goes to the next beat or page, as *Next* or *Show me* would, and returns it. Null after the last. */
  nextBeat(): Promise<ShownBeat | null>
  /** At a task, shows the explanation of its wrong move of this number, from 1. Null if it has no such move. */
  wrongMove(number: number): Promise<ShownBeat | null>
  /** Films a stretch of the run at 16:9 with its captions. A `png` shows the instant `toMs`. */
  render(options: RenderOptions): Promise<Blob>
  /** Exports the open story or lesson as a deck, with a slide for each beat. The page stays as it is. */
  slides(options: SlideOptions): Promise<SlideFile<Blob>>
}

export const CALLS = [
  'settled',
  'addressProblems',
  'state',
  'dispatch',
  'whatIf',
  'write',
  'read',
  'play',
  'pause',
  'advance',
  'seek',
  'runUntil',
  'open',
  'fingerprint',
  'holds',
  'findings',
  'results',
  'why',
  'runFile',
  'link',
  'beat',
  'nextBeat',
  'wrongMove',
  'render',
  'slides',
] as const satisfies readonly (keyof TestApi)[]

/** The implementation loads on the first call. */
export type TestCalls = Pick<TestApi, (typeof CALLS)[number]>

/** The calls that a comparison answers in its own way. */
export type RunCalls = Omit<
  TestCalls,
  'settled' | 'addressProblems' | 'open' | 'beat' | 'nextBeat' | 'wrongMove' | 'render' | 'slides' | 'whatIf' | 'why'
>
