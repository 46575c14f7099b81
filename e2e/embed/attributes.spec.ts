import { readFileSync } from 'node:fs'
import { expect, test } from '../support/lab-page.ts'

const MANUAL = readFileSync(new URL('../../docs/EMBED.md', import.meta.url), 'utf8')

test('the element passes on every parameter of the manual, and the first example is large enough', async ({ page }) => {
  const table = /\| in the address \|[^]*?\n\n/.exec(MANUAL)?.[0] ?? ''
  const names = [...table.matchAll(/^\| (`.*?) \|/gm)].flatMap(([, cell = '']) => cell.match(/\w+/g) ?? [])
  expect(names).toContain('card')
  const example = /<iframe[^]*?<\/iframe>/.exec(MANUAL)?.[0]
  const body = `<script src="netsplit-embed.classic.js"></script>
    <netsplit-lab src="netsplit/" ${names.join(' ')}></netsplit-lab>${example}`
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.route(/\/netsplit\/\?/, (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  await page.goto('/host.html')
  const address = new URL((await page.locator('netsplit-lab iframe').getAttribute('src')) ?? '')
  expect([...address.searchParams.keys()].toSorted()).toEqual(names.toSorted())
  const { width = 0, height = 0 } = (await page.locator('body > iframe').boundingBox()) ?? {}
  expect(width).toBeGreaterThanOrEqual(320)
  expect(height).toBeGreaterThanOrEqual(240)
})

test('on a slide of Marp, the clicker moves the deck while the lab has the focus @release', async ({ page }) => {
  const body = `<script src="netsplit-embed.classic.js"></script>
    <script>document.addEventListener('keydown', ({ key }) => (document.title += key))</script>
    <div data-marpit-svg><netsplit-lab lab="ping" size="slide"></netsplit-lab></div>`
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/host.html')
  await page.waitForFunction('document.querySelector("netsplit-lab").state !== null')
  await page.locator('netsplit-lab').click()
  await page.keyboard.press('PageDown')
  await expect(page).toHaveTitle('PageDown')
})

test('a lab whose height comes from a stylesheet is 16 / 10, and so is one in a deck @release', async ({ page }) => {
  const body = `<script src="netsplit-embed.classic.js"></script>
    <style>body > netsplit-lab { height: 400px }</style><netsplit-lab lab="ping"></netsplit-lab>
    <div data-marpit-svg><netsplit-lab lab="ping" style="width: 480px"></netsplit-lab></div>`
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/host.html')
  await page.waitForFunction('document.querySelector("netsplit-lab").state !== null')
  expect(await page.locator('div > netsplit-lab').boundingBox()).toMatchObject({ width: 480, height: 300 })
  expect(await page.locator('body > netsplit-lab').boundingBox()).toMatchObject({ width: 640, height: 400 })
})
