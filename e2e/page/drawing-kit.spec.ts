import type { Page } from '@playwright/test'
import { expect, test } from '../support/lab-page.ts'

test.use({ ownContext: true, hasTouch: true, serviceWorkers: 'block' })

test('a bubble fits its words in the substitute font, and again when the page’s font arrives late @release', async ({
  page,
}) => {
  let release: () => void = () => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route('**/inter-*.woff2', (route) => released.then(() => route.continue()))
  await page.goto('/?scenario=raft/intro', { waitUntil: 'commit' })
  await page.waitForFunction(() => 'netsplit' in window)
  await page.evaluate(async () => void (await window.netsplit.ready.then(() => window.netsplit.seek(900))))
  const measure = () =>
    page.locator('[data-speaker="c1"] .bubble').evaluate((bubble) => {
      const words = bubble.querySelector('text:last-of-type') as SVGTextElement
      const widest = Math.max(...[...bubble.querySelectorAll('text')].map((line) => line.getComputedTextLength()))
      const box = Number(bubble.querySelector('.card')?.getAttribute('width'))
      // A bubble has a margin of one em on each side.
      return { box, error: Math.abs(box - 2 * Number.parseFloat(words.style.fontSize) - widest) }
    })
  const before = await measure()
  expect(before.error).toBeLessThan(before.box * 0.04)
  release()
  await expect.poll(async () => (await measure()).box).not.toBe(before.box)
  const after = await measure()
  expect(after.error).toBeLessThan(after.box * 0.04)
})

test('Ada looks the same in every story, and Ben does not look like her @release', async ({ page }) => {
  const coloursOf = (name: string) =>
    page
      .locator(`.stage [data-person="${name}"]`)
      .first()
      .evaluate((person) => [...person.querySelectorAll('path')].map((part) => getComputedStyle(part).fill))
  const looks: string[][] = []
  for (const story of ['cap/intro', 'generals/intro-pbft']) {
    await page.goto(`/?scenario=${story}`)
    looks.push(await coloursOf('Ada'))
  }
  await page.goto('/?scenario=raft/intro')
  await page.waitForFunction(() => 'netsplit' in window)
  await page.evaluate(async () => void (await window.netsplit.ready.then(() => window.netsplit.seek(900))))
  const ada = await coloursOf('Ada')
  expect(looks).toEqual([ada, ada])
  expect(await coloursOf('Ben')).not.toEqual(ada)
})

type Finger = { x: number; y: number }

/** Puts fingers down, moves them in six steps, and lifts them. */
async function swipe(page: Page, fingersAt: (share: number) => Finger[]): Promise<void> {
  const session = await page.context().newCDPSession(page)
  for (let i = 0; i <= 6; i++) {
    const touchPoints = fingersAt(i / 6).map(({ x, y }, id) => ({ x, y, id }))
    await session.send('Input.dispatchTouchEvent', { type: i === 0 ? 'touchStart' : 'touchMove', touchPoints })
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await session.detach()
}

test('two fingers zoom the timeline without seeking, and a tap seeks @release', async ({ lab, page }) => {
  await lab.open('?lab=raft&tools=all')
  await lab.seek(3_000)
  const { x = 0, y = 0, width = 0 } = (await page.locator('.lane-plot').boundingBox()) ?? {}
  const shown = page.locator('.zoom output')
  const before = await shown.innerText()
  const middle = x + width / 4
  await swipe(page, (share) => [-1, 1].map((way) => ({ x: middle + way * (30 + 120 * share), y: y + 30 })))
  await expect(shown).not.toHaveText(before)
  expect((await lab.state()).atMs).toBe(3_000)
  // Between two lanes, because a tap on an arrival chooses its handle.
  await page.touchscreen.tap(middle, y + 50)
  await expect.poll(async () => (await lab.state()).atMs).toBeLessThan(3_000)
})

test('Escape cancels a stroke, and a finger’s stroke cuts', async ({ lab, page }) => {
  await lab.open('?lab=raft')
  await lab.seek(2_000)
  const a = await lab.server('n2').boundingBox()
  const b = await lab.server('n3').boundingBox()
  if (a === null || b === null) throw new Error('no servers')
  const at = (share: number) => ({ x: (a.x + a.width + b.x) / 2, y: a.y + a.height - share * (a.height + 70) })
  await page.mouse.move(at(0).x, at(0).y)
  await page.mouse.down()
  await page.mouse.move(at(1).x, at(1).y, { steps: 6 })
  await expect(page.locator('.stroke[data-drawn]')).toBeAttached()
  await page.keyboard.press('Escape')
  await page.mouse.up()
  expect((await lab.state()).commands).toEqual([])
  await swipe(page, (share) => [at(share)])
  await expect.poll(async () => (await lab.state()).commands).toMatchObject([{ command: { type: 'cut' } }])
})
