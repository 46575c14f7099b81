import * as v from 'valibot'
import { list, pair } from '../shape/list.ts'
import { isMapping } from '../../features/start/rows.ts'
import { checkWith, fields, type Shaped } from '../shape/shape.ts'
import { languageFields } from './language/schema.ts'
import { MOST_EXPECTATIONS, MOST_PARTS } from './limits.ts'
import { beat, still } from './schema/beats.ts'
import { course, difficulty, keywords, listed } from './schema/catalogue.ts'
import { challenge } from './schema/challenge.ts'
import { answer, done, expectation, heading, part, speed } from './schema/script.ts'
import { setup } from './schema/setup.ts'
import { drawn, recap, step } from './schema/steps.ts'
import { count, described, duration, seed, sentence, text } from './schema/values.ts'

export const evidence = described(duration, 'The time whose picture is shown with the conclusion.')

const stills = pair(still, 'pictures', 'expected a time with its unit, or a list of two pictures')

const cause = fields({
  of: described(text, 'A server, or a client for its last request. Left out, the latest result.'),
  at: described(duration, 'The time at which it is asked. Left out, that of the conclusion.'),
  shown: described(v.boolean('expected true or false'), 'Whether the diagram is the picture of the conclusion.'),
  why: described(text, 'The reason in words. Why? shows it above the diagram, or alone if there is none.'),
  diagram: described(v.boolean('expected true or false'), 'False if Why? should give only words.'),
})

const caption = fields({
  at: v.union([duration, v.literal('end')], 'expected a time with its unit, as in "1.5s" or "20ms", or "end"'),
  title: sentence,
  say: v.optional(text),
})

export const conclusion = described(
  sentence,
  'The answer to the question, in one or two sentences. Playback stops on it.',
)

/**
 * The schema of a scenario file. It has no transforms, so a JSON Schema can be generated from it.
 * `docs/SCENARIO-REFERENCE.md` explains every field.
 */
export const scenarioSchema = fields({
  $schema: v.optional(v.string()),
  format: v.literal(1, 'expected 1'),
  lab: v.pipe(v.string(), v.description('The lab, by its name: raft, ping …')),
  rules: v.optional(
    v.pipe(
      v.number(),
      v.integer('expected a whole number'),
      v.minValue(1, 'expected at least 1'),
      v.description('The version of the lab whose rules the run follows, as exports write it; left out, the newest.'),
    ),
  ),
  title: v.pipe(text, v.nonEmpty('expected a title')),
  about: v.optional(text),
  question: v.optional(heading),
  conclusion,
  captions: described(
    list(caption, MOST_PARTS, 'captions'),
    'Captions that are no steps, shown between those of the script.',
  ),
  evidence: described(
    // A union would hide which field a picture lacks. The JSON Schema, which has no input, gets one.
    v.lazy((said) => (said === undefined ? v.union([duration, stills]) : typeof said === 'object' ? stills : duration)),
    'The time whose picture is shown with the conclusion, or two labelled pictures.',
  ),
  cause: described(cause, 'What Why? explains at the conclusion, and whether its diagram is the picture.'),
  listed,
  keywords,
  seed,
  fixedSeed: v.optional(
    v.pipe(
      v.boolean(),
      v.description('Its words or claims are true of this seed alone; `netsplit check` tries no other.'),
    ),
  ),
  servers: v.optional(count),
  setup: v.optional(setup),
  topic: v.optional(v.pipe(text, v.description('What it is about, in a word or two; the Course page sorts by it.'))),
  speed: v.optional(speed),
  pace: described(
    v.literal('auto', 'expected auto'),
    'The steps replay the commands as free play shows them: at the speed Auto, with the run’s own headlines.',
  ),
  picture: described(text, 'The picture that the page opens with, in a lab whose runs can be drawn in several ways.'),
  stage: described(fields(drawn), 'The picture and its parts while a script plays to its conclusion.'),
  course: v.optional(course),
  difficulty: v.optional(difficulty),
  commands: v.optional(list(done, 20_000, 'commands')),
  script: v.optional(list(part, MOST_PARTS, 'parts')),
  answers: v.optional(list(answer, 20, 'answers')),
  steps: v.optional(list(step, 100, 'steps')),
  beats: v.optional(v.pipe(list(beat, 100, 'beats'), v.minLength(1, 'expected at least one beat, found none'))),
  recap: v.optional(recap),
  ...languageFields,
  ending: described(
    v.picklist(['recap', 'free-play'], 'expected recap or free-play'),
    'What follows the last beat: a lesson’s recap (the default), or a story’s free play on the same run.',
  ),
  challenge: v.optional(challenge),
  expect: v.optional(list(expectation, MOST_EXPECTATIONS, 'expectations')),
  until: duration,
})

export type ScenarioFile = v.InferOutput<typeof scenarioSchema>
export const checkShape = (value: unknown): Shaped<ScenarioFile> => checkWith(scenarioSchema, withDefaults(value))

export const SCENARIO_DEFAULTS = { format: 1, seed: 1, until: '60s' } as const

/** A file that gives a state needs nothing else but its lab. */
const withDefaults = (file: unknown): unknown =>
  isMapping(file) && isMapping(file['setup']) && 'start' in file['setup']
    ? { ...SCENARIO_DEFAULTS, title: 'A given state', ...file }
    : file
