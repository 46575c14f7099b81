import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { expectKept, isBuilt } from '../support/offline.ts'
import { serveFolder } from '../support/static-server.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { chunkOf } from '../support/chunks.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

test.use({ serviceWorkers: 'allow', ownContext: true })

/** A script that somebody slipped in does not run, and the browser says why. */
async function expectPolicy(lab: LabPage, page: Page): Promise<void> {
  const ran = await page.evaluate(() => {
    const script = document.createElement('script')
    script.textContent = 'document.title = "slipped in"'
    document.head.append(script)
    return document.title === 'slipped in'
  })
  expect(ran).toBe(false)
  await expect.poll(() => lab.said.splice(0).join()).toMatch(/violates the following .*directive/)
}

test('a scan fetches at most 50 files for its picture, each once, and keeps them', async ({ page }) => {
  // On such a line, the server lets browsers cache, as real hosts do.
  const server = await serveFolder(`${root}dist`, '/', { latencyMs: 0, bytesPerSecond: Infinity })
  await page.setViewportSize({ width: 390, height: 664 })
  await page.goto(`${server.url}?scenario=raft/elections&step=3`)
  await pageReady(page)
  await page.waitForLoadState('networkidle')
  await expectKept(page, server.served)
  await server.close()
  const built = server.served.filter(isBuilt)
  expect(built).toEqual([...new Set(built)])
  // The service worker is registered once the lesson is on screen.
  expect(server.served.indexOf('sw.js')).toBeLessThanOrEqual(50)
  const sizes = server.served.map((file) => gzipSync(readFileSync(`${root}dist/${file || 'index.html'}`)).length)
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(1_100_000)
})

test('offline, a visited lab opens under a path that redirects, and a missing part says so and loses no run @firefox', async ({
  lab,
  page,
}) => {
  const server = await serveFolder(`${root}dist`, '/some/where/deep/', null, { redirectsFolder: true })
  await page.goto(`${server.url}?lab=raft&experiment&seed=7&paused`)
  await pageReady(page)
  await lab.choose('n1', /^Crash/)
  await page.evaluate(() => window.netsplit.pause())
  await lab.advance(200)
  await page.getByRole('button', { name: /^Lab:/ }).click()
  await expect(page.getByRole('menuitemradio').first()).toBeVisible()
  await page.keyboard.press('Escape')
  await lab.settled()
  const before = await lab.fingerprint()
  await expectKept(page, server.served)
  await server.close()
  const press = (name: RegExp) => () => page.getByRole('banner').getByRole('button', { name }).click()
  for (const open of [() => lab.chooseLab('Paxos'), press(/^Ask/), press(/^Inspect/)]) {
    await open()
    await expect(page.getByRole('alert')).toContainText('could not be loaded')
    expect(await lab.fingerprint()).toBe(before)
    await reloadByNotice(page)
    expect(await lab.fingerprint()).toBe(before)
  }
  await expectPolicy(lab, page)
})

test('the whole copy says when it stops and continues; then practice, its export and Be the server work offline @long', async ({
  lab,
  page,
}) => {
  test.slow()
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
  const server = await serveFolder(`${root}dist`, '/')
  await page.goto(`${server.url}?lab=ring&paused`)
  await lab.more(/Offline copy/)
  const dialog = page.getByRole('dialog', { name: 'Offline copy' })
  await expect(dialog).toContainText(/a download of about \d+\sMB/)
  await expectKept(page, server.served)
  server.served.length = 0
  await press('Download all')
  await expect.poll(() => server.served.length, { intervals: [10] }).toBeGreaterThan(20)
  server.failWith(503)
  await expect(dialog).toContainText('The download stopped')
  server.failWith(null)
  await press('Continue')
  await expect(dialog).toContainText('Every lab and lesson works offline', { timeout: 0 })
  const built = server.served.filter(isBuilt)
  expect(new Set(built).size).toBe(built.length)
  await server.close()
  await page.goto(`${server.url}?practice=kafka-failover`)
  for (const name of [
    'Show the answer',
    'Watch it run',
    'Crash the leader',
    'Back to the question',
    'All exercises',
    'For teachers',
    'Assign',
    'Export for Moodle, Canvas or paper',
  ])
    await press(name)
  await page.getByRole('checkbox', { name: 'What is committed?' }).check()
  await Promise.all([page.waitForEvent('download'), press('Sheet (PDF)')])
  await page.goto(`${server.url}?be=acceptor`)
  await expect(page.getByRole('group', { name: 'Your decision' })).toBeVisible()
})

