import { expect, test } from '../support/lab-page.ts'

test('help explains the marks on the stage, the terms of the lab, and the keys', async ({ lab, page }) => {
  await lab.open('?lab=ring')
  await page.keyboard.press('?')
  const help = page.getByRole('dialog', { name: 'Help' })
  await expect(help.getByRole('heading', { name: 'On the stage' })).toBeVisible()
  await expect(help.locator('.help-legend li').first()).toContainText(/server|key/i)
  await help.getByText(/terms explained/).click()
  await expect(help.getByRole('term').filter({ hasText: /^quorum$/i })).toBeVisible()
  await expect(help.getByText('cut the network')).toBeVisible()
})

test('after Why? the run plays on where it was', async ({ lab, page }) => {
  await lab.open()
  await lab.advance(400)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await page.keyboard.press('y')
  const why = page.getByRole('dialog', { name: 'Why?' })
  await expect(why.getByRole('group', { name: 'The reason' })).toBeVisible()
  expect((await lab.state()).playing).toBe(false)
  await why.getByRole('button', { name: 'Close' }).click()
  await expect.poll(async () => (await lab.state()).playing).toBe(true)
  expect((await lab.state()).atMs).toBeGreaterThanOrEqual(400)
})

test('a letter crashes only the server that has the focus @release', async ({ lab, page }) => {
  await lab.open()
  await lab.seek(400)
  await lab.server('n2').click()
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Lessons' }).press('c')
  await expect(page.getByRole('group', { name: 'What to crash' })).toBeVisible()
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'up')
  await page.keyboard.press('Escape')
  await lab.server('n2').press('c')
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'down')
})

test('a lab whose picture is data shows its text, warnings and status @release', async ({ lab }) => {
  await lab.open('?lab=ping')
  await lab.dispatch({ type: 'crash', process: 'a2' })
  await lab.advance(3_000)
  await expect(lab.server('a2')).toHaveText(/a2crashed$/)
  await expect(lab.server('a1')).toHaveText(/a1\d+ pongs?\d+ missed$/)
  await expect(lab.server('a1')).toHaveAccessibleName(/^a1, pings a2/)
})

test('on a phone the outcome of a crash is in sight, and help is under More @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open()
  await lab.seek(700)
  await lab.choose('n1', /^Crash/)
  await lab.advance(2_000)
  await expect(lab.caption.getByText(/term \d/).first()).toBeInViewport({ ratio: 1 })
  await lab.more(/^Help/)
  await expect(page.getByRole('dialog', { name: 'Help' })).toContainText('On the stage')
})
