import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { MISTAKES } from '../../src/labs/raft/protocol/config.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { serveFolder } from '../support/static-server.ts'
import { lessonOf } from './lesson-card.ts'

const ROOT = join(import.meta.dirname, '../..')
/** It has a speaker note that begins with SECRET, and a question at step 2. */
const LESSON = join(ROOT, 'src/files/saved-runs/saved/e246d58b/class/own-lesson.yaml')
const TITLE = 'Systems <b>101</b>'
const CARDS = [/^Leader election/, /^Glück mit acks=1/, /^Two leaders in one term/, /^Homework 1/]

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const courseOf = (page: Page) => page.getByRole('dialog', { name: 'Your course', exact: true })

async function expectCourse(page: Page): Promise<void> {
  await expect(courseOf(page).getByRole('heading', { level: 1 })).toHaveText(TITLE)
  await expect(courseOf(page).getByRole('region', { name: '1 Leaders' }).getByRole('listitem')).toHaveText(CARDS)
}

/** Returns the number of actions: a click, a filled field or a chosen file each count as one. */
async function setUpWeek(page: Page): Promise<number> {
  const field = (name: string): Locator => page.getByLabel(name, { exact: true })
  const tick = (name: string) => () => page.getByRole('checkbox', { name, exact: true }).check()
  const press = (name: string | RegExp) => () => button(page, name).click()
  const actions = [
    () => page.getByRole('banner').getByRole('button', { name: 'Lessons', exact: true }).click(),
    press('For teachers'),
    press('Start an empty course'),
    () => field('Title of the course').fill(TITLE),
    () => field('Title of week 1').fill('Leaders'),
    press('Add to week 1'),
    tick('Leader election'),
    press('Your own'),
    async () => {
      await field('Add a lesson, exercise or assignment file').setInputFiles(LESSON)
      await expect(page.getByText('Added “Glück mit acks=1” to week 1')).toBeVisible()
    },
    () => page.locator('.build-picker').getByText('Exercises', { exact: true }).click(),
    tick('Two leaders in one term, by mistake'),
    press('New assignment'),
    tick('Echo'),
    () => field('Weight of Echo').fill('10'),
    () => field('Title').fill('Homework 1'),
    press('Add to my course'),
    async () => {
      await expect(page.getByText('1 week, 4 items')).toBeVisible()
      await button(page, 'Copy link').click()
    },
  ]
  for (const act of actions) await act()
  return actions.length
}

async function download(page: Page, name: string, path: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  await file.saveAs(path)
  return readFileSync(path, 'utf8')
}

