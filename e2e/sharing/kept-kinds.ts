import type { Locator, Page } from '@playwright/test'
import { writeAnswers } from '../../src/assignments/hand-in.ts'
import type { Secured } from '../../src/assignments/secret.ts'
import { expect, type LabPage } from '../support/lab-page.ts'
import { lessonOf } from '../teaching/lesson-card.ts'

/** One of two things of a kind, such as two lessons. */
export type Which = 0 | 1

/** How a user makes and sees one kind of kept data. */
export interface KeptKind {
  /** Its key in the storage, and what the page calls it. */
  key: string
  name: string
  /** It lasts only as long as its tab. */
  isInTab?: boolean
  /** Goes to the place where one thing is made. */
  open(lab: LabPage, which: Which): Promise<unknown>
  make(lab: LabPage, which: Which): Promise<unknown>
  /** Expects on screen what `make` has made. */
  expectOnScreen(lab: LabPage, which: Which): Promise<unknown>
  /** Expects it on a page that has just been opened. The default is `open` and `expectOnScreen`. */
  expectKept?(lab: LabPage, which: Which): Promise<unknown>
  /** For work that somebody writes: the field of the first thing. */
  field?(page: Page): Locator
  /** Shows the list of earlier versions, if it is elsewhere. */
  toVersions?(lab: LabPage): Promise<unknown>
  fromVersions?(lab: LabPage): Promise<unknown>
  /** An action that replaces the first thing, and a further change after it. */
  replace?(lab: LabPage): Promise<unknown>
}

export async function expectKept(kind: KeptKind, lab: LabPage, which: Which): Promise<void> {
  if (kind.expectKept !== undefined) return void (await kind.expectKept(lab, which))
  await kind.open(lab, which)
  await kind.expectOnScreen(lab, which)
}

export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const labelled = (page: Page, name: string) => page.getByLabel(name, { exact: true })
export const card = (page: Page, title: string) =>
  page.locator('.course-card').filter({ has: page.getByText(title, { exact: true }) })

export const fileOf = (name: string, content: object) => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(JSON.stringify(content)),
})

export const ECHO = 'server({ on: { echo: (self, m) => reply(m, { echo: m.echo }) } })'

export const handInOf = (name: string, assignment = 'Week 1', answers: object[] = [{ task: 'echo', code: ECHO }]) =>
  fileOf('hand-in.json', { netsplit: 'hand-in', format: 1, name, assignment, answers })

const WORDS = ['1111', '2222'] as const

/** The two things are two fields. */
function inFields(fields: (page: Page, which: Which) => Locator) {
  return {
    make: ({ page }: LabPage, which: Which) => type(fields(page, which), WORDS[which]),
    expectOnScreen: ({ page }: LabPage, which: Which) =>
      expect.poll(() => textIn(fields(page, which))).toBe(WORDS[which]),
    field: (page: Page) => fields(page, 0),
  }
}

export const textIn = (field: Locator): Promise<string> =>
  field.evaluate((one) => ('value' in one ? String(one.value) : (one.textContent ?? '')))

const LESSONS = [
  ['raft/elections', 'Leader election'],
  ['ring/consistent-hashing', 'Consistent hashing'],
] as const

const lessons: KeptKind = {
  key: 'lessons',
  name: 'your progress',
  open: (lab, which) => lab.open(`?scenario=${LESSONS[which][0]}`),
  make: ({ page }) => lessonOf(page).next(2),
  expectOnScreen: ({ page }) => lessonOf(page).at(2),
  async expectKept(lab, which) {
    await lab.open('?course')
    await expect(card(lab.page, LESSONS[which][1])).toContainText('Step 2 of')
  },
}

const QUESTIONS = [
  ['quorum-sizes', /^How large must the quorums/],
  ['ntp-offset', /^How wrong is this clock/],
] as const

const practice: KeptKind = {
  key: 'practice',
  name: 'your progress',
  open: (lab, which) => lab.open(`?practice=${QUESTIONS[which][0]}`),
  async make({ page }) {
    await page.getByRole('dialog').getByRole('textbox').first().waitFor()
    for (const field of await page.getByRole('dialog').getByRole('textbox').all()) await type(field, '77')
    await button(page, 'Check').click()
    await button(page, 'Check again').waitFor()
  },
  expectOnScreen: ({ page }) => expect(page.getByRole('dialog').getByRole('textbox').first()).toBeVisible(),
  async expectKept(lab, which) {
    await lab.open('?practice')
    await expect(button(lab.page, QUESTIONS[which][1])).toContainText('0 of 1 right')
  },
}

