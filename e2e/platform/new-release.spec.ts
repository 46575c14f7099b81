import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { chunkOf, dist } from '../support/chunks.ts'
import { expect, test } from '../support/lab-page.ts'
import { expectKept, isBuilt, storedPage } from '../support/offline.ts'
import { serveFolder } from '../support/static-server.ts'

test.use({ serviceWorkers: 'allow', ownContext: true })

const inSite = (file = '') => join(test.info().outputPath('site'), file)
const edit = (file: string, from: string | RegExp, to: string) =>
  writeFileSync(inSite(file), readFileSync(inSite(file), 'utf8').replace(from, to))

test.beforeEach(() => cpSync(dist, inSite(), { recursive: true, filter: (file) => !file.endsWith('.map') }))

/** Publishes a release with a new entry script, which imports the old one. Returns its name. */
function release(): string {
  const [entry = ''] = /assets\/index-[\w-]+\.js/.exec(readFileSync(inSite('index.html'), 'utf8')) ?? []
  const next = 'assets/index-next.js'
  writeFileSync(inSite(next), `import '../${entry}'`)
  edit('index.html', entry, next)
  edit('index.html', '<html', '<html data-release="next"')
  edit('sw.js', /VERSION="\w+"/, `VERSION="next";ALWAYS[0]=FILES.push(["${next}",FILES[ALWAYS[0]][1],ALWAYS[0]])-1`)
  return next
}

/** Resolves to `installed`, or to `redundant` if the new worker could not be installed. */
const update = (page: Page) =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready
    await registration.update()
    const worker = (registration.installing ?? registration.waiting) as ServiceWorker
    while (worker.state === 'installing')
      await new Promise((resolve) => worker.addEventListener('statechange', resolve))
    return worker.state
  })

async function expectRelease(page: Page, address: string, name: string | null): Promise<void> {
  await page.goto(address)
  await pageReady(page)
  expect(await page.locator('html').getAttribute('data-release')).toBe(name)
}

test('an update renews only the used files, and the old release opens offline until the new one has opened', async ({
  page,
}) => {
  const host = await serveFolder(inSite(), '/')
  const address = `${host.url}?lab=ping&paused`
  await expectRelease(page, address, null)
  await page.waitForLoadState('networkidle')
  await expectKept(page, host.served)
  const next = release()
  expect(await update(page)).toBe('installed')
  expect(host.served).toContain(next)
  expect(host.served).not.toContain(`assets/${chunkOf('src/labs/kafka/lab.ts')}`)
  const outdated = 'assets/outdated.js'
  writeFileSync(inSite(outdated), '')
  await page.evaluate(async (file) => await (await fetch(file)).text(), outdated)
  await expectKept(page, [outdated])
  host.failWith(503)
  await expectRelease(page, address, null)
  host.failWith(null)
  await expectRelease(page, address, 'next')
  await expect
    .poll(() => page.evaluate(async (file) => (await caches.match(file, { ignoreVary: true }))?.ok, outdated))
    .toBeUndefined()
  await host.close()
  await expectRelease(page, address, 'next')
})

/** Names its cache as 1.2.0 does, where a stored page means a whole copy. */
const WORKER_OF_1_2 = `
  oninstall = (event) => event.waitUntil(caches.open('netsplit ' + registration.scope + ' 0a1b').then((cache) => cache.addAll(FILES)))
  onactivate = (event) => event.waitUntil(clients.claim())
  onfetch = (event) => event.respondWith(fetch(event.request).catch(() => caches.match(event.request.url.split('?')[0], { ignoreVary: true })))`

test('the whole copy of 1.2.0 stays whole through an update that fails, its second try and the next @release', async ({
  lab,
  page,
}) => {
  test.slow()
  const unchanged = `assets/${chunkOf('src/labs/paxos/lab.ts')}`
  const late = `assets/${chunkOf('src/labs/kafka/lab.ts')}`
  const upload = (file: string) => cpSync(join(dist, file), inSite(file))
  writeFileSync(inSite('sw.js'), `const FILES = ['./', '${unchanged}']; ${WORKER_OF_1_2}`)
  const host = await serveFolder(inSite(), '/')
  await page.goto(`${host.url}?lab=ping&paused`)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  upload('sw.js')
  rmSync(inSite(late))
  expect(await update(page)).toBe('redundant')
  expect(await storedPage(page)).toContain('<html')
  expect(host.served.splice(0).filter((file) => file === unchanged)).toHaveLength(1)
  upload(late)
  expect(await update(page)).toBe('installed')
  await expect.poll(() => page.evaluate(() => caches.keys()), { timeout: 0 }).toHaveLength(1)
  const next = release()
  expect(await update(page)).toBe('installed')
  expect(host.served.filter(isBuilt)).toEqual([late, next])
  await host.close()
  await expectRelease(page, `${host.url}?lab=kafka&paused`, 'next')
  await lab.more(/Offline copy/)
  await expect(page.getByRole('dialog')).toContainText('Every lab and lesson works offline', { timeout: 0 })
})
