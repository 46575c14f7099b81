import type { Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const crashed = (lab: LabPage) =>
  expect.poll(async () =>
    ((await lab.state()).commands as { command: { type: string; process: string } }[]).flatMap(({ command }) =>
      command.type === 'crash' ? command.process : [],
    ),
  )

test('the lit tabs, Back and Forward keep an experiment, and Start again can be undone', async ({ lab, page }) => {
  await lab.open('?lab=ring&experiment')
  const first = await lab.topic.innerText()
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await lab.advance(300)
  const fingerprint = await lab.fingerprint()
  await button(page, 'Hash ring').click()
  await lab.chooseTopic(first)
  expect(await lab.fingerprint()).toBe(fingerprint)
  await lab.chooseTopic('Shards')
  await lab.dispatch({ type: 'crash', process: 'n3' })
  await page.goBack()
  await expect.poll(() => lab.fingerprint()).toBe(fingerprint)
  await page.goForward()
  await crashed(lab).toEqual(['n3'])
  await lab.suggested('Start again')
  await crashed(lab).toEqual([])
  await button(page, 'Undo').click()
  await crashed(lab).toEqual(['n3'])
  await lab.chooseTopic(first)
  await crashed(lab).toEqual(['n2'])
})

test('an experiment returns as one after a reload elsewhere, and from Last runs', async ({ lab, page }) => {
  await lab.open('?lab=raft&experiment')
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await lab.chooseLab('Paxos')
  await expect(page).toHaveURL(/paxos/)
  await page.waitForFunction(() => localStorage.getItem('netsplit.runs')?.includes('Experiment'))
  await page.reload()
  await pageReady(page)
  await page.goBack()
  await crashed(lab).toEqual(['n2'])
  await expect(button(page, 'More experiments')).toBeVisible()
  await lab.open('?lab=ping')
  await lab.more(/Last runs/)
  await page.getByRole('button', { name: /^Open raft: Experiment/ }).click()
  await crashed(lab).toEqual(['n2'])
  await expect(page).toHaveURL(/\?lab=raft&topic=[\w-]+&experiment$/)
  await expect(page.getByRole('group', { name: 'Things to try' }).getByRole('button').first()).toBeVisible()
})

test('Back and Forward keep what was done in a story and in a comparison', async ({ lab, page }) => {
  await lab.open('?scenario=raft/intro')
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await page.evaluate(() => window.netsplit.open('cap/intro'))
  await lab.dispatch({ type: 'crash', process: 'n3' })
  await lab.advance(200)
  const fingerprint = await lab.fingerprint()
  await page.goBack()
  await crashed(lab).toEqual(['n2'])
  await page.goForward()
  await expect.poll(() => lab.fingerprint()).toBe(fingerprint)
  await page.evaluate(() => window.netsplit.open('paxos/duel'))
  await page.goBack()
  await expect.poll(() => lab.fingerprint()).toBe(fingerprint)
  await page.goBack()
  await crashed(lab).toEqual(['n2'])
})

test('advance right after a click that starts a run advances the new run', async ({ lab, page }) => {
  await lab.open('?lab=raft')
  await lab.seek(5_000)
  const { atMs, playing } = await button(page, 'Experiment').evaluate((one: HTMLElement) => {
    one.click()
    return window.netsplit.advance(1_000)
  })
  expect([Math.floor(atMs / 1_000), playing]).toEqual([1, false])
})
