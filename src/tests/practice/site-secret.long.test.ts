import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { readFileLink } from '../../files/saved-runs/file-link.ts'
import { roughText } from '../../base/decode-text.ts'
import type { AssignmentFile } from '../../assignments/assignment.ts'
import type { CourseFile } from '../../assignments/course/course-file.ts'
import { writeCourseLink } from '../../assignments/course/course-link.ts'
import { assignmentsOf } from '../../assignments/course/course-secrets.ts'
import { courseAt } from '../../cli/grade/course-on-disk.ts'
import { home } from '../../cli/home.ts'
import { netsplit, netsplitWith, scratch } from '../../cli/tests/netsplit.testing.ts'
import { handInFor } from './hand-in.testing.ts'

const builtPage = home.page

// The smallest page that the command can copy.
beforeAll(() => {
  const { folder, file } = scratch()
  file('index.html', '<title>Netsplit</title>')
  file('sw.js', 'VERSION=""')
  home.page = folder
})
afterAll(() => void (home.page = builtPage))

const SAMPLES = [
  { name: 'the sample semester', path: 'src/app/teach/course/sample-semester.yaml', count: 7 },
  { name: 'that of 1.6.0', path: 'src/files/saved-runs/saved/1090aa47/course/sample-semester.yaml', count: 6 },
]
const HEAD = 'netsplit: course\nformat: 2\nweeks:\n  - items:\n'
const TASKS = 'tasks: [{ practice: raft-repair, count: 2 }]'
const HOMEWORK = `      - assignment: { title: One, ${TASKS} }\n`

const secretsIn = (path: string): string[] => readFileSync(path, 'utf8').match(/\b[\da-f]{32}\b/g) ?? []

/** Writes a site, and reads the assignments that its visitors get. */
async function publish(course: string, out = join(scratch().folder, 'site')) {
  const finished = await netsplit('site', course, '--out', out)
  expect(finished.status, finished.stderr).toBe(0)
  const [, link = ''] = /content="(.*)"/.exec(readFileSync(join(out, 'index.html'), 'utf8')) ?? []
  const read = await readFileLink('course', link, Infinity)
  return { ...finished, out, assignments: read.ok ? assignmentsOf(read.value as CourseFile) : [] }
}

async function marksOf(assignment: AssignmentFile | undefined, teachersFile: string) {
  const handIn = scratch().file('a.json', await handInFor(assignment as AssignmentFile))
  const { stdout, stderr } = await netsplit('grade', handIn, '--assignment', teachersFile)
  return stdout + stderr
}

test.each(SAMPLES)(
  '$name gets secrets for each teacher, which stay in their file and mark the hand-ins',
  async ({ path, count }) => {
    const sample = readFileSync(path, 'utf8')
    const mine = scratch().file('course.yaml', sample)
    const site = await publish(mine)
    const other = await publish(scratch().file('course.yaml', sample))
    expect(site.stdout).toContain(`Added a secret for ${count} assignments to ${mine}`)
    expect(new Set([...site.assignments, ...other.assignments].map(({ secretHash }) => secretHash)).size).toBe(
      2 * count,
    )
    expect(secretsIn(mine)).toHaveLength(count)
    for (const secret of secretsIn(mine)) expect(JSON.stringify(site.assignments)).not.toContain(secret)
    expect(await marksOf(site.assignments.at(-1), mine)).toMatch(/Ada 7 +8 of 8/)
    expect(await marksOf(other.assignments.at(-1), mine)).toContain('with another secret')
    expect(await marksOf({ ...(site.assignments.at(-1) as AssignmentFile), title: 'Quiz' }, mine)).toMatch(
      /expected hand-ins for an assignment of .*“Homework 1.*found some for “Quiz”/,
    )
  },
)

test('a later version of a site keeps its questions, and only new homework gets a new secret', async () => {
  const { file } = scratch()
  const course = file('c.yaml', HEAD + HOMEWORK)
  const first = await publish(course)
  const again = await publish(course, first.out)
  expect(again.assignments).toEqual(first.assignments)
  expect(again.stdout).not.toContain('Added')
  file('c.yaml', readFileSync(course, 'utf8') + HOMEWORK.replace('One', 'Two'))
  const { assignments } = await publish(course, first.out)
  expect(assignments).toMatchObject([first.assignments[0], { title: 'Two', secretHash: expect.any(String) }])
})

