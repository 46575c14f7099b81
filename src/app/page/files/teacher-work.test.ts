import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type Assignment, type AssignmentFile, assignmentIn } from '../../../assignments/assignment.ts'
import type { CourseFile } from '../../../assignments/course/course-file.ts'
import { assignmentsOf } from '../../../assignments/course/course-secrets.ts'
import { writeAnswers } from '../../../assignments/hand-in.ts'
import { hashOf, originOf, withoutSecret } from '../../../assignments/secret.ts'
import { stubStorage } from '../../../ui/keep/storage.testing.ts'
import { loadPage, type Page, unloadPage } from './load-page.testing.ts'

const SECRET = '1234abcd'.repeat(4)
const WRITTEN = { written: { title: 'Why?', question: 'Say why.', points: 5 } }
const QUESTION = { practice: 'quorum-sizes' }
const ESSAY: AssignmentFile = {
  netsplit: 'assignment',
  format: 3,
  title: 'Week 3',
  note: '',
  hints: true,
  tasks: [WRITTEN],
}
const HOMEWORK = { ...ESSAY, tasks: [QUESTION, WRITTEN], secret: SECRET }
const EXERCISE = {
  exercise: 'echo',
  title: 'Warm-up',
  task: 'Reply.',
  tests: [{ title: 'No faults', faults: 'quiet' }],
}

const fileOf = (content: object | string, name = 'file.json') =>
  Object.assign(new File([typeof content === 'string' ? content : JSON.stringify(content)], name), {
    webkitRelativePath: '',
  })

const handIn = (name: string, assignment: AssignmentFile) =>
  fileOf(writeAnswers({ name, id: name }, assignment, [{ task: 'written:Why?', text: 'Because.' }]), `${name}.json`)

const backupOf = (key: string, data: object) =>
  JSON.stringify({ netsplit: 'backup', format: 1, browser: { [key]: JSON.stringify(data) }, tab: {} })

let storage: ReturnType<typeof stubStorage>
let page: Page

const reload = async () => void (page = await loadPage())
const openNewTab = async () => (storage.tab.clear(), await reload())
const stored = () => [...storage.browser.values(), ...storage.tab.values()].join()
const draft = () => page.assign.useDraft.getState().file
const course = () => page.course.useCourseDraft.getState().file
const rows = () => [...page.mark.useMarking.getState().rows.values()]
const oldest = (kept: Page['kinds'][number]) => kept.earlier?.value.at(-1)?.value

beforeEach(async () => {
  storage = stubStorage()
  await reload()
})
afterEach(unloadPage)

