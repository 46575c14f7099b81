import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { afterEach, describe, expect, it } from 'vitest'
import { readAssignmentLink } from '../../../assignments/assignment-link.ts'
import type { AssignmentFile } from '../../../assignments/assignment.ts'
import { readCourseLink } from '../../../assignments/course/course-link.ts'
import { stubStorage } from '../../../storage/storage.testing.ts'
import { loadPage, type Page, unloadPage } from './load-page.testing.ts'

/* The stored runs are replayed in `src/tests/course/kept-by-release.test.ts`. */

const SAVED = 'src/files/saved-runs/saved'
const saved = (release: string, path: string) => readFileSync(`${SAVED}/${release}/${path}`, 'utf8')
const RELEASES = readdirSync(SAVED).filter((release) => existsSync(`${SAVED}/${release}/browser/storage.json`))

/** The local storage of a browser that used a release, and the link of its student's assignment. */
const keptBy = (release: string) =>
  JSON.parse(saved(release, 'browser/storage.json')) as { localStorage: Record<string, string>; assignment: string }

async function openWith(release: string) {
  const { browser } = stubStorage()
  for (const [key, text] of Object.entries(keptBy(release).localStorage)) browser.set(key, text)
  return { browser, page: await loadPage() }
}

/** What the student would hand in. */
async function handInOf({ student, catalogue }: Page, release: string) {
  const read = await readAssignmentLink(keptBy(release).assignment.slice(1), catalogue)
  if (!read.ok) throw new Error(read.error)
  const work = student.keptWork(read.value)
  const { file, tasks } = read.value
  const done = tasks.filter((task) => student.markOf(task, work) === task.points).length
  const answers = tasks.map((task) => student.answerOf(task, work))
  return { name: work.name, id: work.id, format: file.format, secretHash: file.secretHash, answers, done }
}

const recall = async (key: 'theme' | 'hosted' | 'course') => (await import('../../core/preferences.ts')).recall(key)

afterEach(unloadPage)

it('has the storage of each release', () => expect(RELEASES.length).toBeGreaterThanOrEqual(9))

it.each(RELEASES)('reads every part of what %s has stored, and changes none', async (release) => {
  const { browser, page } = await openWith(release)
  const { localStorage } = keptBy(release)
  const values = page.kinds
    .flatMap((kept) => [kept, kept.earlier ?? kept])
    .filter(({ kind }) => `netsplit.${kind.key}` in localStorage)
  expect(values.length).toBeGreaterThan(0)
  for (const one of values) {
    const json: unknown = JSON.parse(localStorage[`netsplit.${one.kind.key}`] ?? '')
    const value = one.latest()
    if (typeof json !== 'object' || Array.isArray(json)) expect(value, one.kind.key).toEqual(json)
    else expect({ format: 1, ...(value as object) }, one.kind.key).toMatchObject(json as object)
  }
  expect(page.trouble()).toMatchObject({ unreadable: null, conflicts: [] })
  expect([page.assign.useDraft.getState().problem, page.course.useCourseDraft.getState().problem]).toEqual([null, null])
  expect(Object.fromEntries(browser)).toMatchObject(localStorage)
})

it.each(['e246d58b', 'bcac9334', '61363f1c'])('has the theme, progress, lesson and program of %s', async (release) => {
  await openWith(release)
  expect(await recall('theme')).toBe('night')
  const { isRead, useProgress } = await import('../../learn/lesson/progress.ts')
  const { progress } = useProgress.getState()
  expect(isRead(progress['raft/elections'])).toBe(true)
  expect(progress['ring/why-distribute']).toMatchObject({ step: 3 })
  const [last, reached] = Object.entries(progress).at(-1) ?? []
  expect([last, reached?.left ?? reached?.step]).toEqual(['kafka/readers', 2])
  const lessons = (await import('../../teach/maker/kept-drafts.ts')).keptDrafts()
  expect(lessons[0]?.steps.slice(0, 2)).toMatchObject([
    { title: 'Fünf Server' },
    { notes: 'Ask for hands.', questions: [{ ask: 'What follows a crash?', right: 1 }] },
  ])
  const { keptPrograms } = await import('../../../storage/programs.ts')
  expect(keptPrograms.value.drafts['Broadcast']?.text).toContain('// My broadcast')
})

