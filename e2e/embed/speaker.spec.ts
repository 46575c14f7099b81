import { expect, test } from '../support/lab-page.ts'
import { type LabElement, openDeck, slideNumber, waitingAt, writeDeck } from './reveal-deck.ts'

const STORY = '<netsplit-lab scenario="raft/intro" clicker></netsplit-lab>'

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }))

test('the speaker view shows the audience’s step, and either window takes the clicker', async ({
  page,
  baseURL,
}, info) => {
  const slides = ['Title', `<script src="${baseURL}/netsplit-embed.classic.js"></script>${STORY}`, 'The end']
  await page.goto(writeDeck(info.outputPath(), slides))
  await page.locator('.reveal.ready').waitFor()
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  const labIn = (preview: string) => speaker.frameLocator(`#${preview}-slide iframe`).locator('netsplit-lab')
  const stepIn = (preview: string) => labIn(preview).evaluate(({ state }: LabElement) => state?.step)
  const bothAt = async (step: number) => {
    await waitingAt(page.locator('netsplit-lab'), step)
    await expect.poll(() => stepIn('current')).toBe(step)
  }
  await expect.poll(() => stepIn('upcoming')).toBe(1)
  for (const key of ['PageDown', 'PageDown']) await speaker.keyboard.press(key)
  await bothAt(2)
  await page.keyboard.press('PageDown')
  await bothAt(3)
  await labIn('current').frameLocator('iframe').locator('body').press('ArrowUp')
  await bothAt(2)
  for (const key of ['PageUp', 'PageUp']) await speaker.keyboard.press(key)
  await expect.poll(() => slideNumber(page)).toBe(0)
})

test('↓ and ↑ take a lab’s steps, except in a vertical stack @release', async ({ page }) => {
  await openDeck(page, [STORY, `<section>${STORY}</section><section>Below</section>`])
  const alone = page.locator('netsplit-lab').first()
  const stacked = page.locator('netsplit-lab').last()
  await waitingAt(alone, 1)
  await page.keyboard.press('ArrowDown')
  await waitingAt(alone, 2)
  await alone.frameLocator('iframe').locator('.caption h2').click()
  await page.keyboard.press('ArrowUp')
  await waitingAt(alone, 1)
  await page.evaluate('Reveal.slide(1, 0)')
  await waitingAt(stacked, 1)
  await page.keyboard.press('ArrowDown')
  expect(await page.evaluate('Reveal.getIndices().v')).toBe(1)
})

test('a speaker who improvises on a slide can write and read, and sees no words of a lesson @release', async ({
  page,
}) => {
  await openDeck(page, ['<netsplit-lab scenario="raft/replication" clicker></netsplit-lab>'])
  const lab = page.locator('netsplit-lab')
  const inside = lab.frameLocator('iframe')
  const write = inside.locator('.dock [data-control="write"]')
  await waitingAt(lab, 1)
  await expect(write).toBeHidden()
  await inside.locator('[data-server="n3"]').press('c')
  await inside.getByRole('textbox', { name: 'Value' }).fill('Lima')
  await write.click()
  await expect(inside.getByRole('main')).toContainText('Lima')
  await expect(inside.locator('.dock [data-control="read"]')).toBeVisible()
  await expect(inside.locator('.shell')).not.toContainText(/lesson|on your own/, { useInnerText: true })
  await page.keyboard.press('PageDown')
  await waitingAt(lab, 2)
  await expect(write).toBeHidden()
})
