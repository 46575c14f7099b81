import * as v from 'valibot'
import { list, pair } from '../shape/list.ts'
import type { Micros } from '../../base/units.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import { MOST_EXPECTATIONS, MOST_PARTS } from '../scenario/limits.ts'
import { conclusion, evidence } from '../scenario/scenario-schema.ts'
import { course, difficulty, keywords, listed } from '../scenario/schema/catalogue.ts'
import { challengeFields } from '../scenario/schema/challenge.ts'
import { button, commands, heading, next, reason, speed } from '../scenario/schema/script.ts'
import { setup } from '../scenario/schema/setup.ts'
import { recap, stage } from '../scenario/schema/steps.ts'
import { count, described, duration, seed, sentence, text } from '../scenario/schema/values.ts'
import type { Step } from '../scenario/steps.ts'
import { SIDES_CONTROLS } from './sides-controls.ts'
import { fields } from '../shape/shape.ts'
import { languageFields } from '../scenario/language/schema.ts'

/** The shape of a file with `sides`: one script that two clusters follow. See `docs/SCENARIO-REFERENCE.md`. */

const at = v.pipe(duration, v.description('When it happens on both sides, since the start.'))
const sideName = v.pipe(text, v.nonEmpty('expected the name of a side'))
const inOne = described(sideName, 'The side that it is about, by its name; left out, both.')

const side = fields({
  name: v.pipe(sideName, v.maxLength(40, 'expected at most 40 characters')),
  lab: v.pipe(v.string(), v.description('The lab, by its name: raft, ring …')),
  setup: v.optional(setup),
})

const part = fields({
  at,
  in: described(sideName, 'The only side that runs its commands. Its words show on both.'),
  title: v.optional(text),
  say: v.optional(text),
  pause: described(v.boolean(), 'The page pauses here, unless the user has acted.'),
  next: v.optional(next),
  button: v.optional(button),
  why: v.optional(reason),
  do: v.optional(commands),
})

const expectation = v.union([
  text,
  fields({
    expect: text,
    text: v.optional(text),
    after: v.optional(duration),
    within: v.optional(duration),
    in: inOne,
  }),
])

const question = fields({
  ask: v.pipe(text, v.nonEmpty('expected a question')),
  choices: list(fields({ text, when: text, in: inOne }), 12, 'choices'),
  why: v.optional(text),
})

const step = fields({
  at,
  title: v.pipe(text, v.nonEmpty('expected a title')),
  words: v.pipe(text, v.description('Markdown.')),
  questions: v.optional(list(question, 4, 'questions')),
  offer: described(text, 'What is done when the reader goes on, as a button says it.'),
  do: v.optional(commands),
  then: v.optional(list(part, 100, 'parts')),
})

const sides = pair(side, 'sides', 'expected a list of two sides')

const freshRun = fields({
  question: v.optional(heading),
  seed: v.optional(seed),
  servers: v.optional(count),
  sides: v.optional(sides),
  script: described(list(part, 100, 'parts'), 'What happens before the run’s first beat.'),
  expect: v.optional(list(expectation, MOST_EXPECTATIONS, 'expectations')),
  until: v.optional(duration),
})

const condition = v.union([text, fields({ when: text, in: inOne })])
const otherWords = fields({
  when: text,
  in: inOne,
  title: v.optional(sentence),
  say: v.optional(text),
  why: v.optional(reason),
})

