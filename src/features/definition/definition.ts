import type { Command } from '../../kernel/command.ts'
import type { Random } from '../../base/random.ts'
import type { Micros } from '../../base/units.ts'
import type { Store } from '../../check/ledger/store.ts'
import type { Monitor } from '../../check/monitor.ts'
import type { HistoryReader } from '../../check/reader.ts'
import type { Event } from '../../kernel/event.ts'
import type { TestSupport } from '../conditions/findings.ts'
import type { ControlContext, Controls } from '../controls/control.ts'
import type { Fault, FaultKind } from '../situation/fault.ts'
import type { Situate } from '../situation/situation.ts'
import type { Suggest } from '../situation/suggestion.ts'
import type { CutModel } from '../cuts/cut-model.ts'
import type { Explainer } from '../narration/explain.ts'
import type { ContentsField } from '../narration/contents-view.ts'
import type { OpenConsole } from './console.ts'
import type { LabResults } from '../outcome/result.ts'
import type { WhatIfModel } from '../what-if/model.ts'
import type { Cures } from './cures.ts'
import type { Picture } from './pictures.ts'
import type { Glossary } from './glossary.ts'
import type { Metric } from './metrics.ts'
import type { HuntHints } from './hunt.ts'
import type { ProgramBox } from '../program/running.ts'
import type { AnyWords, Rulebook } from '../rules/rulebook.ts'
import type { OutcomeWords, Sentence } from '../narration/sentence.ts'
import type { ScriptReader } from './script-reader.ts'
import type { SearchModel } from '../run/search-model.ts'
import type { StartModel } from '../start/start-model.ts'
import type { Study } from './study.ts'
import type { SiteSurvey } from '../survey/outage.ts'
import type { Survey } from '../survey/survey.ts'
import type { Named } from '../narration/namer.ts'
import type { WorldView } from '../narration/world-view.ts'
import type { Transit, Wire } from '../../wire/wire.ts'
import type {
  ClockSettings,
  DiskSettings,
  LabTypes,
  NetworkSettings,
  ProcessId,
  ProcessSetup,
  Protocol,
  Workload,
  World,
} from '../../kernel/types.ts'
import type { Engine } from '../../kernel/core.ts'
import type { Setting, Preset, Mistake } from './parts/setting.ts'
import type { Topic } from './parts/topic.ts'
import type { Predicate, Seen } from './parts/predicate.ts'
import type { Requests, Verb, LabCommand } from './parts/verb.ts'

/**
 * A lab's engine: everything that the simulation, CLI, exports and tests need. It does not depend on React or workers.
 * The UI is in the lab's `view` folder and imports only types and pure helpers from the engine.
 */
