import type { Scenario } from '../scenario/scenario.ts'
import * as v from 'valibot'
import type { LabTypes, ProcessSetup, Setup } from '../../kernel/types.ts'
import { ENGINE_VERSION } from '../../kernel/version.ts'
import type { AnyLab, LabLoaders } from '../../features/definition/definition.ts'
import { completeSetup } from '../../features/definition/planned-run.ts'
import { labAt } from '../../features/definition/versions.ts'
import type { Fired } from '../../features/script/script.ts'
import type { Branch } from '../../features/run/branch.ts'
import { contentProblem, stillsOf } from './content-problem.ts'
import { issueText } from './issue-text.ts'
import { savedRequestProblem } from './commands/saved-requests.ts'
import { FORMATS, headShape, isShallow, type SharedData, sharedShape } from './shape.ts'
import {
  answerOfPlan,
  digestOf,
  ONE_FUTURE,
  type SharedBeside,
  type SharedFutures,
  type SharedPlan,
  type SharedRun,
} from './shared-run.ts'
import { keptStartProblem, loadStart } from '../../features/start/read-start.ts'
import { startText } from '../../features/start/start-of.ts'
import { viewInputsOf } from '../../features/controls/view-inputs.ts'

/** A parsed shared run, or an error message. */
export type SharedRead =
  | { ok: true; value: ReadRun }
  | {
      ok: false
      error: string
      lab: AnyLab | null
      /** The error without its advice for the page. */
      problem?: string
    }

export interface ReadRun {
  lab: AnyLab
  /** The lab of the compared run. */
  besideLab: AnyLab
  shared: SharedRun
  /** Whether this page has the engine and the lab that the run was shared with. */
  sameVersion: boolean
  /** One warning for each thing that changed after the run was shared. */
  doubts: readonly string[]
}

/** Finds a built-in scenario by name, preferring the version with this digest. Null if there is none. */
export type FindScenario = (id: string, digest: string) => Promise<SharedPlan | null>

/**
 * Reads a shared run from untrusted data. Validates each field against the lab, and executes no user's program. `what`
 * names the source in errors, such as “This link”.
 */
export async function readShared(
  labs: LabLoaders,
  data: unknown,
  find: FindScenario,
  what: string,
): Promise<SharedRead> {
  if (!isShallow(data, DEEPEST)) return refuse(`${what} holds no run of this laboratory: it is too deep`)
  const head = v.safeParse(headShape, data)
  if (!head.success) return refuse(`${what} holds no run of this laboratory: ${issueText(head.issues[0])}`)
  const { format, engine, lab: id, labVersion } = head.output
  if (!FORMATS.some((known) => known === format)) return refuse(`${what} is in ${formatText(format)}`)
  const load = Object.hasOwn(labs, id) ? labs[id] : undefined
  if (load === undefined) {
    const known = Object.keys(labs).join(', ')
    return refuse(`${what} is about the lab “${id}”, which is not here: the labs of this page are ${known}`)
  }
  const lab = labAt(await load(), labVersion)
  const shape = v.safeParse(sharedShape, data)
  const other = shape.success ? await besideLabOf(labs, lab, shape.output) : lab
  const doubts = [
    ...versionDoubts(lab, engine, labVersion, what),
    ...(typeof other === 'string' || other === lab ? [] : versionDoubts(other, engine, besideVersion(data), what)),
  ]
  const problem = !shape.success
    ? issueText(shape.issues[0])
    : typeof other === 'string'
      ? other
      : (contentProblem(lab, other, shape.output) ??
        (await startProblem(lab, shape.output.setup, 'setup')) ??
        (await startProblem(lab, stillsOf(shape.output)[0]?.other?.setup, 'scenario.stills[0].other.setup')) ??
        (await startProblem(lab, stillsOf(shape.output)[1]?.other?.setup, 'scenario.stills[1].other.setup')) ??
        (await startProblem(other, shape.output.beside?.setup, 'beside.setup')))
  const cannotOpen = (reason: string | null): SharedRead => {
    const text = [`${what} cannot be opened: ${reason}.`, ...doubts].join(' ')
    return { ok: false, error: `${text} The lab itself can be opened afresh`, problem: text, lab }
  }
  if (problem !== null || typeof other === 'string') return cannotOpen(problem)
  // Use the original data, not the validated copy, to preserve field order.
  const read = await assemble(lab, other, data as SharedData, find, doubts)
  const badRequest = await savedRequestProblem(lab, other, read.shared)
  return badRequest === null ? { ok: true, value: read } : cannotOpen(badRequest)
}

