import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { runExported } from '../support/exported-tests.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { delayWorkers } from '../support/lag.ts'
import { button, expectKept, KINDS } from './kept-kinds.ts'

/** The local storage of a browser that used a release, the assignment's link, and the fingerprints of the last runs. */
interface Kept {
  localStorage: Record<string, string>
  assignment: string
  fingerprints: Record<string, string>
}

const SAVED = join(import.meta.dirname, '../../src/files/saved-runs/saved')

/** Gives each test of the group the storage of this release. */
function startWith(release: string): Kept {
  const kept = JSON.parse(readFileSync(join(SAVED, release, 'browser/storage.json'), 'utf8')) as Kept
  test.beforeEach(async ({ page }) => {
    await page.goto('/favicon.svg')
    await page.evaluate((items) => void Object.assign(localStorage, items), kept.localStorage)
  })
  return kept
}

async function openLastRun(lab: LabPage, labId: string): Promise<void> {
  await lab.open('?lab=ping')
  await lab.more(/Last runs/)
  await button(lab.page, new RegExp(`^Open ${labId}`))
    .first()
    .click()
  await expect(lab.page.getByText(/The run is back where it was/)).toBeVisible()
}

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  return readFileSync(await file.path(), 'utf8')
}

const handIn = async (page: Page): Promise<unknown> => JSON.parse(await download(page, 'Save hand-in'))

for (const release of ['e246d58b', 'bcac9334', '61363f1c'])
  test.describe(release, () => {
    const kept = startWith(release)

    test('the theme and the progress in lessons are kept', async ({ lab, page }) => {
      await lab.open('?course')
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'night')
      const card = (title: string) =>
        page.locator('.course-card').filter({ has: page.getByText(title, { exact: true }) })
      await expect(card('Leader election')).toContainText('Done')
      await expect(card('What is a distributed system?')).toContainText('Step 3 of')
      await button(page, 'Continue: Consumer groups').click()
      await expect(page).toHaveURL(/scenario=kafka\/readers&step=2$/)
    })

    test('each of the last runs opens where it was', async ({ lab, page }) => {
      const runs = JSON.parse(kept.localStorage['netsplit.runs'] ?? '') as { lab: string; at: number }[]
      const fingerprints: string[] = []
      for (const [i, run] of runs.entries()) {
        await page.goto('/favicon.svg')
        await page.evaluate(
          (items) => (sessionStorage.clear(), void Object.assign(localStorage, items)),
          kept.localStorage,
        )
        await lab.open('?lab=ping')
        await lab.more(/Last runs/)
        await page
          .getByRole('dialog', { name: 'Last runs' })
          .getByRole('button', { name: /^Open / })
          .nth(i)
          .click()
        await expect(page.getByText(/The run is back where it was/)).toBeVisible()
        expect(await lab.state()).toMatchObject({ lab: run.lab, atMs: run.at / 1000 })
        fingerprints.push(await lab.fingerprint())
      }
      expect(fingerprints).toEqual(expect.arrayContaining(Object.values(kept.fingerprints)))
    })

    test('the draft of a lesson is kept, with its question and notes', async ({ lab, page }) => {
      const field = (name: string) => page.getByRole('textbox', { name, exact: true })
      await lab.open('?lab=ping')
      await button(page, 'Share').click()
      await page.getByRole('combobox', { name: 'Continue a draft' }).selectOption({ index: 1 })
      await button(page, 'Step 1').click()
      await expect(field('Title')).toHaveValue('Fünf Server')
      await button(page, 'Step 2').click()
      await expect(field('Question')).toHaveValue('What follows a crash?')
      await expect(page.getByRole('radio', { name: 'Choice 2 is right' })).toBeChecked()
      await button(page, 'Speaker notes').click()
      await expect(field('Speaker notes')).toHaveValue('Ask for hands.')
    })

    test('a program is kept', async ({ lab, page }) => {
      await lab.open('?lab=workbench')
      await page.getByRole('combobox', { name: 'Exercise' }).selectOption('Broadcast')
      await expect(page.getByRole('textbox', { name: 'Program' })).toContainText('// My broadcast')
    })
  })

