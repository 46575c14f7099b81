import type { Micros } from '../../base/units.ts'
import type { Challenge } from '../scenario/challenge.ts'
import { firstProblem } from '../shape/first-problem.ts'
import type { Pair } from './comparison.ts'
import type { ProcessSetup } from '../../kernel/types.ts'
import type { LabLoaders } from '../../features/definition/definition.ts'
import { conditionProblem, otherWays, type Side, sidedBeatSteps } from './sided-beats.ts'
import { type Placed, sidedRunFiles } from './sided-runs.ts'
import { readChallenge, readScenario } from '../scenario/scenario.ts'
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
  without,
} from '../scenario/scenario-read.ts'
import { checkWith } from '../shape/shape.ts'
import {
  type SidedPart,
  type SidedExpectation,
  type SidedStep,
  type SidedStepFile,
  type SidesFile,
  sidesSchema,
} from './sides-schema.ts'
import { endingProblem } from '../scenario/beats/beat-fields.ts'
import { asStory } from '../scenario/beats/pause-beats.ts'
import { answerFieldsOf } from '../scenario/answer-fields.ts'

/** One script that two clusters follow, each in its own lab or with its own settings. */
export interface Sided {
  title: string
  about: string
  /** Its text is only true for its own seed. */
  fixedSeed: boolean
  sides: Pair<Side>
  /** Lesson steps at which playback pauses. Empty if it plays straight through. */
  steps: readonly SidedStep[]
  /** What to remember after the last step, in Markdown. */
  recap: readonly string[]
  /** A challenge. Its goal is met if all expectations hold at the end. */
  challenge: Challenge | null
  /** Expectations that compare the responses of both sides. */
  together: readonly Together[]
  until: Micros
  /** The runs of a lesson in beats. The fields above describe the first. */
  runs?: readonly SidedRun[]
  /** The file, for the editor. */
  source: SidesFile
}

export type SidedRun = Pick<Sided, 'sides' | 'together' | 'until'>

/** Whether every operation must, or must not, have the same answer on both sides. */
export interface Together {
  text: string
  same: boolean
}

/** The `expect` condition that compares both sides. May be preceded by `not`. */
export const SAME_ANSWERS = 'all answers are the same'

export type { Side, SidedStep }

export const hasSides = (value: unknown): boolean => typeof value === 'object' && value !== null && 'sides' in value

/** Reads a file with `sides`. A word that one of the two labs lacks is an error that names the lab. */
export async function readSides(
  labs: LabLoaders,
  value: unknown,
  change: { seed?: number } = {},
): Promise<Read<Sided>> {
  const shape = checkWith(sidesSchema, value)
  if (!shape.ok) return whenProblem(value) ?? refuse(shape.problem.path, shape.problem.why)
  const file: SidesFile = { ...shape.value, ...change }
  const wrong = sidesProblem(file) ?? endingProblem(file) ?? conclusionProblem(file)
  if (wrong !== null) return wrong
  const { title, about = '', fixedSeed = false, recap = [] } = file
  const challenge = readChallenge(file.challenge, file.challenge?.goal)
  const read = file.beats === undefined ? await readScripted(labs, file) : await readBeats(labs, file)
  return read.ok ? done({ title, about, fixedSeed, recap, challenge, source: file, ...read.value }) : read
}

async function readScripted(labs: LabLoaders, file: SidesFile): Promise<Read<SidedRun & Pick<Sided, 'steps'>>> {
  const run = await readRun(labs, file, partsOf(file))
  if (!run.ok) return run
  const steps = stepsOf(file)
  return questionsProblem(steps, run.value.sides) ?? done({ ...run.value, steps })
}

async function readBeats(labs: LabLoaders, file: SidesFile): Promise<Read<SidedRun & Pick<Sided, 'steps' | 'runs'>>> {
  if (file.beats?.length === 0) return refuse(['beats'], 'expected at least one beat, found none')
  const sources = await sidedRunFiles(labs, file)
  if (!sources.ok) return sources
  const runs: SidedRun[] = []
  for (const { file: head, parts, own, beats } of sources.value) {
    const run = sidesProblem(head) ?? (await readRun(labs, head, parts))
    if (!run.ok)
      return own?.fields.includes(String(run.path[0])) ? refuse([...own.path, ...run.path], reasonOf(run)) : run
    runs.push(run.value)
    for (const { beat, path, at, part } of beats) {
      for (const { commands, place } of otherWays(beat)) {
        const other = await readRun(
          labs,
          { ...head, expect: [] },
          parts.with(part, { part: { at, do: commands }, path }),
        )
        if (!other.ok) return refuse([...path, ...place], reasonOf(other))
      }
    }
  }
  const steps = sidedBeatSteps(runs.map(({ sides }, i) => ({ sides, beats: sources.value[i]?.beats ?? [] })))
  return steps.ok
    ? done({ ...(runs[0] as SidedRun), steps: file.ending === 'free-play' ? asStory(steps.value) : steps.value, runs })
    : steps
}

