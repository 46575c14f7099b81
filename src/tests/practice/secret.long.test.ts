import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readFileLink } from '../../files/saved-runs/file-link.ts'
import { type Assignment, type AssignmentFile, assignmentIn } from '../../assignments/assignment.ts'
import { writeAssignmentLink } from '../../assignments/assignment-link.ts'
import type { Row } from '../../assignments/marks.ts'
import { type PracticeTask, variantsOf } from '../../assignments/practice-task.ts'
import { newSecret, originOf, withoutSecret, withSecret } from '../../assignments/secret.ts'
import { catalogueOnDisk } from '../../cli/grade/catalogue.ts'
import { netsplit, scratch } from '../../cli/tests/netsplit.testing.ts'
import { upTo } from '../../features/practice/dice.ts'
import { freshVariant, questionOf, type Variant, withoutKey } from '../../practice/question.ts'
import { handInFor } from './hand-in.testing.ts'
import { digestOf } from './questions.testing.ts'

const SECRET = '0123456789abcdef0123456789abcdef'
const SET: AssignmentFile = {
  netsplit: 'assignment',
  format: 3,
  title: 'Week 5',
  note: '',
  hints: true,
  tasks: [{ practice: 'raft-repair', count: 3 }],
}
const TEACHERS = withSecret(SET, SECRET)
const STUDENTS = withoutSecret(TEACHERS)
const HAND_IN = await handInFor(STUDENTS)
const BLANK = await handInFor(STUDENTS, { isBlank: true })

async function taskOf(file: AssignmentFile): Promise<PracticeTask> {
  return ((await assignmentIn(file, catalogueOnDisk())) as Assignment).tasks[0] as PracticeTask
}

/** Marks one hand-in. `written` is all that the command has printed or saved. */
async function grade(handIn: string, assignment?: object) {
  const { folder, file } = scratch()
  const out = join(folder, 'out')
  const given = assignment ? ['--assignment', file('set.json', JSON.stringify(assignment))] : []
  const outputs = ['--feedback', out, '--csv', join(out, 'marks.csv'), '--report', join(out, 'report.json')]
  const { status, stdout, stderr } = await netsplit('grade', file('a.json', handIn), '--json', ...outputs, ...given)
  const saved = existsSync(out) ? readdirSync(out).map((name) => readFileSync(join(out, name), 'utf8')) : []
  const row: Row | undefined = status === 0 ? JSON.parse(stdout).students[0] : undefined
  return { status, stderr, row, written: [stdout, stderr, ...saved].join('\n') }
}

const ANSWERS = /The answer is|Expected \d|"question"/

/** Neither a right nor a blank hand-in gets a mark or an answer. Returns all that the student is told. */
async function expectNothingLearnt(assignment?: object, edit = (text: string) => text): Promise<string> {
  const blank = await grade(edit(BLANK), assignment)
  const right = await grade(edit(HAND_IN), assignment)
  expect(blank.written + right.written).not.toMatch(ANSWERS)
  expect(right.row?.mark ?? 0).toBe(0)
  return blank.written
}

it('the teacher’s copy gives the marks and the worked answers, and no output holds its secret', async () => {
  expect((await grade(HAND_IN, TEACHERS)).row?.mark).toBe(3)
  const { written } = await grade(BLANK, TEACHERS)
  expect(written).toMatch(/The answer is <b>\d/)
  expect(written).toMatch(ANSWERS)
  expect(written).not.toContain(SECRET)
})

it('the students’ link and a hand-in hold only the hash of the secret', async () => {
  const link = await readFileLink('assignment', writeAssignmentLink(TEACHERS))
  expect(link).toEqual({ ok: true, value: { ...SET, secretHash: '3eb1bd439947eb762998e566ccc2e099' } })
  expect(await handInFor(TEACHERS)).toBe(HAND_IN)
  expect(HAND_IN).not.toMatch(new RegExp(`${SECRET}|seed`))
})

