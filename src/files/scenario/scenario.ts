import { type Micros, SECOND } from '../../base/units.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Run } from '../../kernel/run.ts'
import { readAnswers, type StoryAnswer } from './answers.ts'
import { beatsProblem, endingProblem } from './beats/beat-fields.ts'
import { beatParts, beatSteps, type ReadBeats } from './beats/beat-steps.ts'
import { type RunFile, runFilesOf } from './beats/lesson-runs.ts'
import { pictureProblem, readFileStage, withStages } from './beats/stage-choice.ts'
import type { Challenge } from './challenge.ts'
import type { AnyLab, LabLoaders } from '../../features/definition/definition.ts'
import type { Known } from '../../features/conditions/condition-names.ts'
import type { ConfigFile } from '../../features/definition/config-file.ts'
import { knowsVersion, labAt, versionsOf } from '../../features/definition/versions.ts'
import { conditionsProblem, questionsProblem, readExpectations, type WindowEnds } from './scenario-conditions.ts'
import {
  conclusionProblem,
  defined,
  done,
  micros,
  openingProblem,
  type Read,
  reasonOf,
  refuse,
  type Refused,
} from './scenario-read.ts'
import { pathText } from '../shape/path.ts'
import { checkShape, type ScenarioFile } from './scenario-schema.ts'
import type { PartFile } from './schema/script.ts'
import { type ParsedScript, readCommands, readScript } from './scenario-script.ts'
import { configWarnings } from '../../features/definition/config.ts'
import { nameWarnings } from '../../features/sites/name-problem.ts'
import { readSetup } from './scenario-setup.ts'
import type { Expectation, Script } from '../../features/script/script.ts'
import { freshRun } from '../../features/definition/setup.ts'
import { withConfigFile, withPresetOf } from './under-config-file.ts'
import { loadStart } from '../../features/start/read-start.ts'
import { partsOf, readSteps, type Said, type Step, type WrongMove } from './steps.ts'
import { readWrongMoves } from './beats/wrong-moves.ts'
import { asStory } from './beats/pause-beats.ts'
import { didYouMean } from '../../base/did-you-mean.ts'
import type { AnswerFields } from './answer-fields.ts'
import { readCause, readStills, stillsIn } from './evidence.ts'

/** A parsed scenario: run, script, text and expectations. */
export interface Scenario extends AnswerFields {
  title: string
  about: string
  run: Run<LabTypes>
  /** Its text is only true for its own seed. */
  fixedSeed: boolean
  /** The playback speed, if it differs from the lab's. */
  speed?: number
  /** The picture that the page opens with. */
  picture?: string
  script: Script
  orders: Orders
  /** What the page says when the user does what the script suggests at its pause. */
  answers: readonly StoryAnswer[]
  /** Lesson steps at which playback pauses. Empty if the scenario plays straight through. */
  steps: readonly Step[]
  /** What to remember after the last step, in Markdown. */
  recap: readonly string[]
  /** Set for a challenge, whose goal is the first expectation. */
  challenge: Challenge | null
  expectations: readonly Expectation[]
  windowEnds?: WindowEnds | undefined
  /** The instant at which it ends. */
  until: Micros
  /** It expects a violation, so that one does not fail it. */
  expectsViolation: boolean
  /** The runs of a lesson in beats. The fields above describe the first. */
  runs?: readonly LessonRun[]
  /** The labs of those runs that are not in the lesson's own. */
  otherLabs?: readonly AnyLab[]
  /** The runs of its stills, apart from its own. Each has its label as the title. */
  otherRuns?: readonly Scenario[]
  /** What the reader of a given state has assumed, each with its field. */
  notes?: readonly string[]
  /** The file, for the editor and for slides. */
  source?: ScenarioFile
}

export type LessonRun = Pick<
  Scenario,
  'run' | 'script' | 'orders' | 'expectations' | 'windowEnds' | 'until' | 'expectsViolation' | 'question'
>

/** Each script part's location in the file and whether it is optional. Separate from the script, which links store. */
export interface Orders {
  parts: readonly { place: string; optional: boolean }[]
  /** Indices of the exact commands that may be refused. */
  optionalCommands: ReadonlySet<number>
}

/** A scenario and its lab, or an error with its path. */
export type ScenarioRead = Read<{ lab: AnyLab; scenario: Scenario }>

/** Overrides for a scenario file. */
export interface ScenarioChange {
  seed?: number
  configFile?: ConfigFile
  /** Replaces the setting `text`, and the expectations, which are about the scenario's own text. */
  input?: string
}

