import type { Frame, Page } from '@playwright/test'
import { IS_EXHAUSTIVE } from '../../src/kit/testing/exhaustive.testing.ts'
import { Lab } from '../../src/playwright/index.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { legibilityFindings, MOST_CONTROLS_IN_FREE_PLAY } from '../support/legibility.ts'
import { openDeck, waitingAt } from './reveal-deck.ts'

const LABS = [
  { id: 'raft', crash: 'n3', stories: ['intro'] },
  { id: 'gossip', crash: 'g7', stories: ['intro-detection', 'intro'] },
  { id: 'ring', crash: 'n3', stories: ['intro', 'intro-copies'] },
]

const PLACES = [
  { name: 'presented at 1024 × 768', width: 1024, leastPx: 20, open: presented },
  { name: 'on a slide at 1024 × 768', width: 1024, leastPx: 20, open: onSlide },
  { name: 'in a column of 680 px', width: 1024, leastPx: 12, open: inBlog },
  { name: 'on a phone', width: 390, leastPx: 12, open: inBlog },
]

for (const [i, { name, width, leastPx, open }] of PLACES.entries())
  for (const [k, { id, crash, stories }] of LABS.entries()) {
    // A slide has the least room. The other places take turns.
    if (!IS_EXHAUSTIVE && open !== onSlide && k !== Math.max(0, i - 1)) continue
    test(`${id} has whole words of ${leastPx} px ${name} @release`, async ({ lab, page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await page.setViewportSize({ width, height: 768 })
      const frame = await open(lab, id)
      const least = leastPx / (await zoomOf(frame))
      const check = async (where: string) => expect.soft(await findingsOf(frame, least), where).toEqual([])
      await frame.evaluate(async () => void (await window.netsplit.pause()))
      await check('the sandbox')
      if (open !== onSlide) await expect(frame.locator('.dock [data-control="write"]')).toBeVisible()
      else expect(await frame.locator('.shell').innerText()).not.toContain('Write')
      await frame.evaluate(async (server) => {
        for (const verb of [{ write: 'x = 5' }, { crash: server }]) {
          await window.netsplit.dispatch(verb)
          await window.netsplit.advance(1_000)
        }
      }, crash)
      await check('after a write and a crash')
      for (const story of IS_EXHAUSTIVE ? stories : stories.slice(0, 1)) {
        await frame.evaluate(async (one) => void (await window.netsplit.open(one)), `${id}/${story}`)
        let beat = await frame.evaluate(() => window.netsplit.beat())
        expect(beat?.step).toBe(1)
        for (; beat !== null; beat = await frame.evaluate(() => window.netsplit.nextBeat()))
          await check(`${story}, step ${beat.step}`)
      }
    })
  }

test('a lab that is alone on a slide of Marp fills it, with words of 20 px', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  const body = `<!doctype html><meta charset="utf-8"><body style="margin: 0">
    <svg data-marpit-svg viewBox="0 0 1280 720"><foreignObject width="1280" height="720">
    <section style="position: relative; height: 560px; padding: 80px">
    <p><script src="netsplit-embed.classic.js"></script><netsplit-lab scenario="raft/intro" step="5" clicker></netsplit-lab></p>
    </section></foreignObject></svg>`
  await page.route('**/marp.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/marp.html')
  await waitingAt(page.locator('netsplit-lab'), 5)
  const frame = await embedded(page)
  expect((await page.locator('iframe').boundingBox())?.width).toBeCloseTo(1024, 0)
  expect(await findingsOf(frame, 20 / (await zoomOf(frame)))).toEqual([])
})

test('the CAP comparison keeps its clients on a slide @release', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await openDeck(page, ['<netsplit-lab scenario="cap/intro" step="4" clicker></netsplit-lab>'])
  await waitingAt(page.locator('netsplit-lab'), 4)
  const frame = await embedded(page)
  const client = frame.locator('.sides-picture').getByRole('group', { name: 'The careful store answers' })
  await expect(client).toContainText('No answer')
  expect(await findingsOf(frame, 20 / (await zoomOf(frame)))).toEqual([])
})

test('choosing a client in a presentation leaves the clicker its B @release', async ({ lab, page }) => {
  await presented(lab, 'raft')
  await page.getByRole('button', { name: 'Write or read as Ben' }).click()
  await lab.settled()
  await page.keyboard.press('b')
  await expect(page.getByRole('button', { name: /The screen is dark/ })).toBeVisible()
})

async function presented(lab: LabPage, id: string): Promise<Frame> {
  await lab.open(`?present&lab=${id}&sandbox`)
  return lab.page.mainFrame()
}

async function onSlide({ page }: LabPage, id: string): Promise<Frame> {
  await openDeck(page, [`<netsplit-lab lab="${id}" sandbox size="slide"></netsplit-lab>`])
  return await embedded(page)
}

async function inBlog({ page }: LabPage, id: string): Promise<Frame> {
  const body = `<!doctype html><meta charset="utf-8"><body style="max-width: 680px; margin: 16px">
    <netsplit-lab lab="${id}" sandbox></netsplit-lab><script src="netsplit-embed.classic.js"></script>`
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/blog.html')
  return await embedded(page)
}

const embedded = async (page: Page): Promise<Frame> => (await Lab.inFrame(page.locator('netsplit-lab iframe'))).frame

/** Screen pixels per pixel of the frame. A deck scales its slides. */
async function zoomOf(frame: Frame): Promise<number> {
  if (frame.parentFrame() === null) return 1
  const element = await frame.frameElement()
  return await element.evaluate((one: HTMLElement) => one.getBoundingClientRect().width / one.offsetWidth)
}

async function findingsOf(frame: Frame, leastPx: number): Promise<string[]> {
  const found = await legibilityFindings(frame, leastPx, MOST_CONTROLS_IN_FREE_PLAY)
  const labels = await frame.locator('.stage-picture text').allTextContents()
  return [...found, ...labels.filter((label) => /\S…/.test(label))]
}