test.describe('e246d58b', () => {
  const kept = startWith('e246d58b')

  test('the teacher’s assignment and the student’s work on it are kept', async ({ lab, page }) => {
    await lab.open('?assignments=set')
    await expect(page.getByLabel('Title')).toHaveValue('Week 3')
    await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(3)
    await lab.open(`?again${kept.assignment}`)
    // An untested program is among the workbench's drafts.
    await button(page, /: Unique ids$/).click()
    await expect(page.getByRole('textbox', { name: 'Program' })).toContainText('// Not tested yet')
    await button(page, /^Assignment: 2 of 3/).click()
    await expect(page.getByLabel('Your name')).toHaveValue('Zoë Müller')
    expect(await handIn(page)).toMatchObject({
      answers: [
        { code: expect.stringContaining('echo: m.echo') },
        { code: expect.stringContaining('// Not tested yet') },
        { run: { lab: 'raft' } },
      ],
    })
  })
})

test.describe('bcac9334', () => {
  const kept = startWith('bcac9334')

  test('the homework with questions and its answers are kept', async ({ lab, page }) => {
    await lab.open('?assignments=set')
    await expect(page.getByLabel('Title')).toHaveValue('Week 5')
    await lab.open(`?again${kept.assignment}`)
    await expect(page.getByLabel('Student ID')).toHaveValue('s 7')
    const { answers } = JSON.parse(readFileSync(join(SAVED, 'bcac9334/class/hand-in.json'), 'utf8')) as {
      answers: unknown
    }
    expect(await handIn(page)).toMatchObject({ format: 2, name: 'Zoë Müller', answers })
  })

  test('a step that is chosen while the draft’s run opens stays open', async ({ lab, page }) => {
    await delayWorkers(page, 1_000)
    await lab.open('?lab=ping')
    await button(page, 'Share').click()
    await page.getByRole('combobox', { name: 'Continue a draft' }).selectOption({ index: 1 })
    await button(page, 'Step 1').click()
    await lab.settled()
    await expect(button(page, 'Step 1')).toHaveAttribute('aria-current', 'step')
  })

  test('the progress in the exercises is kept', async ({ lab, page }) => {
    await lab.open('?practice')
    await expect(button(page, /^Who can win/)).toContainText('0 of 1 right')
    await expect(button(page, 'Review: 1 question missed')).toBeVisible()
  })

  test('the teacher’s draft of a course and the student’s open course are kept', async ({ lab, page }) => {
    await lab.open('?assignments=course')
    await expect(page.getByLabel('Title of week 1', { exact: true })).toHaveValue('Leaders')
    await lab.open('?course')
    await expect(page.getByText('Systems 101').first()).toBeVisible()
  })
})

test.describe('254b4121', () => {
  const kept = startWith('254b4121')
  const saved = (path: string) => readFileSync(join(SAVED, '254b4121', path), 'utf8').trim()

  test('the last run is kept, and so is its draft with a reworded headline and without a slip', async ({
    lab,
    page,
  }) => {
    await openLastRun(lab, 'raft')
    expect(await lab.fingerprint()).toBe(kept.fingerprints['raft'])
    await button(page, 'Share').click()
    await page.getByRole('combobox', { name: 'Continue a draft' }).selectOption({ index: 1 })
    await button(page, 'Step 2').click()
    await expect(page.getByRole('textbox', { name: 'Title', exact: true })).toHaveValue('Zoë’s first write')
    expect(JSON.stringify((await lab.state()).commands)).not.toContain('slip')
  })

  test('played steps keep their words and their picture', async ({ lab, page }) => {
    await lab.open(`?step=2${saved('played/lesson-link.txt')}`)
    await expect(lab.caption.getByRole('heading')).toHaveText('Zoë’s first write')
    await expect(button(page, 'Bridge')).toBeVisible()
  })

  test('the QR code uses the kept address of a hosted copy', async ({ lab, page }) => {
    await lab.open('?lab=raft&sandbox&present')
    await lab.settled()
    await page.keyboard.press('q')
    await expect(page.getByRole('link', { name: 'example.edu' })).toBeVisible()
  })

  test('an exported test passes unedited', async () => {
    expect(await runExported({ source: saved('played/playwright-test.txt') })).toEqual({ source: 'passed' })
  })
})

test.describe('393e588d', () => {
  const kept = startWith('393e588d')

  test('the last run keeps its sites and names', async ({ lab, page }) => {
    await openLastRun(lab, 'raft')
    await expect(page.getByRole('img', { name: 'São Paulo: etcd-gru-001' })).toBeVisible()
    await lab.settled()
    expect(await lab.fingerprint()).toBe(kept.fingerprints['raft'])
  })

  test('an exported test of an outage passes unedited', async () => {
    const source = readFileSync(join(SAVED, '393e588d/played/playwright-test.txt'), 'utf8')
    expect(await runExported({ source })).toEqual({ source: 'passed' })
  })
})