describe('a secret in the storage', () => {
  /** Spreads an unchecked secret over the draft, the course, the table of marks and the earlier versions of each. */
  async function spreadSecret(): Promise<void> {
    const { assign, mark } = page
    assign.change({ title: 'Week 3', tasks: HOMEWORK.tasks })
    assign.setSecret(SECRET)
    await page.course.addOwn({ assignment: draft() })
    page.course.removeWeek(1)
    assign.keptDraft.setAside([], draft())
    await mark.markFiles([handIn('Ada', HOMEWORK)])
    mark.startNewTable()
    await mark.markFiles([handIn('Ben', HOMEWORK)])
  }

  it('stays until the page has read it from a file, and then only its hash does', async () => {
    await spreadSecret()
    expect(await page.copies.checkCopy(fileOf(withoutSecret(HOMEWORK)), [draft()])).toMatch(/not your latest copy/)
    await reload()
    const holders = () => [...storage.browser, ...storage.tab].filter(([, text]) => text.includes(SECRET))
    expect(holders()).toHaveLength(7)
    expect(await page.copies.checkCopy(fileOf(HOMEWORK), [draft()])).toBeNull()
    page.assign.change({ note: 'At once' })
    expect(holders()).toEqual([])
    expect(page.writeBackup()).not.toContain(SECRET)
    expect(page.trouble().conflicts).toEqual([])
    expect(page.copies.revealed(draft())).toMatchObject({ secret: SECRET, note: 'At once' })
    await reload()
    expect(page.copies.revealed(draft())).toEqual({ ...withoutSecret(HOMEWORK), note: 'At once' })
    expect(page.copies.hasOwnSecret(draft())).toBe(true)
  })

  it.each(['assign', 'course', 'mark'] as const)('is never written when its file is opened under %s', async (tab) => {
    const set = vi.spyOn(storage.browser, 'set')
    const setInTab = vi.spyOn(storage.tab, 'set')
    if (tab === 'mark') await page.mark.markFiles([fileOf(HOMEWORK), handIn('Ada', HOMEWORK)])
    else await page[tab].addFiles([fileOf(HOMEWORK)])
    page.openBackup(backupOf('assignment-draft', { ...HOMEWORK, note: 'Old' }))
    expect(stored()).toContain(hashOf(SECRET))
    expect(JSON.stringify([set.mock.calls, setInTab.mock.calls])).not.toContain(SECRET)
  })

  it('comes back from any copy, which changes nothing else', async () => {
    await page.assign.addFiles([fileOf(HOMEWORK)])
    await reload()
    const before = stored()
    expect(await page.copies.readSecrets([fileOf(withoutSecret(HOMEWORK))], [draft()])).toMatch(/^Found no such secret/)
    expect(await page.copies.readSecrets([fileOf({ ...HOMEWORK, tasks: [QUESTION] })], [draft()])).toBeNull()
    expect(page.copies.revealed(draft())).toEqual(HOMEWORK)
    expect(stored()).toBe(before)
  })

  it('is needed again to mark questions, but not to show a complete table after a reload', async () => {
    const withheld = () => page.mark.useMarking.getState().plan?.withheld
    await page.mark.markFiles([fileOf(HOMEWORK), handIn('Ada', HOMEWORK)])
    await reload()
    await vi.waitFor(() => expect(rows()).toMatchObject([{ name: 'Ada', of: 6 }]))
    expect(withheld()).toEqual([])
    await page.mark.markFiles([handIn('Ben', HOMEWORK)])
    expect(withheld()).toEqual(['practice:quorum-sizes:medium'])
    expect(rows()).toMatchObject([{ of: 5 }, { of: 5 }])
    await page.mark.markFiles([fileOf(HOMEWORK)])
    expect(rows()).toMatchObject([{ of: 6 }, { of: 6 }])
  })
})

describe('homework keeps its secret', () => {
  const hashes = () => assignmentsOf(course()).map((file) => originOf(file).secretHash)

  it.each([true, false])('when an earlier version of the course returns (checked: %s)', async (isChecked) => {
    page.course.change({ about: 'Mine' })
    page.course.removeWeek(0)
    const copy = page.course.setSecrets(new Map(assignmentsOf(course()).map(({ title }) => [title, SECRET])))
    if (isChecked) expect(await page.copies.checkCopy(fileOf(copy), assignmentsOf(copy))).toBeNull()
    await reload()
    await page.course.restoreVersion(oldest(page.course.keptCourse) as CourseFile)
    expect(course().weeks).toHaveLength(12)
    expect(new Set(hashes())).toEqual(new Set([hashOf(SECRET)]))
  })

  it('when an earlier version of the assignment returns, also one without questions', async () => {
    await page.assign.addFiles([fileOf(HOMEWORK)])
    for (const tasks of [[QUESTION], [WRITTEN]]) {
      await page.assign.restoreVersion({ ...ESSAY, tasks })
      expect(draft()).toMatchObject({ tasks, secretHash: hashOf(SECRET) })
    }
  })
})

it('keeps a written answer and marks its hand-in after the teacher has added questions', async () => {
  const load = async (file: AssignmentFile) => (await assignmentIn(withoutSecret(file), page.catalogue)) as Assignment
  const { keepWork, keptWork, withWrittenText, writtenTextOf } = page.student
  keepWork(await load(ESSAY), {
    name: 'Ada',
    id: '',
    tasks: { 'written:Why?': { mark: 0, ...withWrittenText('Because.') } },
  })
  expect(writtenTextOf(keptWork(await load(HOMEWORK)).tasks['written:Why?'])).toBe('Because.')
  await page.mark.markFiles([fileOf(HOMEWORK), handIn('Ada', ESSAY)])
  await page.mark.markFiles([handIn('Eve', { ...HOMEWORK, secret: 'e'.repeat(32) })])
  expect(rows()).toMatchObject([
    { name: 'Ada', isUnreadable: false, tasks: [{ mark: 0 }, { written: { answer: 'Because.' } }] },
    { name: 'Eve', isUnreadable: true },
  ])
})

