import { expect, test } from '../support/lab-page.ts'

test('each press tries one nonce @release', async ({ lab, page }) => {
  await lab.open('?scenario=chain/intro&step=1')
  await page.getByRole('button', { name: 'Try a nonce' }).first().click()
  await expect(page.getByText('1 try', { exact: true })).toBeVisible()
  await expect(page.getByRole('heading', { name: /^This hash misses/ })).toBeVisible()
})

test('a changed block is mined again try by try, and a real header is checked @release', async ({ lab, page }) => {
  test.slow()
  await lab.open('?scenario=chain/intro&step=6')
  const broken = page.locator('.chain-block[data-look="invalid"]')
  await page.getByRole('button', { name: /^Change block 1,/ }).click()
  await expect(broken).toHaveCount(4)
  await expect(page.locator('.chain-torn')).toHaveCount(1)
  await lab.open('?scenario=chain/intro&step=9')
  await page.getByRole('button', { name: 'Keep mining' }).first().click()
  await expect(page.getByText('n1 falls further and further behind')).toBeVisible()
  await expect(broken).toHaveCount(2)
  await expect(page.locator('[data-behind]')).toHaveText('10 blocks behind')
  expect(Number(await page.locator('[data-tries]').getAttribute('data-tries'))).toBeGreaterThan(256)

  await lab.allControls()
  await page.getByRole('button', { name: /Real header|Check a Bitcoin header/ }).click()
  await expect(page.getByText('000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f')).toBeVisible()
  await page.getByLabel(/Header in hex/).fill('0100')
  await expect(page.getByText('expected 160 hex digits')).toBeVisible()
})

test('blocks of one height stand in one column, and an undone payment looks undone @release', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await lab.open('?scenario=chain/intro-forks&step=5')
  await expect(page.getByText('Shipped, unpaid')).toBeVisible()
  await expect(page.getByText('Payment undone')).toBeVisible()
  await expect(page.locator('[data-mempool="p1"]')).toBeVisible()
  await expect(page.locator('.chain-block[data-look="stale"]')).toHaveCount(3)
  const pair = page.locator('.chain-block[data-block="3"] .chain-cube')
  const [upper = 0, lower] = await pair.evaluateAll((all) =>
    all.map((one) => one.getBoundingClientRect()).map(({ x, width }) => x + width / 2),
  )
  expect(lower).toBeCloseTo(upper, -1)
})

test('an undone payment is judged lost, and more confirmations are offered as the cure @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=chain&topic=forks&experiment')
  await lab.seek(10_000)
  await page.getByRole('button', { name: 'Cut n1 and n2 off' }).click()
  await page.getByRole('button', { name: 'Pay 10' }).click()
  await lab.seek(140_000)
  await page.getByRole('button', { name: 'Heal: is Ben still paid?' }).click()
  await lab.seek(175_000)
  await expect(page.getByRole('heading', { name: /^The payment had \d+ confirmations/ })).toBeVisible()
  await lab.caption.getByRole('button', { name: 'What if…' }).first().click()
  await expect(page.getByRole('button', { name: /^With \d+ confirmations/ }).first()).toBeVisible()
})

test('the sliders run the same race again, and the odds go down to 0.1 % @release', async ({ lab, page }) => {
  await lab.open('?scenario=chain/shipped-too-early')
  await lab.seek(100_000)
  await expect(page.getByText('Shipped, unpaid')).toBeVisible()
  await page.getByRole('slider', { name: 'Confirmations' }).press('End')
  await expect(page.getByText(/n6’s secret branch|n6, in secret/)).toBeVisible()
  await expect(page.getByText('Shipped, unpaid')).toBeHidden()
  await page.getByRole('button', { name: 'Odds' }).click()
  await expect(page.locator('.chain-race')).toHaveCount(100)
  await expect(page.getByText('below 0.1 % after 29')).toBeVisible()
  await page.getByRole('slider', { name: 'Hash power of n6' }).press('End')
  await expect(page.locator('.chain-race[data-stolen]')).toHaveCount(100)
})

test('a merchant sees no secret block, and is robbed if he ships early @release', async ({ lab, page }) => {
  await lab.open('?scenario=chain/double-spend&step=8')
  await expect(page.locator('.chain-block[data-look="secret"]')).toHaveCount(0)
  await lab.open('?scenario=chain/double-spend&step=5')
  await page.getByRole('button', { name: 'Wait for 1 block' }).click()
  await expect(page.getByText('n4 needs only two blocks')).toBeVisible()
})

test('beside Raft, each side runs its own part of the script @release', async ({ lab, page, context }) => {
  await page.goto('/?scenario=raft-and-chain/intro&step=3')
  await expect(page.getByText('Shipped, paid')).toBeVisible()
  await expect(page.getByText('no answer').first()).toBeVisible()
  await expect(page.getByText('write x = 10 | pay 10')).toBeVisible()
  await expect(page.getByText('What if the cut heals?')).toBeVisible()
  await lab.more('Share')
  const address = await page.getByRole('textbox', { name: 'Link' }).inputValue()
  const other = await context.newPage()
  await other.goto(`/${new URL(address).hash}`)
  await expect(other.getByText('the fingerprints of both are the same')).toBeVisible()
  await expect(other.getByText('Shipped, paid')).toBeVisible()
})

test('the sign of a secret branch counts only its dashed blocks as secret @release', async ({ lab, page }) => {
  await lab.open('?lab=chain&topic=attacks&sandbox')
  for (const process of ['n1', 'n2', 'n3']) await lab.dispatch({ type: 'pause', process })
  await lab.dispatch({ type: 'fire', process: 'n4', timer: 'mine' })
  await lab.dock.getByRole('button', { name: 'Double spend' }).click()
  await lab.advance(10)
  await lab.dispatch({ type: 'fire', process: 'n4', timer: 'mine' })
  await lab.advance(10)
  await expect(page.locator('.chain-block[data-look="secret"]')).toHaveCount(1)
  await expect(page.getByText(/^\d blocks, 1 secret$/)).toBeVisible()
})
