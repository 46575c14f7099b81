import { expect, test } from '../support/lab-page.ts'

for (const [id, title] of [
  ['paxos', 'Paxos'],
  ['clocks', 'Clocks'],
  ['transactions', 'Transactions'],
] as const)
  test(`${id} opens after a client was answered in Raft @release`, async ({ lab, page }) => {
    await lab.open()
    await lab.until('there is a leader')
    await lab.write()
    await lab.advance(500)
    expect((await lab.state()).operations).toMatchObject([{ outcome: expect.anything() as unknown }])
    await lab.inspect('Clients')
    await page.getByRole('button', { name: 'Play', exact: true }).click()
    await lab.chooseLab(title)
    await expect.poll(async () => (await lab.state()).lab).toBe(id)
    await expect(page.getByRole('main', { name: 'Stage' })).toHaveAttribute('aria-busy', 'false')
    await expect(lab.caption).not.toContainText(/x [=←] 1/)
    await expect(page.locator('.broken')).toHaveCount(0)
  })
