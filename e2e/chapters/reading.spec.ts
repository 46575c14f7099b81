import { pathToFileURL } from 'node:url'
import { PDFDocument } from '@cantoo/pdf-lib'
import type { Page } from '@playwright/test'
import { ROOT } from '../../scripts/build/outputs.ts'
import { chapterPaths } from '../../scripts/chapters/files.ts'
import { TEMPLATES } from '../../src/files/saved-runs/html-file.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { expectKept } from '../support/offline.ts'
import { serveFolder } from '../support/static-server.ts'

test.use({ ownContext: true })

async function read(page: Page, address: string): Promise<void> {
  await page.goto(address)
  await expect(page.locator('article')).toHaveAttribute('aria-busy', 'false', { timeout: 30_000 })
}

const topsOf = (page: Page) =>
  page
    .locator('article :is(h2, figcaption):not(details:not([open]) *)')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top))

for (const { name } of chapterPaths(ROOT)) {
  const tag = name === 'raft' ? '' : ' @release'
  test(`the chapter ${name} draws every figure, plays in one engine, and is accessible${tag}`, async ({ page }) => {
    await read(page, `?chapter=${name}`)
    for (const aside of await page.locator('.chapter-aside > summary').all()) await aside.click()
    for (const figure of await page.locator('figure[id]').all())
      await expect(
        figure.locator('.clip-stage svg, .cause-drawing, .survey-dots path, .chapter-card text').first(),
      ).toBeVisible()
    for (const figure of await page.locator('figure[data-kind=stage]:has([type=range])').all()) {
      const time = figure.getByRole('slider', { name: 'Time' })
      const still = await figure.locator('.clip-stage').innerHTML()
      await time.fill((await time.inputValue()) === '0' ? '200' : '0')
      await expect.poll(() => figure.locator('.clip-stage').innerHTML()).not.toBe(still)
    }
    expect(page.workers().length).toBeLessThanOrEqual(1)
    expect((await axeOf(page).analyze()).violations).toEqual([])
  })

  test(`on a phone, the text of ${name} comes first, and does not move when the figures come @release`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 664 })
    let free = (): void => undefined
    const isFree = new Promise<void>((resolve) => (free = resolve))
    await page.route(/\/assets\/(?!text-).*\.js$/, (route) => isFree.then(() => route.continue()))
    await page.goto(`?chapter=${name}`, { waitUntil: 'commit' })
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    await page.evaluate(() => document.fonts.ready)
    const before = await topsOf(page)
    free()
    await expect(page.locator('article')).toHaveAttribute('aria-busy', 'false', { timeout: 30_000 })
    expect(await topsOf(page)).toEqual(before)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  })
}

test('a figure takes the reader’s command, and opens the lab at that moment @release', async ({ page, lab }) => {
  await read(page, '?chapter=raft')
  const figure = page.locator('figure', { has: page.getByRole('button', { name: 'Crash the leader' }) }).first()
  for (const count of [1, 2]) {
    await figure.getByRole('button', { name: 'Crash the leader' }).click()
    await expect(figure.locator('[data-server][data-status=down]')).toHaveCount(count)
    await figure.getByRole('slider', { name: 'Time' }).fill('190')
    await expect(figure.locator('li', { hasText: /, leader/ })).toHaveCount(1)
  }
  await figure.getByRole('button', { name: 'Open this moment in the lab' }).click()
  await expect(page.locator('.shell [data-server][data-status=down]')).toHaveCount(2)
  expect(await lab.leader()).toMatch(/^n\d$/)
})

