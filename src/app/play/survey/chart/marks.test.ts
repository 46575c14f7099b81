import { expect, test } from 'vitest'
import type { Dot, Question } from '../../../../features/survey/survey.ts'
import { kindOf } from './marks.tsx'

const COUNT = { answers: ['not affected', 'affected'] } as unknown as Question

test.each([
  [1, { wrong: 1, unanswered: 1 }, 'yes'],
  [0, { unanswered: 1 }, 'unserved'],
  [0, { wrong: 1, failed: 1 }, 'failure'],
  [0, {}, 'no'],
  [1, { broken: 1 }, 'broken'],
])('a run with the count %i and %o is drawn as %s', (value, failures, kind) =>
  expect(kindOf({ value, failures, requests: 2 } as Dot, COUNT)).toBe(kind),
)
