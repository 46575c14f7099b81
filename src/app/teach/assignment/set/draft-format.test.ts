import { expect, it } from 'vitest'
import type { AssignmentFile } from '../../../../assignments/assignment.ts'
import { newSecret, withSecret } from '../../../../assignments/secret.ts'
import { formatOf } from './draft-format.ts'

const SENT: AssignmentFile = {
  netsplit: 'assignment',
  format: 2,
  title: 'Week 5',
  note: '',
  hints: true,
  tasks: [{ practice: 'raft-repair' }],
}

it('gives the first questions a format with a secret, and leaves a draft without questions alone', () => {
  expect(formatOf({ ...SENT, format: 1 }, null)).toBe(3)
  expect(formatOf({ ...SENT, format: 1, tasks: [{ exercise: 'echo' }] }, null)).toBe(1)
})

it('keeps an earlier format while students could have begun one of the questions', () => {
  expect(formatOf({ ...SENT, note: 'Due in May' }, SENT)).toBe(2)
  expect(formatOf({ ...SENT, tasks: [...SENT.tasks, { practice: 'raft-commit' }] }, SENT)).toBe(2)
  expect(formatOf({ ...SENT, format: 3, title: 'week 5' }, SENT)).toBe(2)
})

it('gives up an earlier format when the draft is reused for another assignment', () => {
  expect(formatOf({ ...SENT, title: 'Week 6' }, SENT)).toBe(3)
  expect(formatOf({ ...SENT, tasks: [{ practice: 'raft-commit' }] }, SENT)).toBe(3)
  expect(formatOf(withSecret(SENT, newSecret()), SENT)).toBe(3)
})
