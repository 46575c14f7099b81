import type { Page } from '@playwright/test'
import { expect, test } from '../support/lab-page.ts'

const chatOf = (page: Page, name: string) => page.getByRole('group', { name: `${name}’s chat`, exact: true })
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

test('an answer overtakes its question, and waits for it under causal order @release', async ({ lab, page }) => {
  await lab.open('?scenario=broadcast/answer-before-question')
  await lab.seek(100)
  await expect(chatOf(page, 'Cleo').locator('[data-flag="early"]')).toContainText('Me!')

  await lab.open('?scenario=broadcast/the-answer-waits')
  await lab.seek(100)
  await expect(chatOf(page, 'Cleo').locator('[data-tray="held"]')).toContainText('needs 1 from Ada, has 0')
  await expect(lab.server('n3')).toHaveAccessibleName('n3, Cleo’s chat shows nothing, holds back “Me!”')
  await lab.seek(300)
  await expect(lab.server('n3')).toHaveAccessibleName('n3, Cleo’s chat shows “Who wants cake?”, then “Me!”')
})

test('the dock replays the same commands in total order, and the values agree @release', async ({ lab, page }) => {
  await lab.open('?lab=broadcast&experiment')
  await button(page, 'Add and double').click()
  await lab.until('3 messages were broadcast')
  await lab.advance(300)
  await expect(chatOf(page, 'Ada').locator('[data-value]')).toHaveText('220')
  await expect(chatOf(page, 'Ben').locator('[data-value]')).toHaveText('210')
  await button(page, 'total').click()
  await expect(page.getByRole('group', { name: 'The servers and their chats' })).toContainText('Order: total')
  await lab.until('n2 has the value 220')
  await expect(chatOf(page, 'Ben').locator('[data-value]')).toHaveText('220')
})

test('the photograph fills in, and catches the coins in flight @release', async ({ lab, page }) => {
  const photo = page.getByRole('group', { name: /^Snapshot: / })
  await lab.open('?scenario=broadcast/counting-with-markers')
  await lab.seek(80)
  await expect(photo).toHaveAccessibleName('Snapshot: 100 so far')
  await expect(page.getByRole('button', { name: 'Payment from n2 to n1', exact: true })).toBeVisible()
  await lab.seek(200)
  await expect(photo).toHaveAccessibleName('Snapshot: 390 so far')
  await lab.seek(400)
  await expect(photo).toHaveAccessibleName('Snapshot: ✓ All 400 coins')
  await expect(photo).toContainText('10 under way')
})
