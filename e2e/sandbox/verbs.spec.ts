import type { Page } from '@playwright/test'
import { sidesOf } from '../../src/base/sides.ts'
import type { WorldView } from '../../src/features/narration/world-view.ts'
import { labsOnPage } from '../support/built-in.ts'
import { coveredByPower } from '../support/legibility.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { isTestedInFull } from '../../src/kit/testing/exhaustive.testing.ts'

const worldOf = async (lab: LabPage) => (await lab.state()).world as WorldView
const expectSides = (lab: LabPage, sides: string) =>
  expect.poll(async () => sidesOf(await worldOf(lab)).join(' | ')).toBe(sides)
const bar = (page: Page) => page.getByRole('group', { name: /^(What to crash|Where to cut)$/ })
const offer = (page: Page, name: string) => bar(page).getByRole('button', { name, exact: true })

async function openPaused(lab: LabPage, query = '?lab=raft&experiment'): Promise<void> {
  await lab.open(query)
  await lab.advance(20)
}

test('a power button crashes and restarts its server, and a click on the server opens six rows in place', async ({
  lab,
  page,
}) => {
  await openPaused(lab)
  await page.locator('[data-power="n2"]').click()
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'down')
  await page.locator('[data-power="n2"]').click()
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'up')

  const before = await page.locator('.stage-slot').boundingBox()
  await lab.server('n2').click()
  await expect(page.getByRole('menuitem')).toHaveText([
    'Time out now',
    /^Crash n2/,
    'Cut it off',
    /^Pause it/,
    'Rules',
    'More …',
  ])
  expect(await page.locator('.stage-slot').boundingBox()).toEqual(before)
  await page.getByRole('menuitem', { name: 'Crash n2' }).click()
  await expect(lab.server('n2')).toBeFocused()
  await page.keyboard.press('Space')
  await expect.poll(async () => (await lab.state()).playing).toBe(true)
  await lab.choose('n2', 'Restart n2')
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'up')
})

test('C arms the pointer for one crash, and Escape puts it down @release', async ({ lab, page }) => {
  await openPaused(lab)
  await page.keyboard.press('c')
  await expect(bar(page)).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(bar(page)).toBeHidden()
  await page.keyboard.press('c')
  await lab.server('n4').click()
  await expect(lab.server('n4')).toHaveAttribute('data-status', 'down')
  await expect(bar(page)).toBeHidden()
  await expect(await lab.offer('crash', 'Restart n4')).toHaveCount(1)
})

test('ready-made cuts add up, and each cut heals by itself', async ({ lab, page }) => {
  await openPaused(lab)
  await page.keyboard.press('x')
  await offer(page, 'In halves').click()
  await expectSides(lab, 'n1,n2 | n3,n4,n5')
  await page.keyboard.press('x')
  await offer(page, 'Cut one off').click()
  await offer(page, 'Cut n5 off').click()
  await expectSides(lab, 'n1,n2 | n3,n4 | n5')
  await page.getByRole('button', { name: /^Heal the cut between n1, n2 and/ }).click()
  await expectSides(lab, 'n1,n2,n3,n4 | n5')

  await page.keyboard.press('x')
  await offer(page, 'One way …').click()
  await offer(page, 'Let n5 reach the rest').click()
  const linksOf = async (end: 'from' | 'to') => (await worldOf(lab)).cuts.filter((link) => link[end] === 'n5').length
  await expect.poll(() => linksOf('from')).toBe(0)
  expect(await linksOf('to')).toBeGreaterThanOrEqual(4)
})

test('a stroke shows its sides before it cuts', async ({ lab, page }) => {
  await openPaused(lab)
  const a = await lab.place('n2')
  const b = await lab.place('n3')
  await page.keyboard.press('x')
  await expect(bar(page)).toBeVisible()
  // Too short to cross a link: the armed scissors go on to the edges.
  await page.mouse.move((a.x + b.x) / 2, a.y + 130)
  await page.mouse.down()
  await page.mouse.move((a.x + b.x) / 2, a.y + 190, { steps: 3 })
  await expect(page.locator('.cut-preview')).toHaveCount(2)
  await expect(page.getByText('n1, n2 | n3, n4, n5')).toBeVisible()
  await expectSides(lab, 'n1,n2,n3,n4,n5')
  await page.mouse.up()
  await expectSides(lab, 'n1,n2 | n3,n4,n5')
})

test('a cut is one wall, or letters where a side is not together, with one Heal @release', async ({ lab, page }) => {
  await openPaused(lab, '?lab=paxos&sandbox')
  const walls = page.locator('.cut-wall')
  const letters = page.locator('.side-mark')
  const heal = page.getByRole('button', { name: /^Heal the cut/ })
  await lab.choose('n1', 'Cut it off')
  await expect(walls).toHaveCount(1)
  await expect(letters).toHaveCount(0)
  await heal.click()
  await expect(walls).toHaveCount(0)
  await lab.choose('n2', 'Cut it off')
  await expect(letters).toHaveText(['A', 'B', 'A'])
  await expect(walls).toHaveCount(0)
  await heal.click()
  await expectSides(lab, 'n1,n2,n3')
})

test('a worker that is cut off has one Heal, and its links have none @release', async ({ lab, page }) => {
  await openPaused(lab, '?lab=dataflow&servers=10')
  await lab.choose('w2', 'Cut it off')
  await expect(page.getByRole('button', { name: /^Heal the cut between/ })).toHaveCount(1)
  await expect(page.getByRole('button', { name: /^Heal the link/ })).toHaveCount(0)
})

// The random moves check this in the sandboxes of all labs.
for (const name of labsOnPage.filter(isTestedInFull)) {
  test(`the power buttons of ${name} cover nothing @release`, async ({ lab, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await openPaused(lab, `?lab=${name}&experiment`)
    for (const size of [
      { width: 1280, height: 720 },
      { width: 390, height: 844 },
    ]) {
      await page.setViewportSize(size)
      await lab.advance(1)
      await lab.settled()
      expect(await page.evaluate(coveredByPower)).toEqual([])
    }
  })
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, ownContext: true })
  test('a finger has 44 px for a power button, and its server opens the sheet @release', async ({ lab, page }) => {
    await openPaused(lab)
    const power = page.locator('[data-power="n3"]')
    expect((await power.boundingBox())?.width).toBeGreaterThanOrEqual(43.5)
    await power.tap()
    await expect(lab.server('n3')).toHaveAttribute('data-status', 'down')
    await lab.server('n2').tap()
    await expect(page.getByRole('menu', { name: 'What to do with n2' })).toBeVisible()
  })
})

test('the bars of Cut and Crash cover neither the stage nor the dock', async ({ lab, page }) => {
  await openPaused(lab, '?lab=ring&sandbox=market')
  for (const size of [
    { width: 1024, height: 768 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size)
    for (const tool of ['crash', 'cut'] as const) {
      await lab.tool(tool).click()
      await expect(offer(page, tool === 'cut' ? 'In halves' : 'Crash n1')).toBeVisible()
      const [stage, box, dock] = await Promise.all(
        [page.getByRole('main', { name: 'Stage' }), bar(page), lab.dock].map((part) =>
          part.evaluate((element) => element.getBoundingClientRect().toJSON()),
        ),
      )
      expect(box.top).toBeGreaterThanOrEqual(stage.bottom)
      expect(box.bottom).toBeLessThanOrEqual(dock.top)
    }
  }
  const scissors = await page.locator('.scissors').all()
  expect(scissors.length).toBeGreaterThan(1)
  for (const pair of scissors) await pair.click({ trial: true })
})