function inputProblem(lab: AnyLab, text: string): string | null {
  const setting = lab.settings.find(({ key }) => key === 'text')
  if (setting === undefined) return `expected a lab that counts a text, such as dataflow, found ${lab.id}`
  return setting.refusal?.({ text }) ?? null
}

/**
 * Parts of the script that wait for the scenario's own text become optional. Beats and their slow pace fit no other text,
 * so of such a file only the system is kept.
 */
function withInput(file: ScenarioFile, text: string): ScenarioFile {
  if (file.beats !== undefined) {
    const { format, lab, title, seed, setup } = file
    const system = setup?.config?.['system']
    const config = { ...(system !== undefined && { system }), text }
    return { format, lab, title, seed, setup: { config }, expect: ['always no violation'], until: '60s' }
  }
  return {
    ...file,
    setup: { ...file.setup, config: { ...file.setup?.config, text } },
    ...(file.script && { script: file.script.map((part) => ({ ...part, optional: true })) }),
    ...(file.answers && { answers: [] }),
    expect: file.setup?.mistakes === undefined ? ['always no violation'] : [],
  }
}

/** Finds the lab that a scenario names, and reads it. */
export async function readScenario(
  labs: LabLoaders,
  value: unknown,
  { configFile, input, ...change }: ScenarioChange = {},
): Promise<ScenarioRead> {
  const shape = checkShape(value)
  if (!shape.ok) return refuse(shape.problem.path, shape.problem.why)
  const load = Object.hasOwn(labs, shape.value.lab) ? labs[shape.value.lab] : undefined
  if (load === undefined) {
    return refuse(
      ['lab'],
      `expected one of ${Object.keys(labs).join(', ')}, found “${shape.value.lab.slice(0, 60)}”${didYouMean(shape.value.lab, Object.keys(labs))}`,
    )
  }
  const newest = await load()
  const unknown = versionProblem(newest, shape.value) ?? conclusionProblem(shape.value)
  if (unknown !== null) return unknown
  const lab = labAt(newest, shape.value.rules?.toString())
  const problem = input === undefined ? null : inputProblem(lab, input)
  if (problem !== null) return refuse(['--input'], problem)
  const file = { ...(input === undefined ? shape.value : withInput(shape.value, input)), ...change }
  const [used, whole] =
    configFile === undefined ? [lab, file] : [withPresetOf(lab, configFile), withConfigFile(file, configFile)]
  if (whole.pace !== undefined && whole.steps === undefined)
    return refuse(['pace'], 'expected steps to play at this pace, found none')
  const ending = whole.beats === undefined ? endingProblem({ ...whole, beats: whole.steps }) : null
  if (ending !== null) return ending
  if ([whole, ...stillsIn(whole).map(({ run }) => run)].some((one) => one?.setup?.start !== undefined))
    await loadStart(lab)
  // The pictures are about the file's own seed and settings.
  const hasStills = stillsIn(whole).length > 0 && whole.seed === shape.value.seed && (configFile ?? input) === undefined
  const scenario = whole.beats
    ? await interpretBeats(used, labs, whole)
    : hasStills
      ? readStills(used, whole, interpret)
      : interpret(used, whole)
  return scenario.ok ? done({ lab, scenario: { source: whole, ...scenario.value } }) : scenario
}

/** Synchronous `readScenario` for a loaded lab. Hunts call it hundreds of times a second. */
export function readScenarioOf(newest: AnyLab, value: unknown): ScenarioRead {
  const shape = checkShape(value)
  if (!shape.ok) return refuse(shape.problem.path, shape.problem.why)
  if (shape.value.lab !== newest.id)
    return refuse(['lab'], `expected ${newest.id}, found “${shape.value.lab.slice(0, 60)}”`)
  const unknown = versionProblem(newest, shape.value)
  if (unknown !== null) return unknown
  if (shape.value.beats !== undefined) return refuse(['beats'], 'expected a script, found the beats of a lesson')
  const lab = labAt(newest, shape.value.rules?.toString())
  const scenario = interpret(lab, shape.value)
  return scenario.ok ? done({ lab, scenario: scenario.value }) : scenario
}

/** Rejects an unknown version, because the scenario would play differently in another. */
function versionProblem(lab: AnyLab, { rules }: ScenarioFile): Refused | null {
  if (rules === undefined || knowsVersion(lab, String(rules))) return null
  return refuse(['rules'], `expected one of ${versionsOf(lab).join(', ')}, or none for the newest, found ${rules}`)
}