const ROLES = [
  ['acceptor', 'Be the Paxos acceptor'],
  ['member', 'Be the SWIM member'],
] as const

const roles: KeptKind = {
  key: 'roles',
  name: 'your progress',
  open: (lab, which) => lab.open(`?be=${ROLES[which][0]}.1`),
  async make({ page }) {
    for (let turn = 1; turn <= 8; turn++) {
      await page.getByRole('group', { name: 'Your decision' }).getByRole('button').nth(1).click()
      await page.getByRole('button', { name: /Next message|See your result/ }).click()
    }
  },
  expectOnScreen: ({ page }) => expect(page.getByText(/You decided \d of 8/)).toBeVisible(),
  async expectKept(lab, which) {
    await lab.open('?practice')
    await expect(card(lab.page, ROLES[which][1])).toContainText(/\d of 8 right/)
  },
}

const LABS = ['raft', 'gossip'] as const

const runs: KeptKind = {
  key: 'runs',
  name: 'your runs',
  open: (lab, which) => lab.open(`?lab=${LABS[which]}&servers=5`),
  make: (lab) => lab.dispatch({ type: 'crash', process: 'n2' }),
  expectOnScreen: async (lab) => expect(JSON.stringify((await lab.state()).commands)).toContain('crash'),
  async expectKept(lab, which) {
    await lab.open('?lab=ping')
    await lab.more(/Last runs/)
    await expect(button(lab.page, new RegExp(`^Open ${LABS[which]}`))).toHaveCount(1)
  },
}

const editor = (page: Page) => page.getByRole('textbox', { name: 'Program' })

/** Replaces a field's text by keyboard. In a stock Firefox, React does not notice Playwright's `fill`. */
export async function type(field: Locator, text: string): Promise<void> {
  await field.press('ControlOrMeta+a')
  await field.page().keyboard.type(text)
}

const programs: KeptKind = {
  key: 'programs',
  name: 'your programs',
  async open(lab, which) {
    await lab.open('?lab=workbench')
    if (which === 1) await lab.page.getByRole('combobox', { name: 'Exercise' }).selectOption('Echo')
    await lab.page.getByRole('heading', { name: which === 0 ? 'Broadcast' : 'Echo', exact: true }).waitFor()
  },
  ...inFields(editor),
  toVersions: (lab) => lab.inspect('Program'),
  async replace(lab) {
    await lab.inspect('Program')
    await button(lab.page, 'Reset to the starter').click()
    await type(editor(lab.page), '3')
    await button(lab.page, 'Reset to the starter').click()
  },
}

const drafts: KeptKind = {
  key: 'drafts',
  name: 'your lessons',
  async open(lab, which) {
    const { page } = lab
    await lab.open('?lab=ping')
    await button(page, 'Share').click()
    await button(page, 'Make a lesson').waitFor()
    const own = page.getByRole('option', { name: WORDS[which], exact: true })
    if ((await own.count()) === 0) await button(page, 'Make a lesson').click()
    else await labelled(page, 'Continue a draft').selectOption(WORDS[which])
    await page.getByRole('region', { name: 'Lesson editor' }).waitFor()
    await lab.settled()
  },
  ...inFields((page) => page.getByRole('textbox', { name: 'Title', exact: true })),
  toVersions: ({ page }) => button(page, 'Share').click(),
  async replace(lab) {
    await lab.seek(100)
    await button(lab.page, 'Add step here').click()
    await button(lab.page, 'Step 1').click()
    await button(lab.page, 'Delete step').click()
    await lab.page.getByRole('textbox', { name: 'Title', exact: true }).fill('3')
  },
}

const course: KeptKind = {
  key: 'course-draft',
  name: 'your course',
  open: (lab) => lab.open('?assignments=course'),
  ...inFields((page, which) => labelled(page, which === 0 ? 'Title of the course' : 'Title of week 1')),
  async replace({ page }) {
    await button(page, 'Start an empty course').click()
    await labelled(page, 'Title of the course').fill('3')
  },
}

const assignment: KeptKind = {
  key: 'assignment-draft',
  name: 'your assignment',
  open: (lab) => lab.open('?assignments=set'),
  ...inFields((page, which) => page.getByRole('textbox', { name: which === 0 ? 'Title' : 'Note to the students' })),
  async replace({ page }) {
    await page.getByRole('checkbox', { name: 'Echo' }).check()
    await button(page, 'Start a new one').click()
    await labelled(page, 'Title').fill('3')
  },
}

