import type { Page } from '@playwright/test'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

function partsOf(page: Page) {
  const dialog = page.getByRole('dialog', { name: 'Ask' })
  const field = dialog.getByRole('searchbox')
  const choose = async (question: string, href: string) => {
    await page.keyboard.press('ControlOrMeta+k')
    await field.fill(question)
    await dialog.locator(`a[href*="${href}"]`).first().click()
  }
  return { dialog, field, links: dialog.getByRole('link'), choose }
}

test('a question typed at once leads to its answer, and the own run is kept', async ({ lab, page }) => {
  const { dialog, field, links } = partsOf(page)
  await lab.open('?lab=raft&experiment')
  await lab.server('n2').press('c')
  await lab.advance(100)
  const fingerprint = () => page.evaluate(() => window.netsplit.fingerprint())
  const before = await fingerprint()
  await page.keyboard.type('/what happens when the leader node dies')
  await expect(field).toHaveValue('what happens when the leader node dies')
  await expect(links.first()).toHaveAttribute('href', '?scenario=raft/leader-crash')
  expect((await axeOf(page).analyze()).violations).toEqual([])
  await page.keyboard.press('ArrowDown')
  await expect(links.first()).toBeFocused()
  await page.keyboard.type('?\n')
  await expect(page).toHaveURL(/scenario=raft\/leader-crash/)
  await expect(dialog).toBeHidden()
  await page.goBack()
  await expect.poll(fingerprint).toBe(before)
})

test('it says when nothing fits or a text is cut, and opens settings and tools @release', async ({ lab, page }) => {
  const { dialog, field, links, choose } = partsOf(page)
  await lab.open('?lab=ring&experiment&ask=%3Cb%3Esourdough%3C/b%3E+recipe')
  await expect(field).toHaveValue('<b>sourdough</b> recipe')
  await expect(dialog.getByRole('status')).toContainText('Nothing here fits')
  await expect(links).toHaveCount(6)
  await field.fill('quorum '.repeat(5_000))
  await expect(dialog.getByRole('alert')).toContainText('first 300 characters')
  await page.keyboard.press('Escape')
  await choose('last write wins', 'setting=')
  await expect(page.locator('.setting:focus-within')).toContainText('Concurrent writes')
  for (const [question, href] of [
    ['embed in Marp', 'manual=EMBED#marp'],
    ['tail latency', 'calculator=tail'],
    ['practice vector clocks', 'practice='],
    ['how long is there no leader', 'survey=raft'],
  ] as const) {
    await choose(question, href)
    await expect(page).toHaveURL(new RegExp(href))
  }
  await lab.open('?lab=raft&setting=bandwidth')
  await expect(page.getByLabel('Bandwidth of a link')).toBeFocused()
})

test('a scenario ends with two related questions, without loading the index @release', async ({ lab, page }) => {
  const fetched: string[] = []
  page.on('request', (request) => fetched.push(request.url()))
  await page.goto('/?scenario=raft/leader-crash')
  await page.getByRole('slider', { name: 'Step' }).press('End')
  const related = page.getByRole('navigation', { name: 'Related questions' }).getByRole('link')
  await expect(related).toHaveText([/\?$/, /\?$/])
  await related.first().click()
  await lab.settled()
  await expect(page).toHaveURL(/scenario=raft\/(?!leader-crash)/)
  expect(fetched.filter((address) => /ask-(items|terms)/.test(address))).toEqual([])
})

test('a speaker shows two answers and returns to the same step @release', async ({ lab, page }) => {
  const { choose } = partsOf(page)
  await lab.open('?scenario=raft/elections&step=4')
  const before = await lab.state()
  await page.keyboard.press('f')
  await choose('Kafka acks comparison', 'scenario=acks/')
  await expect(page.locator('.shell[data-sides][data-presenting]')).toBeVisible()
  await choose('deleted data comes back', 'ring/deleted-come-back')
  await expect(page).toHaveURL(/deleted-come-back/)
  await page.getByRole('button', { name: 'Back to the talk' }).click()
  await expect(page).toHaveURL(/raft\/elections.*step=4/)
  expect((await lab.state()).atMs).toBe(before.atMs)
  await expect(page.locator('.shell[data-presenting]')).toBeVisible()
})

for (const place of [
  'ring/consistent-hashing&step=6',
  'raft/leader-crash&seed=7&caption=99',
  'cap/one-cut&caption=3',
]) {
  test(`a speaker returns to the same words of ${place} @release`, async ({ lab, page }) => {
    await page.goto(`/?scenario=${place}`)
    await lab.settled()
    await page.keyboard.press('f')
    await lab.settled()
    const headings = page.getByRole('heading', { level: 2 })
    const before = await headings.allTextContents()
    expect(before).not.toEqual([])
    await partsOf(page).choose('deleted data comes back', 'ring/deleted-come-back')
    await expect(page).toHaveURL(/deleted-come-back/)
    await page.getByRole('button', { name: 'Back to the talk' }).click()
    await lab.settled()
    await expect(headings).toHaveText(before)
  })
}

test('it opens a role and a program by their titles @workbench @release', async ({ lab, page }) => {
  const { choose } = partsOf(page)
  await lab.open()
  await choose('Unique ids', '?exercises')
  await expect(
    page.getByRole('region', { name: 'Exercise' }).getByRole('heading', { name: 'Unique ids' }),
  ).toBeVisible()
  await lab.open()
  await choose('Be the Paxos acceptor', '?be=acceptor')
  await expect(page).toHaveURL(/be=acceptor/)
})
