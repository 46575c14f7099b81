import { pageRoutes } from '../../src/cli/live/page-routes.ts'
import { startCluster } from '../../src/cli/live/cluster.ts'
import { servePage } from '../../src/cli/page-server.ts'
import { Timeline } from '../../src/engine/timeline/timeline.ts'
import type { AnyRun } from '../../src/engine/messages.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, test } from '../support/lab-page.ts'

test('the page shows requests live, and a crash made while looking back happens now', async ({ page }) => {
  const cluster = await startCluster([0, 0, 0])
  const served = await servePage(0, pageRoutes(cluster.run))
  const at = (server: string, path: string): string => `http://${cluster.addresses.get(server)}${path}`
  const operations = () => page.evaluate(async () => JSON.stringify((await window.netsplit.state()).operations))
  try {
    await fetch(at('n1', '/key'), { method: 'POST', body: '{"early": "1"}' })
    await page.goto(`${served.url}?lab=raft&live`)
    await pageReady(page)
    await expect(page.getByRole('button', { name: '● Live' })).toBeVisible()
    await fetch(at('n1', '/key'), { method: 'POST', body: '{"foo": "bar"}' })
    await expect.poll(operations).toMatch(/"early".*"foo"/)

    await page.evaluate(() => window.netsplit.seek(200))
    await expect(page.getByRole('button', { name: 'Back to live' })).toBeVisible()
    await page.locator('[data-server="n1"]').click()
    await page
      .getByRole('menuitem', { name: /^Crash/ })
      .first()
      .click()
    await expect.poll(() => cluster.run.world.status('n1')).toBe('down')
    await expect(fetch(at('n1', '/key/foo'))).rejects.toThrow()
    const read = (server: string) => fetch(at(server, '/key/foo')).then((answer) => answer.text())
    await expect.poll(() => Promise.all([read('n2'), read('n3')])).toContain('{"foo":"bar"}\n')

    // The page has repeated the same run.
    await expect.poll(operations).toContain('"type":"value","value":"bar"')
    const shown = await page.evaluate(async () => {
      const ms = Math.floor((await window.netsplit.state()).atMs)
      await window.netsplit.seek(ms)
      return { ms, fingerprint: await window.netsplit.fingerprint() }
    })
    const { commands } = JSON.parse(cluster.run.file()) as AnyRun
    const again = new Timeline(cluster.run.lab, { ...cluster.run.start, commands })
    again.seek(Math.round(shown.ms * 1000))
    expect(shown.fingerprint).toBe(again.fingerprint())
  } finally {
    await page.goto('about:blank')
    await Promise.all([served.close(), cluster.close()])
  }
})