const HOMEWORK = {
  netsplit: 'assignment',
  format: 2,
  title: 'Week 1',
  tasks: QUESTIONS.map(([kind]) => ({ practice: kind })),
}

async function toQuestion({ page }: LabPage, which: Which): Promise<void> {
  await page.locator('.student-tasks').getByRole('button').nth(which).click()
  await page.getByText(`Task ${which + 1} of 2`).waitFor()
}

const answers: KeptKind = {
  key: 'assignment-work',
  name: 'your answers',
  async open(lab, which) {
    await lab.open('?lab=ping')
    await labelled(lab.page, 'Scenario file').setInputFiles(fileOf('week-1.json', HOMEWORK))
    await type(lab.page.getByLabel('Student ID'), 's7')
    await toQuestion(lab, which)
  },
  ...inFields((page) => page.getByRole('dialog').getByRole('textbox').first()),
  toVersions: ({ page }) => button(page, 'Whole assignment').click(),
  fromVersions: (lab) => toQuestion(lab, 0),
}

/** What the teacher's file of each of two assignments holds. */
const teachersCopy = (which: Which) => ({ ...HOMEWORK, format: 3, title: WORDS[which], secret: WORDS[which].repeat(8) })

const secrets: KeptKind = {
  key: 'assignment-secrets',
  name: 'the secrets of your assignments',
  open: (lab) => lab.open('?assignments=mark'),
  async make({ page }, which) {
    await labelled(page, 'Open an assignment file').setInputFiles(fileOf('mine.json', teachersCopy(which)))
    await page.getByRole('option', { name: WORDS[which] }).waitFor({ state: 'attached' })
  },
  /** A hand-in gets a row only with the secret. */
  async expectOnScreen({ page }, which) {
    const tasks = QUESTIONS.map(([kind]) => ({ task: `practice:${kind}:medium` }))
    const buffer = Buffer.from(writeAnswers({ name: 'Cleo' }, teachersCopy(which) as Secured, tasks))
    await labelled(page, 'Choose a zip or files').setInputFiles({
      name: `${which}.json`,
      mimeType: 'text/plain',
      buffer,
    })
    await expect(page.getByRole('heading', { name: WORDS[which] })).toBeVisible()
    await expect(page.getByRole('row', { name: /^Cleo .*0 of 2/ })).toBeVisible()
  },
}

const STUDENTS = ['Ada', 'Ben'] as const

const marks: KeptKind = {
  key: 'marks',
  name: 'the table of marks',
  isInTab: true,
  open: (lab) => lab.open('?assignments=mark'),
  make: ({ page }, which) => page.getByLabel('Choose a zip or files').setInputFiles(handInOf(STUDENTS[which])),
  expectOnScreen: ({ page }, which) =>
    expect(page.getByRole('row', { name: new RegExp(`^${STUDENTS[which]} .*2 of 2`) })).toBeVisible(),
  async replace(lab) {
    await button(lab.page, 'Start a new table').click()
    await marks.make(lab, 1)
    await marks.expectOnScreen(lab, 1)
  },
}

const ESSAY = {
  netsplit: 'assignment',
  format: 3,
  title: 'Essay',
  tasks: [{ written: { title: 'Why?', question: 'Say why.', points: 5 } }],
} as const

const pointsOf = (page: Page, which: Which) => labelled(page, `Points of 5 for ${STUDENTS[which]}: Why?`)

const handMarks: KeptKind = {
  key: 'written-marks',
  name: 'your points for written answers',
  async open(lab, which) {
    const { page } = lab
    await lab.open('?assignments=mark')
    const text = writeAnswers({ name: STUDENTS[which] }, ESSAY, [{ task: 'written:Why?', text: 'Because.' }])
    const files = [fileOf('essay.json', ESSAY), fileOf(`${which}.json`, JSON.parse(text))]
    await labelled(page, 'Choose a zip or files').setInputFiles(files)
    await pointsOf(page, which).waitFor()
  },
  make: ({ page }, which) => type(pointsOf(page, which), String(which + 1)),
  expectOnScreen: ({ page }, which) => expect(pointsOf(page, which)).toHaveValue(String(which + 1)),
}

export const KINDS = [
  lessons,
  practice,
  roles,
  runs,
  programs,
  drafts,
  course,
  assignment,
  answers,
  secrets,
  marks,
  handMarks,
]
