import type { Page } from '@playwright/test'
import { builtInFiles } from '../../src/cli/built-in.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { fileAt, lessonOf } from './lesson-card.ts'

function partsOf(page: Page) {
  const course = page.getByRole('dialog', { name: /^(Lessons|Labs|Exercises)$/ })
  return {
    course,
    cards: course.getByRole('listitem'),
    search: course.getByRole('searchbox'),
    lesson: page.getByRole('region', { name: 'Lesson', exact: true }),
    show: (name: string) => course.getByRole('group', { name: 'Show' }).getByRole('button', { name }).click(),
  }
}

test('the course continues a lesson at the step where it was left', async ({ lab, page }) => {
  const { course, cards, lesson } = partsOf(page)
  await lab.open('?course')
  await course.getByRole('button', { name: 'Start: What is a distributed system?' }).click()
  await expect(lesson).toContainText('Step 1 of')
  await lessonOf(page).goTo(3)
  await expect(page).toHaveURL(/\?scenario=ring\/why-distribute&step=3$/)
  await lab.open()
  await page.keyboard.press('g')
  await expect(cards.first()).toContainText(/Lesson 1\.1 · \d+ min.*Step 3 of \d+/)
  await course.getByRole('button', { name: 'Continue: What is a distributed system?' }).click()
  await expect(lesson).toContainText('Step 3 of')
  await expect(page).toHaveURL(/\?scenario=ring\/why-distribute&step=3$/)
})

test('a lesson with two sides continues too, and a finished lesson counts as done @release', async ({ lab, page }) => {
  const { course, cards } = partsOf(page)
  const kept = { 'ring/why-distribute': { step: 9, of: 9 }, 'cap/what-a-cut-costs': { step: 4, of: 9, left: 3 } }
  await page.addInitScript((text) => localStorage.setItem('netsplit.lessons', text), JSON.stringify(kept))
  await lab.open('?course')
  await expect(cards.first()).toContainText('Done')
  await expect(course).toContainText(/1 of \d+ done/)
  await course.getByRole('button', { name: 'Continue: The CAP theorem' }).click()
  await expect(course).toBeHidden()
  await lessonOf(page).at(3)
  await expect(page).toHaveURL(/\?scenario=cap\/what-a-cut-costs&step=3$/)
})

test('the address names the open course, Back closes it, and a reload keeps the run behind it @release', async ({
  lab,
  page,
}) => {
  const { course } = partsOf(page)
  const button = page.getByRole('button', { name: 'Lessons', exact: true })
  await lab.open('?seed=7')
  await lab.choose('n1', /^Crash/)
  await lab.advance(200)
  const before = await lab.fingerprint()
  await button.click()
  await expect(course).toBeVisible()
  await expect(page).toHaveURL(/\?seed=7&course$/)
  await page.goBack()
  await expect(course).toBeHidden()
  await expect(button).toBeFocused()
  await page.goForward()
  await expect(course).toBeVisible()
  await page.reload()
  await pageReady(page)
  await course.getByRole('button', { name: 'Back to Raft' }).click()
  await expect(course).toBeHidden()
  await expect(page).toHaveURL(/\?seed=7$/)
  expect(await lab.fingerprint()).toBe(before)
  await lab.open('?gallery')
  await expect(course).toBeVisible()
  await expect(page).toHaveURL(/\?course$/)
  await page.keyboard.press('Escape')
  await expect(course).toBeHidden()
  await expect(page).not.toHaveURL(/course/)
})

test('everything has a picture, and the search filters by lab and topic @release', async ({ lab, page }) => {
  const { course, cards, search, show } = partsOf(page)
  await lab.open('?course')
  for (const kind of ['Labs', 'Lessons', 'Exercises']) {
    await show(kind)
    expect(await cards.count()).toBeGreaterThan(7)
    await expect(course.locator('.course-picture > *')).toHaveCount(await cards.count())
  }
  await expect(page).toHaveURL(/\?exercises$/)
  await expect(course.getByRole('region', { name: 'Raft', exact: true })).toContainText(
    /By hand.*Goal: .*In the lab.*As a server.*In JavaScript/,
  )
  await page.keyboard.press('/')
  await page.keyboard.type('ring quorums')
  await expect(search).toHaveValue('ring quorums')
  await expect(cards.first()).toContainText('Quorums: make reads and writes overlap')
  await show('Labs')
  await expect(cards.first()).toContainText('Hash ring · ')
  await expect(cards.filter({ hasText: /Lesson \d|Goal:|Kafka · / })).toHaveCount(0)
  await search.fill('ring')
  await expect(course.getByRole('status')).toHaveText(/^\d+ found$/)
  await search.fill('ring quorums')
  await expect(cards.first()).toContainText('Hash ring · quorums')
  await cards.first().getByRole('button').press('Enter')
  await expect(course).toBeHidden()
  await expect.poll(async () => (await lab.state()).lab).toBe('ring')
})

