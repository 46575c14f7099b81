import { axeOf } from '../support/axe.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { legibilityFindings } from '../support/legibility.ts'

const button = ({ page }: LabPage, name: string) => page.getByRole('button', { name, exact: true })

async function open(lab: LabPage, query = ''): Promise<void> {
  await lab.open(`?lab=raft&sandbox${query}`)
  await lab.advance(200)
}

test('in the circle, a click or a key cuts one link, its menu heals one direction, and a stroke cuts a side off', async ({
  lab,
  page,
}) => {
  await open(lab)
  await button(lab, 'Circle').click()
  const cut = page.locator('.cut-link')
  await button(lab, 'Cut the link between n1 and n3').click()
  await lab.pause()
  await expect(cut).toHaveAttribute('data-cut', 'both')
  await expect(lab.server('n3')).toContainText('cannot hear n1')
  expect((await axeOf(page).include('.raft-circle').analyze()).violations).toEqual([])
  await button(lab, 'Directions of n1–n3').press('Enter')
  await page.getByRole('menuitem', { name: 'Heal from n1 to n3' }).press('Enter')
  await expect(cut).toHaveAttribute('data-cut', /^n3.+n1$/)
  await button(lab, 'Cut the link between n1 and n2').press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(cut).toHaveCount(0)
  await expect(button(lab, 'Cut the link between n1 and n3')).toBeFocused()
  const { x, y } = await lab.place('n3')
  await page.mouse.move(x - 260, y + 70)
  await page.mouse.down()
  await page.mouse.move(x + 260, y + 70, { steps: 6 })
  await page.mouse.up()
  await expect(button(lab, 'Heal the cut between n1, n2, n4, n5 and n3')).toBeVisible()
})

test('both pictures say who voted for whom in a race, and which votes are on their way @release', async ({
  lab,
  page,
}) => {
  await open(lab)
  await lab.suggested('Let two candidates race')
  const { commands } = await lab.pause()
  const { view } = await lab.seek((commands.at(-1) as { at: number }).at / 1000 + 42)
  expect(view.servers.filter(({ role }) => role === 'candidate')).toHaveLength(2)
  for (const next of ['Circle', 'Bridge']) {
    await expect(button(lab, next)).toBeVisible()
    await expect(page.locator('[data-vote="granted"]')).toHaveText(['n2', 'n5'])
    for (const { id, votedFor } of view.servers.filter(({ role }) => role === 'follower')) {
      await expect(lab.server(id)).toContainText(`voted for ${votedFor}`)
      await expect(lab.server(votedFor ?? '').locator('[data-vote="coming"]', { hasText: id })).toBeVisible()
    }
    await button(lab, next).click()
  }
})

test('the whole store opens in both pictures, and loss is set and said on the stage', async ({ lab, page }) => {
  await open(lab)
  for (const key of 'abc') await lab.write('7', key)
  await lab.until('key c is 7 everywhere')
  const pairs = page.locator('[data-store="n5"] text')
  await button(lab, 'Show all data of n2').click()
  await expect(pairs).toHaveText(['a = 7', 'b = 7', 'c = 7'])
  await button(lab, 'Circle').click()
  await expect(button(lab, 'Data')).toHaveAttribute('aria-pressed', 'true')
  await expect(pairs).toHaveText(['a = 7', 'b = 7', 'c = 7'])
  await button(lab, 'Loss of messages: 0 %').click()
  await page.getByRole('menuitemradio', { name: '30 %' }).click()
  await expect(button(lab, 'Loss of messages: 30 %')).toBeVisible()
  expect((await lab.state()).world).toMatchObject({ network: { loss: 0.3 } })
  await expect(page.getByRole('region', { name: 'Active faults' })).toBeHidden()
})

test('a link keeps the circle, also in a presentation @release', async ({ lab, page }) => {
  await open(lab)
  await button(lab, 'Circle').click()
  await lab.write()
  await lab.advance(300)
  const { hash } = new URL(await page.evaluate(() => window.netsplit.link()))
  await page.goto(`/?present&paused${hash}`)
  await expect(page.locator('[data-presenting] .raft-circle')).toContainText('not sure yet')
})

