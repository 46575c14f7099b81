import type { Locator, Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

// Runs wait with reduced motion, which also keeps these tests cheap.
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }))

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
const words = (page: Page): Locator => page.locator('[data-words-top]')

/** All of axe's rules for levels A and AA, also those that it leaves out by default. */
async function expectConformance(page: Page, part = 'html'): Promise<void> {
  const { violations } = await axeOf(page)
    .include(part)
    .options({
      resultTypes: ['violations'],
      runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'],
      rules: { 'label-content-name-mismatch': { enabled: true }, 'target-size': { enabled: true } },
    })
    .analyze()
  expect
    .soft(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`)))
    .toEqual([])
}

test('the welcome waits, has a title, and plays when it is asked to', async ({ page }) => {
  await page.goto('/')
  await pageReady(page)
  await expect(page).toHaveTitle('Distributed systems you can break · Netsplit')
  await expect(button(page, 'Crash the leader')).toBeEnabled()
  const hearts = () => page.getByRole('group', { name: 'Messages under way' }).innerHTML()
  const before = await hearts()
  await expectConformance(page)
  expect(await hearts()).toBe(before)
  await button(page, 'Crash the leader').click()
  await expect(page.getByRole('heading', { name: /timer ran out first/ })).toBeVisible()
})

test('an embed, a comparison of two labs and a calculator wait, and have titles @release', async ({ lab, page }) => {
  await lab.openPlaying('?embed&lab=raft&sandbox')
  await expect(button(page, 'Play')).toBeVisible()
  await lab.openPlaying('?scenario=cap/one-cut')
  await expect(page.locator('.shell[data-sides]').getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await page.goto('/?calculator=cluster')
  await expect(page).toHaveTitle(/^.+ · Calculators · Netsplit$/)
})

for (const [name, title] of Object.entries({ raft: /^Raft/, gossip: /^Gossip/, ring: /ring|hashing/i })) {
  test(`the sandbox of ${name} waits for the first action, and speaks it @release`, async ({ lab, page }) => {
    await lab.openPlaying(`?lab=${name}&sandbox`)
    await expect(page).toHaveTitle(title)
    await expect(button(page, 'Play')).toBeVisible()
    await expectConformance(page)
    await page.locator('[data-power]').first().dispatchEvent('click')
    await expect(page.locator('[aria-live]').filter({ hasText: /^You crashed/ })).not.toHaveCount(0)
    await expect(button(page, 'Pause')).toBeVisible()
  })
}

test('one-letter keys can be turned off, and stay off', async ({ lab, page }) => {
  await lab.openPlaying('?lab=raft&sandbox&theme=paper')
  await page.keyboard.press('?')
  await page.getByRole('switch', { name: 'One-letter keys' }).click()
  await lab.openPlaying('?lab=raft&sandbox&theme=paper')
  for (const key of 'txi?') await page.keyboard.press(key)
  await page.keyboard.press('Space')
  await expect(button(page, 'Pause')).toBeVisible()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'paper')
  await expect(page.locator('dialog, #side, [data-tool][aria-pressed="true"]')).toHaveCount(0)
})

test('the focus survives a closed server and a change of picture @release', async ({ lab, page }) => {
  await lab.openPlaying('?scenario=raft/leader-crash')
  await lab.seek(700)
  await lab.server('n2').press('Enter')
  await page.getByRole('menuitem', { name: 'Rules' }).press('Enter')
  await expect(page.locator('[aria-live]').filter({ hasText: 'n2 is open' })).toBeAttached()
  await button(page, 'Next decision').press('Escape')
  await expect(lab.server('n2')).toBeFocused()
  await lab.open('?lab=raft&sandbox')
  await page.locator('.raft-switch').press('Enter')
  await expect(page.locator('.raft-switch')).toHaveAccessibleName('Bridge')
  await expect(page.locator('.raft-switch')).toBeFocused()
})

test('a lesson takes the focus at its start and at a question, and its servers tell their timers @release', async ({
  lab,
  page,
}) => {
  await lab.openPlaying('?lab=raft&sandbox')
  await button(page, 'Lessons').press('Enter')
  await expect(page).toHaveTitle('Lessons · Netsplit')
  await page.getByRole('searchbox').fill('Leader election')
  await page.keyboard.press('Enter')
  await expect(page).toHaveTitle('Leader election · Netsplit')
  await expect(words(page)).toBeFocused()
  await page.evaluate(() => window.netsplit.beat())
  await expect(lab.server('n2')).toHaveAccessibleDescription(/n2 follower/)
  await expect(page.getByRole('img', { name: /^n2, election timer \d+\sms/ })).toBeAttached()
  await expectConformance(page)
  while ((await page.evaluate(() => window.netsplit.beat()))?.kind !== 'ask')
    await page.locator('.beat-next').press('Enter')
  await expect(words(page)).toBeFocused()
})

test('the start dialog speaks its answers, and an exercise names its question and what was missed @release', async ({
  lab,
  page,
}) => {
  await lab.openPlaying('?lab=raft&sandbox')
  await lab.more('Start from your own state')
  await expect(page.locator('.start-finding').first()).toHaveAttribute('aria-live', 'polite')
  await expectConformance(page, 'dialog')
  await lab.openPlaying('?practice=raft-election.medium.1.7')
  await expect(page).toHaveTitle(/^.{5,} · Exercises · Netsplit$/)
  await expectConformance(page, 'dialog')
  await button(page, 'Show the answer').click()
  await expect(page.getByRole('img', { name: 'missed' }).first()).toBeVisible()
})

test('in forced colours the scrubber, a switch and the chosen tab are drawn @release', async ({ lab, page }) => {
  await page.emulateMedia({ forcedColors: 'active' })
  await lab.openPlaying('?lab=raft&sandbox')
  const fill = (selector: string, part?: string) =>
    page.locator(selector).evaluate((one, pseudo) => getComputedStyle(one, pseudo).backgroundColor, part)
  const ground = await fill('.shell')
  expect([await fill('.scrubber-track'), await fill('.scrubber-head', '::before')]).not.toContain(ground)
  await expect(page.locator('.labs [aria-pressed="true"]')).toHaveCSS('border-top-width', '2px')
  await page.keyboard.press('?')
  const on = await fill('.switch', '::before')
  await page.getByRole('switch').click()
  expect(new Set([ground, on, await fill('.switch', '::before')]).size).toBe(3)
})

test('at 200 % zoom a lesson shows its stage and its words together @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 640, height: 360 })
  await lab.openPlaying('?scenario=raft/elections&step=3')
  await expect(lab.server('n1')).toBeInViewport({ ratio: 1 })
  await expect(lab.caption.getByRole('heading')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.beat-next')).toBeInViewport()
})

test('a click moves a shard’s handle as a drag does @release', async ({ lab, page }) => {
  await lab.openPlaying('?scenario=ring/shards')
  while (!(await lab.caption.innerText()).includes('blue handles'))
    await page.evaluate(() => window.netsplit.nextBeat())
  await page.locator('[data-letter="e"]').click()
  await expect(page.locator('[data-boundary="0"]')).toHaveAttribute('aria-valuetext', 'e')
})
