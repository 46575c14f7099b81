import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { saveAndCheckCopy } from './teachers-copy.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const pictureText = async (page: Page) =>
  (await page.locator('.practice-picture > svg').getAttribute('aria-label')) ?? ''

async function download(page: Page, name: string) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  return { name: file.suggestedFilename(), buffer: readFileSync(await file.path()), mimeType: 'application/json' }
}

/** Works a Raft election from the picture's alternative text, and clicks the servers that can win, or the others. */
async function elect(page: Page, rightly = true): Promise<void> {
  const logs = [...(await pictureText(page)).matchAll(/(n\d): (.*)\./g)].map(([, id = '', log = '']) => ({
    id,
    rank: 100 * Number(log.split(' ').at(-1)) + log.split(' ').length,
  }))
  for (const { id, rank } of logs)
    if (logs.filter((one) => one.rank <= rank).length > 2 === rightly) await button(page, id).click()
}

/** Fills in vectors likewise, after `wrong` wrong ones. */
async function stamp(page: Page, wrong: number): Promise<void> {
  const text = await pictureText(page)
  const lanes = [...text.matchAll(/events (.*)\./g)].map(([, names = '']) => names.split(', '))
  const arrows = [...text.matchAll(/(\w) to (\w)/g)].map(([, from, to]) => [from, to])
  const edges = [...arrows, ...lanes.flatMap((names) => names.slice(1).map((to, i) => [names[i], to]))]
  const pastOf = (name = ''): string[] => [name, ...edges.flatMap(([from, to]) => (to === name ? pastOf(from) : []))]
  for (const [i, field] of (await page.locator('.practice-question').getByRole('textbox').all()).entries()) {
    const past = pastOf((await field.getAttribute('aria-label'))?.at(-1))
    await field.fill(
      i < wrong ? '9 9 9' : lanes.map((names) => names.filter((name) => past.includes(name)).length).join(),
    )
  }
}

test('a wrong answer gets its rule, its lesson, a second try and its run, and comes back in the review', async ({
  page,
}) => {
  await page.goto('?practice=raft-election.medium.1.7')
  const asked = await pictureText(page)
  await button(page, 'Check').click()
  await expect(page.getByText('Choose at least one.')).toBeVisible()
  await elect(page, false)
  await button(page, 'Check').click()
  await expect(page.getByRole('blockquote')).toContainText('A voter refuses')
  await expect(page.getByText(/Right:|ends with term|missed|with \d votes?/)).toHaveCount(0)
  await button(page, 'Check again').click()
  await expect(page.getByText('This is your first answer again.')).toBeVisible()
  await button(page, /^Lesson: /).click()
  await expect(page.getByRole('heading', { name: /^n5’s log is less up-to-date/ })).toBeVisible()
  await page.goBack()
  await button(page, 'n2').click()
  await button(page, 'Check again').click()
  await expect(page.getByRole('blockquote')).toContainText(/A voter refuses.*n5 ends with term/)
  await expect(page.getByText(/^wins with \d votes$/).first()).toBeVisible()
  await button(page, 'Watch it run').click()
  await button(page, /Let n5 campaign/).click()
  await expect(page.getByText(/^n5 cannot win\.$/).first()).toBeVisible()
  await page.goBack()
  await expect(page.getByRole('heading', { name: 'Not right' })).toBeVisible()

  await page.goto('?practice')
  await expect(button(page, /^Who can win/)).toContainText('0 of 1 right')
  await button(page, 'Review: 1 question missed').click()
  expect(await pictureText(page)).toBe(asked)
  await elect(page)
  await button(page, 'Check').click()
  await button(page, 'Next question').click()
  await expect(page.getByText('Mixed review: 2 of 7')).toBeVisible()
  await page.goBack()
  await expect(button(page, 'Mixed review')).toBeVisible()
})

