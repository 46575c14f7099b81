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

it('a hand-in of 1090aa47 keeps its questions, which the secret gives, and its written answer', async () => {
  const file = (name: string) => join(import.meta.dirname, 'saved/1090aa47/class', name)
  const grade = async (copy: string) =>
    (await netsplit('grade', file('hand-in.json'), '--assignment', file(copy), '--json')).stdout
  const notAnswered = { of: 1, checks: [{ passed: false }], problem: null }
  const tasks = [
    { checks: [{ why: expect.stringContaining('Expected 4, found “3”') }] },
    ...Array.from({ length: 4 }, () => notAnswered),
    { written: { answer: 'It may have committed.' } },
  ]
  expect(JSON.parse(await grade('teacher-copy.json'))).toMatchObject({ students: [{ name: 'Zoë Müller', tasks }] })
  expect(JSON.parse(await grade('for-students.json'))).toMatchObject({
    students: [{ tasks: tasks.slice(-1), notes: [expect.stringContaining('only with the teacher’s copy')] }],
  })
})

it('a hand-in of 2c02e17f is marked with the teacher’s copy, which has a figure and a model answer', async () => {
  const file = (name: string) => join(import.meta.dirname, 'saved/2c02e17f/class', name)
  const { stdout } = await netsplit('grade', file('hand-in.json'), '--assignment', file('teacher-copy.json'), '--json')
  const tasks = [
    { of: 1 },
    { of: 1, checks: [{ passed: false }], problem: null },
    { of: 4, written: { answer: 'Two majorities share a server.' } },
  ]
  expect(JSON.parse(stdout)).toMatchObject({ students: [{ name: 'Zoë Müller', tasks }] })
})