it('has the teacher’s assignment of e246d58b, and the student’s work on it', async () => {
  const { page } = await openWith('e246d58b')
  expect(await page.assign.loadedDraft()).toMatchObject({ file: { title: 'Week 3' }, tasks: { length: 3 } })
  expect(await handInOf(page, 'e246d58b')).toMatchObject({
    name: 'Zoë Müller',
    done: 2,
    answers: [{ code: expect.stringContaining('echo: m.echo') }, {}, { run: { lab: 'raft' } }],
  })
  // The editor hands its text to the assignment when the task is opened.
  const { keptPrograms } = await import('../../../storage/programs.ts')
  expect(keptPrograms.value.drafts['Unique ids']?.text).toContain('// Not tested yet')
})

it('has the homework, answers, progress and courses of bcac9334', async () => {
  const { page } = await openWith('bcac9334')
  expect(page.assign.useDraft.getState().file.title).toBe('Week 5')
  const { answers } = JSON.parse(saved('bcac9334', 'class/hand-in.json')) as { answers: unknown }
  expect(await handInOf(page, 'bcac9334')).toMatchObject({ format: 2, name: 'Zoë Müller', id: 's 7', answers })
  const { practised } = await import('../../learn/practice/progress.ts')
  expect(practised.value).toMatchObject({ kinds: { 'raft-election': { tried: 1, right: 0 } }, missed: { length: 1 } })
  expect(page.course.useCourseDraft.getState().file.weeks[0]?.title).toBe('Leaders')
  const { link } = JSON.parse((await recall('course')) ?? '') as { link: string }
  const { sources } = await import('../../learn/own-course/items.ts')
  expect(await readCourseLink(link, sources)).toMatchObject({ value: { file: { title: 'Systems 101' } } })
})

it('has the hosted copy of 254b4121, and its draft with a reworded headline and without a slip', async () => {
  await openWith('254b4121')
  expect(await recall('hosted')).toBe('https://example.edu/')
  const [lesson] = (await import('../../teach/maker/kept-drafts.ts')).keptDrafts()
  expect(lesson?.steps[1]?.title).toBe('Zoë’s first write')
  expect(JSON.stringify(lesson?.run.commands)).not.toContain('slip')
})

describe('1090aa47', () => {
  const fileOf = (path: string) =>
    Object.assign(new File([saved('1090aa47', path)], 'a.json'), { webkitRelativePath: '' })

  async function expectMarked({ mark }: Page): Promise<void> {
    await mark.markFiles([fileOf('class/hand-in.json')])
    const { plan, rows } = mark.useMarking.getState()
    expect(plan?.withheld).toEqual([])
    expect(rows.get(0)?.name).toBe('Zoë Müller')
    expect(rows.get(0)?.tasks.at(-1)).toMatchObject({ mark: 3.5, of: 4, written: { comment: 'Or aborted.' } })
  }

  it('has the student’s answers to homework with a secret', async () => {
    const { page } = await openWith('1090aa47')
    const { answers, secretHash } = JSON.parse(saved('1090aa47', 'class/hand-in.json')) as Record<string, unknown>
    expect(await handInOf(page, '1090aa47')).toMatchObject({ format: 3, name: 'Zoë Müller', secretHash, answers })
  })

  it('has the teacher’s points, comment and secrets, each secret until the page reads its file', async () => {
    const { browser, page } = await openWith('1090aa47')
    await expectMarked(page)
    const [first, second] = Object.values(page.copies.savedCopies.value)
    expect(await page.copies.readSecrets([new File([JSON.stringify(first)], 'a.json')], [first!])).toBeNull()
    expect([...browser.values()].join()).not.toContain(first?.secret)
    expect([...browser.values()].join()).toContain(second?.secret)
  })

  it('has a backup that brings all that back, and what the storage had refused', async () => {
    stubStorage()
    const page = await loadPage()
    expect(page.openBackup(saved('1090aa47', 'browser/backup.json'))).toBeNull()
    await expectMarked(page)
    await page.assign.loadedDraft()
    expect(page.assign.useDraft.getState().file.note).toBe('Due in May')
  })
})

