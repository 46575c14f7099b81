import * as v from 'valibot'
import { list } from '../shape/list.ts'
import { parseWholeRange } from '../../base/typed/amounts.ts'
import type { Micros } from '../../base/units.ts'
import { exerciseDefaults } from './exercise-defaults.ts'
import type { Path } from '../shape/path.ts'
import { micros } from '../scenario/scenario-read.ts'
import type { ScenarioFile } from '../scenario/scenario-schema.ts'
import { part, type PartFile } from '../scenario/schema/script.ts'
import { setup } from '../scenario/schema/setup.ts'
import { duration, text } from '../scenario/schema/values.ts'
import { checkWith, fields } from '../shape/shape.ts'
import { LONGEST_PROGRAM } from '../../features/program/length.ts'

/** The lab that runs users’ programs. */
export const PROGRAM_LAB = 'workbench'

/** A task for a program, with the tests that it must pass. Teachers write such files; `src/labs/workbench/EXERCISES.md` explains every field. */
export interface Exercise {
  /** The name of a built-in exercise. It determines the clients' requests. */
  readonly exercise: string
  readonly title: string
  readonly task: string
  readonly starter: string
  /** Numbers of servers; each seed takes one. */
  readonly servers: readonly number[]
  readonly setup: ScenarioFile['setup']
  /** Names of monitors; null for all that the exercise has. */
  readonly checks: readonly string[] | null
  readonly tests: readonly ExerciseTest[]
  readonly hints: readonly string[]
}

/** `netsplit dev` sends this to its page when the page opens, and after each save. */
export interface SavedProgram {
  readonly name: string
  readonly code: string
  readonly exercise: Exercise
}

export interface ExerciseTest {
  readonly title: string
  readonly seeds: Seeds
  /** Replaces the exercise's numbers of servers. */
  readonly servers?: readonly number[]
  /** Random faults of this profile, or a script. */
  readonly plan:
    | { type: 'faults'; faults: string; until: Micros }
    | { type: 'script'; script: readonly PartFile[]; until: string }
}

export interface Seeds {
  readonly first: number
  readonly last: number
}

const SEEDS = 'expected a seed, or the first and the last one, as in 1..20'
const MOST_SEEDS = 10_000
const whole = v.pipe(
  v.number('expected a whole number'),
  v.integer('expected a whole number'),
  v.minValue(1, 'expected at least 1'),
  v.maxValue(999_999_999, 'expected at most 999999999'),
)

const serverCounts = v.optional(
  v.union(
    [whole, v.pipe(list(whole, 20, 'numbers'), v.minLength(1, 'expected at least one number'))],
    'expected a number of servers, or a list of them',
  ),
)

const test = fields({
  title: v.pipe(text, v.nonEmpty('expected a title')),
  seeds: v.optional(v.union([v.string(), whole], SEEDS)),
  servers: serverCounts,
  faults: v.optional(v.pipe(text, v.description('A profile of random faults, such as quiet, crashes or afterWords.'))),
  script: v.optional(list(part, 200, 'parts')),
  until: v.optional(duration),
})

const exerciseSchema = fields({
  exercise: v.pipe(v.string(), v.description('What clients ask for: echo, broadcast …')),
  title: v.optional(text),
  task: text,
  starter: v.optional(
    v.pipe(v.string(), v.maxLength(LONGEST_PROGRAM, `expected at most ${LONGEST_PROGRAM} characters`)),
  ),
  servers: serverCounts,
  setup: v.optional(setup),
  checks: v.optional(list(text, 30, 'checks')),
  tests: v.pipe(list(test, 50, 'tests'), v.minLength(1, 'expected at least one test')),
  hints: v.optional(list(text, 20, 'hints')),
})

type ExerciseRead = { ok: true; exercise: Exercise } | { ok: false; path: Path; why: string }

/** The starter of an exercise that has none. */
const BARE = 'server({\n  on: {},\n})\n'

/** Validates a parsed file. Returns the exercise, or the wrong field and the reason. */
export function exerciseIn(value: unknown): ExerciseRead {
  const shape = checkWith(exerciseSchema, value, 'an exercise')
  if (!shape.ok) return { ok: false, ...shape.problem }
  const { exercise, title = exercise, task, starter = BARE, checks = null, tests, hints = [] } = shape.value
  const defaults = exerciseDefaults(exercise)
  const read: ExerciseTest[] = []
  for (const [i, one] of tests.entries()) {
    const seeds = seedsOf(one.seeds ?? 1)
    if (seeds === null) {
      const why = `${SEEDS}, the smaller first, found ${String(one.seeds)}`
      return { ok: false, path: ['tests', i, 'seeds'], why }
    }
    if (seeds.last - seeds.first >= MOST_SEEDS)
      return { ok: false, path: ['tests', i, 'seeds'], why: `expected at most ${MOST_SEEDS} seeds, found ${one.seeds}` }
    if (read.some((other) => other.title === one.title))
      return { ok: false, path: ['tests', i, 'title'], why: `expected a new title, found “${one.title}” twice` }
    if ((one.faults === undefined) === (one.script === undefined))
      return { ok: false, path: ['tests', i], why: 'expected either faults or a script' }
    read.push({
      title: one.title,
      seeds,
      ...(one.servers !== undefined && { servers: [one.servers].flat() }),
      plan: planOf(one),
    })
  }
  const servers = [shape.value.servers ?? defaults.servers].flat()
  const setup = { ...defaults.setup, ...shape.value.setup }
  return { ok: true, exercise: { exercise, title, task, starter, servers, setup, checks, tests: read, hints } }
}

function planOf({ faults, script = [], until }: v.InferOutput<typeof test>): ExerciseTest['plan'] {
  if (faults === undefined) return { type: 'script', script, until: until ?? '15s' }
  return { type: 'faults', faults, until: micros(until ?? '8s') }
}

function seedsOf(said: string | number): Seeds | null {
  return typeof said === 'number' ? { first: said, last: said } : parseWholeRange(said, 2 ** 32 - 1)
}
