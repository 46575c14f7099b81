import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { type Assignment, assignmentIn } from '../../assignments/assignment.ts'
import { writeAnswers } from '../../assignments/hand-in.ts'
import type { Row } from '../../assignments/marks.ts'
import { type Origin, type PracticeTask, referenceOf, variantsOf } from '../../assignments/practice-task.ts'
import { catalogueOnDisk } from '../../cli/grade/catalogue.ts'
import { netsplit, scratch } from '../../cli/tests/netsplit.testing.ts'
import { readResponse, rightResponses } from '../../practice/answer.ts'
import { questionOf } from '../../practice/question.ts'

const FILE = {
  netsplit: 'assignment',
  format: 2,
  title: 'Week 5',
  tasks: [{ practice: 'raft-repair', count: 3, weight: 6 }],
}
const task = ((await assignmentIn(FILE, catalogueOnDisk())) as Assignment).tasks[0] as PracticeTask
const seedsOf = (id: string, title = 'Week 5', format: Origin['format'] = 1) =>
  variantsOf({ ...task, origin: { title, format } }, id).map(({ seed }) => seed)

async function handIn(
  name: string,
  id: string,
  { solves = id, title = 'Week 5', change = {}, saved = '', format = 2 } = {},
) {
  const origin = { title, format } as Origin
  const questions = variantsOf({ ...task, origin }, solves).map(async (variant) => ({
    ...referenceOf(variant),
    responses: { ...rightResponses(await questionOf(task.kind, variant)), ...change },
  }))
  return writeAnswers({ name, id, saved }, origin, [{ task: task.key, questions: await Promise.all(questions) }])
}

it('derives the released seeds from the assignment and the ID, however that is written', () => {
  expect(seedsOf(' AB 12\u200B')).toEqual([4218163318, 4208279921, 3580982762])
  expect(seedsOf('ａｂ12')).toEqual(seedsOf('ab12'))
  expect(seedsOf('GROẞ İPEK ΟΔΟΣ Α')).toEqual(seedsOf('großipekοδοσα'))
  expect(new Set([...seedsOf('ab12'), ...seedsOf('ab13'), ...seedsOf('ab12', 'Week 6')]).size).toBe(9)
})

it('gives part marks, and none for the answers to other questions', async () => {
  const { folder, file } = scratch()
  file('a.json', await handIn('Ada', 'AB 12', { solves: 'ab12' }))
  file('b.json', await handIn('Ben', 'b', { change: { deleted: 'many' } }))
  file('c.json', await handIn('Cleo', 'c', { solves: 'ab12' }))
  file('d.json', await handIn('Dev', ''))
  file('e.json', await handIn('Eve', 'e', { title: 'Week 4' }))
  file('f.json', await handIn('Fay', 'f', { format: 1 }))
  const grade = async (...args: string[]): Promise<Row[]> =>
    JSON.parse((await netsplit('grade', folder, '--json', ...args)).stdout).students
  expect((await grade()).map(({ mark }) => mark)).toEqual([3, 2, 0, 0, 3, 3])
  const rows = await grade('--assignment', file('set.json', JSON.stringify(FILE)))
  expect(
    rows.map(({ weighted, tasks, isUnreadable, notes }) => (isUnreadable ? notes : [weighted, tasks[0]?.problem])),
  ).toEqual([
    [6, null],
    [4, null],
    [0, expect.stringContaining('ID “c”')],
    [0, expect.stringContaining('no student ID')],
    [expect.stringContaining('“Week 4”')],
    [expect.stringContaining('in format 1')],
  ])
  expect(rows.map(({ same }) => same.join())).toEqual(['Same answers as Cleo', '', 'Same answers as Ada', '', '', ''])
})