test('a teacher sets homework, three students hand it in, one of them twice, and each gets feedback @release', async ({
  page,
}) => {
  test.slow()
  await page.goto('?assignments')
  for (const name of ['Who can win with these logs?', 'Label these vector clocks'])
    await page.getByRole('checkbox', { name }).check()
  await page
    .getByRole('group', { name: /^Who can win/ })
    .getByRole('button', { name: 'Questions: one more' })
    .click()
  await page.getByLabel('Title').fill('Week 5')
  const copy = await saveAndCheckCopy(page)
  const link = page.getByLabel('Link for the students')
  await expect(link).toHaveValue(/week-5/)
  await page.goto(await link.inputValue())
  const seen = new Set<string>()
  const handIns = [] as Awaited<ReturnType<typeof download>>[]
  const sittings = [
    ['Ben', 1],
    ['Ben', 0],
    ['Ada', 0],
    ['Cleo', 1],
  ] as const
  for (const [day, [name, wrong]] of sittings.entries()) {
    await page.clock.setFixedTime(`2030-03-0${day + 1}T09:00:00Z`)
    await page.getByLabel('Your name').fill(name)
    await page.getByLabel('Student ID').fill(`${name} 7`)
    // In his second sitting, Ben corrects only his vector.
    await button(page, day === 1 ? /: Label these/ : /: Who can win/).click()
    for (const [i, onward] of ['Next question', 'Next exercise', 'Done'].entries()) {
      if (day === 1 && i < 2) continue
      await expect(button(page, onward)).toBeVisible()
      // The next picture comes a moment after its button. Only Ben sees one twice.
      await expect.poll(async () => seen.has(await pictureText(page))).toBe(day === 1)
      seen.add(await pictureText(page))
      await (i < 2 ? elect(page, name !== 'Cleo' || i > 0) : stamp(page, wrong))
      await button(page, onward).click()
    }
    await expect(page.getByText('2 of 2 exercises done.')).toBeVisible()
    handIns.unshift({ ...(await download(page, 'Save hand-in')), name: `${4 - day}.json` })
  }
  expect(seen.size).toBe(9)
  expect(handIns[0]?.buffer.toString()).not.toContain('seed')

  await page.goto('?assignments=mark')
  await page.getByLabel('Choose a zip or files').setInputFiles([...handIns, copy])
  await expect(page.getByRole('region', { name: 'Marks' }).getByRole('row')).toHaveText([
    /^Student/,
    /^Average2\.58 of 31\.67 of 20\.92 of 1$/,
    /^Ada.*3 of 3/,
    /^Ben.*3 of 3/,
    /Earlier: 2\.75 of 3 \(2030-03-01 09:00 UTC\)/,
    /^Cleo.*1\.75 of 3/,
    /^Who can win/,
  ])
  expect((await download(page, 'Feedback for Cleo')).buffer.toString()).toMatch(/1\.75 of 3[^]*“<bdi>9 9 9/)
  expect((await download(page, 'Save feedback')).buffer.toString()).toMatch(/ada-ada-7-feedback[^]*ben-ben-7-feedback/)
  await button(page, /^Question 1\. The vector/).click()
  await expect(page.getByRole('heading', { name: 'Partly right: 75 %' })).toBeVisible()
  expect(page.url()).not.toContain('vector-clocks')
  await button(page, 'Back to the marks').click()
  await expect(button(page, 'Save CSV')).toBeVisible()
})

test('a right second try counts as missed, and a late answer is replayed @release', async ({ page }) => {
  await page.goto('?practice=rpc-retries.hard.1.77')
  await page.getByRole('textbox', { name: /^How many times/ }).fill('2')
  for (const [time, check] of Object.entries({ '460 ': 'Check', '190 ': 'Check again' })) {
    await page.getByRole('textbox', { name: /^At which time/ }).fill(time)
    await button(page, check).click()
  }
  await expect(page.getByRole('heading', { name: 'Right, at the second try' })).toBeFocused()
  await button(page, 'Watch it run').click()
  for (let i = 0; i < 3; i++) await page.keyboard.press('Enter')
  await expect(page.getByText('At 190 ms, the answer to try 1 reaches the shop')).toBeVisible()
  await button(page, 'All exercises').click()
  await expect(button(page, 'Review: 1 question missed')).toBeVisible()
})