async function startProblem(
  lab: AnyLab,
  setup: SharedData['setup'] | undefined,
  where: string,
): Promise<string | null> {
  if (setup === undefined || startText(setup.config ?? {}) === '') return null
  await loadStart(lab)
  const problem = keptStartProblem(lab, setupOf(lab, setup))
  return problem === null ? null : `${where}.config.start: ${problem}`
}

const besideVersion = (data: unknown): string => (data as SharedData).beside?.labVersion ?? ''

/** The lab of the compared run, or an error message. */
async function besideLabOf(labs: LabLoaders, lab: AnyLab, { format, beside }: SharedData): Promise<AnyLab | string> {
  if (beside === undefined || (format !== 4 && beside.lab === undefined)) return lab
  if (format !== 4) return 'beside.lab: expected format 4, which has it'
  const { lab: id = '', labVersion } = beside
  const load = Object.hasOwn(labs, id) && id !== lab.id ? labs[id] : undefined
  if (load === undefined) {
    const others = Object.keys(labs).filter((each) => each !== lab.id)
    return `beside.lab: expected one of ${others.join(', ')}, found “${id}”`
  }
  if (beside.setup === undefined || (beside.shares ?? 0) > 0)
    return 'beside.setup: expected a setup and commands of its own, as it is of another lab'
  return labAt(await load(), labVersion)
}

/** Maximum nesting depth, with room for operations inside commands and claims inside scenarios. */
const DEEPEST = 40

async function assemble(
  lab: AnyLab,
  besideLab: AnyLab,
  data: SharedData,
  find: FindScenario,
  known: string[],
): Promise<ReadRun> {
  const doubts = known.slice()
  const plan = await planOf(lab, data, find, doubts)
  const { panel = null, selected = null, speed = Number.POSITIVE_INFINITY, auto, picture } = data.view ?? {}
  const isDrawn =
    picture !== undefined &&
    (lab.topics?.some((topic) => topic.picture === picture) || lab.pictures?.some(({ id }) => id === picture))
  if (picture !== undefined && !isDrawn) doubts.push(`this lab has no picture “${picture}”, so the usual one is shown`)
  const inputs = viewInputsOf(data.view?.inputs ?? {})
  const unknown = Object.keys(data.view?.inputs ?? {}).find((name) => !Object.hasOwn(inputs ?? {}, name))
  if (unknown !== undefined) doubts.push(`no stage has the choice “${unknown}”, so it is left out`)
  const { engine, labVersion, moment, fingerprint = null } = data
  const shared: SharedRun = {
    run: { format: 1, engine, lab: lab.id, labVersion, setup: setupOf(lab, data.setup), commands: commandsOf(data) },
    plan,
    fired: plan === null ? [] : ((data.fired ?? []) as readonly Fired[]),
    moment,
    view: {
      panel,
      selected,
      speed,
      ...(auto === true && { auto }),
      ...(isDrawn && { picture }),
      ...(inputs && { inputs }),
    },
    fingerprint,
    futures: futuresOf(data, plan !== null),
    ...(data.beside && { beside: besideOf(besideLab, data, data.beside, plan !== null) }),
  }
  return { lab, besideLab, shared, sameVersion: known.length === 0, doubts }
}

type BesideData = NonNullable<SharedData['beside']>
type Done = Pick<BesideData, 'shares' | 'commands' | 'fired'>

/** What was done in a branch or a compared run. Without a plan (`isPlanned` is false), no script part counts as fired. */
function doneIn({ shares = 0, commands = [], fired = [] }: Done, data: SharedData, isPlanned: boolean) {
  return {
    commands: [...commandsOf(data).slice(0, shares), ...(commands as SharedRun['run']['commands'])],
    fired: isPlanned ? (fired as readonly Fired[]) : [],
  }
}