export interface Lab<T extends LabTypes> extends LabBase<T>, Capabilities<T> {
  /** The configuration fields that a user may set. The first three are always visible. */
  readonly settings: readonly Setting<T>[]
  /** The choices in the page's header. Every setup belongs to exactly one. Every built-in lab declares at least one. */
  readonly topics?: readonly Topic<T>[]
  /** The pictures of the stage and their parts, for the beats of lessons. A topic that has none gets one without parts. */
  readonly pictures?: readonly Picture[]
  /** The controls in the dock: at most four, counting the page's *Cut* or *Heal*, and at most three settings. */
  controls?(view: T['view'], context: ControlContext): Controls
  /** The headline of free play, its causes and what to try next. Loaded on demand. */
  situation?(): Promise<Situate<T['view']>>
  /** Its own part of a run's outcome: the few results that its stage is about. Loaded on demand. */
  results?(): Promise<LabResults<T>>
  /** The kinds of fault under which its causes and predictions hold. Defaults to `down`, `paused` and `cut`. */
  readonly accountsFor?: readonly FaultKind[] | { of(config: T['config']): readonly FaultKind[] }['of']
  /** The faults in force that the lab's own actions have made. They get tags, and its narration accounts for them. */
  ownFaults?(view: T['view']): Fault[]
  /** Whether every message goes by stream, so that loss and duplication change nothing. */
  usesOnlyStreams?(config: T['config']): boolean
  /** Its pictures mark a single or one-way cut so clearly that it needs no tag. */
  readonly drawsPartialCuts?: boolean
  /** For a lab without `situation`: what to try next. If omitted, the page suggests controls and faults. */
  suggestions?(): Promise<Suggest<T['view']>>
  /** Maps client operations for the history checker. Omit if there is nothing to check. */
  readonly history?: HistoryReader<T['operation'], T['outcome']>
  /** How the ledger finds lost writes in a run with these settings. Without a store, they are not checked. */
  store?(config: T['config']): Store<T> | undefined
  readonly monitors: readonly Monitor<T>[]
  readonly mistakes: readonly Mistake<T>[]
  readonly predicates: readonly Predicate<T>[]
  /** The message types that scenarios may name. If omitted, any name is accepted. */
  readonly messageTypes?: readonly T['message']['type'][]
  /** The timers of each role. In `suspect SERVER`, the capitals match one word. If omitted, any name is accepted. */
  readonly timerNames?: Readonly<Record<string, readonly string[]>>
  /** The valid actions and operations. If omitted, they are not validated. */
  readonly requests?: Requests
  /** Names that resolve to a process at run time, such as `leader`. */
  readonly aliases: Record<string, (world: World<T>) => ProcessId | null>
  /** Further ways to write a command in a scenario: `{ "write": "x = 5", "via": "n1" }`. */
  readonly verbs: readonly Verb<T>[]
  /** Describes a notable event in one sentence; null for other events. */
  story(event: Event<T>, world: World<T>): Sentence | null
  /** A process's name on the page, such as `Ada` for `c1`. It replaces the ids that text marks with `who`. */
  nameOf?(id: ProcessId, run: Named<T['config']>): string
  /** How *What if…* names a process in “Without the crash of …”, if its name alone does not say what it is: `the stock service`. */
  nounOf?(id: ProcessId, run: Named<T['config']>): string | undefined
  /** Why a command that is not refused has no effect, or null. It is told and warned of, and adds no event. */
  whyFutile?(command: Command<T>, world: World<T>): string | null
  /** Describes an action, as a phrase that follows “You”. Identical phrases at the same instant are merged. */
  actionText?(action: T['action'], process: ProcessId): string
  /** Finds the `steps` of one action among an instant's commands. Exports tell them in one such phrase: `replaced n3`. */
  jointAction?(commands: readonly Command<T>[]): { text: string; steps: readonly Command<T>[] } | undefined
  /** The servers that hold data. If one of them was wiped, the stage stops marking it so. By default the mark stays. */
  serversWithData?(view: T['view']): ProcessId[]
  /** The lab's questions and explanations for *Why?*. Loaded on demand. */
  explain?(): Promise<Explainer<T>>
  /** The lab's technical terms. Loaded on demand. */
  glossary?(): Promise<Glossary>
}

/** What only some labs need. Every field is optional. */
interface Capabilities<T extends LabTypes>
  extends Variants<T>,
    Places<T>,
    Shortcuts<T>,
    Mechanism<T>,
    Analyses<T>,
    Wording<T>,
    MessageTools<T>,
    OutsideInput<T> {}

/** For a lab with several engines. */
interface Variants<T extends LabTypes> {
  /** The setting that selects the engine, in a lab with several. `labWithVariants` fills it in. */
  readonly variantSetting?: string
  /** Whether a monitor applies to this configuration. If omitted, all monitors apply. */
  watches?(monitor: string, config: T['config']): boolean
}

/** For a lab whose servers can stand at several sites. */
interface Places<T extends LabTypes> {
  readonly sites?: {
    /** Whether a plan may choose the site of the first leader. */
    readonly hasLeader?: boolean
    /** Whether a plan may give each site's copies, which a run keeps as the text `config.copies`. */
    readonly hasCopies?: boolean
    survey(): Promise<SiteSurvey<T>>
    /** The defaults that suit the longest round trip, and agree with the settings that are `given`. */
    config(roundTrip: Micros, usual: T['config'], given: Partial<T['config']>): Partial<T['config']>
    /** The settings that the page does not offer with sites, and why other values allow no sites. */
    readonly fixed?: readonly string[]
    refusal?(config: T['config'], sites: number): string | null
  }
}

/** For a lab that offers groups of settings, of commands, or moments to jump to. */
interface Shortcuts<T extends LabTypes> {
  /** Groups of settings that can be applied during a run. */
  readonly presets?: readonly Preset<T>[]
  /** Actions on many servers at one instant, such as expiring all their timers together. */
  atOnce?(view: T['view'], world: WorldView, at: Micros): readonly AtOnce<T>[]
  /** Jump targets in addition to faults, operations, violations and messages. */
  readonly jumps?: readonly Jump<T>[]
}

/** For a lab that shows how it works: its rules, a given state, or the order of its events. */
interface Mechanism<T extends LabTypes> extends Pick<Engine<T>, 'decide'> {
  /** The variables and rules of an opened server, for the roles and runs to which it `applies`. Loaded on demand. */
  readonly rulebook?: { applies(config: T['config'], role: string): boolean; load(): Promise<Rulebook<T, AnyWords>> }
  /** Lets a run start from a given state, which it keeps as the text `config.start`. Loaded on demand. */
  readonly start?: { applies?(config: T['config']): boolean; load(): Promise<StartModel<T>> }
  /** The events and the count of the Timeline's consistent cuts, in the runs to which it `applies`. Loaded on demand. */
  readonly consistentCuts?: { applies(config: T['config']): boolean; load(): Promise<CutModel<T>> }
  /** How far a process's clock is ahead, in a lab whose processes correct their clocks. */
  clockError?(world: World<T>, process: ProcessId): Micros
}