async function readRun(labs: LabLoaders, file: SidesFile, parts: readonly Placed[]): Promise<Read<SidedRun>> {
  const names = file.sides.map(({ name }) => name)
  const stray = parts.find(({ part }) => part.in !== undefined && !names.includes(part.in))
  if (stray !== undefined)
    return refuse([...stray.path, 'in'], `expected ${names.join(' or ')}, found “${stray.part.in}”`)
  const first = await readSide(labs, file, 0, parts)
  if (!first.ok) return first
  const second = await readSide(labs, file, 1, parts)
  if (!second.ok) return second
  const together = (file.expect ?? []).flatMap(togetherOf)
  return done({ sides: [first.value, second.value], together, until: first.value.scenario.until })
}

/** A common mistake is to use `when`, as in a scenario of one lab. */
function whenProblem(value: unknown): Refused | null {
  for (const field of ['script', 'steps', 'beats']) {
    const parts: unknown = (value as Record<string, unknown> | null)?.[field]
    const place = Array.isArray(parts) ? parts.findIndex((part) => Object.hasOwn(Object(part), 'when')) : -1
    if (place !== -1)
      return refuse(
        [field, place, 'when'],
        'expected “at” in its place: a condition holds at another time on each side',
      )
  }
  return null
}

function sidesProblem({ sides, script, steps, beats, challenge, until, expect = [] }: SidesFile): Refused | null {
  const names = sides.map(({ name }) => name)
  const expected = `expected ${names.join(' or ')}`
  if (names[0] === names[1]) return refuse(['sides', 1, 'name'], `expected another name than “${names[0]}”`)
  if (script !== undefined && steps !== undefined) return refuse(['script'], 'expected a script or steps, found both')
  if (beats !== undefined && (script ?? steps) !== undefined)
    return refuse(['beats'], `expected ${script ? 'a script' : 'steps'} or beats, found both`)
  if (beats !== undefined && challenge !== undefined)
    return refuse(['challenge'], 'expected a challenge or beats, found both')
  const late = openingProblem(challenge?.opensAt, until)
  if (late !== null) return late
  for (const [i, said] of expect.entries()) {
    const name = typeof said === 'string' ? undefined : said.in
    if (name !== undefined && !names.includes(name)) return refuse(['expect', i, 'in'], `${expected}, found “${name}”`)
    if (name !== undefined && togetherOf(said).length > 0)
      return refuse(['expect', i, 'in'], `“${SAME_ANSWERS}” is about both sides; leave “in” out`)
  }
  for (const [i, { questions = [] }] of (steps ?? []).entries()) {
    if (questions.length > 0 && i + 1 === steps?.length)
      return refuse(['steps', i, 'questions'], 'expected a step after it by which the run has decided it, found none')
    const wrong = questions
      .flatMap(({ choices }) => choices)
      .find(({ in: name = names[0] }) => !names.includes(name as string))
    if (wrong !== undefined) return refuse(['steps', i, 'questions'], `${expected}, found “${wrong.in}”`)
  }
  return null
}

/** All script parts, with their paths in the file. */
function partsOf({ script = [], steps = [] }: SidesFile): Placed[] {
  const ofStep = ({ at, title, do: commands, then = [] }: SidedStepFile, i: number): Placed[] => [
    { part: { at, title, do: commands }, path: ['steps', i] },
    ...then.map((part, k) => ({ part, path: ['steps', i, 'then', k] })),
  ]
  return [...script.map((part, i) => ({ part, path: ['script', i] })), ...steps.flatMap(ofStep)]
}

/** A part for the other side keeps its time and words, so that both scripts have the same parts. */
function partFor(side: string, { in: only = side, do: commands, ...rest }: SidedPart): object {
  return defined({ ...rest, do: only === side ? commands : undefined })
}

