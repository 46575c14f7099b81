import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

test('the chain of an election leads, link by link, to the crash that the user ordered', async ({ lab, page }) => {
  await lab.open('?tools=all')
  const old = await lab.leader()
  await lab.choose(old, 'Crash')
  await expect(lab.server(old)).toHaveAttribute('data-status', 'down')
  const { atMs: crashedAt } = await lab.state()
  await lab.until('there is a leader')
  const leader = await lab.leader()
  await lab.choose(leader, 'Why?')
  const panel = page.getByRole('dialog', { name: 'Why?' })
  await expect(panel.getByRole('group', { name: 'The reason' })).toContainText(`You crashed ${old}.`)
  await panel.getByText('The events').click()
  const chain = panel.locator('.why section', { hasText: `Why does ${leader} lead in term` })
  await expect(chain.getByRole('listitem').first()).toContainText(`${leader} wins term`)
  await expect(chain).toContainText(`no AppendEntries or InstallSnapshot from ${old} had come`)
  const last = chain.getByRole('listitem').last()
  await expect(last).toContainText(`You crashed ${old}`)
  await expect(last).toContainText('what you did')
  await expect(page.locator('.lane-past')).not.toHaveAttribute('data-hops', '0')
  const { violations } = await axeOf(page).include('.drawer').analyze()
  expect(violations.map(({ id }) => id)).toEqual([])
  await last.getByRole('button').press('Enter')
  await expect.poll(async () => (await lab.state()).atMs).toBe(crashedAt)
  await page.keyboard.press('Escape')
  await expect(panel).toBeHidden()
  await expect(page.locator('.lane-past')).toHaveCount(0)
})

test('an entry that is not committed: by key, the panel names the servers that are cut off, and the cut', async ({
  lab,
  page,
}) => {
  await lab.open()
  await lab.until('there is a leader')
  const leader = await lab.leader()
  const cut = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== leader).slice(0, 3)
  const links = cut.flatMap((id) => [
    { from: id, to: leader },
    { from: leader, to: id },
  ])
  await lab.dispatch({ type: 'cut', links })
  const operation = { command: { type: 'put', key: 'x', value: '9' }, via: leader }
  await lab.dispatch({ type: 'invoke', client: leader.replace('n', 'c'), operation })
  const { view } = await lab.advance(120)
  const index = view.servers.find(({ id }) => id === leader)?.lastIndex ?? 0
  await page.locator(`[data-entry="${leader}:${index}"]`).first().press('Enter')
  const panel = page.getByRole('dialog', { name: 'Why?' })
  await panel.getByText('The events').click()
  const whyNot = panel.locator('.why section', { hasText: `Why is entry ${index} not committed?` })
  await expect(whyNot).toContainText(`${cut[0]}, ${cut[1]} and ${cut[2]} are cut off from ${leader}.`)
  await expect(whyNot).toContainText('it takes 3 of 5')
  await expect(whyNot.getByRole('button', { name: /You cut/ })).toBeVisible()
  const how = panel.locator('.why section', { hasText: `How did entry ${index}` })
  await expect(how).toContainText('what you did')
})

test('an answer closes when another run of the same lab opens', async ({ lab, page }) => {
  await lab.open()
  await lab.seek(500)
  await (await lab.inspect()).getByRole('button', { name: /^Why/ }).first().click()
  await expect(page.getByRole('dialog', { name: 'Why?' })).toBeVisible()
  await page.evaluate(() => window.netsplit.open('raft/leader-crash'))
  await expect(page.getByRole('dialog', { name: 'Why?' })).toBeHidden()
})

test('a stale read is told plainly, explained, shown beside its write, and cured by a replay', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ring')
  const config = { n: 3, r: 1, w: 2, readRepair: false, antiEntropyInterval: '0ms', handoffInterval: '60s' }
  const scenario = {
    format: 1,
    lab: 'ring',
    title: 'Three copies',
    seed: 1,
    servers: 3,
    setup: { config },
    script: [],
    until: '9s',
  }
  await page.evaluate((value) => window.netsplit.open(value), scenario)
  const ask = async (client: string, operation: object) => {
    await lab.dispatch({ type: 'invoke', client, operation: { key: 'pear', ...operation } })
    await lab.advance(400)
  }
  await lab.seek(1500)
  await ask('c1', { type: 'put', value: '1', via: 'n1' })
  await lab.dispatch({ type: 'crash', process: 'n3' })
  await ask('c1', { type: 'put', value: '2', via: 'n1' })
  await lab.dispatch({ type: 'restart', process: 'n3' })
  await ask('c3', { type: 'get', via: 'n3' })
  await expect(lab.caption).toContainText('Cleo got the old 1. n1')
  await expect(lab.caption).toContainText('but the read used only n3.')
  await expect(lab.caption).toHaveAttribute('data-tone', 'allowed')

  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  const panel = page.getByRole('dialog', { name: 'Why?' })
  await expect(panel.getByRole('group', { name: 'The reason' }).locator('p')).toHaveText([
    'You crashed n3.',
    /^Ada’s pear = 2 was confirmed/,
    /^Cleo’s read heard only from n3/,
  ])
  await expect(panel.locator('.why-line').first()).toBeHidden()
  await page.keyboard.press('Escape')

  const clients = await lab.inspect('Clients')
  await expect(clients.locator('[data-pointed]')).toHaveCount(2)

  await lab.caption.getByRole('button', { name: 'What if…' }).first().click()
  await page.getByRole('button', { name: /^With R = 2/ }).click()
  await expect(page.getByRole('main', { name: 'What if…' })).toContainText(/ith R = 2, Cleo reads \w+ = 2/)
  await page.getByRole('button', { name: 'My run' }).click()
  await expect(lab.caption).toContainText('Cleo got the old 1.')
})
