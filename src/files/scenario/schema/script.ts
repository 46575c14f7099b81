import * as v from 'valibot'
import { list, mapping } from '../../shape/list.ts'
import { fields } from '../../shape/shape.ts'
import { MOST_COMMANDS_OF_PART } from '../limits.ts'
import { condition, described, duration, label, text } from './values.ts'

const command = mapping(v.string(), v.unknown())

export const commands = v.union([
  list(command, MOST_COMMANDS_OF_PART, 'commands'),
  // A mapping accepts a list too, so an invalid list would pass as one command with the verbs 0, 1 and so on.
  v.pipe(
    v.custom<Record<string, unknown>>((input) => !Array.isArray(input)),
    command,
  ),
])

export const optional = v.pipe(
  v.boolean(),
  v.description('It may stay undone: a check does not fail if its commands are refused or its condition never holds.'),
)

export const unless = v.pipe(text, v.description('If it holds when the part comes true, its commands are left out.'))

export const speed = v.pipe(
  v.number(),
  v.minValue(0.01, 'expected 0.01 to 100'),
  v.maxValue(100, 'expected 0.01 to 100'),
  v.description('The playback speed, in simulated seconds per second.'),
)

export const next = v.pipe(label, v.description('At a pause, the label of a button that plays on to the next pause.'))
export const button = v.pipe(label, v.description('Like “control”, but by the control’s label, and unchecked.'))
export const control = v.pipe(label, v.description('The id of the dock control to highlight.'))
export const reason = v.pipe(text, v.description('The reason in plain words, which “Why?” shows first.'))
export const heading = v.pipe(
  text,
  v.maxLength(120, 'expected at most 120 characters'),
  v.description('The problem, shown above the stage.'),
)

export const part = fields({
  at: v.optional(duration),
  when: v.optional(v.pipe(text, v.description('A condition in the predicate language; the part waits for it.'))),
  delay: v.optional(duration),
  title: v.optional(text),
  say: v.optional(text),
  pause: v.optional(v.pipe(v.boolean(), v.description('The page pauses after this part, unless the user has acted.'))),
  next: v.optional(next),
  control: v.optional(control),
  button: v.optional(button),
  why: v.optional(reason),
  shownAfter: v.optional(v.pipe(duration, v.description('How long after this part Next stops for its caption.'))),
  do: v.optional(commands),
  unless: v.optional(unless),
  optional: v.optional(optional),
})

export const answer = v.pipe(
  fields({
    after: commands,
    also: v.optional(commands),
    meanwhile: v.optional(v.pipe(text, v.description('The caption from the action until the answer.'))),
    when: condition,
    delay: v.optional(duration),
    title: text,
    say: v.optional(text),
    control: v.optional(control),
    button: v.optional(button),
    why: v.optional(reason),
  }),
  v.description(
    'If the user does this at the pause, the page pauses again when the condition holds, with these words.',
  ),
)

export const done = v.pipe(
  fields({
    at: duration,
    within: v.optional(
      v.pipe(v.number(), v.integer('expected a whole number'), v.minValue(0, 'expected a whole number from 0 on')),
    ),
    command: v.pipe(
      mapping(v.string(), v.unknown()),
      v.description('The engine’s own command, with its type, as a shared run has it.'),
    ),
    scripted: described(v.boolean(), 'The scenario did it, and not the user.'),
    optional: v.optional(optional),
  }),
  v.description('What was done at an exact instant; `within`: after so many steps of it, left out: after all of them.'),
)

export const expectation = v.union([
  text,
  fields({ expect: text, text: v.optional(text), after: v.optional(duration), within: v.optional(duration) }),
])

export type PartFile = v.InferOutput<typeof part>
