import { expect, test } from '../support/lab-page.ts'
import { frameOf, type LabElement, openDeck, slideNumber, waitingAt, writeDeck } from './reveal-deck.ts'

const STORY = '<netsplit-lab scenario="raft/intro" clicker></netsplit-lab>'
const scriptAt = (place = ''): string => `<script src="${place}/netsplit-embed.classic.js"></script>`

test('the clicker takes fragments and steps in the slide’s order, also beside the plug-in @journey', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openDeck(page, ['Title', `<i class="fragment">a</i>${scriptAt()}${STORY}<i class="fragment">b</i>`, 'The end'])
  const lab = page.locator('netsplit-lab')
  const shown = page.locator('.fragment.visible')
  const press = (key: string) => page.keyboard.press(key)
  await press('End')
  await press('PageUp')
  const steps = Number(
    await (await page.waitForFunction('document.querySelector("netsplit-lab").state?.steps')).jsonValue(),
  )
  await waitingAt(lab, steps)
  await press('PageUp')
  await expect(shown).toHaveCount(1)
  for (const [i, key] of ['PageUp', 'ArrowLeft'].entries()) {
    await (await frameOf(lab)).locator('.caption h2').click()
    await press(key)
    await waitingAt(lab, steps - 1 - i)
  }
  // A dark screen takes no step.
  for (const key of ['b', 'PageDown', 'b']) await press(key)
  for (let step = steps - 2; step > 1; step--) await press('PageUp')
  await waitingAt(lab, 1)
  await expect(shown).toHaveCount(1)
  for (const key of ['PageUp', 'PageUp']) await press(key)
  expect(await slideNumber(page)).toBe(0)
  for (const key of ['PageDown', 'ArrowRight', 'Space']) await press(key)
  await waitingAt(lab, 2)
  await expect(shown).toHaveCount(1)
})

test('the next slide’s lab loads ahead, and shows its last outcome before the deck moves on @release', async ({
  page,
}) => {
  const beats = [{ tell: 'The start.' }, { delay: '5s', tell: 'The outcome.' }]
  const scenario = JSON.stringify({ format: 1, lab: 'raft', title: 'Slow', seed: 1, speed: 0.01, beats, until: '60s' })
  const slide = `${scriptAt()}<netsplit-lab scenario-src="slow.json" clicker></netsplit-lab>`
  const files = { 'slow.json': scenario }
  await openDeck(page, ['Title', slide, 'Words', STORY], { files, hasPlugin: false, transition: 'slide' })
  const lab = page.locator('netsplit-lab').first()
  const later = page.locator('netsplit-lab').last()
  await waitingAt(lab, 1)
  await expect(lab.locator('iframe')).not.toBeInViewport()
  await expect(later.locator('iframe')).toHaveCount(0)
  await page.keyboard.press('PageDown')
  await expect(lab).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('PageDown')
  await expect.poll(() => lab.evaluate(({ state }: LabElement) => state?.arriving && state.at)).toBeGreaterThan(20)
  await page.keyboard.press('PageDown')
  await waitingAt(lab, 2)
  await expect((await frameOf(lab)).locator('.caption h2')).toHaveText('The outcome.')
  expect(await slideNumber(page)).toBe(1)
  await page.keyboard.press('PageDown')
  expect(await slideNumber(page)).toBe(2)
  await waitingAt(later, 1)
})

test('a script on one slide does not change where the others load from @release', async ({ page }) => {
  await page.route('**/other/*.js', async (route) =>
    route.fulfill({ response: await route.fetch({ url: route.request().url().replace('/other', '') }) }),
  )
  await page.route(/\?embed/, (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  const lab = '<netsplit-lab lab="ping" still></netsplit-lab>'
  const paths = () =>
    page.locator('iframe').evaluateAll((all: HTMLIFrameElement[]) => all.map(({ src }) => new URL(src).pathname))
  await openDeck(page, [scriptAt('/other') + lab, lab], { isPrinted: true })
  await expect.poll(paths).toEqual(['/other/', '/'])
  expect(await page.evaluate('document.querySelector("netsplit-lab") instanceof Netsplit.NetsplitLab')).toBe(true)

  const pasted = `${scriptAt('/other')}<netsplit-lab src="/other/" still></netsplit-lab>`
  await openDeck(page, [pasted, scriptAt(), lab], { hasPlugin: false })
  await expect.poll(paths).toEqual(['/other/', '/'])
})

test('a deck from disk prints a served lab whole, although it was never on screen', async ({ page, baseURL }, info) => {
  await page.goto(`${writeDeck(info.outputPath(), ['One', 'Two', 'Three', scriptAt(baseURL) + STORY])}?print-pdf`)
  const lab = page.locator('.pdf-page netsplit-lab')
  const inside = lab.frameLocator('iframe')
  const entry = inside.locator('[data-entry="n1:3"]')
  for (const part of [entry, inside.locator('.caption h2')]) await expect.poll(() => part.evaluate(opacityOf)).toBe(1)
  await expect(inside.locator('.notice')).toHaveCount(0)
  await expect(lab).not.toBeInViewport()
})

function opacityOf(part: Element): number {
  let opacity = 1
  for (let one: Element | null = part; one !== null; one = one.parentElement)
    opacity *= Number(getComputedStyle(one).opacity)
  return opacity
}