test('the list of chapters follows the scroll, and scrolls to a chapter @release', async ({ lab, page }) => {
  const { course } = partsOf(page)
  await lab.open('?course')
  const contents = course.getByRole('navigation', { name: 'Contents' })
  await expect(contents.locator('[aria-current]')).toContainText('Why distribute?')
  await course.getByRole('heading', { name: /^12 Paxos/ }).evaluate((heading) => heading.scrollIntoView())
  await expect(contents.locator('[aria-current]')).toContainText('12 Paxos')
  await contents.getByRole('button', { name: /^7 Quorums/ }).click()
  await expect(course.getByRole('heading', { name: /^7 Quorums/ })).toBeFocused()
  await expect(course.getByRole('heading', { name: /^7 Quorums/ })).toBeInViewport()
})

test('a chapter leads from its lessons to its exercises and back, and an old link to its review @release', async ({
  lab,
  page,
}) => {
  const { course } = partsOf(page)
  const locks = course.getByRole('region', { name: 'Leaders and locks' })
  await lab.open('?course')
  await expect(course.getByRole('heading', { name: 'In practice' })).toBeVisible()
  await locks.getByRole('button', { name: /^\d+ exercises/ }).click()
  await expect(page).toHaveURL(/\?exercises$/)
  await expect(locks.getByRole('heading')).toBeFocused()
  await expect(locks.getByRole('heading')).toBeInViewport()
  await locks.getByRole('button', { name: /^\d+ lessons/ }).click()
  await expect(locks).toContainText('The bully election')
  await expect(locks.getByRole('heading')).toBeInViewport()
  await lab.open('?practice=review.9')
  await expect(page.getByText('Review up to “Raft”')).toBeVisible()
})

const SEARCHES = [
  ['2PC', 'two-phase commit', 'Two-phase commit'],
  ['FLP', 'FLP', 'System models and FLP'],
  ['happens-before', 'happened before', 'Happened before, and Lamport clocks'],
  ['livelock', 'livelock', 'The four properties'],
  ['Byzantine', 'Byzantine', 'The Byzantine generals'],
  ['consistent hashing', 'consistent hashing', 'Consistent hashing'],
  ['Lamport clock', 'Lamport clock', 'Happened before, and Lamport clocks'],
  ['acks=1', 'acks', 'Replicas and acks'],
  ['linearizability', 'linearizable', 'Consistency models'],
  ['atomic broadcast', 'total order', 'Total order'],
  ['split vote', 'split vote', 'Leader election'],
] as const

test('the search lists one definition and then the lesson, or says that a subject is left out @release', async ({
  lab,
  page,
}) => {
  const { course, cards, search } = partsOf(page)
  await lab.open('?course')
  await expect(course.getByRole('region', { name: 'What the course leaves out' })).toContainText('three-phase commit')
  for (const [typed, term, lesson] of SEARCHES) {
    await search.fill(typed)
    await expect(course.getByRole('term')).toHaveText([term])
    await expect(course.getByRole('definition').getByRole('button')).toContainText(lesson)
    await expect(cards.first()).toContainText(lesson)
  }
  for (const typed of ['Maekawa', 'three-phase commit', 'operational transformation', 'Kademlia']) {
    await search.fill(typed)
    await expect(course.getByRole('status')).toContainText(`The course leaves out ${typed}`)
  }
  await search.fill('sourdough recipe')
  await expect(course.getByRole('status')).toContainText('No lesson, lab or exercise')
})

for (const theme of ['paper', 'night']) {
  test(`axe finds nothing on the Course page in the ${theme} theme @release`, async ({ lab, page }) => {
    const { course, search, show } = partsOf(page)
    const findings = async () => (await axeOf(page).analyze()).violations
    await lab.open(`?course&theme=${theme}`)
    await expect(course).toBeVisible()
    expect(await findings()).toEqual([])
    await show('Exercises')
    expect(await findings()).toEqual([])
    await search.fill('2PC')
    await expect(course.getByRole('term')).toBeVisible()
    expect(await findings()).toEqual([])
  })
}

