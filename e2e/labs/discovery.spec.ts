import { expect, test } from '../support/lab-page.ts'

test('discovery: requests pile up at the old address, the new instance stands elsewhere, and Why? explains it @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=discovery&topic=hardcoded&experiment')
  await lab.crash('Crash f2’s process')
  await lab.advance(2000)
  await page.getByRole('button', { name: 'Start a new f2 here' }).click()
  await lab.advance(4000)
  await expect(page.locator('[data-plot="10.0.0.12"]')).toContainText(/\d+ failed/)
  await expect(page.locator('[data-plot="10.0.1.12"]')).toContainText('idle')
  await expect(page.locator('[data-plot="10.0.1.12"] [data-server="f2"]')).toHaveAttribute('data-status', 'up')
  await expect(page.locator('[data-stale]')).toHaveCount(1)
  await expect(lab.caption).toContainText('Ada still calls f2’s old address')
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByRole('figure', { name: 'Why does Ada keep calling f2’s old address?' })).toBeVisible()
})

test('discovery: requests go on without the registry, and the race follows its sliders @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=discovery')
  await lab.crash('Crash registry')
  await lab.advance(6000)
  await expect(lab.caption).toContainText('requests go on')
  await expect(page.locator('[data-gauge="failed"]')).toHaveText('0failed requests')
  await page.getByRole('button', { name: 'Compare' }).click()
  const lane = (id: string) => page.locator(`[data-stage-part="${id}-lane"]`)
  await expect(lane('hardcoded')).toContainText('for ever')
  await expect(lane('configured')).toContainText(/(at worst ≈|max\.) 30 min/)
  await expect(lane('watch')).toContainText('9 failed')
  await page.getByRole('slider', { name: /health check/ }).press('Home')
  await expect(lane('watch')).toContainText(/check every 1 s.*[0-2] failed/)
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(page.locator('[data-server="f1"]')).toBeVisible()
})

test('discovery: a shorter TTL brings fewer failures and more lookups @release', async ({ lab, page }) => {
  const count = async (name: RegExp) =>
    Number.parseInt((await page.getByRole('img', { name }).getAttribute('aria-label')) ?? '', 10)
  await lab.open('?scenario=discovery/dns&step=6')
  await expect.poll(() => count(/^\d+ requests,/)).toBeGreaterThan(20)
  const lookups = await count(/^\d+ copies,/)
  await page.getByRole('button', { name: '5 s', exact: true }).click()
  await expect(page.getByText(/^Step 7 of/)).toBeAttached()
  await expect.poll(() => count(/^\d+ copies,/)).toBeGreaterThan(lookups)
  expect(await count(/^\d+ requests,/)).toBeLessThan(12)
})

test('discovery: the charts of the lessons follow their sliders @release', async ({ lab, page }) => {
  await lab.open('?scenario=discovery/config-file&step=10')
  const waits = page.locator('[data-stage-part="waits"]')
  await expect(waits).toContainText(/average 1\d s/)
  await page.getByRole('slider', { name: 'Rewrite every' }).press('Home')
  await expect(waits).toContainText(/average [5-8]/)
  await lab.open('?scenario=discovery/load-balancer&step=12')
  await page.getByRole('slider', { name: 'Agents check every' }).click({ position: { x: 215, y: 22 } })
  await expect(page.locator('[data-stage-part="watch-lane"]')).toContainText('check every 30 s')
})

test('discovery: the agent reports a death, and the panels show lists, agents and load @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=discovery&topic=watch&experiment')
  await lab.crash('Crash f2’s process')
  await lab.advance(5000)
  await expect(page.locator('[data-server="m2"]')).toHaveAccessibleName('m2, agent: check failed')
  await lab.inspect('Callers')
  await expect(page.getByRole('row', { name: /^Ada 10\.0\.0\./ })).toHaveCount(2)
  await lab.inspect('Agents')
  await expect(page.getByRole('row', { name: /^m2/ })).toContainText('10.0.0.12, critical')
  await lab.inspect('Load')
  await expect(page.getByRole('row', { name: /^f1 [1-9]/ })).toBeVisible()
})

test('discovery: a call to a stale address is judged, and its cure is replayed @release', async ({ lab, page }) => {
  await lab.open('?lab=discovery&topic=hardcoded&experiment')
  await lab.crash('Crash f2’s process')
  await lab.advance(10_000)
  await page.getByRole('button', { name: 'Call foo', exact: true }).click()
  await lab.advance(1500)
  await expect(lab.caption).toContainText('The call to foo tried the dead 10.0.0.12')
  await lab.caption.getByRole('button', { name: 'What if…' }).first().click()
  await page.getByRole('button', { name: /^With ejection/ }).click()
  await expect(page.getByRole('region', { name: 'With ejection' })).toContainText(
    /ejected for.*call to foo is answered/,
  )
})

test('discovery: a load balancer closes the road to a dead instance, and the others go on serving @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=discovery&topic=balancer&sandbox')
  await expect(lab.server('r1')).toBeVisible()
  await lab.crash('Crash f2’s process')
  await lab.advance(9000)
  await expect(page.locator('[data-road][data-open="false"]')).toHaveAttribute('data-road', '10.0.0.12')
  await expect(page.locator('[data-gauge="served"]')).toHaveText(/^\d\dserved since then$/)
})

test('discovery: the power button restarts a dead process @release', async ({ lab, page }) => {
  await lab.open('?lab=discovery&topic=dns&sandbox')
  await lab.crash('Crash f2’s process')
  await page.locator('[data-power="f2"][aria-label="Restart f2"]').click()
  await expect(lab.server('f2')).toHaveAttribute('data-running', 'true')
})

test('discovery: checks carry no word on a phone, where it would cover a name @release', async ({ lab, page }) => {
  const words = page.locator('.sd-street').getByText('check', { exact: true })
  await lab.open('?scenario=discovery/intro-balancer')
  await lab.seek(1630)
  await expect(words).toHaveCount(3)
  await page.setViewportSize({ width: 390, height: 664 })
  await lab.settled()
  await expect(words).toHaveCount(0)
})

test('discovery: the registry’s servers are whole on a low phone', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await lab.open('?lab=discovery')
  await lab.settled()
  // The button is larger than the robot.
  await expect(page.getByRole('button', { name: 'r2, registry server' })).toBeInViewport({ ratio: 0.8 })
})

test('the word on a load balancer’s check covers no name, in a high or a low window @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=discovery/intro-balancer')
  await expect(page.locator('[data-message]').getByText('check', { exact: true })).toHaveCount(3)
  for (const height of [720, 640, 570]) {
    await page.setViewportSize({ width: 1280, height })
    for (const ms of [1_600, 1_630, 1_660]) {
      await lab.seek(ms)
      await lab.settled()
      const covered = await page.locator('.stage text').evaluateAll((all) => {
        const pills = all.filter((one) => one.textContent === 'check').map((one) => one.getBoundingClientRect())
        return all.flatMap((one) => {
          const b = one.getBoundingClientRect()
          const isCovered = pills.some(
            (a) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
          )
          return isCovered && one.closest('[data-message]') === null ? one.textContent : []
        })
      })
      expect(covered, `${ms} ms, ${height} px`).toEqual([])
    }
  }
})
