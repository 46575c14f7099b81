import type { Page } from '@playwright/test'
import { expect, test } from '../support/lab-page.ts'

/** How many animation frames the page asks for while its clock changes three times. */
const framesAskedFor = (page: Page): Promise<number> =>
  page.locator('.clock').evaluate(
    (clock) =>
      new Promise<number>((resolve) => {
        const request = window.requestAnimationFrame.bind(window)
        let frames = 0
        let ticks = 0
        window.requestAnimationFrame = (callback) => {
          frames++
          return request(callback)
        }
        new MutationObserver((_, observer) => {
          if (++ticks < 3) return
          observer.disconnect()
          window.requestAnimationFrame = request
          resolve(frames)
        }).observe(clock, { subtree: true, characterData: true })
      }),
  )

test('a stage on which nothing moves plays on without animation frames, until something moves @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ring&sandbox=market')
  const play = page.getByRole('button', { name: 'Play', exact: true })
  await play.click()
  await expect.poll(() => framesAskedFor(page)).toBe(0)
  await page.getByRole('button', { name: 'Write', exact: true }).click()
  await expect.poll(() => framesAskedFor(page)).toBeGreaterThan(0)
})
