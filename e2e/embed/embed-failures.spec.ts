import type { Page } from '@playwright/test'
import { fileURLToPath } from 'node:url'
import type { LabState } from '../../src/embed/protocol.ts'
import { expect, test } from '../support/lab-page.ts'
import { serveFolder } from '../support/static-server.ts'

const examples = fileURLToPath(new URL('../../dist-examples/', import.meta.url))

interface Heard {
  errors: string[]
  stories: number[]
}
declare global {
  interface Window {
    heard: Heard
  }
}

/** A page with one lab on it, that keeps what the lab says. Whatever else is asked for below `/app/` is that page, too. */
async function openPage(page: Page, attributes: string): Promise<{ url: string; close(): Promise<void> }> {
  const place = await serveFolder(examples, '/')
  const body = `<!doctype html><meta charset="utf-8"><title>A page</title><script>
    window.heard = { errors: [], stories: [] }
    addEventListener('netsplit-error', ({ detail }) => heard.errors.push(detail))
    addEventListener('netsplit-story', ({ detail }) => heard.stories.push(detail.at))
    </script><script src="/netsplit/netsplit-embed.classic.js"></script>
    <netsplit-lab ${attributes}></netsplit-lab>`
  await page.route('**/app/**', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(`${place.url}app/`)
  return {
    url: place.url,
    close: async () => {
      await page.goto('about:blank')
      await place.close()
    },
  }
}

for (const [what, attributes, sentence] of [
  ['a page that is not Netsplit', 'src="/app/netsplit/"', /^The page at \S+\/app\/netsplit\/ is not Netsplit/],
  ['an address without a page', 'src="/nowhere/"', /^There is no lab at \S+\/nowhere\/: the server answers 404\.$/],
  ['a server that does not answer', 'src="http://localhost:9/"', /^No lab answers at http:\/\/localhost:9\/\.$/],
  ['an unknown scenario', 'scenario="raft/nothing"', /^scenario: there is no scenario called “raft\/nothing”\.$/],
  ['an unknown lab', 'lab="chess"', /^lab: there is no lab called “chess”/],
  ['a wrong step', 'scenario="raft/leader-crash" step="9"', /^step: expected a whole number from 1 to 6, found 9\.$/],
] as const) {
  test(`${what} is told in one sentence, which stands in the lab’s place @release`, async ({ page }) => {
    const place = await openPage(page, attributes)
    const alert = page.locator('netsplit-lab').getByRole('alert')
    await expect(alert).toBeVisible()
    const said = await page.evaluate(() => window.heard.errors)
    expect(said).toEqual([expect.stringMatching(sentence)])
    await expect(alert).toContainText(said[0] ?? '')
    // No page holds itself without end.
    expect(page.frames().length).toBeLessThanOrEqual(2)
    // Something else may be shown in its place.
    await page.locator('netsplit-lab').evaluate((lab) => {
      lab.setAttribute('src', '/netsplit/')
      lab.removeAttribute('step')
      lab.removeAttribute('lab')
      lab.setAttribute('scenario', 'raft/leader-isolated')
    })
    await expect(page.locator('netsplit-lab iframe').contentFrame().locator('[data-server="n1"]')).toBeVisible()
    await expect(alert).toBeHidden()
    await place.close()
  })
}

test('at a step the element has told nothing of what comes after it', async ({ page }) => {
  const place = await openPage(page, 'scenario="raft/leader-crash" controls="none"')
  const lab = page.locator('netsplit-lab')
  await expect.poll(() => lab.evaluate((one) => (one as LabElement).state !== null)).toBe(true)
  for (const step of [2, 4]) {
    const at = await lab.evaluate(async (one, to) => {
      await (one as LabElement).pause()
      return (await (one as LabElement).toStep(to)).at
    }, step)
    const { stories } = await page.evaluate(() => window.heard)
    expect(stories.length).toBeGreaterThan(0)
    expect(Math.max(...stories)).toBeLessThanOrEqual(at)
  }
  await place.close()
})

interface LabElement extends HTMLElement {
  state: LabState | null
  pause(): Promise<LabState>
  toStep(step: number): Promise<LabState>
}
