import type { Page } from '@playwright/test'
import { oneIn } from '../../src/kit/testing/exhaustive.testing.ts'
import { axeOf } from '../support/axe.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
]

const THEMES = ['paper', 'night'] as const
type Theme = (typeof THEMES)[number]

// One page load for each size: labs, panels and dialogs are opened on it, and the theme is changed by the page's own key.
for (const size of oneIn(2, SIZES)) {
  test(`axe finds nothing serious at ${size.width} × ${size.height}, and nothing is wider than the window @release`, async ({
    lab,
    page,
  }) => {
    await page.setViewportSize(size)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await lab.open('?scenario=raft/leader-isolated&theme=paper')
    await lab.until('there is a stale leader')
    await inEachTheme(page, (theme) => expectNothingInSettings(lab, theme))
    await lab.timeline()
    await inEachTheme(page, (theme) => expectNothing(page, `raft, ${theme}`, theme))

    await open(page, 'gossip/a-crash-is-found', 12_000)
    await inEachTheme(page, (theme) => expectNothing(page, `gossip, ${theme}`, theme))

    await open(page, 'ring/hints-go-home', 2_600)
    await lab.inspect('Keys')
    await page.getByRole('tabpanel').getByRole('button', { name: 'x', exact: true }).click()
    await inEachTheme(page, (theme) => expectNothing(page, `ring, ${theme}`, theme))
    // What is inside of a panel does not depend on the size of the window.
    if (size !== SIZES[0]) return
    for (const panel of ['Load', 'Server', 'Trees']) {
      await lab.inspect(panel)
      await inEachTheme(page, (theme) => expectNothing(page, `${panel} of the ring, ${theme}`, theme, '.tab-panel'))
    }
  })
}

/** A run of another lab on the page that there is. */
async function open(page: Page, scenario: string, ms: number): Promise<void> {
  await page.evaluate((name) => window.netsplit.open(name), scenario)
  await page.evaluate((t) => window.netsplit.seek(t), ms)
}

/** Begins with the theme that is on. Colours do not depend on the size, so one size is looked at in both. */
async function inEachTheme(page: Page, look: (theme: Theme) => Promise<void>): Promise<void> {
  const now = (await page.locator('html').getAttribute('data-theme')) as Theme
  const both = now === 'night' ? THEMES.toReversed() : THEMES
  for (const theme of page.viewportSize()?.width === SIZES[0]?.width ? both : [now]) {
    if (theme !== now) await page.getByRole('button', { name: 'Lessons', exact: true }).press('t')
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme)
    await look(theme)
  }
}

/** The settings, with all of them open and one of them wrong. */
async function expectNothingInSettings(lab: LabPage, theme: Theme): Promise<void> {
  const { page } = lab
  const settings = await lab.settings()
  for (const name of ['All settings', 'Break the protocol']) {
    const more = settings.getByRole('button', { name })
    if ((await more.getAttribute('aria-expanded')) !== 'true') await more.click()
  }
  const heartbeat = settings.getByRole('spinbutton', { name: 'Heartbeat every', exact: true })
  await heartbeat.fill('0')
  await heartbeat.press('Enter')
  await expectNothing(page, `settings, ${theme}`, theme, 'dialog')
  await page.keyboard.press('Escape')
}

/**
 * The night differs in its colours alone, so only their rule is asked there. Colours do not depend on the size of the window, and
 * their rule takes longer than all others together: it is asked at one size.
 */
async function expectNothing(page: Page, where: string, theme: Theme, part?: string): Promise<void> {
  const axe = axeOf(page)
  if (part !== undefined) axe.include(part)
  if (theme === 'night') axe.withRules('color-contrast')
  else if (page.viewportSize()?.width !== SIZES[0]?.width) axe.disableRules('color-contrast')
  const { violations } = await axe.analyze()
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
  const places = serious.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target.join(' ')).join(', ')}`)
  expect(places, where).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), where).toBeLessThanOrEqual(0)
}
