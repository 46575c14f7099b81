import * as v from 'valibot'
import { list } from '../../shape/list.ts'
import { fields } from '../../shape/shape.ts'
import { DIFFICULTIES } from '../course.ts'
import { count, described, finite, text } from './values.ts'

export const keywords = v.optional(
  v.pipe(
    list(text, 50, 'keywords'),
    v.description('Words and short phrases by which the search finds it. They are not shown.'),
  ),
)

const positive = v.pipe(v.number(), v.finite('expected a number'), v.minValue(1, 'expected at least 1'))
export const course = v.pipe(
  fields({
    chapter: v.pipe(text, v.nonEmpty('expected the title of a chapter')),
    order: finite,
    minutes: positive,
    question: v.optional(text),
    keywords,
    from: v.optional(list(text, 10, 'lessons')),
    challenge: v.optional(text),
  }),
  v.description('The place of a built-in lesson in the course.'),
)

export const difficulty = v.pipe(
  v.picklist(DIFFICULTIES, ({ received }) => `expected easy, medium or hard, found ${received}`),
  v.description('How hard a challenge is; the Course page shows it.'),
)

export const listed = described(count, 'The place of a built-in scenario in its lab’s list, from 1.')