it('the questions depend on the secret and the title, and both copies have the same ones', async () => {
  const seedsOf = async (file: AssignmentFile) => variantsOf(await taskOf(file), 'ab12').map(({ seed }) => seed)
  expect(await seedsOf(STUDENTS)).toEqual([2661786316, 1233104413, 481364343])
  expect(await seedsOf(TEACHERS)).toEqual(await seedsOf(STUDENTS))
  const others = [withSecret(SET, newSecret()), withSecret(SET, newSecret()), { ...TEACHERS, title: 'Week 6' }]
  expect(new Set((await Promise.all([TEACHERS, ...others].map(seedsOf))).flat()).size).toBe(12)
})

describe('a student learns nothing', () => {
  it('by marking their own hand-in, alone or with the students’ copy', async () => {
    expect(await expectNothingLearnt()).toContain('only with the teacher’s copy')
    expect(await expectNothingLearnt(STUDENTS)).toContain('only with the teacher’s copy')
    expect((await grade(HAND_IN)).status).toBe(2)
  })

  it('by marking it beside a hand-in of an earlier format for the same task', async () => {
    const { folder, file } = scratch()
    file('a.json', HAND_IN)
    file('b.json', await handInFor({ ...SET, format: 2 }, { name: 'Ben' }))
    const [ada, ben]: Row[] = JSON.parse((await netsplit('grade', folder, '--json')).stdout).students
    expect(ada?.tasks).toMatchObject([{ mark: 0, checks: [], problem: expect.stringContaining('teacher’s copy') }])
    expect(ben?.mark).toBe(3)
  })

  it('by setting the same title again, also with that assignment’s hash in the hand-in', async () => {
    const own = withSecret(SET, newSecret())
    const relabel = (text: string) => text.replace(`${STUDENTS.secretHash}`, `${originOf(own).secretHash}`)
    expect(await expectNothingLearnt(own)).toContain('with another secret')
    expect(await expectNothingLearnt(own, relabel)).toContain('not for the questions of the ID')
    expect(await expectNothingLearnt(SET)).toContain('only with the teacher’s copy')
  })

  it('by adding a secret to the students’ copy, or calling its hash the secret', async () => {
    expect(await expectNothingLearnt({ ...STUDENTS, secret: newSecret() })).toContain('found both')
    expect(await expectNothingLearnt({ ...SET, secret: STUDENTS.secretHash })).toContain('with another secret')
  })

  it.each([1, 2])('by editing format to %i, in the hand-in, the assignment or both', async (format) => {
    const edit = (text: string) => text.replace('"format": 3', `"format": ${format}`)
    const withoutHash = (text: string) => edit(text).replace(/"secretHash".*/, '')
    for (const change of [edit, withoutHash])
      for (const assignment of [undefined, STUDENTS, SET, { ...SET, format }])
        await expectNothingLearnt(assignment, change)
    await expectNothingLearnt({ ...SET, format })
    expect(await expectNothingLearnt({ ...STUDENTS, format })).toContain('secretHash: expected this field only in')
  })

  it('by looking for their seeds under Exercises or with netsplit practice', async () => {
    const task = await taskOf({ ...STUDENTS, tasks: [{ practice: 'raft-repair', count: 20 }] })
    for (const variant of variantsOf(task, 'ab12')) {
      const { isHomework: _, isReserved: __, ...address } = variant
      expect((await questionOf(task.kind, variant)).figure).not.toEqual((await questionOf(task.kind, address)).figure)
    }
  })

  it.each(['byzantine-generals', 'quorum-sizes'])(
    'by drawing one easy question of %s after another',
    async (practice) => {
      const pictureOf = async ({ kind }: PracticeTask, variant: Variant) =>
        JSON.stringify(withoutKey(await questionOf(kind, variant)).figure)
      const metIn = async (file: AssignmentFile) => {
        const task = await taskOf({ ...file, tasks: [{ practice, difficulty: 'easy', count: 20 }] })
        const drawn = await Promise.all(upTo(1_000).map((seed) => freshVariant(task.kind, 'easy', seed)))
        const practised = new Set(await Promise.all(drawn.map((variant) => pictureOf(task, variant))))
        const set = upTo(5).flatMap((id) => variantsOf(task, `${id}`))
        return (await Promise.all(set.map((variant) => pictureOf(task, variant)))).filter((one) => practised.has(one))
      }
      expect(await metIn(STUDENTS)).toEqual([])
      // Format 2 reserves no questions, so the same search finds some.
      expect(await metIn({ ...SET, format: 2 })).not.toEqual([])
    },
  )
})