test.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16, little end first', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16, big end first', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('a file in %s keeps its bytes and its mark when it gets a secret', async (_name, encode) => {
  const start = `# Größe 🙂\n${HEAD}`
  const course = scratch().file('c.yaml', encode(start + HOMEWORK))
  await publish(course)
  const after = readFileSync(course)
  expect(after.subarray(0, encode(start).length)).toEqual(encode(start))
  expect(roughText(after)).toMatch(/secret: /)
})

test('a file that has lost its secret does not replace the questions of a site', async () => {
  const { file } = scratch()
  const { out } = await publish(file('c.yaml', HEAD + HOMEWORK))
  const page = readFileSync(join(out, 'index.html'), 'utf8')
  const course = file('c.yaml', HEAD + HOMEWORK)
  const { status, stderr } = await netsplit('site', course, '--out', out)
  expect([status, stderr]).toEqual([2, expect.stringContaining('expected the secret with which “One” was written')])
  expect(readFileSync(join(out, 'index.html'), 'utf8')).toBe(page)
  expect(secretsIn(course)).toEqual([])
})

const AS_JSON = {
  netsplit: 'course',
  format: 2,
  weeks: [{ items: [{ assignment: { title: 'One', tasks: [{ practice: 'raft-repair' }] } }] }],
}
const BLOCK = `${HEAD}      # Due in May.\n      - assignment:\n          title: Für Ada 🙂\n          ${TASKS}\n`

test.each([
  ['a block with a comment', 'c.yaml', BLOCK],
  ['Windows’ line ends', 'c.yaml', BLOCK.replaceAll('\n', '\r\n')],
  ['braces', 'c.yaml', HEAD + HOMEWORK],
  ['braces over two lines', 'c.yaml', HEAD + HOMEWORK.replace('One, ', 'One,\n          ')],
  ['one homework in two weeks', 'c.yaml', `${HEAD}${HOMEWORK}  - items:\n${HOMEWORK}`],
  ['indented JSON', 'c.json', JSON.stringify(AS_JSON, null, 2)],
  ['JSON in one line', 'c.json', JSON.stringify(AS_JSON)],
])('adding the secret changes nothing else in a file with %s', async (_, name, text) => {
  const course = scratch().file(name, text)
  const { assignments } = await publish(course)
  expect(new Set(secretsIn(course)).size).toBe(1)
  expect(readFileSync(course, 'utf8').replaceAll(/"?secret"?: "\w+",?\s+/g, '')).toBe(text)
  expect(await marksOf(assignments[0], course)).toContain('1 with full marks')
})

test('an assignment in a file of its own gets its secret there', async () => {
  const { file } = scratch()
  const homework = file('one.yaml', `netsplit: assignment\nformat: 3\ntitle: One\n${TASKS}\n`)
  const course = file('c.yaml', `${HEAD}      - assignment: one.yaml\n`)
  const { assignments } = await publish(course)
  expect(secretsIn(course)).toEqual([])
  expect(await marksOf(assignments[0], homework)).toContain('1 with full marks')
})

test.each([1, 2] as const)(
  'questions of format %i are published only where a site has them already',
  async (format) => {
    const text = HEAD.replace('2', '1') + HOMEWORK.replace('One', format === 1 ? 'One' : 'One, format: 2')
    const course = scratch().file('c.yaml', text)
    const { folder, file } = scratch()
    const expectRefusal = async (path: string, title: string) =>
      expect(await netsplit('site', path, '--out', folder)).toMatchObject({
        status: 2,
        stderr: expect.stringContaining(`expected format: 3 in the assignment “${title}”`),
      })
    await expectRefusal(course, 'One')
    expect(existsSync(join(folder, 'index.html'))).toBe(false)

    file('index.html', `<meta name="netsplit-course" content="${writeCourseLink((await courseAt(course)).file)}" />`)
    const { assignments, stderr } = await publish(course, folder)
    expect(assignments).toMatchObject([{ format }])
    expect(stderr).toContain('a student can get its answers')
    expect(readFileSync(course, 'utf8')).toBe(text)
    expect(await marksOf(assignments[0], course)).toContain('1 with full marks')
    await expectRefusal(scratch().file('c.yaml', text + HOMEWORK.replace('One', 'Two')), 'Two')
  },
)

test('no site is written if its secret cannot be kept', async () => {
  const out = join(scratch().folder, 'site')
  const stdin = () => Readable.from([Buffer.from(HEAD + HOMEWORK)])
  const { status, stderr } = await netsplitWith({ stdin }, 'site', '-', '--out', out)
  expect([status, stderr]).toEqual([2, expect.stringContaining('a course file that can keep the secret of “One”')])
  expect(existsSync(join(out, 'index.html'))).toBe(false)
})