test('the menu of labs has them by subject, each with a picture and its topics @release', async ({ lab, page }) => {
  await lab.open()
  await page.getByRole('button', { name: 'Lab: Raft' }).click()
  const menu = page.getByRole('menu', { name: 'Labs' })
  const group = menu.getByRole('group', { name: 'Byzantine faults' })
  await expect(group.getByRole('menuitem', { name: 'PBFT' })).toBeVisible()
  await expect(menu.getByText(/theme/)).toHaveCount(0)
  await expect(menu.getByRole('group', { name: 'Tools' }).getByRole('menuitem')).toHaveCount(3)
  await expect(menu.locator('.thumbnail')).toHaveCount(await menu.locator('.lab-card').count())
  await menu.getByRole('menuitemradio', { name: /^Gossip/ }).press('Enter')
  await expect.poll(async () => (await lab.state()).lab).toBe('gossip')
  await expect(page.getByRole('button', { name: 'Lab: Gossip' })).toBeFocused()
})

test('the menu of labs opens a topic of another lab @release', async ({ lab, page }) => {
  await lab.open()
  await page.getByRole('button', { name: /^Lab:/ }).click()
  await page.getByRole('menuitem', { name: 'PBFT' }).click()
  await expect(page).toHaveURL(/scenario=generals\/intro-pbft/)
})

test('the recap leads to the next lesson, and Back returns to the course @release', async ({ lab, page }) => {
  const { course, lesson } = partsOf(page)
  await lab.open('?lab=ping&course')
  await course.getByRole('button', { name: /^Leader election/ }).click()
  await expect(page).toHaveURL(/\?scenario=raft\/elections&step=1$/)
  await lesson.getByRole('slider', { name: 'Step' }).press('End')
  await lesson.getByRole('button', { name: 'Finish' }).click()
  await lesson.getByRole('button', { name: 'Next lesson: Log replication' }).click()
  await expect(page).toHaveURL(/\?scenario=raft\/replication&step=1$/)
  await page.goBack()
  await expect(page).toHaveURL(/raft\/elections/)
  await page.goBack()
  await expect(course).toBeVisible()
  await course.getByRole('button', { name: 'Back to Ping' }).click()
  await expect(course).toBeHidden()
  await expect(page).toHaveURL(/\?lab=ping$/)
})

test('a lesson of the short path leads to the next one, from its recap and from the course', async ({ lab, page }) => {
  const { course, lesson } = partsOf(page)
  const name = /^Next on the short path: /
  await lab.open('?scenario=ring/why-distribute')
  await lesson.getByRole('slider', { name: 'Step' }).press('End')
  await lessonOf(page).turnTo(lesson.getByRole('button', { name: /^Next lesson/ }))
  await expect(lesson.getByRole('button', { name: /^Next lesson/ })).toBeInViewport({ ratio: 1 })
  const finished = await page.evaluate(() => localStorage.getItem('netsplit.lessons') ?? '')
  await lesson.getByRole('button', { name }).click()
  await expect(page).toHaveURL(/scenario=ring\/consistent-hashing/)
  await lesson.getByRole('slider', { name: 'Step' }).press('End')
  await lessonOf(page).turnTo(lesson.getByRole('button', { name: /^Next on the short path/ }))
  await page.addInitScript((text) => localStorage.setItem('netsplit.lessons', text), finished)
  await lab.open('?course')
  await course.getByRole('button', { name }).click()
  await expect(page).toHaveURL(/scenario=ring\/consistent-hashing/)
})

test('the menu of labs offers the lesson on the current topic @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-byzantine')
  await page.getByRole('button', { name: /^Lab:/ }).click()
  await page.getByRole('menuitem', { name: /^Lesson .*Byzantine/ }).click()
  await expect(page).toHaveURL(/scenario=generals\/three-generals/)
})