/** One side is an ordinary scenario: the common script with the side's own lab and setup. */
async function readSide(
  labs: LabLoaders,
  file: SidesFile,
  index: 0 | 1,
  parts: readonly Placed[],
): Promise<Read<Side>> {
  const { name, lab: id, setup } = file.sides[index] as SidesFile['sides'][number]
  const own = (file.expect ?? []).flatMap((said, place) => {
    const isMeant = typeof said === 'string' || said.in === undefined || said.in === name
    return isMeant && togetherOf(said).length === 0 ? [{ said: withoutSide(said), place }] : []
  })
  const { title, about, seed, speed, until } = file
  const common = defined({ title, ...answerFieldsOf(file), about, seed, speed, setup, until })
  const read = await readScenario(withClients(labs), {
    format: 1,
    lab: id,
    ...common,
    servers: file.servers ?? SERVERS,
    script: parts.map(({ part }) => partFor(name, part)),
    expect: own.map(({ said }) => said),
  })
  if (read.ok) {
    // Return the original lab, without the extra clients: links compare a run's clients with the lab's defaults.
    return done({ name, lab: (await labs[id]?.()) ?? read.value.lab, scenario: read.value.scenario })
  }
  const why = reasonOf(read)
  const [field, place, ...rest] = read.path
  const inLab = `in the lab ${id}: ${why}`
  if (field === 'script' && typeof place === 'number') return refuse([...(parts[place]?.path ?? []), ...rest], inLab)
  if (field === 'expect' && typeof place === 'number') return refuse(['expect', own[place]?.place ?? place], inLab)
  if (field === 'lab' || field === 'setup') return refuse(['sides', index, ...read.path], why)
  return refuse(read.path, inLab)
}

const questionsProblem = (steps: readonly SidedStep[], sides: Pair<Side>): Refused | null =>
  firstProblem(steps, ({ questions }, i) =>
    firstProblem(questions, ({ choices }, k) =>
      firstProblem(choices, ({ when, side = null }) =>
        conditionProblem({ when: when ?? '', side }, sides, ['steps', i, 'questions', k]),
      ),
    ),
  )

/** Gives every lab with clients the same layout, such as c4 beside n4. */
const withClients = (labs: LabLoaders): LabLoaders =>
  Object.fromEntries(
    Object.entries(labs).map(([id, load]) => [
      id,
      async () => {
        const lab = await load()
        return { ...lab, processes: (servers: number, config: unknown) => completed(lab.processes(servers, config)) }
      },
    ]),
  )

function completed(all: readonly ProcessSetup[]): readonly ProcessSetup[] {
  const taken = new Set(all.map(({ id }) => id))
  const alone = all.filter(
    ({ id, beside }) => beside === undefined && /^n\d+$/.test(id) && !taken.has(id.replace('n', 'c')),
  )
  const hasClients = all.some(({ role, beside }) => role === 'client' && beside !== undefined)
  return hasClients
    ? [...all, ...alone.map(({ id }) => ({ id: id.replace('n', 'c'), role: 'client', beside: id }))]
    : all
}

/** Default server count. */
const SERVERS = 5

const withoutSide = (said: SidedExpectation): unknown =>
  typeof said === 'string' ? said : defined(without(said, 'in'))

function togetherOf(said: SidedExpectation): Together[] {
  const { expect, text = expect } = typeof said === 'string' ? { expect: said } : said
  const words = expect.trim().replaceAll(/\s+/g, ' ')
  return words === SAME_ANSWERS || words === `not ${SAME_ANSWERS}` ? [{ text, same: words === SAME_ANSWERS }] : []
}

function stepsOf({ steps = [], sides }: SidesFile): SidedStep[] {
  const sideOf = (name: string | undefined): 0 | 1 | null =>
    name === undefined ? null : name === sides[0]?.name ? 0 : 1
  return steps.map(({ at, title, words, offer = null, questions = [] }, i) => ({
    at: micros(at),
    notes: '',
    title,
    words,
    offer,
    questions: questions.map(({ ask, choices, why = '' }) => ({
      ask,
      choices: choices.map(({ text, when, in: name }) => ({ text, when, side: sideOf(name) })),
      why,
      answer: null,
      by: i + 1,
    })),
  }))
}
