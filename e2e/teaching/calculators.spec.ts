import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { illegible } from '../support/legibility.ts'
import { oneIn } from '../../src/kit/testing/exhaustive.testing.ts'

test('a calculator follows its fields, refuses impossible input, and measures a run', async ({ lab, page }) => {
  await lab.open('?lab=gossip&calculator=cluster')
  const sheet = page.getByRole('region', { name: 'Calculators' })
  await expect(sheet.getByRole('status')).toContainText('311 minutes a year instead of 157')
  await expect(sheet.getByRole('heading')).toHaveText('Are four servers safer than three?')
  await expect(page.getByRole('main', { name: 'Stage' })).toBeHidden()
  await sheet.getByRole('slider').press('ArrowRight')
  await expect(sheet.getByRole('status')).toContainText('5 servers survive 2 failures')
  await sheet.getByRole('slider').press('ArrowLeft')
  const up = sheet.getByRole('textbox', { name: 'Each server is up' })
  await up.fill('120%')
  await expect(sheet.getByRole('alert')).toContainText('It must be from 0')
  await expect(sheet.getByRole('status')).toContainText('No result')
  await up.fill('0,999')
  await expect(sheet.getByRole('status')).toContainText('3.15 minutes')
  await expect(page).toHaveURL(/calc\.up=0%2C999/)
  await page.getByRole('button', { name: 'Disk sync' }).click()
  await sheet.getByRole('button', { name: 'Try it' }).click()
  await expect(sheet.getByRole('table')).toContainText(/formula 14\sms\s*measured 14\sms/)
  await expect(page.getByRole('main', { name: 'Stage' })).toBeVisible()
  await sheet.getByRole('button', { name: 'All calculators' }).click()
  await page.getByRole('button', { name: 'Cluster size' }).click()
  await sheet.getByRole('button', { name: 'Take from this run' }).click()
  await expect(sheet.getByRole('textbox', { name: 'Servers' })).toHaveValue('3')
})

for (const id of oneIn(3, ['cluster', 'tail', 'little', 'capacity', 'rollout', 'election', 'sync', 'retries']))
  test(`the calculator ${id} asks a question, and is legible at both ends of its one slider @release`, async ({
    lab,
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await lab.open(`?calculator=${id}`)
    const sheet = page.getByRole('region', { name: 'Calculators' })
    await expect(sheet.getByRole('heading')).toHaveText(/\?$/)
    const findings = await illegible(page, 'at first')
    for (const key of ['Home', 'End']) {
      const before = await sheet.getByRole('status').innerText()
      await sheet.getByRole('slider').press(key)
      await expect(sheet.getByRole('status')).not.toHaveText(before)
      findings.push(...(await illegible(page, key)))
    }
    expect(findings).toEqual([])
  })

const lesson = { format: 1, lab: 'raft', title: 'A teacher’s lesson', seed: 1, servers: 7, until: '1s' }

test('a teacher’s step has its calculator beside the stage, with numbers from the run @release', async ({
  lab,
  page,
}) => {
  await lab.open()
  const steps = [{ title: 'Sizes', words: 'Look.', highlight: ['calculator cluster up=90% run'] }]
  await page.evaluate((file) => window.netsplit.open(file), { ...lesson, steps })
  const sheet = page.getByRole('region', { name: 'Calculators' })
  await expect(sheet).toContainText('from this run')
  await expect(sheet.getByRole('status')).toContainText('7 servers survive 3 failures')
  await expect(page.locator('[data-server="n7"]')).toBeVisible()
})

test('a beat has its calculator in place of the stage, and reports a wrong field @release', async ({ lab, page }) => {
  await lab.open()
  const beats = ['servers=3', 'sevrers=3'].map((field) => ({
    delay: '1ms',
    tell: 'Look.',
    stage: { point: [`calculator cluster ${field}`] },
  }))
  await page.evaluate((file) => window.netsplit.open(file), { ...lesson, beats })
  const stage = page.getByRole('main', { name: 'Stage' })
  await stage.getByRole('slider').press('ArrowRight')
  await expect(stage).toContainText('Twice as many ways to fail')
  await page.getByRole('button', { name: 'Next' }).click()
  await expect(stage.getByRole('alert')).toContainText(
    'expected one of the fields servers, up, shared, found “sevrers”',
  )
})

test('the reader of the lesson on disks slows one by a click @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/slow-disks&step=7')
  await page.getByRole('button', { name: 'Slow the disk of n2' }).click()
  await expect(page.locator('[data-server="n2"]')).toContainText(/80\sms/)
  await page.getByRole('button', { name: 'Try again' }).click()
  await page.getByRole('button', { name: 'Slow the disk of n3' }).click()
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('still takes 65')
})

test('the reader sets an alert, and drags a varint across 127 @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/metrics-and-logs&step=6')
  await page.getByRole('slider', { name: 'Alert above' }).fill('400')
  await expect(page.locator('[data-alert]')).toHaveCount(1)
  await lab.open('?scenario=raft/messages-as-bytes&step=11')
  await expect(page.getByRole('group', { name: 'term 128 takes 2 bytes' })).toBeVisible()
  await page.getByRole('slider', { name: 'term' }).fill('127')
  await expect(page.getByRole('group', { name: 'term 127 takes 1 byte' })).toBeVisible()
})

test('the tools’ pages and pictures have no accessibility violation @release', async ({ lab, page }) => {
  test.slow()
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const places = [
    'calculator=tail',
    'bytes',
    'scenario=raft/metrics-and-logs&step=7',
    'scenario=raft/slow-disks&step=7',
  ]
  for (const query of places) {
    await lab.open(`?${query}`)
    await expect(page.locator('.tool-drawing svg')).toBeVisible()
    const { violations } = await axeOf(page).withTags(['wcag2a', 'wcag2aa', 'wcag21aa']).analyze()
    expect.soft(violations.map(({ id, nodes }) => `${query}: ${id} at ${nodes[0]?.target.join(' ')}`)).toEqual([])
  }
})
