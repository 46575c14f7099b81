import type { Page } from '@playwright/test'
import { Lab } from '../../src/playwright/lab.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })

test('a run stands beside its twin, which a hall can guess and the user can go on with', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox')
  await expect(button(page, 'What if…')).toBeHidden()
  const own = new Lab(page)
  await own.dispatch({ isolate: 'n2' })
  await own.advance(1_500)
  await own.dispatch({ heal: 'all' })
  await own.advance(700)
  const fingerprint = await own.fingerprint()
  expect(await own.whatIf({ preVote: true })).toMatchObject({
    played: { leader: { state: 'elected' } },
    twin: { leader: { state: 'kept' } },
  })

  const view = page.getByRole('main', { name: 'What if…' })
  const preVote = button(page, 'With pre-vote n1 stays leader.')
  await button(page, 'What if…').click()
  await preVote.click()
  await expect(view.getByRole('region', { name: 'With pre-vote' }).getByRole('list')).toContainText(/n1, leader/)
  await button(page, 'Many runs').click()
  await expect(page.getByRole('group', { name: 'pre-vote' })).toContainText('0 of 20')
  await button(page, 'Back to both runs').click()
  await expect(view.getByRole('heading', { level: 2 })).toHaveText('With pre-vote, n1 stays leader.')
  expect((await axeOf(page).include('.what-if').analyze()).violations.map(({ id }) => id)).toEqual([])

  // Play begins at the heal, and comes back to the difference.
  const difference = await view.locator('time').innerText()
  await button(page, 'Play').click()
  await expect(view.locator('time')).not.toHaveText(difference)
  await button(page, 'Play').waitFor()
  await expect(view.locator('time')).toHaveText(difference)

  await button(page, 'Present').click()
  await expect(view).not.toContainText('stays leader')
  await button(page, /^End/).waitFor()
  await page.keyboard.press('PageDown')
  await expect(view).toContainText('stays leader')
  await page.keyboard.press('Escape')
  await page.getByRole('banner').getByRole('button', { name: 'My run' }).click()
  expect(await own.fingerprint()).toBe(fingerprint)

  await page.keyboard.press('v')
  await preVote.waitFor()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await button(page, 'Go on from here').last().click()
  await expect.poll(async () => (await lab.state()).world).toMatchObject({ config: { preVote: true } })
  await button(page, 'Back to it').click()
  await expect.poll(async () => (await lab.state()).world).toMatchObject({ config: { preVote: false } })
})