it('marks with the newer assignment and the newer points after an older backup', async () => {
  await page.mark.markFiles([fileOf(HOMEWORK), handIn('Ada', HOMEWORK)])
  const { digest = '' } = rows()[0]?.tasks[1]?.written ?? {}
  page.mark.giveMark(digest, 5, { mark: 2 })
  const backup = page.writeBackup()
  page.mark.giveMark(digest, 5, { mark: 4.5, comment: 'Good.' })
  const [key = ''] = Object.keys(page.copies.savedCopies.value)
  page.openBackup(backup)
  page.openBackup(backupOf('assignment-secrets', { [key]: { ...HOMEWORK, tasks: [QUESTION] } }))
  expect(page.trouble().conflicts).toEqual(['your points for written answers', 'your saved assignments'])
  await openNewTab()
  await page.mark.markFiles([handIn('Ada', HOMEWORK)])
  expect(rows()).toMatchObject([{ tasks: [{ mark: 4.5, written: { comment: 'Good.' } }] }])
  page.mark.restoreMark(digest, oldest(page.mark.keptHandMarks) as { mark: number; of: number })
  expect(rows()).toMatchObject([{ mark: 2 }])
  expect(page.mark.keptHandMarks.earlier.value[0]?.value).toMatchObject({ mark: 4.5, comment: 'Good.' })
})

it('keeps an exercise of the teacher’s that is not ticked, and the version that a file replaces', async () => {
  await page.assign.addFiles([fileOf(EXERCISE)])
  page.assign.pick({ exercise: EXERCISE }, false)
  await openNewTab()
  expect(page.assign.keptOwn.value).toEqual([EXERCISE])
  await page.assign.addFiles([fileOf({ ...EXERCISE, task: 'Reply at once.' })])
  expect(page.assign.keptOwn.value).toMatchObject([{ task: 'Reply at once.' }])
  expect(oldest(page.assign.keptOwn)).toEqual(EXERCISE)
})

it('takes over the exercises that release 1.6.0 has kept in the tab', async () => {
  storage.tab.set('netsplit.assignment-exercises', JSON.stringify([EXERCISE]))
  await reload()
  await openNewTab()
  expect(page.assign.keptOwn.value).toEqual([EXERCISE])
})

it('corrects the course after “Add to my course”, also after a reload', async () => {
  page.assign.change({ title: 'Essay', tasks: [WRITTEN] })
  await page.course.addDraftToCourse()
  await reload()
  page.assign.editWritten('written:Why?', { question: 'Say why not.' })
  await page.settled()
  expect(page.course.homeworkIn(course(), 'Essay')?.file.tasks).toMatchObject([
    { written: { question: 'Say why not.' } },
  ])
})

describe('replaced work can be restored after further changes and a reload', () => {
  it('in the course', async () => {
    page.course.change({ title: 'First' })
    page.course.startNew()
    page.course.change({ title: 'Second' })
    await reload()
    await page.course.restoreVersion(oldest(page.course.keptCourse) as CourseFile)
    expect(course().title).toBe('First')
    expect(page.course.keptCourse.earlier.value[0]?.value).toMatchObject({ title: 'Second' })
  })

  it('in the assignment', async () => {
    page.assign.change({ title: 'First', tasks: [{ exercise: 'echo' }] })
    page.assign.replaceDraft()
    page.assign.change({ title: 'Second' })
    await reload()
    await page.assign.restoreVersion(oldest(page.assign.keptDraft) as AssignmentFile)
    expect(draft().title).toBe('First')
    expect(page.assign.keptDraft.earlier.value[0]?.value).toMatchObject({ title: 'Second' })
  })

  it('in the table of marks, whose names never reach the storage that all tabs share', async () => {
    await page.mark.markFiles([fileOf(ESSAY), handIn('Ada', ESSAY)])
    page.mark.startNewTable()
    await page.mark.markFiles([handIn('Ben', ESSAY)])
    await reload()
    await vi.waitFor(() => expect(rows()).toMatchObject([{ name: 'Ben' }]))
    await page.mark.restoreTable(oldest(page.mark.keptTable) as Parameters<Page['mark']['restoreTable']>[0])
    await vi.waitFor(() => expect(rows()).toMatchObject([{ name: 'Ada' }]))
    expect([...storage.browser.values()].join()).not.toMatch(/Ada|Ben/)
  })
})
