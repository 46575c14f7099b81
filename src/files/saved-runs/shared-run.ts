import type { Micros } from '../../base/units.ts'
import type { LabTypes, ProcessId, Setup } from '../../kernel/types.ts'
import type { Run } from '../../kernel/run.ts'
import { canonical, same } from '../../check/plain.ts'
import { hashString } from '../../base/hash.ts'
import { type Branch, FIRST_BRANCH, sharedCommands } from '../../features/run/branch.ts'
import type { Challenge } from '../scenario/challenge.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Moment } from '../../features/run/moment.ts'
import { labAt } from '../../features/definition/versions.ts'
import type { Expectation, Fired, Script } from '../../features/script/script.ts'
import { defaultSetup, serverCount } from '../../features/definition/setup.ts'
import type { Together } from '../comparison/sides.ts'
import type { LessonRun, Scenario } from '../scenario/scenario.ts'
import type { Step } from '../scenario/steps.ts'
import { isSwitches } from '../../features/definition/switches.ts'
import type { SharedData } from './shape.ts'
import { type AnswerFields, answerFieldsOf, type LooseAnswerFields } from '../scenario/answer-fields.ts'

/** A run to share, with the displayed moment and the fingerprint at that moment. */
export interface SharedRun {
  run: Run<LabTypes>
  /** Null for a run without a scenario. */
  plan: SharedPlan | null
  /** The script parts that have fired. */
  fired: readonly Fired[]
  moment: Moment
  view: SharedView
  /** 16 hex digits, taken at `moment`. Null for a locally saved run that was never compared. */
  fingerprint: string | null
  futures: SharedFutures
  /** The other run of a comparison. */
  beside?: SharedBeside
}

/** The second run of a comparison. It has the same plan but may belong to another lab. */
export interface SharedBeside {
  /** Names of the main run and this run. */
  names: readonly [string, string]
  /** Its branch id, or null if it was created for the comparison. */
  branch: number | null
  run: Run<LabTypes>
  fired: readonly Fired[]
  /** Expectations for a run of another lab. Defaults to those of the main run. */
  expectations?: readonly Expectation[]
  /** Its script, if a part is for one side only. Defaults to that of the main run. */
  script?: Script
  /** How far both are compared. */
  until: Micros
  moment: Moment
  /** 16 hexadecimal digits, at its moment. */
  fingerprint: string | null
}

/** The current branch's name and the other branches. */
export interface SharedFutures {
  name: string
  branches: readonly Branch[]
}

/** For a run that was never forked. */
export const ONE_FUTURE: SharedFutures = { name: FIRST_BRANCH, branches: [] }

/** The part of a scenario that a run needs. */
export interface SharedPlan {
  /** The id of a built-in scenario, such as `raft/leader-crash`. Empty for a custom one. */
  id: string
  title: string
  about: string
  until: Micros
  script: Script
  expectations: readonly Expectation[]
  /** Lesson steps of a built-in scenario. Not serialised. */
  steps?: readonly Step[]
  recap?: readonly string[]
  /** All runs of a built-in lesson in beats, and the first step of the one that this plan is for. Not serialised. */
  beats?: { runs: readonly LessonRun[]; step: number }
  /** The question and answers of a built-in story, under the name that the earlier plans have. Only a conclusion, its question and its picture are serialised. */
  scene?: Pick<Scenario, keyof AnswerFields | 'answers'> & {
    /** The seed that a built-in conclusion is about. */
    seed?: number
  }
  /** The challenge of a built-in scenario. */
  challenge?: Challenge | null
  /** Expectations across both sides of a built-in comparison. */
  together?: readonly Together[]
}

/** UI state shared with the run. */
export interface SharedView {
  panel: string | null
  selected: ProcessId | null
  /** Simulated seconds per second. */
  speed: number
  /** The speed *Auto*: free play slows down and hurries by itself, and `speed` is that of an idle run. */
  auto?: boolean
  /** The picture of a lab whose runs can be drawn in several ways. */
  picture?: string
  /** The panel, the key and the client that the user had chosen on the stage. */
  inputs?: Readonly<Record<string, string>>
}

/**
 * Serialises a shared run, omitting lab defaults. A built-in scenario is stored as name and digest unless `whole` is
 * set. `other` is the compared run's lab, if different; without it, that setup is written in full.
 */
export function dataOf(newest: AnyLab, shared: SharedRun, whole = false, other: AnyLab | null = null): SharedData {
  const { run, plan, fired, moment, view, fingerprint, futures, beside } = shared
  const lab = labAt(newest, run.labVersion)
  const format = formatOf(shared)
  const { engine, labVersion } = run
  return {
    netsplit: 'run',
    format,
    engine,
    lab: run.lab,
    labVersion,
    setup: setupData(lab, run.setup, whole),
    ...(run.commands.length > 0 && { commands: run.commands as never }),
    ...(plan !== null && { scenario: planData(lab, plan, whole) }),
    ...(fired.length > 0 && { fired: fired as never }),
    moment,
    view: viewData(view),
    ...(fingerprint !== null && { fingerprint }),
    ...(format > 1 && { future: futures.name }),
    ...(futures.branches.length > 0 && { branches: futures.branches.map((each) => branchData(each, run.commands)) }),
    ...(beside !== undefined && {
      beside: run.lab === beside.run.lab ? besideData(lab, beside, run, whole) : otherLabData(other, beside),
    }),
  }
}

/** The lowest format that can express the run, as docs/FORMATS.md lists them. */
export function formatOf({ run, futures: { name, branches }, beside }: SharedRun): 1 | 2 | 3 | 4 | 5 {
  if (run.setup.sites ?? beside?.run.setup.sites) return 5
  if ([run, beside?.run, ...branches].some((one) => one?.commands.some(({ command }) => 'also' in command))) return 5
  if (beside !== undefined) return beside.run.lab === run.lab ? 3 : 4
  return branches.length > 0 || name !== FIRST_BRANCH ? 2 : 1
}

