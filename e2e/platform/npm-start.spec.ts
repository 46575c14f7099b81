import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { stripVTControlCharacters } from 'node:util'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, test } from '../support/lab-page.ts'

const START = fileURLToPath(new URL('../../scripts/start.mjs', import.meta.url))

test.use({ serviceWorkers: 'allow', ownContext: true })

test('npm start serves the built page without a service worker, and the other files on request', async ({ page }) => {
  test.slow()
  const flags = ['--no-open', '--cors', '--host', '127.0.0.1', '--port', '0']
  const server = spawn(process.execPath, [START, ...flags], { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    let address = ''
    for await (const line of createInterface({ input: server.stdout })) {
      address = /http:\S+/.exec(stripVTControlCharacters(line))?.[0] ?? ''
      if (address !== '') break
    }
    server.stdout.resume()
    const paths: string[] = []
    page.context().on('request', (request) => paths.push(new URL(request.url()).pathname))
    await page.goto(address)
    await pageReady(page)
    const get = async (name: string) => await page.request.get(address + name, { timeout: 0 })
    expect(await (await get('scenario.schema.json')).json()).toHaveProperty('$schema')
    expect(await (await get('netsplit-small.html')).text()).toContain('id="netsplit-content"')
    await page.goto(`${address}?paused&ask=leader+crashes`)
    await expect(page.getByRole('dialog')).toContainText(/What .* leader crashes/, { timeout: 0 })
    await page.goto(`${address}?chapter=clocks`)
    await expect(page.getByRole('figure').first()).toBeVisible({ timeout: 0 })
    expect(paths.filter((path) => !path.startsWith('/assets/') && path !== '/favicon.svg')).toEqual(['/', '/', '/'])
    expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([])
  } finally {
    if (server.kill()) await once(server, 'exit')
  }
})
