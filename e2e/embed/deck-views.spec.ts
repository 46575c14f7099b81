import type { Locator, Page } from '@playwright/test'
import { fileURLToPath } from 'node:url'
import type { LabState } from '../../src/embed/protocol.ts'
import { expect, test } from '../support/lab-page.ts'
import { serveFolder } from '../support/static-server.ts'

const examples = fileURLToPath(new URL('../../dist-examples/', import.meta.url))

/** Labs in a slide from Markdown, in a vertical one, and beside fragments that are shown in an order of their own. */
const SLIDES = `
  <section data-markdown><textarea data-template>
## From Markdown

<netsplit-lab id="markdown" scenario="raft/leader-crash"></netsplit-lab>
  </textarea></section>
  <section>
    <section><h2>Above</h2></section>
    <section><h2>Below</h2><netsplit-lab id="vertical" lab="ping"></netsplit-lab></section>
  </section>
  <section>
    <p class="fragment" data-fragment-index="2" data-netsplit-step="2">shown second</p>
    <p class="fragment" data-fragment-index="1" data-netsplit-step="3">shown first</p>
    <netsplit-lab id="order" scenario="raft/leader-crash"></netsplit-lab>
  </section>`

/** Opens a deck with the plug-in before the one that makes the slides of Markdown. */
async function openDeck(page: Page, options = '', hash = ''): Promise<{ close(): Promise<void> }> {
  const place = await serveFolder(examples, '/')
  const body = `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Deck</title>
    <link rel="stylesheet" href="reveal.js/reveal.css"><link rel="stylesheet" href="reveal.js/theme/white.css">
    <div class="reveal"><div class="slides">${SLIDES}</div></div>
    <script src="reveal.js/reveal.js"></script><script src="reveal.js/plugin/markdown.js"></script>
    <script src="reveal.js/plugin/notes.js"></script><script src="netsplit/netsplit-embed.classic.js"></script>
    <script>Reveal.initialize({ hash: true, plugins: [Netsplit.revealPlugin(), RevealMarkdown, RevealNotes], ${options} })</script>`
  await page.context().route('**/deck.html*', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(`${place.url}deck.html${hash}`)
  return {
    close: async () => {
      await page.goto('about:blank')
      await place.close()
    },
  }
}

const server = (page: Page, id: string): Locator =>
  page.locator(`#${id}`).first().frameLocator('iframe').locator('[data-server]').first()

const said = (page: Page, id: string): Promise<LabState | null> =>
  page.evaluate((one) => document.querySelector<HTMLElement & { state: LabState | null }>(`#${one}`)?.state ?? null, id)

test('labs are drawn in slides from Markdown and vertical ones, and follow fragments in the order shown', async ({
  page,
}) => {
  const deck = await openDeck(page)
  await expect(server(page, 'markdown')).toBeVisible()
  await page.keyboard.press('PageDown')
  await page.keyboard.press('PageDown')
  await expect(server(page, 'vertical')).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(server(page, 'order')).toBeVisible()
  for (const step of [3, 2]) {
    await page.keyboard.press('PageDown')
    await expect.poll(async () => (await said(page, 'order'))?.step).toBe(step)
  }
  await deck.close()
})

test('a phone that is turned shows its labs in both views, and the overview shows those of all slides @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const deck = await openDeck(page)
  await expect(page.locator('.reveal-scroll')).toBeAttached()
  await expect(server(page, 'markdown')).toBeVisible()
  await page.setViewportSize({ width: 844, height: 390 })
  await expect(page.locator('.reveal-scroll')).not.toBeAttached()
  await expect(server(page, 'markdown')).toBeVisible()
  await expect.poll(async () => (await said(page, 'markdown'))?.playing).toBe(true)
  await page.keyboard.press('o')
  for (const id of ['markdown', 'vertical', 'order']) await expect(server(page, id)).toBeVisible()
  await expect.poll(async () => (await said(page, 'markdown'))?.playing).toBe(false)
  await page.keyboard.press('o')
  await expect.poll(async () => (await said(page, 'markdown'))?.playing).toBe(true)
  await deck.close()
})

test('a deck that is opened for print by its own settings shows each lab at its step @release', async ({ page }) => {
  const deck = await openDeck(page, "view: 'print', pdfSeparateFragments: true")
  await expect.poll(() => page.locator('netsplit-lab').count()).toBe(5)
  const titleOf = (i: number) => page.locator('#order').nth(i).frameLocator('iframe').locator('.caption h2')
  for (const [i, title] of ['Five servers elect a leader.', 'The leader crashes.', 'A client writes x = 5.'].entries())
    await expect(titleOf(i)).toHaveText(title)
  expect(page.workers()).toHaveLength(0)
  await deck.close()
})

test('the speaker’s view shows the labs of both its previews @release', async ({ page }) => {
  const deck = await openDeck(page)
  await expect(server(page, 'markdown')).toBeVisible()
  const opened = page.waitForEvent('popup')
  await page.keyboard.press('s')
  const speaker = await opened
  const previews = speaker.frameLocator('#current-slide iframe, #upcoming-slide iframe')
  await expect(previews.first().locator('#markdown').frameLocator('iframe').locator('[data-server="n1"]')).toBeVisible()
  await speaker.close()
  await deck.close()
})
