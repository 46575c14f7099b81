import { AxeBuilder } from '@axe-core/playwright'
import { expect, test } from '../support/lab-page.ts'
import { card } from '../support/page-helpers.ts'

test('an acceptor that errs sees what follows, keeps its game, and ends with the missed rules @paxos @release', async ({
  page,
}) => {
  await page.goto('/?be=acceptor.1')
  const game = page.getByRole('dialog', { name: 'Be the server' })
  const button = (name: string | RegExp) => game.getByRole('button', { name })
  let sequels = 0
  for (let turn = 1; turn <= 8; turn++) {
    await game.getByRole('group', { name: 'Your decision' }).getByRole('button').nth(1).click()
    await expect(button('Open in the lab')).toBeVisible()
    if ((await button('Go on with my decision').isVisible()) && sequels++ === 0) {
      await page.reload()
      await expect(button(`Message ${turn}: wrong`)).toHaveAttribute('aria-current', 'true')
      await page.emulateMedia({ reducedMotion: 'reduce' })
      expect((await new AxeBuilder({ page }).include('.role-play').analyze()).violations).toEqual([])
      await button('Go on with my decision').click()
      await button('Open in the lab').click()
      await expect(page.getByRole('button', { name: 'Back to your server' })).toBeVisible()
      await page.goBack()
      await expect(game).toContainText(/You decide: “(Accept, and keep my promise|Promise, and report nothing)”/)
      while (await button('What happens next?').isVisible()) await button('What happens next?').click()
      await expect(game).toContainText(/Harm is done|No harm came of it this time/)
    }
    await button(/Next message|See your result/).click()
  }
  expect(sequels).toBeGreaterThan(0)
  await expect(game).toContainText(/You decided [1-6] of 8/)
  await expect(game.getByRole('list', { name: 'Missed rules' })).toContainText('Do not accept a ballot below')
  await button('Play this whole run').click()
  await expect(game.getByRole('navigation', { name: 'Messages' })).toContainText(/of \d+/)
  await page.goto('/?practice')
  await expect(card(page, 'Be the Paxos acceptor')).toContainText(/[1-6] of 8 right/)
})

test('a follower hears what happened between its turns, and gives its new commitIndex @release', async ({ page }) => {
  await page.goto('/?be=follower.1')
  const button = (name: RegExp) => page.getByRole('button', { name })
  const field = page.getByLabel('What is your commitIndex afterwards?')
  let told = ''
  for (let turn = 1; turn <= 8; turn++) {
    told += await page.locator('.role-foot > p').innerText()
    await button(/^(Delete entries|Refuse the vote)/).click()
    if (await field.isVisible()) {
      await field.fill('99')
      await field.press('Enter')
      await expect(page.locator('.role-verdict')).toContainText(/commitIndex is \d+, not 99/)
    }
    await button(/Next message|See your result/).click()
  }
  expect(told).toMatch(/Since your last turn, .*“term” became \d+ \(/)
  await expect(page.getByRole('list', { name: 'Missed rules' })).toContainText('Commit up to leaderCommit')
})
