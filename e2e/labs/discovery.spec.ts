import { expect, test } from '../support/lab-page.ts'

test('discovery: the page says why requests fail, compares the topics, and runs on without the registry', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=discovery/intro')
  await lab.seek(4000)
  await page.getByRole('button', { name: 'Replace f2' }).click()
  await lab.advance(2000)
  await expect(page.locator('[data-stale]')).toHaveCount(2)
  await expect(lab.caption).toContainText('a stale address')
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByText('Its replacement is at 10.0.1.12').first()).toBeVisible()

  await lab.open('?lab=discovery')
  await page.getByRole('button', { name: 'Stop registry' }).click()
  await lab.advance(6000)
  await expect(lab.caption).toContainText('requests go on')
  await expect(page.getByText('0 failed')).toHaveCount(2)
  await page.getByRole('button', { name: /Compare|topics compared/ }).click()
  await expect(page.getByRole('row', { name: /Hard-coded/ })).toContainText('over 2 min')
  await expect(page.getByRole('row', { name: /Registry/ })).toContainText(/\d\.\d s/)
})
