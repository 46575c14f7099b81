import type { Page } from '@playwright/test'
import { expect, Lab, test } from '../../src/playwright/index.ts'
import { openDeck } from './reveal-deck.ts'

/** Puts a frame of 960 × 540 on a slide, and gives the fixture's page object for the lab in it. */
async function onSlide(page: Page, attributes: string): Promise<Lab> {
  await openDeck(page, ['Title', `<netsplit-lab ${attributes} style="width: 960px; height: 540px"></netsplit-lab>`])
  await page.keyboard.press('PageDown')
  const lab = await Lab.inFrame(page.locator('netsplit-lab iframe'))
  expect(await lab.frame.evaluate(() => [innerWidth, innerHeight])).toEqual([960, 540])
  return lab
}

/** Presses a button of the dock, and waits until the run has its command. */
async function press(lab: Lab, control: string): Promise<void> {
  const before = (await lab.advance(1)).commands.length
  const button = lab.frame.locator(`.dock [data-control="${control}"]`).first()
  await expect(button).toBeInViewport({ ratio: 1 })
  await button.click()
  await expect.poll(async () => (await lab.state()).commands.length).toBeGreaterThan(before)
}

async function crashByMenu(lab: Lab, id: string): Promise<void> {
  await lab.advance(1)
  await lab.server(id).click()
  await lab.frame.getByRole('menuitem', { name: /^Crash/ }).click()
  await expect(lab.server(id)).toHaveAttribute('data-status', 'down')
}

const invoke = (lab: Lab, client: string, operation: object) => lab.dispatch({ type: 'invoke', client, operation })

const lastOutcome = async (lab: Lab) => ((await lab.advance(500)).operations.at(-1) as { outcome: unknown }).outcome

test('Raft on a slide takes a write and a read after a crash and a cut', async ({ page }) => {
  const lab = await onSlide(page, 'lab=raft')
  await expect(lab).toHaveLeader(null, { withinMs: 5_000 })
  const first = (await lab.leader()) as string
  await crashByMenu(lab, first)
  const [lone = '', ...rest] = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== first)
  await lab.cut([lone], rest)
  await lab.advance(3_000)
  expect(rest).toContain(await lab.leader())
  // Ada asks the crashed server. Ben is on the majority's side.
  await lab.frame.getByRole('button', { name: 'Write or read as Ben' }).click()
  await press(lab, 'write')
  await lab.advance(500)
  await press(lab, 'read')
  expect(JSON.stringify(await lastOutcome(lab))).toContain('"value":"1"')
  await press(lab, 'heal')
  await expect(lab).toBeLinearizable()
  await expect(lab).toHaveNoViolation()
})

test('the ring on a slide takes a write and a read after a crash and a cut @release', async ({ page }) => {
  const lab = await onSlide(page, 'lab=ring servers=5')
  await crashByMenu(lab, 'n5')
  await lab.cut(['n4'], ['n3'])
  await lab.advance(3_000)
  await invoke(lab, 'c1', { type: 'put', key: 'slide', value: 'seven', via: 'n1' })
  await lab.advance(3_000)
  await invoke(lab, 'c2', { type: 'get', key: 'slide', via: 'n2' })
  expect(JSON.stringify(await lastOutcome(lab))).toContain('seven')
  await press(lab, 'write')
  await press(lab, 'read')
  await press(lab, 'heal')
  await expect(lab).toHaveNoViolation()
})

test('gossip on a slide spreads a rumour on one side of a cut, and notices a crash @release', async ({ page }) => {
  const lab = await onSlide(page, 'lab=gossip servers=6')
  await crashByMenu(lab, 'g6')
  await lab.cut(['g5'], ['g1', 'g2', 'g3', 'g4'])
  const tell = { type: 'tell', rumour: 'slide' }
  await lab.dispatch({ type: 'act', process: 'g1', action: tell })
  await expect(lab).toSatisfy('rumour slide has reached 4 servers', { withinMs: 10_000 })
  await expect(lab).not.toSatisfy('rumour slide has reached everyone')
  await press(lab, 'heal')
  await press(lab, 'write')
  await expect(lab).toSatisfy('everyone believes g6 is dead', { withinMs: 60_000 })
  await expect(lab).toHaveNoViolation()
})