function futuresOf(data: SharedData, isPlanned: boolean): SharedFutures {
  const branches = (data.branches ?? []).map((branch): Branch => {
    return { id: branch.id, name: branch.name, ...doneIn(branch, data, isPlanned), reached: branch.reached }
  })
  return { name: data.future ?? ONE_FUTURE.name, branches }
}

/** The run that it is compared with. */
function besideOf(lab: AnyLab, data: SharedData, beside: BesideData, isPlanned: boolean): SharedBeside {
  const { names, branch = null, expectations, script, until, moment, fingerprint = null } = beside
  const { labVersion = data.labVersion, setup = data.setup } = beside
  const { commands, fired } = doneIn(beside, data, isPlanned)
  return {
    names,
    branch,
    run: { format: 1, engine: data.engine, lab: lab.id, labVersion, setup: setupOf(lab, setup), commands },
    fired,
    ...(expectations !== undefined && { expectations: expectations as SharedPlan['expectations'] }),
    ...(script !== undefined && { script: script as SharedPlan['script'] }),
    until,
    moment,
    fingerprint,
  }
}

/** The error text for an unsupported format. */
export const formatText = (format: number | string): string =>
  `format ${format}, and this page reads formats ${FORMATS.slice(0, -1).join(', ')} and ${FORMATS.at(-1)}: a newer page can open it`

function versionDoubts(lab: AnyLab, engine: string, labVersion: string, what: string): string[] {
  if (engine === ENGINE_VERSION && labVersion === lab.version) return []
  const theirs = `engine ${engine} and ${lab.about.title} ${labVersion}`
  const ours = `engine ${ENGINE_VERSION} and ${lab.about.title} ${lab.version}`
  return [
    `${what} was made by ${theirs}, and this page has ${ours}: setup and commands hold, but the run may take another course.`,
  ]
}

async function planOf(lab: AnyLab, data: SharedData, find: FindScenario, doubts: string[]): Promise<SharedPlan | null> {
  const { scenario, engine, labVersion } = data
  if (scenario === undefined) return null
  if (!('id' in scenario)) {
    const { question, conclusion, captions, evidence, cause, stills: kept, stage, ...own } = scenario
    const stills = kept?.map(({ other, ...still }) => {
      if (other === undefined) return still
      const { setup, commands, ...rest } = other
      const run = { format: 1, engine, lab: lab.id, labVersion, setup: setupOf(lab, setup), commands }
      return { ...still, other: { run, ...rest } }
    }) as Scenario['stills']
    return {
      id: '',
      ...own,
      ...answerOfPlan({ question, conclusion, captions, evidence, cause, stills, stage: stage as Scenario['stage'] }),
    } as SharedPlan
  }
  const plan = await find(scenario.id, scenario.digest)
  if (plan !== null && digestOf(plan) === scenario.digest) {
    const { seed = data.setup.seed, question } = plan.scene ?? {}
    return seed === data.setup.seed
      ? plan
      : { ...plan, about: '', scene: { answers: [], ...(question && { question }) } }
  }
  doubts.push(
    plan === null
      ? `Its scenario “${scenario.id}” is not here: all that was done so far holds, but nothing more is planned.`
      : `Its scenario “${plan.title}” has changed since: all that was done so far holds, but nothing more is planned.`,
  )
  return null
}

function setupOf(lab: AnyLab, setup: SharedData['setup']): Setup<LabTypes> {
  const { seed, servers, processes, config = {}, network = {}, disk = {}, clocks, workload = null } = setup
  return completeSetup<LabTypes>(lab, {
    seed,
    ...(processes === undefined
      ? { servers: servers ?? lab.defaults.servers }
      : { processes: processes as readonly ProcessSetup[] }),
    sites: setup.sites as Setup<LabTypes>['sites'],
    config,
    network: network as Partial<Setup<LabTypes>['network']>,
    disk: disk as Partial<Setup<LabTypes>['disk']>,
    ...(clocks && { clocks }),
    workload,
  })
}

const commandsOf = ({ commands = [] }: SharedData) => commands as SharedRun['run']['commands']

const refuse = (error: string): SharedRead => ({ ok: false, error, lab: null })