test('a lesson’s title opens its steps, its neighbours and its lab, and Back returns @release', async ({
  lab,
  page,
}) => {
  const title = page.getByRole('button', { name: /^Outline: / })
  await lab.open('?scenario=cap/what-a-cut-costs')
  await title.click()
  await page.getByRole('menuitem', { name: /Consistency models/ }).click()
  await expect(page).toHaveURL(/scenario=clocks\/consistency-models/)
  await lessonOf(page).at(1)
  await title.click()
  const step = page.getByRole('group', { name: 'In this lesson' }).getByRole('menuitemradio').nth(2)
  const number = Number(await step.locator('i').textContent())
  await step.click()
  await lessonOf(page).at(number)
  await page.goBack()
  await expect(page).toHaveURL(/scenario=cap\/what-a-cut-costs/)
  await lessonOf(page).at(1)
  await title.click()
  await page.getByRole('menuitem', { name: 'Open the lab: Raft' }).click()
  await expect(page).toHaveURL(/lab=raft&.*sandbox/)
})

test('leaving the course returns to the comparison that it covered @release', async ({ lab, page }) => {
  await lab.open('?scenario=cap/intro')
  const comparison = page.locator('.shell[data-sides]')
  const back = page.getByRole('button', { name: 'Back to the comparison' })
  for (const leave of [() => back.click(), () => page.goBack()]) {
    await comparison.getByRole('button', { name: 'Lessons', exact: true }).click()
    await expect(back).toBeVisible()
    await leave()
    await expect(comparison.getByRole('region', { name: 'Caption' })).toBeVisible()
    await expect(page).toHaveURL(/\?scenario=cap\/intro$/)
  }
})

test('Enter in the search opens the best match, and its recap has one exercise', async ({ lab, page }) => {
  const { search, lesson } = partsOf(page)
  const exercise = lesson.getByRole('button', { name: /^Exercise: One leader a term/ })
  await lab.open('?lab=ping&course')
  await search.fill('split vote')
  await search.press('Enter')
  await expect(page).toHaveURL(/scenario=raft\/elections/)
  await lesson.getByRole('slider', { name: 'Step' }).press('End')
  await lessonOf(page).turnTo(exercise)
  await expect(lesson.locator('> button, footer button')).toHaveText([
    /^Exercise/,
    /short path/,
    'Back',
    /^Next lesson/,
  ])
  await exercise.click()
  await expect(page.getByText('No term may have two leaders')).toBeVisible()
})

for (const [story, lesson] of [
  ['generals/intro', 'generals/two-generals'],
  ['cap/intro', 'cap/what-a-cut-costs'],
] as const) {
  test(`the last button of ${story} goes on in its lesson, after the story @release`, async ({ lab, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await lab.open(`?scenario=${story}`)
    const { beat, nextBeat } = lessonOf(page)
    const onward = page.getByRole('button', { name: 'Go on with the lesson' })
    for (let shown = await beat(); shown !== null && !(await onward.isVisible());) shown = await nextBeat()
    await onward.click()
    await expect(page).toHaveURL(new RegExp(`scenario=${lesson}`))
    const { beats = [] } = fileAt(builtInFiles().find(({ id }) => id === lesson)?.path ?? '')
    const { tell, ask, do: task } = beats.find((one) => one.story === undefined) ?? {}
    await expect(partsOf(page).lesson).toContainText(tell ?? ask ?? task ?? 'a beat after the story')
  })
}

test('the last lesson moves between labs, forwards and back @release', async ({ lab, page }) => {
  const { lesson } = partsOf(page)
  await lab.open('?scenario=raft/end-to-end&step=6')
  await lesson.getByRole('button', { name: 'Store the receipt' }).click()
  await expect(page.locator('[data-server="n3"]')).toBeVisible()
  await expect(page).toHaveURL(/\?scenario=raft\/end-to-end&step=7$/)
  await lesson.getByRole('button', { name: 'Back' }).click()
  await expect(page.locator('[data-server="till"]')).toBeVisible()
  await lessonOf(page).at(6)
})

test('the last lesson counts the sales of its Kafka run, and shares that run @kafka @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=raft/end-to-end&step=14')
  for (const name of [/: all, .*Sales: 7$/, /: by offset, .*Sales: 4$/, /: by key, .*Sales: 3$/])
    await expect(page.getByRole('img', { name })).toBeVisible()
  const fingerprint = await lab.fingerprint()
  await page.keyboard.press('s')
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  await lab.open(`?lab=ping${new URL(link).hash}`)
  await expect(page.getByText('This is the moment that was shared')).toBeVisible()
  expect([(await lab.state()).lab, await lab.fingerprint()]).toEqual(['kafka', fingerprint])
})