it('in format 2, a hand-in has no seed, and the same seed is another question in Practice', async () => {
  const text = await handIn('Ada', 'ab12')
  expect(seedsOf('ab12', 'Week 5', 2)).toEqual([2577487658, 294619952, 3399461963])
  expect(text.match(/(?<="digest": ")\w+/g)).toEqual(['c3fb2a0dd73a1f21', 'ddbd31264120c7da', '914b1238c2fd4df4'])
  expect(text).not.toMatch(new RegExp(['seed', ...seedsOf('ab12', 'Week 5', 2)].join('|')))
  const rights = []
  for (const variant of variantsOf(task, 'ab12')) {
    const { isHomework: _, ...address } = variant
    const own = await questionOf(task.kind, variant)
    expect(own.figure).not.toEqual((await questionOf(task.kind, address)).figure)
    rights.push(Object.values(rightResponses(own)).join())
  }
  expect(rights).toEqual(['2,2,2', '1,2,1', '4,4,1'])
})

it('prints averages and all warnings, and writes each student’s feedback as text', async () => {
  const { folder, file } = scratch()
  const hostile = '<img src=x onerror=alert(1)>'
  file('a1.json', await handIn('Ada', 'a', { saved: '2026-03-01T09:00:00Z', change: { deleted: '' } }))
  file('a2.json', await handIn('Ada', 'a', { saved: '2026-03-02T09:00:00Z' }))
  file('d.json', await handIn('Dev', 'A'))
  file('x.json', await handIn(`../${hostile}`, hostile, { change: { deleted: hostile } }))
  const args = ['--assignment', file('set.json', JSON.stringify(FILE)), '--feedback', join(folder, 'back')]
  const { stdout } = await netsplit('grade', folder, ...args)
  expect(stdout).toContain('3 points, weight 6, average 2.67')
  expect(stdout.match(/^Ada: .*/gm)).toEqual([
    'Ada: Same ID as Dev',
    'Ada: Same answers as Dev',
    'Ada: The latest of 2 hand-ins counts. Earlier: 4 of 6 (2026-03-01 09:00 UTC)',
  ])
  const names = readdirSync(join(folder, 'back'))
  expect(names).toEqual(['ada-a-feedback.html', 'dev-a-feedback.html', expect.stringMatching(/^img-[\w-]+\.html$/)])
  const [ada, , other] = names.map((name) => readFileSync(join(folder, 'back', name), 'utf8'))
  expect(ada).toMatch(/<b>6 of 6<\/b>[^]*Earlier: 4 of 6[^]*<svg/)
  expect(ada).not.toContain('Dev')
  expect(other).toMatch(/Not right\.<\/b> You answered “<bdi>&lt;img[^]*The answer is <b>\d+<\/b>/)
  expect(other).not.toContain('<img')
})

it('reads a number with its unit', () => {
  expect(readResponse({ type: 'list', id: 'a', label: '' }, '−72 ms, 5ms')).toEqual({ ok: true, value: ['-72', '5'] })
})

it.each([
  ['ade84217', [2, 0.67, 0.5, 0.75]],
  ['bcac9334', [1]],
])('a hand-in of %s keeps its marks, with and without its assignment', async (release, marks) => {
  const saved = (name: string) => join(import.meta.dirname, '../../files/saved-runs/saved', release, 'class', name)
  for (const more of [[], ['--assignment', saved('assignment.json')]]) {
    const [row]: Row[] = JSON.parse((await netsplit('grade', saved('hand-in.json'), '--json', ...more)).stdout).students
    expect(row?.tasks.map(({ mark }) => mark)).toEqual(marks)
  }
})

it.each([
  [{ practice: 'raft' }, 'practice'],
  [{ practice: 'raft-logs', count: 21 }, 'count'],
  [{ practice: 'raft-logs', questionVersion: 99 }, 'questionVersion'],
  [{ exercise: 'echo', count: 2 }, 'count'],
])('refuses the task %j', async (bad, field) => {
  expect(await assignmentIn({ ...FILE, tasks: [bad] }, catalogueOnDisk())).toMatchObject({ path: ['tasks', 0, field] })
})
