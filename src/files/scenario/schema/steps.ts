import * as v from 'valibot'
import { list, mapping } from '../../shape/list.ts'
import { fields } from '../../shape/shape.ts'
import { commands, optional, part, speed, unless } from './script.ts'
import { condition, described, duration, text } from './values.ts'

export const choices = v.optional(list(v.union([text, fields({ text, when: condition })]), 12, 'choices'))
export const among = v.optional(v.union([v.literal('servers'), list(text, 12, 'choices')]))

const question = fields({
  ask: v.pipe(text, v.nonEmpty('expected a question')),
  choices,
  among,
  when: v.optional(
    v.pipe(text, v.description('With among, a condition with {} for the choice; else what the answer Yes means.')),
  ),
  answer: v.optional(
    v.pipe(text, v.description('The right choice. With conditions, the check fails if a run comes to another.')),
  ),
  by: v.optional(v.pipe(v.number(), v.integer('expected a whole number'), v.minValue(1, 'expected 1 or more'))),
  why: v.optional(text),
})

export const drawn = {
  picture: described(text, 'One of the lab’s pictures. It stays until a beat names another, or a fresh run starts.'),
  show: described(list(text, 20, 'parts'), 'Parts of the picture to draw from here on.'),
  hide: described(list(text, 20, 'parts'), 'Parts of the picture to leave out from here on.'),
}

export const stage = fields({
  ...drawn,
  point: described(list(text, 12, 'things'), 'What this beat points at: a part, a process, “message TYPE” and so on.'),
})

export const inputs = mapping(text, text)

export const step = fields({
  title: v.pipe(text, v.nonEmpty('expected a title')),
  words: v.pipe(text, v.description('Markdown.')),
  notes: v.optional(v.pipe(text, v.description('For whoever presents it. Markdown.'))),
  at: v.optional(duration),
  when: v.optional(
    v.pipe(text, v.description('A condition; the step stands where it first holds after the step before.')),
  ),
  delay: v.optional(duration),
  highlight: v.optional(list(text, 12, 'things')),
  stage: v.optional(stage),
  inputs: described(
    inputs,
    'What the author had picked on the way to this step, such as the key that the ring follows.',
  ),
  speed: v.optional(speed),
  questions: v.optional(list(question, 4, 'questions')),
  offer: v.optional(v.pipe(text, v.description('What is done when the reader goes on, as a button says it.'))),
  do: v.optional(commands),
  unless: v.optional(unless),
  optional: v.optional(optional),
  then: v.optional(list(part, 100, 'parts')),
})

export const recap = v.pipe(
  list(text, 12, 'sentences'),
  v.description('What to remember, shown after the last step of a lesson. Markdown.'),
)

export type StepFile = v.InferOutput<typeof step>
export type StageFile = v.InferOutput<typeof stage>
export type QuestionFile = v.InferOutput<typeof question>
