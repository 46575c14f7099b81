import { execFileSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { expect, test } from '../support/lab-page.ts'
import { storedPage } from '../support/offline.ts'
import { serveFolder } from '../support/static-server.ts'

test.use({ serviceWorkers: 'allow', ownContext: true })

test('a site shows a correction at once, also at an old address, and opens while its host fails @release', async ({
  page,
}, info) => {
  test.slow()
  const file = info.outputPath('course.json')
  const site = info.outputPath('site')
  const publish = (words: string) => {
    const lesson = {
      format: 1,
      lab: 'ping',
      title: 'Mine',
      seed: 1,
      until: '1s',
      steps: [{ at: '0s', title: 'A', words, notes: 'B' }],
    }
    writeFileSync(
      file,
      JSON.stringify({ netsplit: 'course', format: 1, title: words, weeks: [{ items: [{ lesson }] }] }),
    )
    return execFileSync(process.execPath, ['--import', 'tsx', 'src/cli/main.ts', 'site', file, '--out', site])
  }
  expect(String(publish('First'))).toMatch(/The site has [\d,]+ files and \d+ MB/)
  expect(existsSync(`${site}/netsplit.html`)).toBe(false)
  // On a slow line, this server lets browsers cache for ten minutes.
  const host = await serveFolder(site, '/cs101/', { latencyMs: 0, bytesPerSecond: Infinity })
  const shown = page.getByRole('region', { name: 'Lesson', exact: true })
  try {
    await page.goto(host.url)
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
    await page.getByRole('button', { name: 'Start: Mine' }).click()
    await expect(page).toHaveURL(/#lesson=/)
    const bookmark = page.url()
    await page.reload()
    await expect(page.getByRole('button', { name: 'Finish' })).toBeVisible()
    await page.getByRole('button', { name: 'Lessons', exact: true }).click()
    await expect(page.getByRole('heading', { name: 'First' })).toBeVisible()
    await expect(page.getByText('another version')).toHaveCount(0)
    publish('Second')
    await page.goto(host.url)
    await expect(page).toHaveTitle('Second')
    await page.goto(bookmark)
    await expect(shown).toContainText('First')
    await page.getByRole('button', { name: 'Open the course’s version' }).click()
    await expect(shown).toContainText('Second')
    await expect.poll(() => storedPage(page)).toContain('<title>Second')
    host.failWith(503)
    await page.goto(host.url)
    await expect(page.getByRole('button', { name: /^Mine/ })).toBeVisible()
  } finally {
    await host.close()
  }
})
