import { expect, test } from '../support/lab-page.ts'

test('finished maps run again after a crash, and a user’s own text is counted', async ({ lab, page }) => {
  await lab.open('?scenario=dataflow/intro')
  await lab.seek(3000)
  await page.getByRole('button', { name: 'Crash w4' }).click()
  await lab.advance(100)
  await expect(page.locator('[data-map][data-state="lost"]').first()).toBeVisible()
  await lab.advance(2500)
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByText('Why does a finished map run again?').first()).toBeVisible()
  await lab.advance(10_000)
  await expect(page.locator('[data-word="the"]')).toContainText('56 of 56')

  await page.getByRole('button', { name: /^Text|own text/ }).click()
  await page.getByRole('textbox', { name: 'Your text' }).fill('Ворон ворон\r\nrook')
  await page.getByRole('button', { name: 'Count this text' }).click()
  await expect(page.locator('[data-word="ворон"]')).toBeVisible()
  await lab.advance(8000)
  await expect(page.locator('[data-word="ворон"]')).toContainText('2 of 2')
})
