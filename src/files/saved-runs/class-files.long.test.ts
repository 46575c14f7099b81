import { join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit } from '../../cli/tests/netsplit.testing.ts'

const saved = (path: string): string => join(import.meta.dirname, 'saved/e246d58b', path)

it('a hand-in of e246d58b keeps its full marks', async () => {
  const { stdout } = await netsplit(
    'grade',
    saved('class/hand-in.json'),
    '--assignment',
    saved('class/assignment.json'),
  )
  expect(stdout).toMatch(/Student Å +6 of 6/)
})

it('a lesson made with e246d58b plays to the fingerprint that it had', async () => {
  const { stdout } = await netsplit('run', saved('class/own-lesson.yaml'))
  expect(stdout).toMatch(/passed: .* fingerprint ae083997d2e75e2d/)
})

it('a recording of e246d58b replays with its fingerprint and outcome', async () => {
  const { stdout } = await netsplit('run', saved('echo.recording'))
  expect(stdout).toContain('fingerprint df7a30bc1429173f, the same; the recorded outcome is “passed”')
})