for (const release of ['254b4121', '4d151638'])
  test(`a survey’s address of ${release} gives the same runs`, async ({ lab, page }) => {
    const saved = (file: string) => readFileSync(join(SAVED, release, 'survey', file), 'utf8').trim()
    await lab.open(saved('address.txt'))
    // The table for screen readers appears with the last run.
    await page.getByRole('main', { name: 'Many runs' }).getByRole('table').waitFor({ state: 'attached' })
    await button(page, 'Table, CSV').click()
    expect((await download(page, 'Save as CSV')).trim().split(/\r?\n/)).toEqual(saved('runs.csv').split(/\r?\n/))
  })

/** For each release and lab: the name of a run that the browser kept, and that was exported as a test. */
const PLAYED = {
  '9146edac': { raft: 'forced-recovery', ring: 'copies-per-site' },
  '4d151638': { raft: 'shut-down', ring: 'repair' },
}

for (const [release, names] of Object.entries(PLAYED))
  test.describe(release, () => {
    const kept = startWith(release)
    const exported = (name: string) => readFileSync(join(SAVED, release, `played/${name}.txt`), 'utf8')

    for (const [labId, name] of Object.entries(names))
      test(`the last run keeps its ${name}`, async ({ lab }) => {
        await openLastRun(lab, labId)
        expect(await lab.fingerprint()).toBe(kept.fingerprints[labId])
      })

    test('the exported tests of both runs pass unedited', async () => {
      const sources = { raft: exported(names.raft), ring: exported(names.ring) }
      expect(await runExported(sources)).toEqual({ raft: 'passed', ring: 'passed' })
    })
  })

test.describe('1090aa47', () => {
  const kept = startWith('1090aa47')
  const saved = (path: string) => join(SAVED, '1090aa47', path)

  test('progress, runs, programs and drafts are kept', async ({ lab }) => {
    test.slow()
    const keys = ['lessons', 'practice', 'roles', 'programs', 'drafts', 'course-draft', 'assignment-draft']
    for (const kind of KINDS.filter(({ key }) => keys.includes(key))) await expectKept(kind, lab, 0)
    await openLastRun(lab, 'raft')
    expect((await lab.state()).commands).toMatchObject([{ command: { type: 'crash', process: 'n2' } }])
  })

  test('earlier versions are kept', async ({ lab, page }) => {
    await lab.open('?assignments=course')
    await page.getByRole('combobox', { name: 'Earlier versions' }).selectOption({ index: 1 })
    await expect(page.getByLabel('Title of the course')).toHaveValue('Systems 102')
  })

  test('the student’s answers to homework with a secret are kept', async ({ lab, page }) => {
    await lab.open(`?again${kept.assignment}`)
    await expect(page.getByLabel('Your answer: Blocking')).toHaveValue('It may have committed.')
    const { answers, secretHash } = JSON.parse(readFileSync(saved('class/hand-in.json'), 'utf8')) as Record<
      string,
      unknown
    >
    expect(await handIn(page)).toMatchObject({ format: 3, name: 'Zoë Müller', secretHash, answers })
  })

  async function expectMarked(lab: LabPage): Promise<void> {
    const { page } = lab
    await lab.open('?assignments=mark')
    await page.getByLabel('Choose a zip or files').setInputFiles(saved('class/hand-in.json'))
    await expect(page.getByLabel('Points of 4 for Zoë Müller: Blocking')).toHaveValue('3.5')
    await expect(page.getByLabel('Comment for Zoë Müller: Blocking')).toHaveValue('Or aborted.')
  }

  test('the teacher’s secret, points and comment are kept', ({ lab }) => expectMarked(lab))

  test('a backup brings all that back, and what the storage had refused', async ({ lab, page }) => {
    await page.evaluate(() => localStorage.clear())
    await lab.open('?lab=ping')
    await page.getByLabel('Scenario file').setInputFiles(saved('browser/backup.json'))
    await expect(page.getByText('The backup is open')).toBeVisible()
    await expectMarked(lab)
    await lab.open('?assignments=set')
    await expect(page.getByRole('textbox', { name: 'Note to the students' })).toHaveValue('Due in May')
  })
})
