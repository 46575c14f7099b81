import type { Page } from '@playwright/test'
import { axeOf } from '../support/axe.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const MANY = [{ loss: 'all 30%' }, { slow: 'n2 x 20' }, { clock: 'n1 +50%' }, { loss: 'n1 > n3 60%' }]

const groupOf = (page: Page) => page.getByRole('region', { name: 'Active faults' })

async function strike(lab: LabPage, faults: readonly object[]): Promise<void> {
  for (const fault of faults) await lab.dispatch(fault)
  await lab.settled()
}

test('a fault that the picture does not draw has a tag, which ends it by keyboard', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox&theme=night')
  const tags = groupOf(page).getByRole('button')
  await strike(lab, [{ crash: 'n5' }, { cut: 'n1 > n2' }, { loss: 'all 30%' }])
  await expect(tags).toHaveCount(0)
  await strike(lab, [{ type: 'network', settings: { duplication: 0.3 } }, { slow: 'n2 x 20' }])
  await expect(tags).toHaveText(['30 % duplicates', 'n2 20× slower'])
  expect((await axeOf(page).include('.caption-place').analyze()).violations).toEqual([])

  await tags.last().focus()
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Enter')
  await expect(tags).toHaveText(['n2 20× slower'])
  await expect(tags).toBeFocused()
  expect((await lab.state()).world).toMatchObject({ network: { duplication: 0 } })
  // The picture has no line for a client's own link.
  await strike(lab, [{ type: 'cut', links: [{ from: 'c1', to: 'n3' }] }])
  await expect(tags.first()).toContainText(/cut/i)
})

test('a lab’s own fault has a tag too @release', async ({ lab, page }) => {
  await lab.open('?lab=dataflow&topic=spark&sandbox')
  await strike(lab, [{ type: 'act', process: 'w2', action: { type: 'throttle', factor: 10 } }])
  await groupOf(page).getByRole('button', { name: 'w2’s tasks 10× slower' }).click()
  await expect(groupOf(page)).toHaveCount(0)
})

for (const [query, width, height] of [
  ['', 390, 664],
  ['&present', 1024, 768],
  ['&embed&controls=none', 800, 450],
] as const)
  test(`many faults neither cover nor move the stage at ${width} × ${height} @release`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height })
    await lab.open(`?lab=ring&sandbox=market${query}`)
    await strike(lab, MANY)
    // The faults change the headline too, so the stage is compared under the same words.
    const display = (value: string) =>
      page.locator('.fault-tags').evaluate((tags, to) => (tags.style.display = to), value)
    await display('none')
    const stage = await page.locator('.stage-slot').boundingBox()
    await display('')
    await lab.settled()
    const box = await groupOf(page).boundingBox()
    expect(await page.locator('.stage-slot').boundingBox()).toEqual(stage)
    expect(box?.y).toBeGreaterThanOrEqual((stage?.y ?? 0) + (stage?.height ?? 0))

    const more = groupOf(page).getByRole('button', { name: /^\d (more|faults)$/ })
    const hidden = Number.parseInt(await more.innerText(), 10)
    await expect(groupOf(page).getByRole('button')).toHaveCount(MANY.length - hidden + 1)
    await more.click()
    await expect(page.getByRole('menuitem')).toHaveCount(hidden)
    await page.getByRole('menuitem', { name: 'n1’s clock 1.5×' }).click()
    await expect
      .poll(async () => (await lab.state()).commands.at(-1))
      .toMatchObject({ command: { type: 'clock', process: 'n1', driftPpm: 0 } })
  })

test('a challenge that allows one change of a clock keeps its tag, and says why @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/outlive-the-lease')
  await strike(lab, [{ clock: 'n1 -50%' }])
  const tag = groupOf(page).getByRole('button', { name: 'n1’s clock 0.5×' })
  await expect(tag).toBeDisabled()
  await expect(tag).toHaveAttribute('aria-description', /\w/)
})
