import { expect, test } from '../support/lab-page.ts'

test('opens what the address asks for', async ({ lab, page }) => {
  await lab.open('?scenario=raft/leader-crash&seed=7&theme=night')
  expect(await lab.state()).toMatchObject({ lab: 'raft', seed: 7 })
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'night')
})

test('opens another lab @release', async ({ lab }) => {
  await lab.open('?lab=ping')
  expect((await lab.state()).lab).toBe('ping')
})

test('opens what was copied out of a sentence @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/leader-crash&amp;seed=7).')
  expect(await lab.state()).toMatchObject({ lab: 'raft', seed: 7 })
  await lab.open('?lab=ping&seed=9')
  const { hash } = new URL(await page.evaluate(() => window.netsplit.link()))
  for (const found of [`${hash}).`, hash.replace('=', '%3D'), `${hash.slice(0, 40)}%20${hash.slice(40)}>`]) {
    await page.goto('about:blank')
    await lab.open(found)
    expect(await lab.state()).toMatchObject({ lab: 'ping', seed: 9 })
    await expect(page.getByText('This is the moment that was shared')).toBeVisible()
  }
})

test('shows in ?embed the stage, the caption and the dock, and nothing else', async ({ lab, page }) => {
  await lab.openPlaying('?embed&scenario=raft/leader-crash')
  await expect(page.getByRole('banner')).toHaveCount(0)
  await expect(lab.server('n1')).toBeVisible()
  await expect(page.getByRole('button', { name: /pause/i })).toBeVisible()
})

for (const [query, field] of [
  ['?seed=-1', 'seed'],
  ['?seed=4294967296', 'seed'],
  ['?servers=12', 'servers'],
  ['?theme=pink', 'theme'],
  ['?lab=chess', 'lab'],
  ['?scenario=raft/nothing', 'scenario'],
] as const) {
  test(`says what is wrong with ${query}, and opens without it @release`, async ({ lab, page }) => {
    await lab.open(query)
    await expect(page.getByRole('alert')).toContainText(field)
    expect((await lab.state()).lab).toBe('raft')
  })
}
