import type { Locator, Page } from '@playwright/test'
import { axeOf } from '../support/axe.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

/** Ada writes, and does not try again. The leader crashes while its copies are on their way. */
async function crashDuringWrite(lab: LabPage, page: Page): Promise<Locator> {
  await lab.open('?lab=raft&sandbox')
  await lab.dispatch({ type: 'configure', config: { clientRetry: 10_000_000 } })
  await lab.advance(100)
  await page.getByRole('button', { name: 'Write', exact: true }).click()
  await lab.advance(60)
  await lab.dispatch({ type: 'crash', process: 'n1' })
  await lab.advance(900)
  return page.getByRole('slider', { name: 'Crash of n1' })
}

test('a crash is dragged across a write in Why?, and one undo takes that back', async ({ lab, page }) => {
  const handle = await crashDuringWrite(lab, page)
  const before = await lab.fingerprint()
  await page.locator('.caption-why').click()
  await handle.hover()
  await expect(page.locator('.outcome-words [data-tone]')).toHaveText([/not saved/, /Ada is not told/, /✓ saved/])
  const { violations } = await axeOf(page).include('.why-diagram').analyze()
  expect(violations.map(({ id }) => id)).toEqual([])
  const early = await page.locator('.outcome-bands i').first().boundingBox()
  await page.mouse.down()
  await page.mouse.move((early?.x ?? 0) + (early?.width ?? 0) / 2, early?.y ?? 0, { steps: 4 })
  await expect(page.getByRole('heading', { name: 'What happens with this timing?' })).toBeVisible()
  expect(await lab.fingerprint()).toBe(before)
  await page.mouse.up()
  await expect(handle).toHaveAttribute('aria-valuetext', /is not saved/)
  await expect.poll(() => lab.fingerprint()).not.toBe(before)
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => lab.fingerprint()).toBe(before)
  await expect(handle).toHaveAttribute('aria-valuetext', /Ada is not told/)
})

test('What if… leads to the handle in Timeline, which the keys move', async ({ lab, page }) => {
  const handle = await crashDuringWrite(lab, page)
  await page.getByRole('button', { name: 'What if…' }).first().click()
  await page.getByRole('button', { name: 'at another time?' }).click()
  await expect(handle).toBeFocused()
  await page.keyboard.press('Shift+ArrowRight')
  await expect(handle).toHaveAttribute('aria-valuetext', /is saved$/)
  await expect.poll(async () => (await lab.state()).operations).toMatchObject([{ outcome: { type: 'ok' } }])
  // A client's lane stays while the run is played again, and so does the focus on its handle.
  const request = page.getByRole('slider', { name: 'Ada’s request' })
  await lab.settled()
  await request.press('Shift+ArrowRight')
  await expect(request).toHaveAttribute('aria-valuetext', /Ada is not told/)
  await lab.settled()
  await expect(request).toBeFocused()
})

test('the footnote of a moved run is whole @release', async ({ lab, page }) => {
  await lab.open('?paused&lab=gossip&sandbox&servers=6')
  await lab.dispatch({ type: 'act', process: 'g1', action: { type: 'write', value: 'pizza' } })
  await lab.advance(100)
  await lab.dispatch({ type: 'crash', process: 'g3' })
  await lab.advance(9000)
  await page.locator('.caption-why').click()
  await page.getByRole('slider', { name: 'Crash of g3' }).press('ArrowLeft')
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 1100, height: 800 },
  ]) {
    await page.setViewportSize(viewport)
    await expect(page.getByText('Some messages are not drawn.')).toBeInViewport({ ratio: 1 })
  }
})