it('the same questions stay reserved, because hand-ins depend on them', async () => {
  const task = await taskOf({ ...STUDENTS, tasks: [{ practice: 'raft-repair', count: 20 }] })
  const questions = await Promise.all(variantsOf(task, 'ab12').map((variant) => questionOf(task.kind, variant)))
  expect(digestOf(questions)).toBe('8d2052b370d1ed35')
})

it('a hand-in of format 2 keeps its marks with an assignment that has never had a secret', async () => {
  const handIn = await handInFor({ ...SET, format: 2 })
  expect((await grade(handIn, SET)).row?.mark).toBe(3)
  expect((await grade(handIn, TEACHERS)).row?.notes[0]).toContain('in format 2')
})

it('without the secret, a program keeps its results, and the questions are left out of the total', async () => {
  const file = { ...STUDENTS, tasks: [...SET.tasks, { exercise: 'echo' }] }
  const code = 'server({ on: { echo: (self, m) => reply(m, { echo: m.echo }) } })'
  const { row, stderr, written } = await grade(await handInFor(file, { code }), file)
  expect(row).toMatchObject({ mark: 2, of: 2, notes: [expect.stringContaining('only with the teacher’s copy')] })
  expect(stderr).toContain('as --assignment')
  expect(written).not.toMatch(ANSWERS)
})

it.each([
  [{ secret: 'swordfish' }, 'secret'],
  [{ secretHash: 12 }, 'secretHash'],
  [{ secret: SECRET, format: 2 }, 'secret'],
])('refuses an assignment with %j', async (bad, field) => {
  expect(await assignmentIn({ ...SET, ...bad }, catalogueOnDisk())).toMatchObject({ path: [field] })
})

it.each([
  ['another secret', withSecret(SET, newSecret())],
  ['the title “Week 6”', { ...TEACHERS, title: 'Week 6', tasks: [{ practice: 'ntp-offset' }] }],
])('a hand-in for an assignment with %s gets no mark, and replaces none', async (why, other) => {
  const { folder, file } = scratch()
  const savedAt = (text: string, saved: string) => JSON.stringify({ ...JSON.parse(text), saved })
  file('a1.json', savedAt(HAND_IN, '2026-03-01T01:00:00Z'))
  file('a2.json', savedAt(await handInFor(other), '2026-03-01T02:00:00Z'))
  file('b.json', JSON.stringify({ ...JSON.parse(await handInFor(other)), name: 'Zed', id: 'z' }))
  const csv = join(folder, 'marks.csv')
  const given = ['--assignment', file('set.json', JSON.stringify(TEACHERS)), '--csv', csv]
  expect(JSON.parse((await netsplit('grade', folder, '--json', ...given)).stdout).students).toMatchObject([
    { mark: 3, isUnreadable: false, earlier: [], notes: [expect.stringMatching(`^a2.json: .*${why}`)] },
    { name: 'Zed', isUnreadable: true, notes: [expect.stringMatching(`^b.json: .*${why}`)] },
  ])
  expect(readFileSync(csv, 'utf8')).toMatch(/^"Zed",,3,,.*"unreadable"/m)
})

it('without --assignment, the table is for the title that most hand-ins state', async () => {
  const { folder, file } = scratch()
  const own = { ...SET, format: 2 } as const
  const other = { ...own, title: 'Week 6', tasks: [{ practice: 'ntp-offset' }, { exercise: 'echo' }] }
  file('a.json', await handInFor(other, { name: 'Ada' }))
  for (const name of ['Ben', 'Cy']) file(`${name}.json`, await handInFor(own, { name }))
  file('Di.json', await handInFor({ ...own, title: 'Week five' }, { name: 'Di' }))
  const { tasks, students } = JSON.parse((await netsplit('grade', folder, '--json')).stdout)
  expect(tasks).toMatchObject([{ key: 'practice:raft-repair:medium' }])
  expect(students).toMatchObject([
    { name: 'Ada', isUnreadable: true, notes: expect.arrayContaining([expect.stringContaining('title “Week 6”')]) },
    ...['Ben', 'Cy', 'Di'].map((name) => ({ name, mark: 3, of: 3 })),
  ])
})
