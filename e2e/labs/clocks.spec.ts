import { readFileSync } from 'node:fs'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

test('one counter hides a clash between two plans, and vectors show it @release', async ({ lab, page }) => {
  await lab.open('?scenario=clocks/intro')
  const boards = [
    /Which plan wins/,
    /Pizza looks later, but Sushi is newer/,
    /Pizza 1, Sushi 4.*replaces Pizza/,
    /Pizza 1, Sushi 4.*replaces Pizza/,
    /Curry 3, Sushi 4.*they are concurrent/,
    /\[1,0\].*\[2,2\].*never behind/,
    /\[3,0\].*\[2,2\].*a clash, so keep both/,
  ]
  await lab.playStory({
    atEachStop: () => expect(page.getByRole('img', { name: boards.shift() ?? /no stop/ })).toBeVisible(),
  })
  expect(boards).toEqual([])
  await expect(page.getByRole('button', { name: 'Go on with the lesson' })).toBeVisible()
})

test('a fast wall clock loses a later plan, and Lamport clocks keep it @release', async ({ lab, page }) => {
  await lab.open('?scenario=clocks/intro-conflicts&step=5')
  await expect(page.getByRole('img', { name: '12:00:45 beats 12:00:35. The newer Curry is lost.' })).toBeVisible()
  await expect(lab.server('ben')).toHaveAccessibleName(/20 s ahead/)
  await page.getByRole('button', { name: 'Stamp with Lamport times' }).click()
  await expect(lab.caption).toContainText('now Curry wins')
  await expect(page.getByRole('img', { name: '10 beats 7. Curry replaces Tacos.' })).toBeVisible()
  await expect(lab.server('ben')).toHaveAccessibleName(/holds Curry/)
})

test('under last write wins, a click on a plan shows the steps of two friends, and two are compared @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=clocks/intro-conflicts&step=4')
  await page.getByRole('button', { name: 'Ben proposes Tacos, kept' }).press('Enter')
  await page.getByRole('button', { name: /^Alice proposes Curry, wall/ }).press('Enter')
  await expect(page.getByRole('img', { name: /Curry came later, but is lost/ })).toBeVisible()
})

test('two events are compared with the keyboard alone, and only vectors call them concurrent @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=clocks')
  await lab.seek(500)
  for (const name of [/Ben proposes Tuesday/, /Cathy proposes Thursday/])
    await page.getByRole('button', { name }).press('Enter')
  await expect(page.locator('.clocks-stage')).toContainText(/\d events happened before/)
  await expect(lab.caption).toContainText('Ben’s Tuesday and Cathy’s Thursday are concurrent')
  await expect(page.getByRole('img', { name: /\[2,2,0,0\].*\[3,0,2,0\].*Concurrent/ })).toBeVisible()
  await page.getByRole('button', { name: 'Lamport', exact: true }).press('Enter')
  await expect(page.getByRole('img', { name: /Looks ordered/ })).toBeVisible()
  await expect(lab.caption).toContainText('Ben 4 < Cathy 5 looks ordered')
})

test('a clock that is set 400 ms ahead is said to be so, whatever NTP has corrected @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=clocks')
  await lab.seek(700)
  await lab.menu('ben')
  await page.getByRole('menuitem', { name: 'Set the clock 400 ms ahead' }).click()
  await expect(lab.caption).toContainText('You set the clock of Ben 400 ms ahead')
})

test('a lost write is listed as lost, and the panels use the stage’s names and no second notation @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=clocks/last-write-loses-the-dinner')
  await lab.seek(900)
  const panel = page.getByRole('tabpanel')
  const outcomeOf = (text: string) => panel.locator('[data-operation]').filter({ hasText: text })
  await lab.inspect('Clients')
  await expect(outcomeOf('Dave decides Thursday')).toContainText('accepted, then lost')
  await panel.getByRole('button', { name: 'Older requests' }).click()
  await expect(outcomeOf('Ben decides Tuesday')).toContainText('decided Tuesday')
  await lab.inspect('Note')
  await expect(panel).toContainText('1 plan by Alice, 1 by Ben')
  await lab.inspect('Events')
  await panel
    .getByRole('button', { name: /^Why “Dave’s Thursday is lost/ })
    .first()
    .click()
  await expect(page.getByRole('figure', { name: /^Why.*Thursday/ })).toBeVisible()
  await expect(page.getByRole('figure', { name: /^Why/ })).not.toContainText(/\b(c\d|alice|ben|cathy|dave)\b/, {
    useInnerText: true,
  })
})