test('a teacher sets up a week, and a student opens it as a link, a file and a site', async ({ lab, page }, info) => {
  test.slow()
  const { lesson, at, next, turnTo } = lessonOf(page)
  await lab.open()
  expect(await setUpWeek(page)).toBe(17)
  const mine = info.outputPath('mine.yaml')
  const theirs = info.outputPath('theirs.yaml')
  const site = info.outputPath('site')
  expect(await download(page, 'Save my copy', mine)).toContain('SECRET')
  expect(await download(page, 'Save for students', theirs)).not.toContain('SECRET')
  expect((await axeOf(page).analyze()).violations).toEqual([])
  const link = await page.getByLabel('Link for the students').inputValue()

  await page.goto('/favicon.svg')
  await page.goto(link)
  await expectCourse(page)
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill('Glück')
  await page.getByRole('link', { name: /^Glück.*Your course/ }).click()
  await next(2)
  await turnTo(lesson.getByRole('radio'))
  await lesson.getByRole('radio', { name: /^No, acks=1/ }).check()
  await page.reload()
  await at(2)
  await turnTo(lesson.getByRole('radio'))
  await expect(lesson.getByRole('radio', { name: /^No, acks=1/ })).toBeChecked()
  await lab.more('Share')
  await expect(page.getByLabel('Link to the lesson')).toHaveValue(/#lesson=1\.kafka\./)
  await expect(page.getByLabel('Include my speaker notes')).toBeHidden()
  await page.keyboard.press('Escape')
  await next(4)
  await turnTo(lesson.getByRole('button', { name: 'Finish' }))
  await lesson.getByRole('button', { name: 'Finish' }).click()
  await expect(button(page, /^Next exercise/)).toBeVisible()
  await button(page, 'Lessons').click()
  await expect(button(page, /^Continue: Two leaders/)).toBeVisible()
  await expect(button(page, /^Glück/)).toContainText('Done')
  expect((await axeOf(page).analyze()).violations).toEqual([])
  await button(page, /^Homework 1/).click()
  await expect(page.getByText('Program, 10 points')).toBeVisible()
  await button(page, 'Back to the course').click()
  await button(page, 'Leave this course').click()
  await expect(page.getByRole('dialog', { name: 'Lessons' })).toContainText('step by step')

  await page.getByLabel('Scenario file').setInputFiles(theirs)
  await expectCourse(page)
  await expect(button(page, /^Glück/)).toContainText('Done')

  const made = spawnSync(process.execPath, ['--import', 'tsx', 'src/cli/main.ts', 'site', mine, '--out', site], {
    cwd: ROOT,
    encoding: 'utf8',
  })
  expect(made.stdout, made.stderr).toContain('Wrote 1 week with 4 items')
  const host = await serveFolder(site, '/cs101/')
  try {
    await page.goto(host.url)
    await expectCourse(page)
    await expect(page).toHaveTitle(TITLE)
    await button(page, 'Start: Leader election').click()
    await at(1)
    await page.goBack()
    await expectCourse(page)
  } finally {
    await host.close()
  }
})

const WEEKS = `netsplit: course
format: 1
title: Distributed Systems
about: Tuesdays at 10, room 204.
weeks:
  - title: Replication
    note: Read the Dynamo paper first.
    items:
      - lesson: ring/quorums
      - lesson: own-lesson.yaml
      - assignment: { title: Homework 1, requireId: true, tasks: [{ exercise: echo }, { exercise: broadcast }] }
  - title: Consensus
    items:
      - lesson: raft/elections
      - challenge: raft/two-leaders-by-mistake
  - title: Exam
`
const fileOf = (name: string, text: string) => ({ name, mimeType: 'text/yaml', buffer: Buffer.from(text) })
const FILES = [fileOf('course.yaml', WEEKS), fileOf('own-lesson.yaml', readFileSync(LESSON, 'utf8'))]

test('a course file names its error, counts a solved challenge, and can be rearranged @release', async ({
  lab,
  page,
}) => {
  test.slow()
  await lab.open('?lab=ping')
  await page.getByLabel('Scenario file').setInputFiles(fileOf('course.yaml', WEEKS))
  await expect(page.getByText(/course\.yaml:10:9 .*drop it together with the course file/)).toBeVisible()
  await page.getByLabel('Scenario file').setInputFiles(FILES)
  await button(page, /^Two leaders/).click()
  await expect(page.getByText('Not solved yet')).toBeVisible()
  await lab.advance(10)
  const mistakes = Object.fromEntries(MISTAKES.map((name) => [name, name === 'voteTwice']))
  await lab.dispatch({ type: 'configure', config: { mistakes } })
  for (const process of ['n1', 'n2']) await lab.dispatch({ type: 'fire', process, timer: 'election' })
  await lab.until('violation of "Election Safety"')
  await button(page, 'Back to the course').click()
  await lab.settled()
  await page.reload()
  await expect(button(page, /^Two leaders/)).toContainText('Done')
  await button(page, /^Homework 1/).click()
  await page.getByRole('form', { name: 'Hand in' }).getByLabel('Your name').fill('Ada')
  await button(page, 'Save hand-in').click()
  await expect(page.getByText('Enter your student ID first.')).toBeVisible()

  await lab.open('?assignments=course')
  await page.getByLabel('Open a course file').setInputFiles(FILES)
  await button(page, 'Move Homework 1 down').click()
  await expect(button(page, 'Move Homework 1 down')).toBeFocused()
  await button(page, 'Remove week 2').click()
  await button(page, 'Undo').click()
  await page.reload()
  const items = page.getByRole('region', { name: 'Week 2' }).getByRole('listitem')
  await expect(items).toHaveText([/^Homework 1/, /^Leader election/, /^Two leaders/])
})

test('a week takes each form of exercise, and a student opens and solves them @workbench @release', async ({
  lab,
  page,
}) => {
  const titles = ['Echo', 'Be the Paxos acceptor', 'How wrong is this clock?']
  await lab.open('?assignments=course')
  await button(page, 'Start an empty course').click()
  await button(page, 'Add to week 1').click()
  const picker = page.locator('.build-picker')
  await picker.getByText('Exercises', { exact: true }).click()
  for (const name of titles) {
    await picker.getByRole('searchbox').fill(name)
    await picker.getByRole('checkbox', { name, exact: true }).check()
  }
  await expect(page.getByText('1 week, 3 items')).toBeVisible()
  const link = page.getByLabel('Link for the students')
  await page.reload()
  await expect(link).toHaveValue(/#course=/)
  await page.goto(await link.inputValue())
  const cards = courseOf(page).locator('.course-card')
  await expect(cards.locator('strong')).toHaveText(titles)
  for (const [i, address] of [
    [1, /be=acceptor/],
    [2, /practice=/],
  ] as const) {
    await cards.nth(i).click()
    await expect(page).toHaveURL(address)
    await page.goBack()
  }
  await cards.first().click()
  await page.getByRole('textbox', { name: 'Program' }).press('ControlOrMeta+a')
  await page.keyboard.insertText('server({ on: { echo: (self, m) => reply(m, { echo: m.echo }) } })')
  await page.getByRole('button', { name: 'Run tests' }).first().click()
  await expect(lab.caption).toContainText('Solved!')
  await page.getByRole('banner').getByRole('button', { name: 'Lessons', exact: true }).click()
  await expect(courseOf(page)).toContainText('1 of 3 done')
  await expect(cards.first()).toContainText('Done')
})
