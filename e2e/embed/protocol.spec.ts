import { fileURLToPath } from 'node:url'
import type { FromLab, LabState } from '../../src/embed/protocol.ts'
import { expect, test } from '../support/lab-page.ts'
import { serveFolder } from '../support/static-server.ts'

const examples = fileURLToPath(new URL('../../dist-examples/', import.meta.url))
const here = fileURLToPath(new URL('./', import.meta.url))

/** What `embed-client.html` offers. */
interface Client {
  told: FromLab[]
  ready: Promise<FromLab & LabState>
  ask(request: object): Promise<FromLab & LabState & { text: string }>
}

test('a host page steps through a comparison of two sides', async ({ page }) => {
  const labs = await serveFolder(examples, '/')
  const site = await serveFolder(here, '/')
  await page.goto(`${site.url}embed-client.html?labs=${labs.url}netsplit/&scenario=cap/intro`)
  const ask = (request: object) => page.evaluate((one) => (window as unknown as Client).ask(one), request)
  expect(await page.evaluate(() => (window as unknown as Client).ready)).toMatchObject({ scenario: 'cap/intro' })
  expect(await ask({ type: 'step', to: 2 })).toMatchObject({ step: 2, at: 1999.999, playing: false })
  expect(await ask({ type: 'step', by: 1 })).toMatchObject({ step: 3 })
  await expect(page.frameLocator('iframe').getByRole('region', { name: 'Caption' })).toContainText('Ada will ask n1')
  await page.goto('about:blank')
  await Promise.all([labs.close(), site.close()])
})

test('a program written against the documented protocol drives a lab of another origin', async ({ page }) => {
  const labs = await serveFolder(examples, '/')
  const site = await serveFolder(here, '/')
  await page.goto(`${site.url}embed-client.html?labs=${labs.url}netsplit/`)
  const ask = (request: object) => page.evaluate((one) => (window as unknown as Client).ask(one), request)

  const ready = await page.evaluate(() => (window as unknown as Client).ready)
  expect(ready).toMatchObject({ type: 'ready', lab: 'raft', scenario: 'raft/leader-crash', seed: 1, step: 1, steps: 6 })
  expect(await ask({ type: 'pause' })).toMatchObject({ type: 'state', playing: false })
  expect(await ask({ type: 'subscribe', to: ['state', 'event', 'verdict'], keys: ['b'] })).toMatchObject({
    type: 'state',
  })
  expect(await ask({ type: 'step', to: 2 })).toMatchObject({ step: 2, at: 335.699 })
  expect(await ask({ type: 'step', by: 1 })).toMatchObject({ step: 3 })
  expect(await ask({ type: 'seek', at: 336 })).toMatchObject({ at: 336, step: 2 })
  const crash = { type: 'dispatch', command: { type: 'crash', process: 'n1' } }
  expect((await ask(crash)).processes).toContainEqual({ id: 'n1', status: 'down' })
  expect(await ask(crash)).toMatchObject({ type: 'error', text: expect.stringContaining('command: ') })
  expect(await ask({ type: 'pace', every: 2, turn: 1 })).toMatchObject({ type: 'state' })
  await expect(page.frameLocator('iframe').locator('html')).toHaveAttribute('data-takes-turns')
  expect(await ask({ type: 'play', speed: 0.5 })).toMatchObject({ playing: true })
  const opened = await ask({ type: 'open', scenario: 'raft/leader-isolated', seed: 3, step: 2, play: false })
  expect(opened).toMatchObject({ scenario: 'raft/leader-isolated', seed: 3, step: 2, playing: false })
  expect(await ask({ type: 'fly' })).toMatchObject({
    type: 'error',
    text: expect.stringMatching(/^type: expected one/),
  })

  await page.frameLocator('#lab').locator('[data-server="n1"]').focus()
  await page.keyboard.press('b')
  const kinds = () =>
    page.evaluate(() => (window as unknown as Client).told.map((one) => ('key' in one ? 'key' : one.type)))
  await expect
    .poll(async () => [...new Set(await kinds())])
    .toEqual(expect.arrayContaining(['key', 'event', 'verdict', 'state']))
  await page.goto('about:blank')
  await Promise.all([labs.close(), site.close()])
})
