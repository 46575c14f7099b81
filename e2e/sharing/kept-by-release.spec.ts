import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { runExported } from '../support/exported-tests.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { delayWorkers } from '../support/lag.ts'
import { button, card, download, labelled } from '../support/page-helpers.ts'

/* What needs a browser. The files named `kept-by-release.test.ts` open the storage of every release in Node. */

const SAVED = join(import.meta.dirname, '../../src/files/saved-runs/saved')
const saved = (path: string) => readFileSync(join(SAVED, path), 'utf8').trim()

/** Gives the browser the local storage of this release. Returns the link of its student's assignment. */
async function startWith(page: Page, release: string): Promise<string> {
  const kept = JSON.parse(saved(`${release}/browser/storage.json`)) as { localStorage: object; assignment: string }
  await page.goto('/favicon.svg')
  await page.evaluate((items) => void Object.assign(localStorage, items), kept.localStorage)
  return kept.assignment
}

async function openLastRun(lab: LabPage): Promise<void> {
  await lab.open('?lab=ping')
  await lab.more(/Last runs/)
  await button(lab.page, /^Open raft/)
    .first()
    .click()
  await expect(lab.page.getByText(/The run is back where it was/)).toBeVisible()
}

test('the page shows what 1.6.0 has stored, and deletes a secret only when it has seen its file', async ({
  lab,
  page,
}) => {
  test.slow()
  await startWith(page, '1090aa47')
  await lab.open('?course')
  await expect(card(page, 'Leader election')).toContainText('Step 2 of')
  await lab.open('?practice')
  await expect(button(page, /^How large must the quorums/)).toContainText('0 of 1 right')
  await expect(button(page, 'Review: 1 question missed')).toBeVisible()
  await expect(card(page, 'Be the Paxos acceptor')).toContainText('3 of 8 right')
  await openLastRun(lab)
  expect((await lab.state()).commands).toMatchObject([{ command: { type: 'crash', process: 'n2' } }])

  await lab.open('?assignments=course')
  await expect(page.getByLabel('Title of the course')).toHaveValue('1111')
  await page.getByRole('combobox', { name: 'Earlier versions' }).selectOption({ index: 1 })
  await expect(page.getByLabel('Title of the course')).toHaveValue('Systems 102')
  await page.getByText('I have lost a copy').click()
  const copies = [await download(page, 'Save “Quorums”'), await download(page, 'Save “Week 6”')]
  const storage = () => page.evaluate(() => Object.values<string>(localStorage).join())
  expect(await storage()).toContain('"secret"')
  await labelled(page, 'Choose my copies').setInputFiles(copies)
  await expect(page.getByRole('region', { name: 'Stored secrets' })).toBeHidden()
  expect(await storage()).not.toContain('"secret"')
  await expect(page.getByLabel('Link for the students')).toBeVisible()
})

test('the theme of 0.1.0 is kept, and its untested program goes into the hand-in', async ({ lab, page }) => {
  await lab.open(`?again${await startWith(page, 'e246d58b')}`)
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'night')
  await button(page, /: Unique ids$/).click()
  await expect(page.getByRole('textbox', { name: 'Program' })).toContainText('// Not tested yet')
  await button(page, /^Assignment: 2 of 3/).click()
  const { answers } = JSON.parse((await download(page, 'Save hand-in')).buffer.toString()) as { answers: unknown[] }
  expect(answers[1]).toMatchObject({ code: expect.stringContaining('// Not tested yet') })
})

test('a step that is chosen while the run of a draft of 1.0.0 opens stays open', async ({ lab, page }) => {
  await startWith(page, 'bcac9334')
  await delayWorkers(page, 1_000)
  await lab.open('?lab=ping')
  await lab.more('Share')
  await page.getByRole('combobox', { name: 'Continue a draft' }).selectOption({ index: 1 })
  await button(page, 'Step 1').click()
  await lab.settled()
  await expect(button(page, 'Step 1')).toHaveAttribute('aria-current', 'step')
  await expect(page.getByRole('textbox', { name: 'Title', exact: true })).toHaveValue('Fünf Server')
})

test('played steps of 1.2.0 keep their words and picture, and a run of 1.3.0 its sites', async ({ lab, page }) => {
  await startWith(page, '393e588d')
  await openLastRun(lab)
  await expect(page.getByRole('img', { name: 'São Paulo: etcd-gru-001' })).toBeVisible()
  await lab.open(`?step=2${saved('254b4121/played/lesson-link.txt')}`)
  await expect(lab.caption.getByRole('heading')).toHaveText('Zoë’s first write')
  await expect(button(page, 'Bridge')).toBeVisible()
})

test('the QR code uses the address of a hosted copy that 1.2.0 has stored', async ({ lab, page }) => {
  await startWith(page, '254b4121')
  await lab.open('?lab=raft&sandbox&present')
  await lab.settled()
  await page.keyboard.press('q')
  await expect(page.getByRole('link', { name: 'example.edu' })).toBeVisible()
})

test('the surveys’ addresses of 1.2.0 and 1.5.0 give the same runs', async ({ lab, page }) => {
  test.slow()
  for (const release of ['254b4121', '4d151638']) {
    await lab.open(saved(`${release}/survey/address.txt`))
    // The table for screen readers appears with the last run.
    await page.getByRole('main', { name: 'Many runs' }).getByRole('table').waitFor({ state: 'attached' })
    await button(page, 'Table, CSV').click()
    const csv = (await download(page, 'Save as CSV')).buffer.toString()
    expect(csv.trim().split(/\r?\n/)).toEqual(saved(`${release}/survey/runs.csv`).split(/\r?\n/))
  }
})

test('the addresses of a slide and of its figure from 1.7.0 open them @release', async ({ page }) => {
  const { slide, figure } = JSON.parse(saved('2c02e17f/lecture/addresses.json')) as Record<'slide' | 'figure', string>
  const loaded = { timeout: 30_000 }
  await page.goto(slide)
  await expect(page.locator('main .lecture-slide').getByRole('heading')).toHaveText(/^An early “ok”/, loaded)
  await page.goto(figure)
  await expect(page.getByRole('navigation', { name: 'Steps' })).toContainText('Step 3 of 3: Answer at once', loaded)
})

test('the tests that releases have exported pass unedited @release', async () => {
  test.slow()
  const files = [
    '254b4121/played/playwright-test',
    '393e588d/played/playwright-test',
    '9146edac/played/forced-recovery',
    '9146edac/played/copies-per-site',
    '4d151638/played/shut-down',
    '4d151638/played/repair',
  ]
  const each = (value: (file: string) => string) =>
    Object.fromEntries(files.map((file) => [file.replaceAll('/', '-'), value(file)]))
  expect(await runExported(each((file) => saved(`${file}.txt`)))).toEqual(each(() => 'passed'))
})
