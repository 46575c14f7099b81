import type { Micros } from '../../base/units.ts'
import type { FromFile } from './open/read-file.ts'
import type { OperationRecord } from '../../check/history.ts'
import type { Violation } from '../../check/monitor.ts'
import type {
  AnyRun,
  Expectation,
  ExpectationResult,
  Fired,
  Frame,
  JumpKind,
  Script,
  EventLine,
  Tree,
} from '../../engine/messages.ts'
import type { ProcessId, Workload } from '../../kernel/types.ts'
import type { StoryAnswer } from '../../files/scenario/answers.ts'
import type { Challenge } from '../../files/scenario/challenge.ts'
import type { ConfigFile } from '../../features/definition/config-file.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { LessonRun } from '../../files/scenario/scenario.ts'
import type { ScenarioFile } from '../../files/scenario/scenario-schema.ts'
import type { Step, WrongMove } from '../../files/scenario/steps.ts'
import type { ServerChoice } from '../../features/rules/opened-server.ts'
import type { LabView, OpenedProgram } from '../../ui/lab-view.ts'
import type { Place } from './address/place.ts'
import type { Outline } from '../../features/pace/outline.ts'
import type { LooseAnswerFields } from '../../files/scenario/answer-fields.ts'
import type { Playback } from '../../files/scenario/playback.ts'

export type Theme = 'paper' | 'night'
/** A notice's severity, which determines how long it stays. */
export type Tone = 'plain' | 'bad'
/** The UI scale. */
export type PageSize = 'desk' | 'projector'

/** The scenario of the current run. */
export interface PlannedScenario extends LooseAnswerFields {
  /** The id of a built-in scenario, such as `raft/leader-crash`. Empty for a custom one. */
  id: string
  title: string
  about: string
  until: Micros
  /** What the reader has done in a story whose `steps` were made from the pauses of a script. */
  converted?: {
    /** The reader's actions in earlier runs of the story. */
    gestures: readonly string[]
    /** The number of the reader's actions in this run that the story has an answer to. */
    answered: number
    /** The story before the reader's last action. */
    before?: Detour | null
  }
  /** Lesson steps at which playback pauses. Empty if the scenario plays straight through. */
  steps: readonly Step[]
  /** What to remember after the last step, in Markdown. */
  recap?: readonly string[]
  /** The runs of a lesson in beats. `until` and `question` are those of the current step's run. */
  runs?: readonly LessonRun[] | undefined
  source?: ScenarioFile | undefined
  /** The file's exact commands. */
  recorded?: AnyRun['commands']
  answers?: readonly StoryAnswer[]
  playback: Playback
  challenge: Challenge | null
  /** The lesson editor shows its draft as a reader would see it. */
  isDraft?: true
}

/** The lesson or story that the user left by acting on their own, as it was at that moment. */
export interface Detour {
  step: number
  script: Script
  fired: readonly Fired[]
  scenario: PlannedScenario
  run: AnyRun
  expectations: readonly Expectation[]
}

/** A scenario leads through the run. */
export interface Guided {
  type: 'story' | 'lesson' | 'challenge'
  scenario: PlannedScenario
  step: number
  /** The reader's wrong move at the current task, and the instant at which playback stops to explain it. */
  wrong: { move: WrongMove; at: Micros } | null
  /** The task, while the stage plays a wrong move from that move's own script. */
  aside: Detour | null
}

/** What the page does with its own run. An experiment is free play with things to try. */
export type RunMode = Guided | { type: 'free' | 'experiment'; detour: Detour | null } | { type: 'editor' }

/** What the page is doing. A comparison shows two labs under one script, and the page's own run waits behind it. */
export type Mode = RunMode | { type: 'comparison'; id: string; title: string; behind: RunMode }

/** The parts of the run's mode, for code that reads them in any mode. The store derives them; nothing can set them. */
export interface ModeViews extends Pick<Guided, 'step' | 'wrong' | 'aside'> {
  scenario: PlannedScenario | null
  detour: Detour | null
}