describe('2c02e17f', () => {
  const text = (name: string) => saved('2c02e17f', `class/${name}.json`)
  const copy = (name: string) => JSON.parse(text(name)) as AssignmentFile
  const fileOf = (name: string) => Object.assign(new File([text(name)], `${name}.json`), { webkitRelativePath: '' })
  const written = {
    question: '**Why** is $Q_1 \\cap Q_2$ never empty?',
    markdown: true,
    figure: { description: 'A server', image: expect.stringMatching(/^data:image\//) },
  }

  async function expectTeachersWork({ assign, copies, mark }: Page): Promise<void> {
    const draft = (await assign.loadedDraft())?.file
    expect(draft?.tasks.at(-1)).toMatchObject({ written: { ...written, modelAnswerHash: expect.any(String) } })
    expect(assign.keptOwn.value).toMatchObject([{ title: 'Warm-up' }])
    expect(copies.hashIn(copies.withPresentSecret(copy('replaced-copy')))).toBe(copies.hashIn(copy('renewed-copy')))
    expect(Object.keys(copies.savedCopies.value)).toContain('748137e161f0cfb0ad3ccdc79581907e week6 marked')

    await mark.markFiles([fileOf('teacher-copy'), fileOf('hand-in')])
    const { plan, rows } = mark.useMarking.getState()
    expect(plan?.withheld).toEqual([])
    expect(rows.get(0)?.tasks.at(-1)).toMatchObject({ mark: 2.5, of: 4, written: { comment: 'Say why.' } })
    const { revealedAnswers } = await import('../../teach/assignment/saved-answers.ts')
    expect(revealedAnswers(draft!).tasks.at(-1)).toMatchObject({ written: { modelAnswer: 'Pigeonholes: $2m > n$.' } })
  }

  it('has the student’s question with its mathematics and figure, and the answer', async () => {
    const { page } = await openWith('2c02e17f')
    const read = await readAssignmentLink(keptBy('2c02e17f').assignment.slice(1), page.catalogue)
    expect(read).toMatchObject({ value: { file: copy('for-students') } })
    expect(copy('for-students').tasks.at(-1)).toMatchObject({ written })
    const { answers, secretHash } = JSON.parse(text('hand-in')) as Record<string, unknown>
    expect(await handInOf(page, '2c02e17f')).toMatchObject({ format: 3, name: 'Zoë Müller', secretHash, answers })
  })

  it('has the teacher’s exercise, renewed secret and points, and knows the model answer in its file', async () => {
    await expectTeachersWork((await openWith('2c02e17f')).page)
  })

  it('has the progress, and the run with its summary', async () => {
    await openWith('2c02e17f')
    const { keptRuns } = await import('../../core/keep/kept-runs.ts')
    const run = { topic: 'Consensus', summary: 'You crashed n2.', reached: 2_000_000, work: expect.any(Number) }
    expect(keptRuns()[0]).toMatchObject(run)
    const { practised } = await import('../../learn/practice/progress.ts')
    expect(practised.value).toMatchObject({ kinds: { 'raft-election': { tried: 1, right: 0 } } })
  })

  it('has a backup that brings the teacher’s work back', async () => {
    stubStorage()
    const page = await loadPage()
    expect(page.openBackup(saved('2c02e17f', 'browser/backup.json'))).toBeNull()
    await expectTeachersWork(page)
  })

  it('has a backup whose refused change is newer than what the storage still holds', async () => {
    const { page } = await openWith('2c02e17f')
    expect(page.openBackup(saved('2c02e17f', 'browser/backup.json'))).toBeNull()
    expect((await page.assign.loadedDraft())?.file.note).toBe('Due in May')
  })
})
