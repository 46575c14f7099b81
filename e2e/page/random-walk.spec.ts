import type { Page } from '@playwright/test'
import { Random, stream } from '../../src/base/random.ts'
import { labsOnPage } from '../support/built-in.ts'
import { expect, test } from '../support/lab-page.ts'
import { randomMove } from '../support/walk-moves.ts'

/** The long check sets both: `WALK_SEED=7 WALK_STEPS=200 npx playwright test random-walk` repeats one walk. */
const FIRST_SEED = Number(process.env['WALK_SEED'] ?? 1)
const STEPS = Number(process.env['WALK_STEPS'] ?? 200)
const STEPS_PER_WALK = 200

// Each walk needs a history and a storage of its own.
test.use({ ownContext: true })

for (let seed = FIRST_SEED; seed < FIRST_SEED + STEPS / STEPS_PER_WALK; seed++) {
  test(`${STEPS_PER_WALK} random steps from seed ${seed} do not break the page @long`, async ({ lab, page }) => {
    const random = new Random(stream(seed, 'walk'))
    page.on('popup', (popup) => void popup.close())
    page.on('filechooser', () => {})
    await lab.open(`?lab=${labsOnPage[seed % labsOnPage.length]}`)
    const steps: string[] = []
    while (steps.length < STEPS_PER_WALK) {
      steps.push(await randomMove(page, random))
      const trail = `step ${steps.length}, after: ${steps.slice(-12).join('; ')}`
      await expect.poll(() => damageOf(page), { message: trail, intervals: [20, 50, 100] }).not.toBe('blank stage')
      expect(await damageOf(page), trail).not.toMatch(/could not be drawn/)
      // Leaving a page cancels its requests.
      const errors = lab.said.splice(0).filter((line) => line.startsWith('error'))
      expect(errors, trail).toEqual([])
    }
    lab.said.length = 0
  })
}

/** The text of an error boundary, `blank stage` while no stage is drawn, or `none`. */
function damageOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const broken = document.querySelector('.broken')
    if (broken !== null) return broken.textContent
    const stage = document.querySelector(
      '[aria-label="Stage"]:not([aria-busy="true"]) .stage-slot, .sides-clusters, .survey-chart',
    )
    return stage !== null && stage.textContent.trim() !== '' ? 'none' : 'blank stage'
  })
}