/** The page's state: the engine's latest frame and the UI state. The simulation itself lives in the engine. */
export interface PageState extends ModeViews {
  /** Null while the lab loads. */
  lab: { engine: AnyLab; view: LabView<unknown> } | null
  mode: Mode
  /** How an address names the page's own run. */
  place: Place
  /** The scenario's question. It stays while the user goes on in the same topic. */
  question: string | undefined
  /** The way back to the exercise or chart that opened this run. `about` says which run it is. */
  cameFrom: { label: string; about?: string; open(): void } | null
  script: Script
  fired: readonly Fired[]
  /** The course of a scenario that plays by itself. Undefined until the engine has looked, and null if it found none. */
  outline: Outline | null | undefined
  /** Chooses among the outline's cues of one instant. */
  cue: number
  run: AnyRun | null
  /** The run's branches. */
  tree: Tree
  /**
   * Set by an action in the past. The future that it left is the first branch with an id above `newestId`. `isBack`
   * means that the user has switched to that future.
   */
  rewound: { newestId: number; isBack: boolean } | null
  /**
   * Where the run comes from. `shared`: it is still as a file or a link gave it. `setup`: the user began it in place of
   * another run at the same address, for example with other settings. `page`: any other run.
   */
  origin: 'page' | 'shared' | 'setup'
  /** Goes up with every open, command and undo; older answers are dropped. */
  generation: number
  frame: Frame | null
  /** The furthest instant that has been shown of this run. */
  reached: Micros
  stories: readonly EventLine[]
  operations: readonly OperationRecord[]
  violations: readonly Violation[]
  expectations: readonly ExpectationResult[]
  /** An imported history, shown in the Client tab instead of the run's own. */
  foreign: (FromFile & { name: string }) | null
  /** The last imported configuration file of a real system. */
  configFile: ConfigFile | null
  /** A program or an exercise from a file of the user's, for the lab that runs programs. */
  program: OpenedProgram | null
  playing: boolean
  /** Simulated seconds per second; Infinity for as fast as it goes. */
  speed: number
  /** The speed *Auto* is chosen. In free play, `speed` is then that of an idle run. */
  isAuto: boolean
  /** The speed from before the user chose one. *Auto* returns to it. */
  usualSpeed: number | null
  /**
   * Set while *Auto* moves the clock: its present speed, whether it gives the caption time to be read, and whether it
   * is between two stretches, where the caption changes.
   */
  pace: { speed: number; isPaced: boolean; isTurning: boolean } | null
  selected: ProcessId | null
  /** The server that the reader opened at this lesson step, and the algorithm that they asked to read. */
  opened: { choice: ServerChoice; step: number; algorithm?: string | undefined } | null
  menu: { process: ProcessId; x: number; y: number } | null
  dialog:
    | 'help'
    | 'manual'
    | 'bytes'
    | 'calculators'
    | 'teacher'
    | 'assignment'
    | 'config'
    | 'course'
    | 'exercises'
    | 'cut'
    | 'held'
    | 'lab'
    | 'lesson'
    | 'settings'
    | 'jump'
    | 'share'
    | 'branches'
    | 'compare'
    | 'whatIf'
    | 'practice'
    | 'role'
    | 'runs'
    | 'offline'
    | 'why'
    | 'hunt'
    | 'search'
    | 'sites'
    | 'ownSites'
    | 'plans'
    | 'start'
    | 'survey'
    | 'history'
    | null
  panel: string | null
  /** Whether Inspect is open. */
  details: boolean
  timeline: boolean
  /** The reader has put the Timeline in place of the stage, to drag a consistent cut. */
  showsCut: boolean
  /** The reader's cut meets the goal of the current beat. */
  isCutFound: boolean
  /** A first visit and the logo show a headline and one action. */
  welcome: boolean
  theme: Theme
  size: PageSize
  embedded: boolean
  /** Presentation mode. `blank` blacks out the screen, and `qr` fills it with a QR code. */
  presenting: 'on' | 'blank' | 'qr' | null
  /** Playing stops where a property breaks for the first time. */
  stopAtViolation: boolean
  /** The workload that the switch starts. Null uses the lab's default. */
  mix: Workload | null
  /** The last jump target, repeated by keyboard shortcuts. */
  jumpTo: JumpKind | null
  /** Plain notices disappear by themselves. Bad ones, such as invalid input or a worker restart, must be dismissed. */
  notices: Readonly<Record<Tone, string | null>>
  /** An action offered with the notice that has this text. A brief notice is shown over the time bar. */
  offer: { text: string; label: string; take(): void } | null
  /** Engine code is loading. */
  loading: boolean
  /** Progress of a long seek or search. */
  progress: { at: Micros; target: Micros } | null
}
