import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { expect, type LabPage, test } from '../support/lab-page.ts'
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

test('opens again without a network after the first visit, from a folder under any path @firefox', async ({
  lab,
  page,
  browserName,
}) => {
  // In Firefox a page that is left while code is on its way says so.
  const stands = async () => browserName === 'firefox' && (await page.waitForLoadState('networkidle'))
  const server = await serveFolder(`${root}dist`, '/some/where/deep/')
  await page.goto(`${server.url}?scenario=raft/leader-crash&seed=7&paused`)
  // The page that brought the worker is served by it, too: all is kept by then.
  await pageReady(page)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await stands()
  await server.close()
  await page.goto(`${server.url}?lab=ring`)
  await pageReady(page)
  expect((await lab.state()).lab).toBe('ring')
  await stands()
  await page.reload()
  await pageReady(page)
  await page.evaluate(() => window.netsplit.open('raft/leader-crash', { seed: 7 }))
  await expectPolicy(lab, page)
  await lab.until('there is a leader')
  const offline = await lab.fingerprint()
  await stands()
  await lab.open('')
  await page.evaluate(() => window.netsplit.open('raft/leader-crash', { seed: 7 }))
  await lab.until('there is a leader')
  expect(await lab.fingerprint()).toBe(offline)
})

test('practice, its runs, its export and Be the server work without a network', async ({ page }) => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
  const server = await serveFolder(`${root}dist`, '/')
  await page.goto(`${server.url}?lab=ring`)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await server.close()
  await page.goto(`${server.url}?practice=kafka-failover`)
  for (const name of [
    'Show the answer',
    'Watch it run',
    'Crash the leader',
    'Back to the question',
    'All questions',
    'For teachers',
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

  test('a dialog that cannot be loaded says so, and a reload keeps the run', async ({ lab, page, context }) => {
    await lab.open()
    await lab.choose('n1', /^Crash/)
    await lab.advance(200)
    const before = await lab.fingerprint()
    await page.waitForLoadState('networkidle')
    await context.setOffline(true)
    await page.getByRole('button', { name: 'Course', exact: true }).click()
    await expect(page.getByRole('alert')).toContainText('could not be loaded')
    await context.setOffline(false)
    await reloadByNotice(page)
    expect(await lab.fingerprint()).toBe(before)
    await page.getByRole('button', { name: 'Course', exact: true }).click()
    await expect(page.getByRole('dialog', { name: 'Course' })).toBeVisible()
    await expect(page.getByRole('alert')).toHaveText('')
    expect(lab.said.splice(0).join()).toContain('ERR_INTERNET_DISCONNECTED')
  })

  test('the reload after a missing panel keeps a chosen lab that nobody acted on', async ({ lab, page }) => {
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

  test('a run that the browser cannot keep is not reloaded away', async ({ lab, page }) => {
    await page.route('**/assets/ClientPanel-*.js', (route) => route.abort())
    await lab.open()
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException('full', 'QuotaExceededError')
      }
    })
    await lab.choose('n1', /^Crash/)
    const alert = page.getByRole('alert')
    await expect(alert).toContainText('cannot keep this run')
    await lab.inspect('Clients')
    await alert.getByRole('button', { name: 'Load the page again' }).click()
    await expect(alert).toContainText('cannot keep this run')
    await expect(lab.server('n1')).toHaveAttribute('data-status', 'down')
    expect(lab.said.splice(0).join()).toContain('ERR_FAILED')
  })

  test('a part of the engine that cannot be loaded keeps the run, and loads on the next try', async ({ lab, page }) => {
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
