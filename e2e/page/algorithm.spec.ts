import { PDFDocument } from '@cantoo/pdf-lib'
import type { Page } from '@playwright/test'
import { expect, test } from '../support/lab-page.ts'

/** The pieces that show on the slide, and whether each is whole and clear of the others. */
const piecesOnSlide = (page: Page) =>
  page.locator('.open-server .tab-panel').evaluate((panel) => {
    const slide = panel.getBoundingClientRect()
    const shown = [...panel.querySelectorAll('[data-piece]')]
      .map((piece) => ({ piece, box: piece.getBoundingClientRect() }))
      .filter(({ box }) => box.bottom > slide.top + 1 && box.top < slide.bottom - 1)
    const overlap = (a: DOMRect, b: DOMRect) =>
      a !== b && a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1
    return shown.map(({ piece, box }) => ({
      text: piece.textContent,
      isWhole: piece.getClientRects().length === 1 && box.top >= slide.top - 1 && box.bottom <= slide.bottom + 1,
      isClear: !shown.some((other) => overlap(box, other.box)),
    }))
  })

for (const algorithm of ['raft/raft', 'transactions/two-phase-commit'])
  test(`the slides of ${algorithm} show each procedure once, and whole @release`, async ({ lab, page }) => {
    await page.setViewportSize({ width: 1280, height: 720 })
    await lab.open(`?rules=${algorithm}&present`)
    // A rule that is switched off gets a note, which makes its procedure taller.
    await page.locator('.rule').getByRole('switch').first().click()
    await expect(page.locator('.rule-off').first()).toBeVisible()
    await page.locator('.open-server .tab-panel').evaluate((panel) => panel.scrollTo(0, 0))
    const all = await page.locator('[data-piece]').allTextContents()
    const seen = []
    for (let slide = 0; slide < 20 && seen.length < all.length; slide++) {
      await page.keyboard.press('PageDown')
      seen.push(...(await piecesOnSlide(page)))
    }
    expect(seen).toEqual(all.map((text) => ({ text, isWhole: true, isClear: true })))
    await page.keyboard.press('PageDown')
    await expect(page.locator('.open-server')).toBeHidden()
  })

test('Print gives the whole algorithm in black while Rules is open, and otherwise the page', async ({ lab, page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await lab.open('?rules=raft/raft')
  await expect(page.locator('.algorithm-code')).toBeVisible()
  const lines = await page.locator('.code-line').allTextContents()
  await page.getByRole('tab', { name: 'Decision' }).click()
  const sheets = async () => (await PDFDocument.load(await page.pdf({ format: 'A4' }))).getPageCount()
  expect(await sheets()).toBeGreaterThan(1)

  // A test cannot read the page during a real print, so it takes the browser's steps itself.
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await page.emulateMedia({ media: 'print' })
  const sheet = page.locator('.algorithm-sheet')
  await expect(sheet).toBeVisible()
  await expect(page.locator('.shell')).toBeHidden()
  await expect(sheet).toContainText(/^RaftWhat it assumes.*What it guarantees.*Why that holds.*What breaks it/s)
  expect(await sheet.locator('.code-line').allTextContents()).toEqual(lines)
  const colours = await sheet.evaluate((all) =>
    [...all.querySelectorAll('*')].map((one) => getComputedStyle(one).color),
  )
  expect([...new Set(colours)]).toEqual(['rgb(0, 0, 0)'])
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await page.emulateMedia({ media: null })

  await page.getByRole('button', { name: 'Close the rules' }).click()
  expect(await sheets()).toBe(1)
})

test('a beat indents a rule of several lines, and in a hall shows only its reason @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const rule = page.locator('[data-rule="term.newer"][aria-current]')
  await lab.open('?scenario=raft/elections&step=11')
  await page.evaluate(() => window.netsplit.beat())
  await expect(rule.locator('.rule-code')).toBeInViewport({ ratio: 0.99 })
  const [first, second] = await rule.locator('.code-line').evaluateAll((lines) =>
    lines.map((line) => {
      const words = new Range()
      words.selectNodeContents(line)
      return words.getBoundingClientRect().toJSON() as { left: number; top: number }
    }),
  )
  expect(second?.top).toBeGreaterThan(first?.top ?? Infinity)
  expect(second?.left).toBeGreaterThan(first?.left ?? Infinity)

  await lab.open('?scenario=raft/elections&step=11&present')
  await page.evaluate(() => window.netsplit.beat())
  await expect(rule).toBeInViewport({ ratio: 0.99 })
  await expect(rule.locator('.rule-code')).toBeHidden()
})

test('a link under What breaks it leaves the notice behind, and Back returns to the rules', async ({ lab, page }) => {
  const panel = page.locator('.open-server')
  const notice = page.getByText('This rule fires at no other moment')
  await lab.open('?lab=raft&rules=raft')
  await panel.locator('[data-rule="append.conflict"]').getByRole('button').first().click()
  await expect(notice).toBeVisible()
  const address = page.url()
  await panel.locator('.breaches').getByRole('button').first().click()
  await expect(panel).toBeHidden()
  // A notice also goes by itself after a while, so this must not wait.
  expect(await notice.count()).toBe(0)
  await page.goBack()
  await expect(page).toHaveURL(address)
  await expect(panel.getByRole('heading', { name: 'What breaks it' })).toBeVisible()

  await page.getByRole('button', { name: 'Close the rules' }).click()
  await page.goForward()
  await lab.state()
  await page.goBack()
  await lab.state()
  await expect(panel).toBeHidden()
})
