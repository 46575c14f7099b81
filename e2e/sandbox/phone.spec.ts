import { expect, type LabPage, test } from '../support/lab-page.ts'
import { LEAST_PX, legibilityFindings, MOST_CONTROLS_IN_FREE_PLAY, SHORT_PHONE } from '../support/legibility.ts'

test.beforeEach(({ page }) => page.setViewportSize(SHORT_PHONE))

const stageOf = ({ page }: LabPage) => page.locator('.stage-slot').boundingBox()

for (const [name, sandbox] of Object.entries({ raft: '', gossip: 'rounds', ring: 'market' }))
  test(`on a phone, ${name} has a legible stage of 55 % of the height, in free play and in its story`, async ({
    lab,
    page,
  }) => {
    test.slow()
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const findings: string[] = []
    const check = async () => {
      const found = await legibilityFindings(page, LEAST_PX, MOST_CONTROLS_IN_FREE_PLAY)
      const { height = 0 } = (await stageOf(lab)) ?? {}
      if (height < 0.55 * SHORT_PHONE.height) found.unshift(`the stage has ${height} px`)
      if (found.length > 0) findings.push(`${await lab.caption.getByRole('heading').innerText()} ${found.join(', ')}`)
    }
    await lab.open(`?lab=${name}&sandbox=${sandbox}`)
    for (const act of [() => lab.write(), () => lab.cut(), () => lab.read()]) {
      await act()
      await lab.advance(400)
      await check()
    }
    await lab.open(`?scenario=${name}/intro`)
    await page.evaluate(() => window.netsplit.beat())
    do await check()
    while ((await page.evaluate(() => window.netsplit.nextBeat())) !== null)
    expect(findings).toEqual([])
  })

test('a phone shows the present phase with its number, the labs first, and the settings behind one button @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=raft&sandbox')
  await lab.write()
  await lab.advance(30)
  const phase = page.locator('.phases > li:not(.visually-hidden)')
  await expect(phase).toHaveAttribute('aria-current', 'step')
  await expect(phase.locator('.phase-count')).toHaveAttribute('data-count', 'phase 2 of 5')
  await page.getByRole('button', { name: /^Lab:/ }).click()
  await expect(page.locator('.lab-card').first()).toHaveText(/^Raft/)
  await page.keyboard.press('Escape')
  await lab.dock.getByRole('button', { name: 'More controls' }).click()
  await lab.dock.getByRole('button', { name: 'Settings' }).click()
  await expect(page.getByRole('dialog', { name: 'Settings' })).toBeVisible()
})

test('a link’s notice leaves the stage alone, and the reader’s first action plays on @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=raft&sandbox')
  await lab.cut()
  await lab.advance(400)
  const stage = await stageOf(lab)
  await lab.more('Share')
  const link = page.getByRole('textbox', { name: 'Link' })
  await expect(link).toHaveValue(/#./)
  await lab.settled()
  await lab.openPlaying(new URL(await link.inputValue()).hash)
  const notice = page.locator('.notice')
  expect((await notice.boundingBox())?.y).toBeGreaterThan((stage?.y ?? 0) + (stage?.height ?? Infinity))
  expect(await stageOf(lab)).toEqual(stage)
  expect((await lab.state()).playing).toBe(false)
  await lab.tool('heal').click()
  expect((await lab.state()).playing).toBe(true)
  expect(await notice.count()).toBe(0)
})
