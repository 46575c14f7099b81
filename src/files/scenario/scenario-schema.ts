import * as v from 'valibot'
import { isMapping } from '../../base/formats/json.ts'
import { list, pair } from '../shape/list.ts'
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
  of: described(text, 'The id of a server, or of a client for its last request. By default the run’s latest result.'),
  at: described(
    duration,
    'The time at which the question is asked, up to that of the answer. The diagram shows nothing later.',
  ),
  shown: described(
    v.boolean('expected true or false'),
    'The answer shows the diagram, with a button for the stage or the two pictures. On a phone, or if the lab has no diagram for the subject, those show at once.',
  ),
  why: described(text, 'The reason in your words. *Why?* shows it above the diagram, or alone if there is none.'),
  diagram: described(
    v.boolean('expected true or false'),
    'False if the order of events is not the reason. *Why?* then gives only words.',
  ),
})

const caption = fields({
  at: v.union([duration, v.literal('end')], 'expected a time with its unit, as in "1.5s" or "20ms", or "end"'),
  title: sentence,
  say: v.optional(text),
})

export const conclusion = described(
  sentence,
  'The answer, in at most 200 characters. Playback stops on it, and its first sentence is the headline.',
)

/**
 * The schema of a scenario file. It has no transforms, so a JSON Schema can be generated from it.
 * The descriptions are Markdown, and `npm run reference` makes the tables of `docs/SCENARIO-REFERENCE.md` from them.
 */
export const scenarioSchema = fields({
  $schema: v.optional(v.string()),
  format: v.pipe(v.literal(1, 'expected 1'), v.description('Always 1.')),
  lab: v.pipe(v.string(), v.description('The lab, by its name, such as `raft`.')),
  rules: described(count, 'The version of the lab that the run follows. Exports write it. By default the newest.'),
  title: v.pipe(text, v.nonEmpty('expected a title'), v.description('The name that the reader sees.')),
  about: described(text, 'A description for the reader.'),
  question: v.optional(heading),
  conclusion,
  captions: described(
    list(caption, MOST_PARTS, 'captions'),
    'With a `conclusion`: captions that are no steps, shown between those of the script.',
  ),
  evidence: described(
    // A union would hide which field a picture lacks. The JSON Schema, which has no input, gets one.
    v.lazy((said) => (said === undefined ? v.union([duration, stills]) : typeof said === 'object' ? stills : duration)),
    'With a `conclusion`: the time whose picture the answer shows, or two labelled pictures.',
  ),
  cause: described(
    cause,
    'With a `conclusion`: what *Why?* explains, and whether its diagram is the picture of the answer.',
  ),
  listed,
  keywords,
  seed: v.pipe(seed, v.description('A whole number below 2^32. `--seed` and `?seed=` override it.')),
  fixedSeed: described(
    v.boolean(),
    'True if the file or its words are right only for this seed. `check --seeds` then runs it once.',
  ),
  servers: described(count, 'How many servers there are. By default the lab’s usual number.'),
  setup: described(setup, 'The network, the disks and the lab’s settings.'),
  topic: described(text, 'The subject, in one or two words.'),
  speed: described(
    speed,
    'The playback speed, from 0.01 to 100 simulated seconds per second. By default reading pace, or the lab’s speed.',
  ),
  pace: described(
    v.literal('auto', 'expected auto'),
    'With `steps`: `auto` replays `commands` as free play shows them.',
  ),
  picture: described(text, 'In the ring lab, the picture that the page opens with: `ring`, `copies` or `shards`.'),
  stage: described(
    fields(drawn),
    'With a `conclusion`: the `picture`, and the parts to `show` and `hide`, as in a beat. Free play has the usual picture.',
  ),
  course: v.optional(course),
  difficulty: v.optional(difficulty),
  commands: described(list(done, 20_000, 'commands'), 'The exact commands of an exported run.'),
  script: described(list(part, MOST_PARTS, 'parts'), 'The parts that happen, in order.'),
  answers: described(
    list(answer, 20, 'answers'),
    'What the page does if the user acts at the key moment of a script with pauses.',
  ),
  steps: described(list(step, 100, 'steps'), 'A lesson, in the form that the editor saves.'),
  beats: described(
    v.pipe(list(beat, 100, 'beats'), v.minLength(1, 'expected at least one beat, found none')),
    'A lesson or a story, one sentence, question or task at a time.',
  ),
  recap: v.optional(recap),
  ...languageFields,
  ending: described(
    v.picklist(['recap', 'free-play'], 'expected recap or free-play'),
    'What follows the last beat or step: `recap` (the default), or `free-play` for a story.',
  ),
  challenge: described(challenge, 'A goal for the reader, and the moves that are allowed.'),
  expect: described(list(expectation, MOST_EXPECTATIONS, 'expectations'), 'What must hold in the run.'),
  until: v.pipe(duration, v.description('The end of the scenario, at most `1440min`.')),
})

export type ScenarioFile = v.InferOutput<typeof scenarioSchema>
export const checkShape = (value: unknown): Shaped<ScenarioFile> => checkWith(scenarioSchema, withDefaults(value))

export const SCENARIO_DEFAULTS = { format: 1, seed: 1, until: '60s' } as const

/** A file that gives a state needs nothing else but its lab. */
const withDefaults = (file: unknown): unknown =>
  isMapping(file) && isMapping(file['setup']) && 'start' in file['setup']
    ? { ...SCENARIO_DEFAULTS, title: 'A given state', ...file }
    : file