function besideData(lab: AnyLab, beside: SharedBeside, shown: Run<LabTypes>, whole: boolean): SharedData['beside'] {
  const { names, branch, run, fired, until, moment, fingerprint } = beside
  return {
    names: [names[0], names[1]],
    ...(branch !== null && { branch }),
    ...(beside.script !== undefined && { script: beside.script as never }),
    ...(!same(run.setup, shown.setup) && { setup: setupData(lab, run.setup, whole) }),
    ...commandsData(run.commands, fired, shown.commands),
    until,
    moment,
    ...(fingerprint !== null && { fingerprint }),
  }
}

/** A run of another lab shares nothing with the first one. */
function otherLabData(
  lab: AnyLab | null,
  { names, run, fired, expectations, script, until, moment, fingerprint }: SharedBeside,
): SharedData['beside'] {
  const { workload, ...setup } = run.setup
  const full = { ...setup, ...(workload && { workload }) } as never
  return {
    names: [names[0], names[1]],
    lab: run.lab,
    labVersion: run.labVersion,
    setup: lab === null ? full : setupData(labAt(lab, run.labVersion), run.setup, false),
    ...commandsData(run.commands, fired, []),
    ...(expectations !== undefined && { expectations: expectations as never }),
    ...(script !== undefined && { script: script as never }),
    until,
    moment,
    ...(fingerprint !== null && { fingerprint }),
  }
}

function branchData({ id, name, commands, fired, reached }: Branch, shown: Branch['commands']) {
  return { id, name, ...commandsData(commands, fired, shown), reached }
}

/** What was done in another run. The commands that it shares with the run on screen are stored as a count. */
function commandsData(commands: Branch['commands'], fired: readonly Fired[], shown: Branch['commands']) {
  const shares = sharedCommands(commands, shown)
  const rest = commands.slice(shares)
  return {
    ...(shares > 0 && { shares }),
    ...(rest.length > 0 && { commands: rest as never }),
    ...(fired.length > 0 && { fired: fired as never }),
  }
}

/** 8 hexadecimal digits over what a scenario does and expects. */
export function digestOf({ script, expectations, until }: SharedPlan): string {
  const parts = script.map((part) => {
    const { shownAfter: _, ...rest } = part
    return rest
  })
  return (hashString(canonical([parts, expectations, until])) >>> 0).toString(16).padStart(8, '0')
}

function planData(lab: AnyLab, plan: SharedPlan, whole: boolean): SharedData['scenario'] {
  const { id, steps: _, recap: _recap, beats: _beats, scene, challenge: __, together: ___, ...own } = plan
  if (id !== '' && !whole) return { id, digest: digestOf(plan) }
  const { answers: _answers, ...words } = answerOfPlan(scene ?? {}).scene ?? {}
  const stills = scene?.stills?.map(({ other, ...still }) => {
    if (other === undefined) return still
    const { run, ...rest } = other
    return { ...still, other: { setup: setupData(lab, run.setup, whole), commands: run.commands, ...rest } }
  })
  return { ...own, ...words, ...(stills && { stills }) } as never
}

/** The part of a plan that holds a conclusion, its question and its picture. Empty without a conclusion. */
export const answerOfPlan = (of: LooseAnswerFields): Pick<SharedPlan, 'scene'> =>
  of.conclusion === undefined ? {} : { scene: { answers: [], conclusion: of.conclusion, ...answerFieldsOf(of) } }

/** The `scene` of a built-in scenario's plan. */
export const sceneOf = (scenario: Scenario): NonNullable<SharedPlan['scene']> => ({
  answers: scenario.answers,
  ...answerFieldsOf(scenario),
  ...(scenario.conclusion && { seed: scenario.run.setup.seed }),
})

function viewData({ panel, selected, speed, auto, picture, inputs }: SharedView): SharedData['view'] {
  return {
    ...(panel !== null && { panel }),
    ...(selected !== null && { selected }),
    ...(Number.isFinite(speed) && { speed }),
    ...(auto === true && { auto }),
    ...(picture !== undefined && { picture }),
    ...(inputs && { inputs }),
  }
}

function setupData(lab: AnyLab, setup: Setup<LabTypes>, whole: boolean): SharedData['setup'] {
  const { seed, processes, config, network, disk, clocks, workload } = setup
  const servers = serverCount(processes)
  const usual = defaultSetup<LabTypes>(lab, seed, usualNumber(lab, servers), config)
  const changed = <V extends object>(now: V, before: V): V => (whole ? now : differences(now, before)) as V
  return {
    seed,
    ...(same(processes, usual.processes) ? { servers } : { processes: processes as never }),
    ...(setup.sites && { sites: setup.sites as never }),
    config: changed(config, lab.defaults.config as object) as Record<string, unknown>,
    network: changed(network, usual.network),
    disk: changed(disk, usual.disk),
    ...(clocks !== undefined && (whole || !same(clocks, usual.clocks)) && { clocks }),
    ...(workload && { workload }),
  }
}

const usualNumber = ({ defaults }: AnyLab, servers: number): number =>
  Math.min(defaults.maxServers, Math.max(defaults.minServers, servers))

/** The fields that differ. Objects of switches are compared entry by entry. */
function differences(now: object, before: object): object {
  const usual = before as Record<string, unknown>
  const changed: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(now)) {
    if (same(value, usual[key])) continue
    changed[key] = isSwitches(value) && isSwitches(usual[key]) ? differences(value, usual[key]) : value
  }
  return changed
}
