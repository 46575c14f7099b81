import type { Page } from '@playwright/test'
import { expect, test } from '../support/lab-page.ts'

const counterOf = (page: Page) => page.getByRole('group', { name: 'Message counter' })

test('the counter reaches its formula, and the reversed ring costs more @release', async ({ lab, page }) => {
  await lab.open('?lab=election&topic=ring&experiment')
  await lab.until('the round is over', 1_000)
  await expect(counterOf(page).locator('[data-formula]')).toHaveText('3n − 1 = 14 ✓')
  await page.getByRole('button', { name: 'Descending', exact: true }).click()
  await page.getByRole('button', { name: 'All start', exact: true }).click()
  await lab.until('the round is over and 5 servers started at once', 1_000)
  await expect(counterOf(page).locator('[data-count]')).toHaveText('20')
  await expect(counterOf(page)).toContainText('n(n + 1)/2 = 15')
})

test('one crashed server keeps another from the lock @release', async ({ lab, page }) => {
  await lab.open('?lab=election&topic=mutex&experiment')
  await lab.until('the round is over', 1_000)
  await lab.choose('n4', /^Crash/)
  await lab.choose('n1', 'Ask for the lock')
  await lab.until('the lock is stuck', 1_000)
  await expect(lab.server('n1')).toHaveAttribute('aria-label', /^n1, waiting, timestamp \d+, needs a reply from n4$/)
  await expect(counterOf(page).locator('[data-formula]')).toHaveCount(0)
})

test('the same cut gives the bully two leaders, and Raft one @release', async ({ page }) => {
  await page.goto('?scenario=bully-and-raft/intro&step=2')
  const leadersOf = (name: string) =>
    page.getByRole('region', { name, exact: true }).getByRole('button', { name: /^n\d, leader/ })
  await expect(leadersOf('Bully')).toHaveCount(2)
  await expect(leadersOf('Raft')).toHaveCount(1)
})

test('only a starter says that it starts, and a cut makes two rings once they skip @release', async ({ lab, page }) => {
  await lab.open('?lab=election&topic=ring&sandbox')
  for (const command of [{ cut: 'n5 | others' }, { configure: { skipDead: true } }, { elect: 'n1' }]) {
    await page.evaluate((verb) => window.netsplit.dispatch(verb), command)
    await lab.advance(300)
  }
  const stage = page.getByRole('group', { name: /^A ring of servers/ })
  await expect(stage.getByText('I start')).toHaveCount(1)
  await expect(stage.getByText('participant', { exact: true })).toHaveCount(4)
  await expect(page.locator('.election-road')).toHaveCount(2)
  await expect(page.locator('.cut-wall')).toHaveCount(1)
})