test('the clocks keep running while a slow request is under way @release', async ({ lab, page }) => {
  await lab.open('?scenario=clocks/intro-ntp&step=4')
  await page.getByRole('button', { name: 'Send a slow request' }).click()
  await expect(lab.server('alice')).toContainText(/12:00:(09|1[0-3])/)
})

test('a slow request makes the measured offset wrong by half of the detour @release', async ({ lab, page }) => {
  await lab.open('?scenario=clocks/intro-ntp&step=4')
  await expect(page.locator('.clocks-result')).toContainText(/12:00:03.*\+.*3 s.*12:00:06/)
  await expect(lab.server('alice')).toHaveAccessibleName(/on time/)
  await page.getByRole('button', { name: 'Send a slow request' }).click()
  await expect(lab.caption).toContainText('Her clock ends 2 s fast')
  await expect(page.locator('.clocks-result')).toContainText(/12:00:13.*\+.*5 s.*12:00:18/)
  await expect(lab.server('alice')).toHaveAccessibleName(/2 s ahead/)
  await page.getByRole('button', { name: 'Ask once more' }).click()
  await expect(lab.caption).toContainText('her clock is right again')
})

for (const [width, height] of [
  [1440, 900],
  [390, 844],
] as const) {
  test(`axe finds nothing serious in the clocks lab at ${width} × ${height} @release`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await lab.open('?scenario=clocks/last-write-loses-the-dinner')
    await page.evaluate(() => window.netsplit.seek(900))
    for (const panel of ['Note', 'Order', 'Exchange', 'Sources']) {
      await lab.inspect(panel)
      const axe = axeOf(page)
      // The rest of the page is the same for every tab.
      if (panel !== 'Note') axe.include('[role="tabpanel"]')
      // Colours do not depend on the size of the window, and their rule takes longest.
      if (width < 1_000) axe.disableRules('color-contrast')
      const { violations } = await axe.analyze()
      const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
      expect(serious.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([])
    }
  })
}

test('all tabs of Inspect fit beside the badge of Checks @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await lab.open('?scenario=clocks/last-write-loses-the-dinner')
  await lab.seek(1_000)
  await lab.inspect('Events')
  const tabs = page.getByRole('tablist', { name: 'Panels' })
  await expect(tabs).toContainText('2 to look at')
  await expect.poll(() => tabs.evaluate((row) => row.scrollWidth - row.clientWidth)).toBe(0)
})

test('the river shows every step of two letters, and stays when the last write wins @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=clocks&topic=logical&sandbox')
  for (const move of ['Alice proposes Pizza', 'Alice tells Ben', 'Ben proposes Sushi', 'Ben tells Alice']) {
    await lab.suggested(move)
    await lab.advance(3_000)
  }
  await expect(page.locator('[data-event]')).toHaveCount(6)
  await page.getByRole('combobox', { name: 'On conflict' }).selectOption('lastWrite')
  await expect(page.getByRole('button', { name: 'Vector', exact: true })).toBeDisabled()
  await expect(page.locator('[data-event]')).toHaveCount(6)
})

test('a saved last-write run that names the shown clock opens at its moment, with its fingerprint @release', async ({
  lab,
  page,
}) => {
  const saved = readFileSync('src/files/saved-runs/saved/bcac9334/clocks-intro-conflicts.json', 'utf8')
  const run = JSON.parse(saved) as { setup: { config: { shown: string } }; fingerprint: string }
  run.setup.config.shown = 'vector'
  await lab.open('?lab=clocks')
  const buffer = Buffer.from(JSON.stringify(run))
  await page.getByLabel('Scenario file').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer })
  await expect(page.getByRole('combobox', { name: 'On conflict' })).toHaveValue('lastWrite')
  await expect(lab.caption).toContainText('Alice is down')
  expect(await lab.fingerprint()).toBe(run.fingerprint)
})