async function interpretBeats(lab: AnyLab, labs: LabLoaders, file: ScenarioFile): Promise<Read<Scenario>> {
  const other = (['script', 'steps', 'answers', 'commands', 'challenge', 'stage'] as const).find(
    (one) => file[one] !== undefined,
  )
  if (other !== undefined) return refuse([other], `expected ${other} or beats, found both`)
  const sources = endingProblem(file) ?? beatsProblem(file.beats ?? []) ?? (await runFilesOf(lab, labs, file))
  if (!sources.ok) return sources
  const runs: (ReadBeats & { scenario: Scenario })[] = []
  for (const source of sources.value) {
    if (source.file.setup?.start !== undefined) await loadStart(source.lab)
    const read = interpretRun(source.lab, source, file)
    if (!read.ok) return read
    runs.push(read.value)
  }
  const steps = beatSteps(runs)
  if (!steps.ok) return steps
  const { title, about = '', fixedSeed = false, recap = [] } = file
  const [first] = runs as [(typeof runs)[number]]
  const lessonRuns = runs.map(({ scenario, source }) => {
    const { run, script, orders, expectations, windowEnds, until, question } = scenario
    // A story has checks of its own, and the action that it suggests may break a property.
    const expectsViolation = scenario.expectsViolation || source.isStory
    return { run, script, orders, expectations, windowEnds, until, ...defined({ question }), expectsViolation }
  })
  const otherLabs = sources.value.map((source) => source.lab).filter(({ id }) => id !== lab.id)
  return done({
    ...first.scenario,
    ...lessonRuns[0],
    title,
    about,
    fixedSeed,
    recap,
    steps: file.ending === 'free-play' ? asStory(steps.value) : steps.value,
    runs: lessonRuns,
    notes: [...new Set(runs.flatMap(({ scenario }) => scenario.notes ?? []))],
    ...(otherLabs.length > 0 && { otherLabs }),
    source: file,
  })
}

function interpretRun(lab: AnyLab, source: RunFile, lesson: ScenarioFile): Read<ReadBeats & { scenario: Scenario }> {
  const { said, places } = beatParts(source)
  const read = readRun(lab, source, said)
  if (!read.ok) return placedInRun(read, source, lesson)
  const { scenario, known } = read.value
  const wrong: WrongMove[][] = []
  for (const [i, placed] of source.beats.entries()) {
    const { beat, path } = placed
    const moves = readWrongMoves(placed, { source, said, place: places[i] ?? 0 }, (own, parts) => {
      const other = readRun(lab, own, parts)
      return other.ok || other.path[0] === 'beats' ? other : refuse([...own.path, ...other.path], reasonOf(other))
    })
    if (!moves.ok) return moves
    wrong.push(moves.value)
    for (const [k, commands] of (beat.also ?? []).entries()) {
      const way = { part: { do: commands }, path: [...path, 'also', k] }
      const other = interpret(lab, source.file, said.with((places[i] ?? 0) + 1, way))
      if (!other.ok) return refuse(way.path, reasonOf(other))
    }
  }
  return done({ scenario, known, wrong, source, places, lab, setup: scenario.run.setup, processes: known.processes })
}

function readRun(lab: AnyLab, { file }: RunFile, said: readonly Said[]): Read<{ scenario: Scenario; known: Known }> {
  const read = interpret(lab, file, said)
  if (!read.ok) return read
  const scenario = read.value
  const parsed = readScript(lab, said, scenario.run, { until: scenario.until, text: file.until })
  return parsed.ok ? done({ scenario, known: knownOf(lab, parsed.value) }) : parsed
}

/** An error in a run's setup or expectations points into its `run`, unless the top of the file has the field. */
function placedInRun(refused: Refused, { path, beats }: RunFile, lesson: ScenarioFile): Refused {
  const [field = '', index] = refused.path
  const own: Record<string, unknown> = beats[0]?.beat.run ?? {}
  if (field === 'beats' || own[field] === undefined) return refused
  if (field !== 'expect' || typeof index !== 'number') return refuse([...path, ...refused.path], reasonOf(refused))
  const inherited = path[1] === 0 ? (lesson.expect?.length ?? 0) : 0
  return index < inherited ? refused : refuse([...path, field, index - inherited], reasonOf(refused))
}

type Interpreted = Scenario & Pick<Known, 'processes'>