test('an embed installs no service worker, and stores nothing', async ({ page }) => {
  await page.goto('/?embed&scenario=raft/leader-crash')
  await pageReady(page)
  await page.waitForLoadState('networkidle')
  const stored = await page.evaluate(async () => [
    ...(await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
    ...(await caches.keys()),
    ...Object.keys(localStorage),
  ])
  expect(stored).toEqual([])
})

test.describe('without a service worker', () => {
  test.use({ serviceWorkers: 'block' })

  test('a dialog that cannot be loaded says so, and a reload keeps the run @release', async ({
    lab,
    page,
    context,
  }) => {
    await lab.open()
    await lab.choose('n1', /^Crash/)
    await lab.advance(200)
    const before = await lab.fingerprint()
    // The caption loads parts of its own after an action, and only the dialog is to fail.
    await lab.settled()
    await context.setOffline(true)
    await page.getByRole('button', { name: 'Lessons', exact: true }).click()
    await expect(page.getByRole('alert')).toContainText('could not be loaded')
    await context.setOffline(false)
    await reloadByNotice(page)
    expect(await lab.fingerprint()).toBe(before)
    await page.getByRole('button', { name: 'Lessons', exact: true }).click()
    await expect(page.getByRole('dialog', { name: 'Lessons' })).toBeVisible()
    await expect(page.getByRole('alert')).toHaveText('')
    expect(lab.said.splice(0).join()).toContain('ERR_INTERNET_DISCONNECTED')
  })

  test('the reload after a missing panel keeps a chosen lab that nobody acted on @release', async ({ lab, page }) => {
    await page.route('**/assets/ClientPanel-*.js', (route) => route.abort())
    await lab.open()
    await lab.chooseLab('Paxos')
    await expect.poll(async () => (await lab.state()).lab).toBe('paxos')
    await lab.inspect('Clients')
    await expect(page.getByRole('alert')).toContainText('could not be loaded')
    await page.unroute('**/assets/ClientPanel-*.js')
    await reloadByNotice(page)
    expect((await lab.state()).lab).toBe('paxos')
    // The opening story may not have reached its first request.
    const history = page.getByRole('region', { name: 'What clients were told' })
    await expect(history.or(page.getByText('Nobody has asked for anything yet'))).toBeVisible()
    expect(lab.said.splice(0).join()).toContain('ERR_FAILED')
  })

  test('a run that the browser cannot keep is not reloaded away @release', async ({ lab, page }) => {
    await page.route('**/assets/ClientPanel-*.js', (route) => route.abort())
    await lab.open()
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException('full', 'QuotaExceededError')
      }
    })
    await lab.choose('n1', /^Crash/)
    const alert = page.getByRole('alert')
    await expect(alert).toContainText('cannot keep your runs')
    await lab.inspect('Clients')
    await alert.getByRole('button', { name: 'Load the page again' }).click()
    await expect(alert).toContainText('cannot keep this run')
    await expect(lab.server('n1')).toHaveAttribute('data-status', 'down')
    expect(lab.said.splice(0).join()).toContain('ERR_FAILED')
  })

  test('a part of the engine that cannot be loaded keeps the run, and loads on the next try @release', async ({
    lab,
    page,
  }) => {
    const part = `**/assets/${chunkOf('src/engine/explain/explain.ts')}`
    await lab.open()
    await lab.choose('n1', /^Crash/)
    await lab.advance(200)
    const before = await lab.fingerprint()
    await page.context().route(part, (route) => route.abort())
    await lab.choose('n1', /^Why/)
    await expect(page.getByRole('alert').filter({ hasText: 'its code could not be loaded' })).toBeVisible()
    await page.context().unroute(part)
    await page.keyboard.press('Escape')
    expect(await lab.fingerprint()).toBe(before)
    await lab.choose('n1', /^Why/)
    await expect(page.getByRole('group', { name: 'The reason' })).toBeVisible()
    lab.said.splice(0)
  })
})

async function reloadByNotice(page: Page): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Load the page again' }).click()])
  await pageReady(page)
}

test('opens from disk as one file, with its workers', async ({ lab, page }) => {
  await page.goto(`${pathToFileURL(`${root}dist-single/netsplit.html`).href}?scenario=raft/leader-crash&seed=7`)
  await pageReady(page)
  expect(page.workers()).toHaveLength(1)
  await lab.until('write succeeded')
  const fromDisk = await lab.fingerprint()
  await lab.inspect('Clients')
  await expect(page.getByText('Linearizable', { exact: false }).first()).toBeVisible()
  expect(page.workers()).toHaveLength(2)
  await expectPolicy(lab, page)
  await lab.open('?scenario=raft/leader-crash&seed=7')
  await lab.until('write succeeded')
  expect(await lab.fingerprint()).toBe(fromDisk)
})

test('a browser that is too old gets one sentence, also from the single file @release', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(HTMLElement.prototype, 'popover'))
  for (const address of ['/', pathToFileURL(`${root}dist-single/netsplit.html`).href]) {
    await page.goto(address)
    await expect(page.getByRole('status')).toHaveText(/^This browser is too old for Netsplit/)
    expect(await page.evaluate(() => 'netsplit' in window)).toBe(false)
  }
})