/** For a lab that is measured or explored beyond the run on the stage. */
interface Analyses<T extends LabTypes> {
  /** Metrics in addition to client latency and traffic. */
  readonly metrics?: readonly Metric<T>[]
  /** Calculations outside the run, by name. Loaded on demand. */
  readonly studies?: Readonly<Record<string, () => Promise<Study>>>
  /** The questions that many runs answer. Loaded on demand. */
  surveys?(): Promise<readonly Survey<T>[]>
  /** Hints for hunts. Loaded when a hunt starts. */
  readonly hunt?: () => Promise<HuntHints<T>>
  /** Allows a search of every order. Loaded when one starts. */
  readonly search?: () => Promise<SearchModel<T>>
  /** The changes of settings that may prevent a wrong answer. Loaded on demand. */
  cures?(): Promise<Cures<T>>
  /** Further changes to try in *What if…*. Loaded on demand. */
  whatIf?(): Promise<WhatIfModel<T>>
  /** For users' tests: above all the state behind the lab's sentences, which a failure reports. Loaded on demand. */
  tests?(): Promise<TestSupport<T>>
}

/** For a lab that adjusts the narration that all labs share. */
interface Wording<T extends LabTypes> extends Pick<Engine<T>, 'exitIsShutdown'> {
  /** Whether `story` tells this send, delivery, timer or disk event, which it is otherwise not asked about. */
  isTold?(event: Event<T>, world: World<T>): boolean
  /**
   * Tells the arrival of a message that matters, where *Forward* stops: `n2 receives x = 1 from n1`. Null for routine
   * traffic. `world` is the state after it. If omitted, messages with a `payload` matter.
   */
  arrival?(message: T['message'], from: ProcessId, to: ProcessId, world: World<T>): string | null
  /** Plain words for a routine delivery or timer. Null keeps the shared wording. */
  routineText?(event: Event<T>): string | null
  /**
   * Plain words for a request in a run's outcome, if it is no read or write of a key. `request` follows “Ada’s”, and
   * `success` or `refusal` follows that: “Ada’s proposal of pink” “loses to purple”. `outcome` is undefined
   * until the answer arrives. `wrong` tells a stale, lost or wrong answer, which may have a `code`. `owner` replaces
   * the client's name.
   */
  requestWords?(
    what: T['operation'],
    outcome: T['outcome'] | undefined,
    code?: string,
  ): { request: string; owner?: string; success?: string; refusal?: string; wrong?: string } | null
  /** Respells process ids in the sentences that all labs share: `dave` as `Dave`. */
  spell?(text: string, world: World<T>): string
}

/** For a lab whose messages users take apart, edit, or send between versions of a schema. */
interface MessageTools<T extends LabTypes> {
  /** The schema of the lab's messages, for TLV and Protocol Buffers. Loaded on demand. Without it there is only JSON. */
  wire?(): Promise<Wire>
  /** Puts a message into its sender's words, for its card: `Vote for me in term 3.` If omitted, the card quotes its pill. */
  speech?(): Promise<{ says(message: T['message']): string }>
  /** Describes a message field by field. If omitted, the raw fields are shown. */
  contents?(message: T['message']): readonly ContentsField[]
  /** Suggested replacements for a message from `from`. The message card lists them beside *Edit*. */
  instead?(
    message: T['message'],
    from: ProcessId,
    world: World<T>,
  ): readonly { readonly label: string; readonly message: T['message'] }[]
  /** How a message is written and read, in a lab whose processes can run different versions of the schema. */
  transit?(message: T['message'], from: ProcessId, to: ProcessId, world: World<T>): Transit | null
  /** Describes a `configure` command with `restart`, as a phrase that follows “You”. */
  restartText?(config: Partial<T['config']>, process: ProcessId): string
}

/** For a lab that runs what users wrote: programs, scripts or console commands. */
interface OutsideInput<T extends LabTypes> {
  /** Returns this lab with servers that run user programs in `box`. Omit if the lab does not support programs. */
  withPrograms?(box: ProgramBox): Lab<T>
  /** Set if actions are the output of programs outside the run. They are then not told as somebody's commands. */
  readonly actionsAreOutput?: true
  /** Reads the scripts that users open as files, such as SQL. Loaded on demand. */
  scripts?(): Promise<ScriptReader>
  /** The real system's command-line client, for `netsplit console`. Loaded on demand. */
  console?(): Promise<OpenConsole<T>>
}

