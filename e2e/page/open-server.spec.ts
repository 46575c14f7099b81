import { AxeBuilder } from '@axe-core/playwright'
import type { Page } from '@playwright/test'
import { expect, test } from '../support/lab-page.ts'

const inside = (page: Page, id: string) => page.getByRole('region', { name: `Rules of ${id}` })

async function openRules(page: Page, id: string) {
  await page.locator(`[data-server="${id}"]`).press('Enter')
  await page.getByRole('menuitem', { name: 'Rules' }).press('Enter')
  return inside(page, id)
}

test('an opened server says why it refused, and goes to the rule that repairs its log', async ({ lab, page }) => {
  await lab.open('?scenario=raft/figure-7')
  await lab.seek(0)
  const server = await openRules(page, 'n7')
  await server.getByRole('button', { name: 'Next decision' }).click()
  await expect(server.locator('[aria-current]')).toContainText('no entry 10 of term 6 (it has term 3)')
  await server.locator('[data-rule="append.conflict"] .rule-code').click()
  await expect(server.locator('[data-rule="append.conflict"]')).toContainText('entry 4 has term 2')
  await expect(server.locator('.variable[data-changed]').first()).toContainText('1 1 1 4 4')
  await server.getByRole('tab', { name: 'History' }).click()
  await server
    .getByRole('button', { name: /no entry 9 of term 6/ })
    .first()
    .click()
  await expect(server.locator('[aria-current]')).toContainText('no entry 9 of term 6')
})

test('a rule’s switch plants its mistake, and the run breaks @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/figure-7')
  await lab.seek(1)
  await page.getByRole('banner').getByRole('button', { name: 'Rules' }).click()
  const server = inside(page, 'n1')
  await expect(server).toContainText(/What it assumes.*Leader Completeness.*Why that holds.*What breaks it/s)
  await expect(server.locator('.proof-step').first()).toContainText(/^1\. Election Safety.*Needs: R1 Vote once/)
  await expect(server.locator('[data-rule="vote.once"] .proof-tag')).toHaveText('R1')
  await server.locator('[data-rule="append.prevLog"]').getByRole('switch').click()
  await expect(server).toContainText('Switched off')
  expect((await new AxeBuilder({ page }).include('.open-server').analyze()).violations).toEqual([])
  await lab.advance(200)
  expect((await lab.state()).violations).toContainEqual(expect.objectContaining({ monitor: 'Log Matching' }))
})

test('a message leads to its receiver’s decision @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/figure-7')
  await lab.seek(10)
  await page.locator('[data-message="n1>n6#1"]').press('Enter')
  await page.getByRole('button', { name: 'See what n6 decides' }).click()
  await expect(inside(page, 'n6').locator('[aria-current]')).toContainText('too short')
})

test('no server is open on the first visit, and on a phone its menu opens one @release', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('/')
  await page.getByRole('button', { name: 'Raft lab ›' }).click()
  await expect(page.getByRole('region', { name: 'Welcome' })).toBeHidden()
  await page.evaluate(() => window.netsplit.pause().then(() => window.netsplit.settled()))
  await page.locator('[data-server="n2"]').press('Enter')
  await expect(page.locator('.server-place')).toBeHidden()
  await page.getByRole('menuitem', { name: 'Rules' }).click()
  await expect(inside(page, 'n2').locator('[data-variable="currentTerm"]')).toBeInViewport()
})

test('a message’s card has a line to it, and an opened server follows its menu @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open('?scenario=raft/figure-7')
  await lab.seek(10)
  await page.locator('[data-message="n1>n6#1"]').press('Enter')
  const gap = await page.locator('.message-card').evaluate((card) => {
    const [a, b] = [card, document.querySelector('[data-message][data-opened]')].map((one) =>
      one?.getBoundingClientRect(),
    ) as [DOMRect, DOMRect]
    const line = Number.parseFloat(getComputedStyle(card, '::before').width)
    return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom) - line
  })
  expect(gap).toBeCloseTo(-6, -1)
  await page.locator('.message-card').getByRole('button', { name: 'Close' }).click()
  await lab.choose('n3', 'Rules')
  await lab.choose('n3', 'Crash')
  await expect(inside(page, 'n3')).toContainText('(down)')
})

test('an address opens an algorithm, and a beat shows a refusal without the parts that played no role @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=paxos&rules=multi-paxos')
  await expect(inside(page, 'n1').locator('.algorithm-title')).toHaveText('Multi-Paxos')
  await page.evaluate((file) => window.netsplit.open(file), {
    format: 1,
    lab: 'raft',
    title: 'A refused vote',
    servers: 3,
    until: '1s',
    setup: { start: { logs: { n1: '1 1', n2: '1 2', n3: '1 2' } } },
    beats: [
      {
        run: { script: [{ at: '0ms', do: { timeout: 'n1' } }] },
        at: '100ms',
        tell: 'n2 refuses.',
        open: { server: 'n2', rule: 'vote.log', fired: true },
      },
    ],
  })
  await page.evaluate(() => window.netsplit.beat())
  const server = inside(page, 'n2')
  await expect(server.locator('.rule:visible').last()).toHaveAttribute('data-rule', 'vote.log')
  await expect(server.locator('[data-variable="currentTerm"]')).toBeVisible()
  await expect(server.locator('[data-variable="lastApplied"]')).toHaveCount(0)
})

test('in a hall the clicker turns the algorithm’s slides, and a server’s rules stay open as the story goes on @release', async ({
  lab,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open('?scenario=paxos/intro&present')
  await page.evaluate(() => window.netsplit.beat())
  await page.getByRole('button', { name: 'Rules', exact: true }).click()
  const server = inside(page, 'n1')
  await expect(server.getByText(/^Source: /)).toBeInViewport({ ratio: 0.99 })
  // The pseudocode takes two slides.
  const procedures = await server.locator('.procedure').all()
  const turn = procedures.length - (await server.locator('.procedure[style*="--slide: 1"]').count())
  for (const slide of [procedures.slice(0, turn), procedures.slice(turn)]) {
    await page.keyboard.press('PageDown')
    for (const procedure of slide) await expect(procedure).toBeInViewport({ ratio: 0.99 })
  }
  await server.getByRole('tab', { name: 'Decision' }).click()
  expect(await page.evaluate(() => window.netsplit.nextBeat())).toMatchObject({ step: 2 })
  await expect(server.locator('.rule[aria-current]')).toBeVisible()
})

test('the rules open at a lesson’s recap too @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open('?scenario=broadcast/total-order&step=10')
  await page.getByRole('button', { name: 'Finish' }).click()
  await page.getByRole('banner').getByRole('button', { name: 'Rules' }).click()
  await expect(page.getByRole('heading', { name: 'What it assumes' })).toBeVisible()
})