test('a switch breaks its step of the proof, and the same moves with the rule on break nothing', async ({ page }) => {
  await read(page, '?chapter=raft')
  const steps = page.locator('.chapter-proof').first().locator('> li')
  await steps.first().getByRole('switch').first().press('Space')
  await expect(steps.first().getByRole('status')).toHaveText(/Broken in this run/)
  await expect(steps.last().getByRole('status')).toHaveText(/No longer proved/)
  const figure = steps.first().locator('figure[data-open=true]')
  await expect(figure.locator('.cause-drawing').first()).toBeVisible()
  for (const [button, end] of [
    [/^Play this run/, /^✕/],
    [/^The same moves/, /^✓ No property is broken/],
  ] as const) {
    await figure.getByRole('button', { name: button }).click()
    await figure.getByRole('slider', { name: 'Time' }).fill('200')
    await expect(figure.locator('.clip-line')).toHaveText(end)
  }
  const later = steps.nth(1).getByRole('switch').first()
  await later.scrollIntoViewIfNeeded()
  const place = await later.boundingBox()
  await later.click()
  expect((await later.boundingBox())?.y).toBeCloseTo(place?.y ?? NaN, -1)
  await later.click()
  await expect(page.locator('.chapter-proof > [data-state]')).toHaveCount(0)
})

test('paper has every still and the main counterexamples, but no solutions, also from the dark theme', async ({
  page,
}) => {
  await read(page, '?chapter=raft&theme=night')
  const step = page.locator('.chapter-proof > li').first()
  await step.getByRole('switch').first().click()
  await step.getByRole('button', { name: /^The same moves/ }).click()
  expect((await PDFDocument.load(await page.pdf({ format: 'Letter' }))).getPageCount()).toBeGreaterThan(8)
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'night')
  await expect(page.locator('.chapter-aside .chapter-sheet')).toHaveCount(1)
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('figure[data-kind=counterexample] .cause-drawing').first()).toBeVisible()
  await expect(page.locator('.chapter-proof > [data-state]')).toHaveCount(0)
  await expect(page.locator('.chapter-appendix .chapter-sheet')).toBeVisible()
  expect(await page.locator('article').innerText()).not.toMatch(/\b(drag|click|The same moves)\b/i)
  await expect(page.locator('.chapter-exercises details:visible')).toHaveCount(0)
  await expect(page.locator(':is(.button, .icon-button, input):visible')).toHaveCount(0)
})

test('the whole page as one file has the chapters, and the file for a slide says that it has none @release', async ({
  page,
}) => {
  const address = (file: string) => `${pathToFileURL(`${ROOT}dist-single/${file}`).href}?chapter=raft`
  await read(page, address(TEMPLATES.whole))
  await expect(page.locator('.clip-stage svg').first()).toBeVisible()
  await page.goto(address(TEMPLATES.small))
  await expect(page.getByRole('alert')).toContainText('This file contains no chapters.')
})

test('an unknown chapter is refused with the names of the others', async ({ page }) => {
  await page.goto('?chapter=rafts')
  await expect(page.getByRole('alert')).toContainText(/no chapter called “rafts”; expected one of .*raft/)
})

test.describe(() => {
  test.use({ serviceWorkers: 'allow' })

  test('a chapter that was read once plays offline @release', async ({ page }) => {
    const server = await serveFolder(`${ROOT}dist`, '/')
    await read(page, `${server.url}?chapter=raft`)
    await page.waitForLoadState('networkidle')
    await expectKept(page, server.served)
    await server.close()
    await read(page, `${server.url}?chapter=raft`)
    const figure = page.locator('figure', { has: page.getByRole('button', { name: 'Crash the leader' }) }).first()
    await figure.getByRole('button', { name: 'Start again' }).click()
    await expect(figure.locator('[data-server][data-status=down]')).toHaveCount(0)
    await figure.getByRole('button', { name: 'Crash the leader' }).click()
    await expect(figure.locator('[data-server][data-status=down]')).toHaveCount(1)
  })
})

test('the columns of a table keep apart @release', async ({ page }) => {
  await read(page, '?chapter=locks')
  const gaps = await page.locator('.chapter-prose td:not(:last-child)').evaluateAll((cells) =>
    cells.map((cell) => {
      const { paddingRight, fontSize } = getComputedStyle(cell)
      return Number.parseFloat(paddingRight) / Number.parseFloat(fontSize)
    }),
  )
  expect(gaps.length).toBeGreaterThan(0)
  expect(Math.min(...gaps)).toBeGreaterThan(1.2)
})