/** The part of a lab needed to set up, simulate and draw a run. The library's `defaultSetup` needs no more. */
export interface LabBase<T extends LabTypes> {
  readonly id: string
  /** Increment this whenever behaviour changes. A run keeps the version that it was created with. */
  readonly version: string
  /** The earlier versions that the lab still plays, with the defaults that differed. */
  readonly earlier?: Readonly<Record<string, Earlier<T>>>
  readonly about: About
  readonly protocol: Protocol<T>
  readonly defaults: Defaults<T>
  /** A server's processing time per message. It is part of the link latency and matters when the server is slowed. */
  readonly handling?: Micros
  /**
   * The reason why this message from `from` cannot be altered or forged, or null if it can. The kernel uses it to
   * reject `replace` and `inject`. If omitted, every message can be changed.
   */
  mayReplace?(message: T['message'], from: ProcessId, world: World<T>): string | null
  /** The processes of a cluster with this many servers, including clients. May depend on the configuration. */
  processes(servers: number, config?: T['config']): readonly ProcessSetup[]
  workload(random: Random, n: number, settings: Workload, config: T['config'], labVersion?: number): T['operation']
  /** The weight, colour and label of a process's lane in the space-time diagram, given its current state. */
  lane(world: World<T>, process: ProcessId): LaneStyle
  /** An operation in a few words: `x ← 5`. */
  operationText(what: T['operation']): string
  outcomeText(outcome: T['outcome']): OutcomeWords
  /** A message in a word or two, for its mark on the stage. */
  label(message: T['message']): string
  /** The data that a message carries, in a few letters, for its pill on the stage. Null for a routine message. */
  payload?(message: T['message']): string | null
  /** The one write that a message carries, for the common picture of two stores. */
  written?(message: T['message']): { key: string; value: string } | undefined
  /** The fields of a message on which its look depends. */
  facts?(message: T['message']): object | undefined
  /** The value that determines a message's colour, such as its term; null for none. */
  hue(message: T['message']): number | null
  /** Builds the view data, limited to the visible window. */
  observe(world: World<T>, window: Window, past?: Pick<Seen, 'shown' | 'history' | 'ledger'>): T['view']
}

export interface About {
  title: string
  /** One line for the list of labs. */
  says: string
  /** Groups the list of labs. Subjects are listed in the order in which the course first uses them. */
  subject?: string
}

/**
 * Defaults of an earlier version. Omitted values equal the current ones. Settings added later take the value that
 * disables them.
 */
export interface Earlier<T extends LabTypes> {
  config?: Partial<T['config']>
  network?: Partial<NetworkSettings>
  disk?: Partial<DiskSettings>
  workload?: Partial<Workload>
  handling?: Micros
}

export interface Defaults<T extends LabTypes> {
  servers: number
  minServers: number
  maxServers: number
  config: T['config']
  network: NetworkSettings
  disk: DiskSettings
  /** The greatest usual latency of its topics. A run that is set up with more has a fault. Defaults to three times `network`'s. */
  slowestLatency?: Micros
  /** Initial clock errors. If omitted, clocks are exact. */
  clocks?: ClockSettings
  workload: Workload
  /** The instant that a fresh page begins at: late enough that there is something to see. */
  opensAt: Micros
  /** Simulated seconds per second on a page that has just been opened. */
  speed: number
}

/** A kind of moment to jump to, identified by note types. */
export interface Jump<T extends LabTypes> {
  id: string
  /** In the singular: `Election`. */
  label: string
  says: string
  notes: readonly T['note']['type'][]
}

/** Several commands at one instant, under one button. */
export interface AtOnce<T extends LabTypes> {
  id: string
  label: string
  says: string
  /** Why it cannot be done now, or null. */
  disabled: string | null
  commands: readonly LabCommand<T>[]
}

export interface LaneStyle {
  weight: 'thin' | 'dashed' | 'bold'
  /** The value that determines the colour, such as a term; null for none. */
  hue: number | null
  /** In words: `leader of term 3`. */
  label: string
}

/** The visible part of long content, such as the first log index. */
export type Window = Readonly<Record<string, number>>

// Type erasure: a catalogue holds labs of different types, and each receives only its own values.
// oxlint-disable-next-line typescript/no-explicit-any
export type AnyLab = Lab<any>

// oxlint-disable-next-line typescript/no-explicit-any
export type AnyLabBase = LabBase<any>

/** Lab loaders by folder name. */
export type LabLoaders = Record<string, LabLoader>

export interface LabLoader {
  (): Promise<AnyLab>
  /** The content of one of the lab's built-in scenarios, for lessons that include a story. A name such as `cap/intro` is a comparison's. Null if there is none. */
  scenario?: ((name: string) => Promise<unknown>) | undefined
}
