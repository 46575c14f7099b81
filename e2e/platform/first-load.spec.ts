import { basename } from 'node:path'
import { expect, test } from '../support/lab-page.ts'
import { serveFolder } from '../support/static-server.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { chunkOf, dist, startChunks, workerChunks } from '../support/chunks.ts'

// A shared context has loaded the page already.
test.use({ ownContext: true })

test('no part of the worker imports code that needs a document', () => {
  const chunks = workerChunks()
  expect(chunks).toContain(chunkOf('src/engine/compare/comparer.ts'))
  expect([...chunks].filter((name) => name === chunkOf('src/app/main.tsx') || name.startsWith('react-'))).toEqual([])
})

test('the script that the budget counts is enough for a first command', async ({ page }) => {
  const counted = startChunks('ping')
  // All other scripts stay pending.
  await page.route('**/assets/*.js', async (route) => {
    if (counted.has(basename(route.request().url()))) await route.continue()
  })
  await page.goto('/?lab=ping')
  const server = page.locator('[data-server="a1"]')
  await server.click()
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click()
  await expect(server).toHaveAttribute('data-status', 'down')
})

test('a lab that is only played loads no parser of programs, scenarios or histories', async ({ lab, page }) => {
  const loaded: string[] = []
  page.context().on('request', (request) => loaded.push(basename(request.url())))
  await lab.open()
  await lab.choose('n1', /^Crash/)
  await expect(lab.server('n1')).toHaveAttribute('data-status', 'down')
  await lab.settled()
  expect(loaded).toContain(chunkOf('src/engine/worker/session.ts'))
  const rare = [
    'acorn/dist/acorn.mjs',
    'src/files/scenario/scenario-schema.ts',
    'src/check/formats/edn.ts',
    'src/hunt/explore.ts',
  ]
  expect(rare.filter((source) => loaded.includes(chunkOf(source)))).toEqual([])
})

// Waiting a minute for a line of 50 kB/s and 2 s would hold up the whole check: `SLOW_LINE=1` does.
const LINE =
  process.env['SLOW_LINE'] === '1'
    ? { latencyMs: 2_000, bytesPerSecond: 50_000 }
    : { latencyMs: 400, bytesPerSecond: 250_000 }

test('on a slow line the page says that it is loading, and then plays @release', async ({ page }) => {
  const server = await serveFolder(dist, '/', LINE)
  await page.goto(server.url, { waitUntil: 'commit' })
  await expect(page.getByRole('status').filter({ hasText: 'Loading' })).toBeVisible()
  await page.waitForFunction(() => 'netsplit' in window, null)
  await pageReady(page)
  const { atMs } = await page.evaluate(() => window.netsplit.state())
  await expect.poll(async () => (await page.evaluate(() => window.netsplit.state())).atMs).toBeGreaterThan(atMs + 100)
  await page.evaluate(() => window.netsplit.dispatch({ type: 'crash', process: 'n1' }))
  await expect(page.getByRole('alert')).toHaveText('')
  await server.close()
})

test('a page whose script cannot be loaded says so, and loads it when asked to', async ({ page }) => {
  await page.route('**/assets/page-*.js', (route) => route.abort())
  await page.goto('/')
  await expect(page.getByText('Netsplit could not be loaded. Check the connection.')).toBeVisible()
  await page.unroute('**/assets/page-*.js')
  await page.getByRole('button', { name: 'Load the page again' }).click()
  await pageReady(page)
})