test('in a low window, the first wrong part is in view, and the buttons say that they cover more @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 480 })
  await page.goto('?practice=quorum-sizes.hard.1.41')
  await page.getByRole('textbox', { name: /largest W/ }).fill('4')
  await page.getByRole('textbox', { name: /smallest R/ }).fill('3')
  await page.getByRole('checkbox', { name: 'D' }).check()
  await button(page, 'Check').click()
  const more = button(page, /^More below/)
  await expect(more).toBeVisible()
  const rule = (await page.getByRole('blockquote').first().boundingBox())!
  expect(rule.y + rule.height).toBeLessThan((await more.boundingBox())!.y)
  await page.mouse.wheel(0, 2000)
  await expect(more).toHaveCount(0)
})

test('a rumour is chosen in the picture by keyboard, and giving up fills the empty boxes @release', async ({
  page,
}) => {
  await page.goto('?practice=gossip-rumours.hard.1.7')
  await button(page, 'g4: alive #8').press('Space')
  await expect(page.getByRole('group', { name: 'row for g4' }).getByLabel('alive #8')).toBeChecked()
  await page.goto('?practice=chord-lookup.hard.1.7')
  await button(page, 'Show the answer').click()
  await expect(page.getByLabel('Finger 1 of node 30')).toHaveValue('34')
})

test('the page exports all formats, under a title in any script', async ({ page }) => {
  await page.goto('?practice=export')
  await page.getByRole('checkbox', { name: 'What is committed?' }).check()
  await page.getByLabel('Title').fill('分布式 <b>')
  for (const [name, start] of Object.entries({
    'Moodle XML': '<?',
    'QTI for Canvas': 'PK',
    'Sheet (PDF)': '%P',
    'Key (PDF)': '%P',
  }))
    expect((await download(page, name)).buffer.toString('latin1', 0, 2)).toBe(start)
})

test('a question is accessible on a phone, before and after its answer @release', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('?practice=chord-lookup.hard.1.1')
  for (const name of ['Check', 'Show the answer', 'All exercises']) {
    await button(page, name).click()
    expect((await axeOf(page).analyze()).violations).toEqual([])
    expect(await page.getByRole('dialog').evaluate((dialog) => dialog.scrollWidth)).toBeLessThanOrEqual(390)
  }
})

test('My own numbers works out typed stamps, and opens the start dialog with a question’s tables @release', async ({
  page,
}) => {
  await page.goto('?practice=ntp-offset.easy.1.7')
  await button(page, 'My own numbers').click()
  await expect(button(page, 'Use the example')).toBeVisible()
  for (const [i, stamp] of ['10', '40', '50', '3,0'].entries()) await page.getByLabel(`T${i + 1}:`).fill(stamp)
  await expect(page.locator('.own-numbers').getByRole('alert')).toContainText('found “3,0”')
  await page.getByLabel('T4:').fill('30')
  await expect(page.getByRole('heading', { name: 'The offset is 25 ms' })).toBeVisible()
  await expect(page).toHaveURL(/1\.7\.own$/)

  await page.goto('?practice=heartbeat-tables.hard.1.3')
  await expect(button(page, 'Check')).toBeVisible()
  await expect(button(page, 'My own numbers')).toHaveCount(0)
  await button(page, 'Show the answer').click()
  await button(page, 'My own numbers').click()
  await expect(page.getByRole('heading', { name: 'What if g2’s table reaches g1 at 114 s?' })).toBeVisible()
})

test('My own numbers keeps the crashes and the join of a question @release', async ({ page }) => {
  for (const [kind, title] of [
    ['raft-election', /^Who can win the next election without n\d/],
    ['ring-owners', /^Which keys move to n6/],
  ] as const) {
    await page.goto(`?practice=${kind}.hard.1.3`)
    await button(page, 'Show the answer').click()
    const key = await page.locator('.practice-feedback > div > p > b').last().innerText()
    // Only one of the owner's two positions takes the key.
    if (kind === 'ring-owners') await expect(page.locator('.practice-verdicts[data-group="name"]')).toHaveCount(1)
    await button(page, 'My own numbers').click()
    const finding = page.locator('.start-finding').filter({ hasText: title })
    await expect(finding.locator('p')).toHaveText(new RegExp(`^${key.replaceAll(', ', '(,| and) ')}\\.`))
  }
})
