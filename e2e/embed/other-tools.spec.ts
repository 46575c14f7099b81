// Each test imitates what another tool does with Netsplit's files.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { contentTag, TEMPLATES } from '../../src/files/saved-runs/html-file.ts'
import { expect, test } from '../support/lab-page.ts'

const built = (name: string): string => readFileSync(new URL(`../../dist/${name}`, import.meta.url), 'utf8')

async function open(page: Page, path: string, body: string): Promise<void> {
  await page.context().route(
    ({ pathname }) => pathname === path.split('?')[0],
    (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }),
  )
  await page.goto(path)
}

const openWithScript = (page: Page, body: string) =>
  open(page, '/deck.html', `<!doctype html>${body}<script>${built('netsplit-embed.classic.js')}</script>`)

test('a lab that Quarto has packed, or has not copied, names the cure', async ({ page }) => {
  await page.route('**/run.html?*', (route) => route.fulfill({ status: 404, contentType: 'text/html', body: 'No' }))
  const labs = ['data:text/html,', 'run.html'].map((src) => `<netsplit-lab src="${src}" still></netsplit-lab>`)
  await openWithScript(page, `<meta name="generator" content="quarto-1.9.38">${labs.join('')}`)
  await expect(page.getByRole('alert')).toContainText(['data-external="1"', '“resources”'])
})

const LAB = '<netsplit-lab src="/" clicker hidden></netsplit-lab>'
const marp = (view: string) =>
  `<body data-bespoke-view="${view}"><p data-marpit-svg class="bespoke-marp-active">${LAB}</p>`
const slidev = (classes: string) =>
  `<div id="slideshow"><p class="slidev-page"><i data-slidev-clicks-start="1" class="slidev-vclick-target ${classes}"></i>${LAB}</p></div>`

test('a lab leaves the arrows to Marp’s overview, and waits for Slidev’s v-click.hide @release', async ({ page }) => {
  for (const [deck, isTaken] of [
    [marp(''), true],
    [marp('overview'), false],
    [slidev(''), false],
    [slidev('slidev-vclick-hidden slidev-vclick-current'), true],
  ] as const) {
    await openWithScript(page, deck)
    const reachesDeck = await page.evaluate(() =>
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', cancelable: true })),
    )
    expect(reachesDeck, deck).toBe(!isTaken)
  }
})

test('the page that Moodle has made an embed leads to the whole page @release', async ({ page, context }) => {
  await open(page, '/pluginfile.php/7/mod_resource/content/1/netsplit.html?embed=1', built(TEMPLATES.small))
  await expect(page.locator('.shell')).toHaveAttribute('data-embedded')
  const offer = page.getByRole('button', { name: 'Open all of Netsplit' })
  const [whole] = await Promise.all([context.waitForEvent('page'), offer.click()])
  await expect(whole.getByRole('banner')).toBeVisible()
})

test('a preview without scripts, or without an address, says to download the file', async ({ page }) => {
  const file = built(TEMPLATES.small).replace(
    contentTag(null),
    contentTag({ query: { scenario: 'raft/intro' }, link: '' }),
  )
  await open(page, '/preview.html', '<iframe sandbox="allow-same-origin"></iframe><iframe></iframe>')
  await page.locator('iframe').evaluateAll((frames: HTMLIFrameElement[], html) => {
    for (const frame of frames) frame.src = URL.createObjectURL(new Blob([html], { type: 'text/html' }))
  }, file)
  const texts = () =>
    page
      .locator('iframe')
      .evaluateAll((all: HTMLIFrameElement[]) => all.map((one) => one.contentDocument?.body?.innerText))
  await expect
    .poll(texts)
    .toEqual([
      expect.stringMatching(/^Netsplit needs JavaScript.*download the file/),
      expect.stringMatching(/^This preview.*Download the file/),
    ])
})
