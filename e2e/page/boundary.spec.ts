import type { Page } from '@playwright/test'
import { expect, LabPage, test } from '../support/lab-page.ts'

/** Ping comes with these parts of its view in place of its own, as source text. */
const replaceParts = (page: Page, parts: string) =>
  page.route('**/assets/ping-view-*.js', (route) => {
    const own = route.request().url()
    if (own.endsWith('?own')) return route.continue()
    // The bundler exports the module under a name of its choice.
    const body = `export * from '${own}?own'
      import * as chunk from '${own}?own'
      const { view } = [chunk, ...Object.values(chunk)].find((module) => module.view)
      Object.assign(view, { ${parts} })`
    return route.fulfill({ contentType: 'text/javascript', body })
  })

test('a panel that breaks takes nothing else with it, and can be tried again', async ({ page }) => {
  await replaceParts(
    page,
    `panels: [
      { id: 'bad', title: 'Bad', Component: () => { throw new Error('planted') } },
      { id: 'good', title: 'Good', Component: () => 'still here' },
    ]`,
  )
  const lab = await new LabPage(page).open('?lab=ping')
  const broken = (await lab.inspect('Bad')).getByRole('alert')
  await expect(broken).toContainText('This panel could not be drawn; the run goes on. The error was: planted')
  await lab.choose('a2', /^Crash/)
  await expect(lab.server('a2')).toHaveAttribute('data-status', 'down')
  await lab.inspect('Good')
  await expect(broken).toHaveCount(0)
  await expect(page.getByRole('tabpanel')).toContainText('still here')
  await lab.inspect('Bad')
  await broken.getByRole('button', { name: 'Try again' }).click()
  await expect(broken).toBeVisible()
})

test('a stage that breaks leaves time, panels and tools @release', async ({ page }) => {
  await replaceParts(page, "Stage: () => { if (!window.mended) throw new Error('planted'); return 'mended' }")
  const lab = await new LabPage(page).open('?lab=ping')
  const stage = page.getByRole('main', { name: 'Stage' })
  const broken = stage.getByRole('alert')
  await expect(broken).toContainText('The stage could not be drawn; the run goes on. The error was: planted')
  const { atMs } = await lab.advance(500)
  await expect(page.locator('.clock')).toContainText((atMs / 1000).toFixed(3))
  await expect(await lab.inspect('Counts')).toContainText('a1')
  await page.getByRole('button', { name: 'Cut the network' }).click()
  await expect(page.getByRole('group', { name: 'Where to cut' })).toBeVisible()
  await expect(broken).toBeVisible()
  // Whatever changes the run is a reason to try again.
  await page.evaluate(() => Object.assign(window, { mended: true }))
  await lab.dispatch({ type: 'crash', process: 'a1' })
  await expect(broken).toHaveCount(0)
  await expect(stage).toContainText('mended')
})

test('a mark that throws while it moves does not stop the clock @release', async ({ page }) => {
  await replaceParts(
    page,
    `Stage: ({ cursor }) => {
      window.followed ??= cursor.subscribe((now) => { if (now > 600_000) throw new Error('planted') })
      return null
    }`,
  )
  const lab = await new LabPage(page).open('?lab=ping')
  await lab.seek(700)
  await expect(page.getByRole('alert').filter({ hasText: 'stands still' })).toContainText('planted')
  await lab.advance(500)
  await expect(page.locator('.clock')).toContainText('1.200')
})

test('a dialog that breaks can be closed @release', async ({ page }) => {
  // The table of keys throws when the dialog reads it.
  await page.route('**/assets/HelpDialog-*.js', async (route) => {
    const answer = await route.fetch()
    const body = (await answer.text()).replace(
      /title:(.)Diagram, when it has the focus\1/,
      "get title(){throw Error('planted')}",
    )
    await route.fulfill({ response: answer, body })
  })
  const lab = await new LabPage(page).open()
  await page.keyboard.press('?')
  const broken = page.getByRole('alert').filter({ hasText: 'This dialog could not be drawn' })
  await broken.getByRole('button', { name: 'Close' }).click()
  await expect(broken).toHaveCount(0)
  await lab.choose('n2', /^Crash/)
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'down')
})