test('a server that is added during a cut stands on one side @release', async ({ lab, page }) => {
  await open(lab)
  await lab.dispatch({ cut: 'n4 n5 | others' })
  await button(lab, 'Servers: one more').click()
  await lab.advance(20)
  await expect(page.locator('.side-banner')).toHaveCount(2)
  await expect(page.locator('.cut-wall').first()).toBeAttached()
})

for (const servers of [1, 6, 9])
  test(`the circle of ${servers} is legible during an election @release`, async ({ lab, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await open(lab, `&servers=${servers}`)
    await button(lab, 'Circle').click()
    await lab.write()
    await lab.advance(300)
    for (const timeout of servers > 1 ? ['n2', 'n4'] : []) await lab.dispatch({ timeout })
    await lab.advance(42)
    for (const size of [
      { width: 1280, height: 720 },
      { width: 1024, height: 768 },
      { width: 390, height: 664 },
    ]) {
      await page.setViewportSize(size)
      expect(await legibilityFindings(page, 13, Infinity), `${size.width} wide`).toEqual([])
    }
  })

test('the stage keeps its height when an action ends the story @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/intro')
  await lab.settled()
  const heights = await page.locator('.stage-slot').evaluateHandle((slot) => {
    const seen = new Set([slot.clientHeight])
    new MutationObserver(() => seen.add(slot.clientHeight)).observe(document.body, { childList: true, subtree: true })
    return seen
  })
  await lab.server('n2').press('c')
  await expect(button(lab, 'Circle')).toBeVisible()
  expect(await heights.evaluate((seen) => [...seen])).toHaveLength(1)
})

test('the options open over the stage, and a press outside closes them @release', async ({ lab, page }) => {
  await open(lab, '&topic=sites')
  await button(lab, 'Options').click()
  const options = page.getByRole('dialog', { name: 'Options' })
  const bottoms = [options, page.locator('.stage-slot')].map((one) =>
    one.evaluate((it) => it.getBoundingClientRect().bottom),
  )
  const [own = Infinity, stage = 0] = await Promise.all(bottoms)
  expect(own).toBeLessThan(stage)
  // The browser ignores this event, as iOS 17 does a real tap.
  await lab.caption.dispatchEvent('pointerdown')
  await expect(options).toBeHidden()
})

test('a short phone shows power buttons and scissors when they are asked for, and a note on pointing @release', async ({
  lab,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await open(lab)
  await page.evaluate(() => window.netsplit.write('x = 1'))
  const power = page.locator('[data-power="n3"]')
  const scissors = button(lab, 'Cut between n1, n2 and n3, n4, n5')
  for (const one of [power, scissors]) await expect(one).toHaveCSS('opacity', '0')
  await lab.dock.getByRole('button', { name: /^Crash/ }).click()
  await power.click()
  await button(lab, 'Cut the network').click()
  await scissors.click()
  await expect(lab.caption).toContainText('No side has a majority')
  await expect(page.locator('.raft-logs')).not.toContainText('on disk')
  await lab.server('n3').hover()
  await expect(page.locator('.raft-logs')).toContainText('on disk')
})

test('a survivor lists the lost writes before it forces a new cluster @release', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox')
  await lab.dispatch({ cut: 'n4 n5 | others' })
  await lab.write()
  await lab.advance(300)
  for (const id of ['n1', 'n2', 'n3']) await lab.dispatch({ crash: id })
  await page.getByRole('button', { name: /^n4, (follower|candidate)/ }).click()
  await page.getByRole('menuitem', { name: 'Force a new cluster…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Force a new cluster from n4?' })
  await expect(dialog).toContainText('Ada’s x = 1')
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await dialog.getByRole('button', { name: 'Force it' }).click()
  await lab.advance(600)
  await expect(lab.caption).toContainText('but it is lost. n4 leads a new cluster of one.')
})
