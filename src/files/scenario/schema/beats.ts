import * as v from 'valibot'
import { list, mapping } from '../../shape/list.ts'
import { CUT_KINDS } from '../../../features/cuts/cut-beat.ts'
import { fields } from '../../shape/shape.ts'
import { MOST_EXPECTATIONS, MOST_PARTS } from '../limits.ts'
import { commands, expectation, heading, part, reason, speed } from './script.ts'
import { setup } from './setup.ts'
import { among, choices, stage } from './steps.ts'
import { condition, count, described, duration, finite, label, seed, sentence, text } from './values.ts'

const freshRun = fields({
  lab: described(text, 'Another lab than the lesson’s. The run starts from that lab’s defaults.'),
  topic: described(text, 'A topic of the lab. The run has the setup of that topic’s story.'),
  question: v.optional(heading),
  seed: v.optional(seed),
  servers: v.optional(count),
  setup: v.optional(setup),
  script: described(list(part, 100, 'parts'), 'What happens before the run’s first beat.'),
  expect: v.optional(list(expectation, MOST_EXPECTATIONS, 'expectations')),
  until: v.optional(duration),
})

const stillFields = fields({
  label,
  at: duration,
  stage: v.optional(stage),
  run: described(
    fields({
      ...v.pick(freshRun, ['seed', 'servers', 'setup', 'until']).entries,
      script: described(list(part, MOST_PARTS, 'parts'), 'Replaces the file’s script.'),
      expect: v.pipe(
        list(expectation, MOST_EXPECTATIONS, 'expectations'),
        v.minLength(1, 'expected what this run must show, found nothing'),
      ),
    }),
    'Another run. What it leaves out is as at the top of the file.',
  ),
})

export type StillFile = v.InferOutput<typeof stillFields>
export const still: v.GenericSchema<StillFile> = stillFields

const otherWords = fields({
  when: condition,
  title: v.optional(sentence),
  say: v.optional(text),
  why: v.optional(reason),
})

const cutPlace = v.union(
  [text, mapping(text, v.pipe(finite, v.integer('expected a whole number')))],
  'expected the name of a cut, or a whole number of events for each process, as in { n1: 2, n2: 0 }',
)
const cutKind = v.picklist(CUT_KINDS, ({ received }) => `expected one of ${CUT_KINDS.join(', ')}, found ${received}`)

const cut = fields({
  at: described(cutPlace, 'How many events of each process lie before the cut, or the name of one of the lab’s cuts.'),
  is: described(cutKind, 'What the cut must be, because the words say so.'),
  goal: described(cutKind, 'The kind of cut that ends the task.'),
  showMe: described(cutPlace, 'The handles that Show me moves, and where to.'),
  fixed: described(list(text, 10, 'processes'), 'The processes whose handles the reader cannot move.'),
})

const open = v.union([
  text,
  fields({
    server: text,
    rule: described(text, 'The id of a rule. The server shows the latest decision that tested it.'),
    fired: described(v.boolean(), 'Counts only tests of the rule with this result. There must be one.'),
  }),
])

const wrongMove = fields({
  open: described(open, 'The server to show with its rules.'),
  try: described(commands, 'The commands of this move. The check plays them.'),
  control: described(label, 'The id of the dock control that makes this move.'),
  label: described(label, 'A button that makes this move.'),
  run: described(freshRun, 'The run that this move starts, in a task that starts a run.'),
  when: described(text, 'The condition by which the move is recognised, however the reader made it.'),
  delay: v.optional(duration),
  tell: v.pipe(sentence, v.description('What went wrong, in one sentence.')),
  say: described(text, 'A sentence or two more. Markdown.'),
  why: v.optional(reason),
  check: described(list(text, 20, 'conditions'), 'Conditions that must hold there, because the words say so.'),
})

/** The whole type of this schema is too deep for the compiler. */
const anyWrongMove: v.GenericSchema<v.InferOutput<typeof wrongMove>> = wrongMove

export const beat = fields({
  tell: described(sentence, 'What the picture shows, in one sentence.'),
  ask: described(sentence, 'A question. The next “reveal” answers it.'),
  reveal: described(sentence, 'The reason for the answer, shown under the verdict.'),
  do: described(sentence, 'A task on the stage.'),
  story: described(text, 'A built-in story of the lab, such as intro. Its beats come here, in a fresh run.'),
  runs: described(
    list(freshRun, 10, 'runs'),
    'For each control of the story that starts a run, what that run changes.',
  ),
  say: described(text, 'A sentence or two more. Markdown.'),
  why: v.optional(reason),
  notes: described(text, 'For whoever presents it. Markdown.'),
  run: described(freshRun, 'Starts a fresh run. What it leaves out is as at the top of the file.'),
  at: v.optional(duration),
  when: described(text, 'A condition; the beat stands where it first holds after the beat before.'),
  delay: v.optional(duration),
  before: described(commands, 'Commands whose effect the beat shows.'),
  stage: v.optional(stage),
  open: described(open, 'Opens a server beside the stage: its variables, and the rule that decided.'),
  cut: described(cut, 'Shows the Timeline with a cut through time, in place of the stage.'),
  check: described(list(text, 20, 'conditions'), 'Conditions that must hold at this beat, because its words say so.'),
  cases: described(list(otherWords, 12, 'cases'), 'Other words. The first whose condition holds is shown.'),
  choices,
  among,
  right: described(text, 'With among, a condition with {} for the choice; else what the answer Yes means.'),
  answer: described(text, 'The right choice. With conditions, the check fails if a run comes to another.'),
  done: described(text, 'The condition that ends the task.'),
  showMe: described(commands, 'The commands that do the task for the reader.'),
  also: described(list(commands, 20, 'ways'), 'Other ways to do the task. The check plays each to the end of the run.'),
  control: described(label, 'The id of the dock control to suggest.'),
  wrong: described(list(anyWrongMove, 12, 'moves'), 'Wrong moves. Each is played out and explained.'),
  label: described(label, 'A button that does the task, among those of the wrong moves.'),
  during: described(list(part, 100, 'parts'), 'What happens after any move, right or wrong, to show its effect.'),
  hint: described(text, 'The words after a move that is neither right nor one of the wrong ones. Markdown.'),
  suggest: described(label, 'In a story’s last beat, the id of a dock control to go on with in free play.'),
  actions: described(count, 'The run stays paused until the reader has taken this many actions; 1 by default.'),
  wait: described(text, 'The reader may let time pass until this condition holds. Show me acts there.'),
  meanwhile: described(sentence, 'The caption from the action until the next beat.'),
  next: described(label, 'The label of the button that goes on.'),
  speed: v.optional(speed),
  after: described(commands, 'Commands for when the reader goes on.'),
  then: described(list(part, 100, 'parts'), 'What happens on the way to the next beat.'),
})

export type BeatFile = v.InferOutput<typeof beat>
export type FreshRunFile = v.InferOutput<typeof freshRun>
