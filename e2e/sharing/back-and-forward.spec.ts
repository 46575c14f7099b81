import type { Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, test } from '../support/lab-page.ts'
import { lessonOf } from '../teaching/lesson-card.ts'

/** A view, how the user gets there from the one before, and how to tell that it is on screen. */
type Stop = [name: string, go: () => Promise<unknown>, isShown: () => Promise<unknown>]

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()
const dialog = (page: Page, name: string) => expect(page.getByRole('dialog', { name, exact: true })).toBeVisible()
const noDialog = (page: Page) => expect(page.getByRole('dialog')).toHaveCount(0)

/** Visits each stop, goes back to the first and forward to the last, and then back again with a reload at each. */
async function walk(page: Page, stops: readonly Stop[]): Promise<void> {
  const reload = () => page.reload().then(() => pageReady(page))
  for (const [name, go, isShown] of stops) await test.step(name, () => go().then(isShown))
  for (const [name, , isShown] of stops.toReversed().slice(1))
    await test.step(`back to ${name}`, () => page.goBack().then(isShown))
  for (const [name, , isShown] of stops.slice(1))
    await test.step(`forward to ${name}`, () => page.goForward().then(isShown))
  for (const [name, , isShown] of stops.toReversed()) {
    await test.step(`reload of ${name}`, () => isShown().then(reload).then(isShown))
    if (name !== stops[0]?.[0]) await page.goBack()
  }
}

test('Back, Forward and a reload return to each mode of a run @release', async ({ lab, page }) => {
  test.slow()
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { at, goTo, nextBeat } = lessonOf(page)
  const open = (id: string) => page.evaluate((one) => window.netsplit.open(one), id)
  const atBeat = async (address: RegExp, step: number) => {
    await expect(page).toHaveURL(address)
    await expect.poll(async () => (await page.evaluate(() => window.netsplit.beat()))?.step).toBe(step)
  }
  const toSecondBeat = async () => {
    while ((await nextBeat())?.step === 1);
  }
  await walk(page, [
    [
      'an experiment',
      () => lab.open('?lab=raft&experiment').then(() => lab.dispatch({ type: 'crash', process: 'n2' })),
      async () => {
        await expect(button(page, 'More to try')).toBeVisible()
        await expect(lab.server('n2')).toHaveAttribute('data-status', 'down')
      },
    ],
    ['a story', () => open('gossip/intro').then(toSecondBeat), () => atBeat(/gossip\/intro/, 2)],
    ['a lesson', () => open('ring/why-distribute').then(() => goTo(3)), () => at(3)],
    ['a story of two labs', () => open('cap/intro').then(toSecondBeat), () => atBeat(/cap\/intro/, 2)],
    ['a lesson of two labs', () => open('cap/what-a-cut-costs').then(() => goTo(4)), () => at(4)],
  ])
})

test('Back, Forward and a reload return to each page @long', async ({ lab, page }) => {
  test.slow()
  const isRun = () => noDialog(page).then(() => expect(lab.server('a1')).toBeVisible())
  const close = (name: string): Stop => [`the run after ${name}`, () => page.keyboard.press('Escape'), isRun]
  const chapter = (name: RegExp) => expect(page.getByRole('article').getByRole('heading').first()).toHaveText(name)
  await walk(page, [
    ['free play', () => lab.open('?lab=ping'), isRun],
    ['the calculators', () => lab.more(/Calculators/), () => dialog(page, 'Calculators')],
    close('the calculators'),
    ['bytes', () => lab.more(/bytes/), () => expect(page.locator('dialog.tool-page')).toBeVisible()],
    close('bytes'),
    ['the exercises', () => lab.more('Exercises'), () => dialog(page, 'Exercises')],
    ['a question', () => button(page, /^Who can win/).click(), () => expect(button(page, 'Check')).toBeVisible()],
    close('a question'),
    ['the course', () => button(page, 'Lessons').click(), () => dialog(page, 'Lessons')],
    [
      'the teacher’s page',
      () => button(page, 'For teachers').click(),
      () => dialog(page, 'Teach').then(() => expect(page).toHaveURL(/\?lab=ping&assignments=course$/)),
    ],
    ['the manual', () => button(page, 'Manual').click(), () => chapter(/teach/i)],
  ])
})

test('Back through a page returns to the step at which it was opened @release', async ({ lab, page }) => {
  const { at, goTo } = lessonOf(page)
  await lab.open('?scenario=ring/why-distribute&step=2')
  await button(page, 'Lessons').click()
  await dialog(page, 'Lessons')
  await page.keyboard.press('Escape')
  await goTo(3)
  await page.goBack()
  await dialog(page, 'Lessons')
  await page.goBack()
  await noDialog(page)
  await at(2)
})