const beat = fields({
  tell: v.optional(sentence),
  do: v.optional(sentence),
  story: described(text, 'A built-in story with two sides, such as cap/intro.'),
  run: described(freshRun, 'Starts a fresh run. What it leaves out is as at the top of the file.'),
  stage: v.optional(stage),
  check: v.optional(list(condition, 20, 'conditions')),
  cases: v.optional(list(otherWords, 12, 'cases')),
  control: v.optional(v.picklist(SIDES_CONTROLS, `expected one of ${SIDES_CONTROLS.join(', ')}`)),
  showMe: v.optional(commands),
  also: v.optional(list(commands, 20, 'ways')),
  done: described(condition, 'The task is done if this holds at the next beat.'),
  wrong: v.optional(
    list(
      fields({ try: commands, when: text, in: inOne, tell: sentence, say: v.optional(text), why: v.optional(reason) }),
      12,
      'moves',
    ),
  ),
  hint: v.optional(text),
  suggest: v.optional(v.picklist(SIDES_CONTROLS, `expected one of ${SIDES_CONTROLS.join(', ')}`)),
  ask: v.optional(sentence),
  reveal: v.optional(sentence),
  say: described(text, 'A sentence or two more. Markdown.'),
  why: v.optional(reason),
  notes: described(text, 'For whoever presents it. Markdown.'),
  at: v.optional(at),
  choices: v.optional(list(v.union([text, fields({ text, when: text, in: inOne })]), 12, 'choices')),
  answer: v.optional(text),
  next: v.optional(next),
  after: v.optional(commands),
  then: v.optional(list(part, 100, 'parts')),
})

/** The whole type of a beat's schema is too deep for the compiler. */
const anyBeat: v.GenericSchema<unknown, SidedBeatFile> = beat

const challenge = fields({
  goal: v.pipe(
    text,
    v.nonEmpty('expected a goal'),
    v.description('In words; `expect` says what must come true for it.'),
  ),
  ...challengeFields,
})

export const sidesSchema = fields({
  $schema: v.optional(v.string()),
  format: v.literal(1, 'expected 1'),
  title: v.pipe(text, v.nonEmpty('expected a title')),
  question: v.optional(heading),
  conclusion,
  evidence,
  cause: v.optional(fields({ why: text })),
  listed,
  keywords,
  about: v.optional(text),
  topic: v.optional(text),
  course: v.optional(course),
  difficulty: v.optional(difficulty),
  seed,
  speed: v.optional(speed),
  fixedSeed: v.optional(v.boolean()),
  servers: v.optional(count),
  sides,
  script: v.optional(list(part, MOST_PARTS, 'parts')),
  steps: v.optional(list(step, 100, 'steps')),
  beats: v.optional(list(anyBeat, 100, 'beats')),
  recap: v.optional(recap),
  ending: v.optional(v.picklist(['recap', 'free-play'], 'expected recap or free-play')),
  ...languageFields,
  challenge: v.optional(challenge),
  expect: v.optional(list(expectation, MOST_EXPECTATIONS, 'expectations')),
  until: duration,
})

export type SidesFile = v.InferOutput<typeof sidesSchema>
export type SidedExpectation = v.InferOutput<typeof expectation>
export type SidedStepFile = v.InferOutput<typeof step>
export type SidedBeatFile = v.InferOutput<typeof beat>

export type SidedPart = v.InferOutput<typeof part>
export type SidedConditionFile = v.InferOutput<typeof condition>

/** A condition about one side, or about both. */
export interface SidedCondition {
  when: string
  side: 0 | 1 | null
}

/** A task's control gives one command, which takes the place of that of script part `part`. */
export interface SidedTask {
  control: (typeof SIDES_CONTROLS)[number]
  part: number
  showMe: ScriptCommand
  also: readonly ScriptCommand[]
  done: SidedCondition
  wrong?: readonly SidedWrongMove[]
  hint?: string
}

/** If the task is not done at the next beat, the first wrong move whose condition holds is explained. */
export interface SidedWrongMove extends SidedCondition, Pick<Step, 'title' | 'words' | 'why'> {
  command: ScriptCommand
}

export interface SidedStep extends Omit<Step, 'part' | 'highlight' | 'speed' | 'check' | 'task'> {
  highlight?: readonly string[]
  check?: readonly SidedCondition[]
  task?: SidedTask
  /** Playback pauses just before this instant. */
  at: Micros
}
