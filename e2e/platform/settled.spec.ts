import { Lab } from '../../src/playwright/lab.ts'
import { expect, test } from '../support/lab-page.ts'
import { delayScripts, delayWorkers } from '../support/lag.ts'

test('state() waits for a link that was just pasted @release', async ({ lab, page }) => {
  await lab.open('?lab=ring&seed=9')
  await lab.seek(700)
  const { hash } = new URL(await page.evaluate(() => window.netsplit.link()))
  await delayWorkers(page, 60)
  await lab.open('?lab=ping')
  const state = await page.evaluate((link) => {
    location.hash = link
    return window.netsplit.state()
  }, hash)
  expect(state).toMatchObject({ lab: 'ring', seed: 9, atMs: 700 })
})

test('a lesson opens at its first beat, although the second has the same instant @release', async ({ lab, page }) => {
  await lab.open()
  const lesson = { lab: 'raft', beats: [{ tell: 'First.' }, { tell: 'Second.' }] }
  const beat = await page.evaluate((file) => window.netsplit.open(file).then(() => window.netsplit.beat()), lesson)
  expect(beat).toMatchObject({ step: 1, page: 1 })
  await expect(page.getByRole('heading', { name: 'First.' })).toBeVisible()
})

test('settled() waits for late code and a late engine', async ({ lab, page }) => {
  await delayWorkers(page, 200)
  await lab.open('?lab=ping')
  await delayScripts(page, 200)
  await page.keyboard.press('i')
  await lab.settled()
  expect(await page.getByRole('tab', { name: 'Events' }).isVisible()).toBe(true)
  await lab.choose('a2', /^Crash/)
  await lab.settled()
  expect(await lab.server('a2').getAttribute('data-status')).toBe('down')
})

test('?paused, pause() and play(0) stop the clock, and a speed that is too low gets a warning @release', async ({
  lab,
  page,
}) => {
  const play = (speed: number) => page.evaluate(async (given) => (await window.netsplit.play(given)).playing, speed)
  await lab.open('?lab=raft')
  expect([(await lab.state()).playing, new URL(page.url()).search]).toEqual([false, '?lab=raft'])
  for (const scenario of ['raft/leader-crash', 'acks/same-crash']) {
    await new Lab(page).open(scenario)
    expect([await play(0.02), await play(0), await play(0.02)]).toEqual([true, false, true])
    const { atMs } = await new Lab(page).pause()
    await lab.settled()
    expect(await lab.state()).toMatchObject({ atMs, playing: false })
  }
  await play(0.001)
  expect(lab.said.splice(0)).toEqual(['warning: play: the least speed is 0.01, which replaces 0.001'])
})