/** `parts` replaces the file's script. */
function interpret(lab: AnyLab, file: ScenarioFile, parts?: readonly Said[]): Read<Interpreted> {
  const notes: string[] = []
  const setup = readSetup(lab, file, notes)
  if (!setup.ok) return setup
  const undrawn = pictureProblem(lab, setup.value, file.picture)
  if (undrawn !== null) return undrawn
  const until = micros(file.until)
  if (until > LONGEST) return refuse(['until'], `expected at most 1440min, found “${file.until}”`)
  const late = openingProblem(file.challenge?.opensAt, file.until)
  if (late !== null) return late
  const commands = readCommands(lab, file, until, setup.value)
  if (!commands.ok) return commands
  const run = { ...freshRun<LabTypes>(lab, setup.value), commands: commands.value }
  if (file.steps !== undefined && file.script !== undefined)
    return refuse(['script'], 'expected a script or steps, found both')
  if (file.recap !== undefined && file.steps === undefined)
    return refuse(['recap'], 'expected steps before a recap, found none')
  const { said, places } =
    file.steps === undefined ? { said: parts ?? ownParts(file.script ?? []), places: [] } : partsOf(file.steps)
  const read = readScript(lab, said, run, { until, text: file.until })
  if (!read.ok) return read
  const { script, processes } = read.value
  const known = knownOf(lab, { ...run.setup, script, processes })
  notes.push(...nameWarnings(known), ...configWarnings(lab, setup.value.config))
  const why = conditionsProblem(said, known)
  if (why !== null) return why
  const plain = readSteps(file.steps ?? [], places, known)
  if (!plain.ok) return plain
  const steps = withStages(plain.value, file.steps ?? [], { lab, setup: setup.value, processes })
  if (!steps.ok) return steps
  const staged = readFileStage(file, { lab, setup: setup.value, processes })
  if (!staged.ok) return staged
  const unclear = questionsProblem(steps.value, known)
  if (unclear !== null) return unclear
  const expectations = readExpectations(file, known, until)
  if (!expectations.ok) return expectations
  const answers = readAnswers(lab, file, run, known)
  if (!answers.ok) return answers
  const cause = readCause(lab, file, { ...run.setup, processes })
  if (!cause.ok) return cause
  const { title, about = '', fixedSeed = false, recap = [] } = file
  return done({
    title,
    about,
    run,
    fixedSeed,
    ...defined({ speed: file.speed, picture: file.picture, question: file.question, conclusion: file.conclusion }),
    ...(typeof file.evidence === 'string' && { evidence: micros(file.evidence) }),
    ...defined({
      captions: file.captions?.map(({ at, ...words }) => ({
        ...words,
        at: at === 'end' ? ('end' as const) : micros(at),
      })),
    }),
    ...cause.value,
    ...staged.value,
    processes,
    script,
    orders: ordersOf(said, file),
    answers: answers.value,
    steps: file.ending === 'free-play' ? asStory(steps.value) : steps.value,
    recap,
    challenge: readChallenge(file.challenge, expectations.value.expectations[0]?.text),
    until,
    ...expectations.value,
    ...(notes.length > 0 && { notes }),
  })
}

function knownOf(lab: AnyLab, { script, ...run }: ParsedScript): Known {
  const names = script.flatMap((part) => part.do.flatMap(({ as }) => (typeof as === 'string' ? [as] : [])))
  return { ...run, lab, names: new Set(names) }
}

function ordersOf(said: readonly Said[], { commands = [] }: ScenarioFile): Orders {
  return {
    parts: said.map(({ part, path }) => ({ place: pathText(path), optional: part.optional === true })),
    // A command with `within` was recorded, and may have been refused in the original run.
    optionalCommands: new Set(
      commands.flatMap(({ within, optional = within !== undefined }, i) => (optional ? [i] : [])),
    ),
  }
}

/** `goal` is its goal in words. */
export function readChallenge(
  challenge: Omit<NonNullable<ScenarioFile['challenge']>, 'goal'> | undefined,
  goal: string | undefined,
): Challenge | null {
  if (challenge === undefined || goal === undefined) return null
  const tools = Object.entries(defined(challenge.tools)).map(([tool, most]) => [tool, most === 'any' ? null : most])
  return {
    goal,
    tools: Object.fromEntries(tools) as Challenge['tools'],
    hints: challenge.hints ?? [],
    why: challenge.why ?? '',
    ...(challenge.opensAt !== undefined && { opensAt: micros(challenge.opensAt) }),
    impossible: challenge.impossible ?? null,
  }
}

const ownParts = (script: readonly PartFile[]): Said[] => script.map((part, i) => ({ part, path: ['script', i] }))

/** A simulated day. */
const LONGEST: Micros = 24 * 60 * 60 * SECOND
