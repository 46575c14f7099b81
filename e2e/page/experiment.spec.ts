import type { Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, test } from '../support/lab-page.ts'

const suggestions = (page: Page) => page.getByRole('group', { name: 'Things to try' }).getByRole('button')
const experiment = { name: /^Free play/ }

test('the welcome page leads to a running cluster with things to try', async ({ lab, page }) => {
  await page.goto('/')
  await page.getByRole('button', { name: 'Raft lab ›' }).click()
  await expect(page).toHaveURL(/\?lab=raft&topic=[\w-]+&sandbox$/)
  await expect(suggestions(page).nth(1)).toBeVisible()
  await expect(page.getByRole('region', { name: 'Welcome' })).toBeHidden()
  expect(await lab.state()).toMatchObject({ lab: 'raft', playing: true })
})

test('the header opens the topic on screen, and topics, Back and a reload keep the experiment @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=zookeeper&topic=znodes')
  await page.getByRole('banner').getByRole('button', experiment).click()
  await expect(page).toHaveURL(/\?lab=zookeeper&topic=znodes&sandbox$/)
  await lab.chooseTopic('Zab')
  await expect(page).toHaveURL(/topic=zab&sandbox$/)
  await page.goBack()
  await expect(lab.topic).toHaveText('Znodes')
  await lab.dispatch({ type: 'workload', workload: null })
  await page.reload()
  await pageReady(page)
  await expect(suggestions(page).first()).toBeVisible()
})

test('a story ends with Free play, and the speed’s pop-up lies on top of its buttons @release', async ({
  lab,
  page,
}) => {
  const script = [{ at: '10ms', title: 'The end', pause: true }]
  await lab.open('?lab=ping')
  const story = { format: 1, lab: 'ping', title: 'T', question: 'Who is there?', seed: 1, script, until: '1s' }
  await page.evaluate(async (file) => void (await window.netsplit.open(file)), story)
  await lab.playStory()
  await page.getByRole('button', { name: /^Speed/ }).click()
  await page.getByRole('button', { name: /^max/i }).click({ trial: true })
  await page.keyboard.press('Escape')
  await lab.caption.getByRole('button', experiment).click()
  await expect(page).toHaveURL(/\?lab=ping&topic=ping&sandbox$/)
})

test('the headline says what is stuck and why, and the suggestion is the way out', async ({ lab, page }) => {
  await lab.open('?lab=ping&experiment')
  await lab.advance(10)
  const boxes = () => Promise.all([lab.caption, suggestions(page).first()].map((one) => one.boundingBox()))
  await expect(suggestions(page).first()).toHaveText('Crash a2')
  const before = await boxes()
  await lab.suggested('Crash a2')
  await expect(lab.caption.getByRole('heading')).toContainText('a1 gets no answer from a2.')
  await expect(lab.caption.getByRole('list', { name: 'Steps' })).toContainText('You crashed a2')
  expect((await lab.state()).playing).toBe(true)
  expect(await boxes()).toEqual(before)
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByRole('group', { name: 'The reason' })).toContainText('a1 waits for a pong, but a2 is down.')
  await page.keyboard.press('Escape')
  await expect(suggestions(page).first()).toHaveText('Restart a2')
  await lab.suggested('Restart a2')
  await expect(lab.server('a2')).toHaveAttribute('data-status', 'up')
  await lab.suggested('Cut a2 off')
  await lab.suggested('Heal the network')
  await expect.poll(async () => (await lab.state()).commands.length).toBe(4)
  expect((await lab.state()).world).toMatchObject({ cuts: [] })
})

test('a cause leads to its moment @release', async ({ lab }) => {
  await lab.open('?lab=ping&experiment')
  await lab.seek(2_000)
  await lab.dispatch({ type: 'crash', process: 'a2' })
  await lab.advance(1_000)
  await lab.caption.getByRole('button', { name: 'You crashed a2' }).click()
  await expect(lab.page.getByRole('slider', { name: 'Moment' })).toHaveAttribute('aria-valuetext', /^2\.000/)
})

test('an unknown topic is named, with the known ones @release', async ({ lab, page }) => {
  await lab.open('?lab=zookeeper&topic=zap&experiment')
  await expect(page.getByRole('alert')).toContainText('no topic called “zap”; expected one of locks, znodes, zab')
})

test('a long title stands whole above the stage, and a phone keeps a story’s question @release', async ({
  lab,
  page,
}) => {
  const title = 'A leader that is cut off from the others goes on answering reads from its own copy'
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open('?lab=ping')
  for (const [more, words] of [
    [{}, title],
    [{ question: 'Who is there?' }, 'Who is there?'],
  ] as const) {
    const file = { format: 1, lab: 'ping', title, about: 'Words.', seed: 1, until: '1s', ...more }
    await page.evaluate(async (one) => void (await window.netsplit.open(one)), file)
    const heading = page.getByRole('main').getByRole('heading', { name: words })
    await expect(heading).toBeInViewport({ ratio: 1 })
    expect(await heading.evaluate((one) => one.scrollWidth <= one.clientWidth)).toBe(true)
  }
  await lab.open('?scenario=cap/intro')
  await expect(page.getByRole('main', { name: 'Both clusters' }).getByRole('heading', { name: /\?$/ })).toBeVisible()
})

test('on a phone a server’s menu is a sheet below the server, without keys @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open()
  await lab.seek(700)
  await lab.server('n2').click()
  const menu = page.getByRole('menu', { name: 'What to do with n2' })
  await expect(menu).toBeVisible()
  const sheet = await menu.boundingBox()
  expect(sheet).toMatchObject({ x: 0, width: 390 })
  expect(sheet?.y).toBeGreaterThan((await lab.place('n2')).y + 40)
  await expect(menu.locator('kbd:visible')).toHaveCount(0)
})

test('a named sandbox outlasts a reload, and any other name opens the plain one @release', async ({ lab, page }) => {
  const servers = page.locator('[data-server]')
  await lab.open('?lab=ring&sandbox=true')
  await expect(servers).toHaveCount(5)
  await lab.open('?lab=ring&sandbox=market')
  await page.reload()
  await expect(servers).toHaveCount(4)
  await lab.pause()
  await lab.more('Start again')
  await expect(page).toHaveURL(/topic=hashing&sandbox=market/)
  await expect(servers).toHaveCount(4)
  await page.getByRole('link', { name: 'Skip to the controls' }).press('Enter')
  await expect(lab.dock.getByRole('button', { name: 'Client: Ada' })).toBeFocused()
})
