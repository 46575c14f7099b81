import type { Page } from '@playwright/test'
import { must } from '../../src/base/assert.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { LEAST_PX, legibilityFindings, MOST_CONTROLS_IN_FREE_PLAY, SHORT_PHONE } from '../support/legibility.ts'

const LAPTOP = { width: 1280, height: 720 }
const SLIDE = { width: 960, height: 540 }
const PLANS = [
  { Frankfurt: ['etcd-fra-001'], Dublin: ['etcd-dub-001'] },
  { Frankfurt: 3, Dublin: 2 },
  { Frankfurt: 3, Dublin: 3, Virginia: 3 },
  { Frankfurt: 8, Dublin: 1 },
  { Frankfurt: 3, Dublin: 2, Virginia: 2, 'São Paulo': 2 },
]

const button = (page: Page, name: string) => page.getByRole('main').getByRole('button', { name, exact: true })

test('sites fail and cables are cut, by keyboard and by a stroke', async ({ lab, page }) => {
  await page.setViewportSize(LAPTOP)
  await page.emulateMedia({ colorScheme: 'dark' })
  await lab.open('?lab=raft&topic=sites&sandbox')
  await button(page, 'Write or read as Cleo').click()
  await page.getByRole('button', { name: 'Write', exact: true }).click()
  await lab.advance(200)
  // To the leader in Frankfurt and back, from there to Dublin and back, and the disks.
  await expect(page.locator('[data-speaker="c3"]')).toContainText(/in 1[12]\d\sms/)

  await page.getByRole('button', { name: 'Servers: one more', includeHidden: true }).dispatchEvent('click')
  await lab.advance(1_000)
  await expect(page.getByRole('img', { name: 'Virginia: n5, n6' })).toBeVisible()

  const { x, y } = must(await page.locator('[data-cable="0 2"]').boundingBox(), 'the label')
  await page.mouse.move(x - 25, y - 30)
  await page.mouse.down()
  await page.mouse.move(x - 22, y + 60, { steps: 3 })
  await page.mouse.up()
  await expect(page.locator('[data-cable]:not([data-is="whole"])')).toHaveCount(1)
  await button(page, 'Heal the cable between Frankfurt and Virginia').press('Enter')
  await expect(button(page, 'Cut the cable between Frankfurt and Virginia')).toBeFocused()

  await expect(page.locator('.site-map')).toContainText('example round trips')
  await lab.dispatch({ latency: 'Frankfurt | Virginia 12ms' })
  await expect(page.locator('[data-cable="0 2"]')).toContainText('24 ms')
  await expect(page.locator('.site-map')).toContainText('Times are round trips')

  await button(page, 'Crash Frankfurt').press('Enter')
  await expect(page.locator('[data-stage-part="needs"]')).toHaveText('4 of 6 are up, 4 are enough')
  await button(page, 'Crash Virginia').press('Enter')
  await expect(button(page, 'Write or read as Cleo')).toHaveCount(0)
  await expect(page.locator('.dock-bar')).toContainText('Ben')
  await expect(button(page, 'Restart Virginia')).toBeFocused()
  await expect(page.locator('[data-stage-part="needs"]')).toHaveText('2 of 6 are up, 4 are needed')
  await lab.pause()
  expect((await axeOf(page).include('.site-map').analyze()).violations).toEqual([])

  await page.setViewportSize(SHORT_PHONE)
  await button(page, 'Table').click()
  await button(page, 'Logs').click()
  await expect(page.locator('[data-row]')).toHaveCount(6)
  await button(page, 'Map').click()
  await lab.server('n3').click()
  await expect(page.getByRole('menu')).toBeVisible()

  await lab.switchTo('?lab=ring&topic=sites&sandbox')
  await page.getByRole('button', { name: 'More controls' }).click()
  await expect(page.locator('.hidden-controls')).toContainText(/Copies.*W 2.*R 2/s)
})

for (const [where, name, query, sizes] of [
  ['on a laptop and a phone', 'raft', '', [LAPTOP, SHORT_PHONE]],
  ['in Present', 'ring', '&present', [LAPTOP]],
  ['on a slide', 'raft', '&embed', [SLIDE]],
] as const)
  test(`the sites of ${name} are legible ${where} @release`, async ({ lab, page }) => {
    await page.setViewportSize(sizes[0])
    await lab.open(`?lab=${name}&topic=sites&sandbox${query}`)
    await expect(page.locator('.shell')).not.toContainText(/Clockwise|Saved [2-9]kg/)
    for (const sites of PLANS) {
      const script = [{ at: '700ms', do: { write: 'x = 1', client: 'Dublin' } }]
      const file = { format: 1, lab: name, title: 'Sites', setup: { sites, roundTrips: '24ms' }, script, until: '2s' }
      await page.evaluate(async (scenario) => void (await window.netsplit.open(scenario)), file)
      await lab.seek(1_000)
      for (const size of sizes) {
        // A window that presents fills the screen, and cannot be resized.
        if (sizes.length > 1) await page.setViewportSize(size)
        await lab.settled()
        await expect(page.locator('.site-map [data-site]')).toHaveCount(Object.keys(sites).length)
        const findings = await legibilityFindings(page, LEAST_PX, MOST_CONTROLS_IN_FREE_PLAY)
        expect.soft(findings, `${Object.values(sites).join(' + ')}, ${size.width} wide`).toEqual([])
      }
    }
  })
