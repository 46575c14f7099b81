import { expect, type Page } from '@playwright/test'

/** The lesson card. Steps are counted from 1. */
export function lessonOf(page: Page) {
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true })
  const at = (step: number) => expect(lesson.getByRole('slider')).toHaveAttribute('aria-valuenow', String(step))
  return {
    lesson,
    at,
    async goTo(step: number) {
      await lesson.locator(`[data-step="${step}"]`).click()
      await at(step)
    },
    /** The second press skips the playback. If the step came by itself just before, it goes no further. */
    async next(step: number) {
      await page.keyboard.press('PageDown')
      await page.keyboard.press('PageDown')
      await at(step)
    },
  }
}
