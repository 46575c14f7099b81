import { join } from 'node:path'
import { netsplitWith, scratch } from '../../src/cli/tests/netsplit.testing.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

const ROOT = join(import.meta.dirname, '../..')

test('a recording opens at its first wrong answer, rewinds, explains it and cannot be changed @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ping')
  await page.getByLabel('Scenario file').setInputFiles(join(ROOT, 'src/cli/maelstrom/tests/format-1.recording'))
  await expect(page.getByText('This is the first wrong answer')).toBeVisible()
  await expect(lab.caption).toContainText('final read lacks')
  await expect(page.locator('.stage')).toContainText('runs broadcast')
  await expect(page.locator('.bubble')).toContainText(/Wrong answer.*final read lacks/)
  await expect(page.locator('[data-blamed]')).toHaveAttribute('data-server', 'n0')
  expect((await axeOf(page).analyze()).violations).toEqual([])

  await page.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByText(/n\d misses .* is cut/).first()).toBeVisible()
  await expect(page.getByText('A recording shows what a program received and missed').first()).toBeVisible()
  await page.keyboard.press('Escape')

  await lab.seek(1500)
  await expect(lab.caption).not.toContainText('final read lacks')
  await expect(page.locator('[data-blamed]')).toHaveCount(0)
  await lab.choose('n0', /^Crash/)
  await expect(
    page.getByText(/its programs cannot answer\. Run them again: netsplit maelstrom .*--seed 1/),
  ).toBeVisible()
  await lab.seek(20_000)
  await expect(lab.caption).toContainText('final read lacks')

  await lab.more('Share')
  await expect(page.getByRole('button', { name: 'Save the recording' })).toBeVisible()
})

test('the story ties each node to the state that it was given @release', async ({ lab, page }) => {
  await lab.open('?scenario=maelstrom/intro&step=2')
  await lab.caption.getByRole('button', { name: 'n2 reads' }).click()
  await expect(page.locator('[data-behind="0"]')).toContainText('sum = 3')
  await expect(page.locator('[data-behind="2"]')).toContainText(/no key.*2 writes old/)
  await expect(page.locator('.stage')).toContainText('Added 3')
})

test('the experiment lets the user send the nodes’ lines @release', async ({ lab, page }) => {
  await lab.open('?lab=maelstrom&experiment')
  await page.getByRole('button', { name: 'Let n1 add 1' }).click()
  await lab.advance(300)
  await expect(page.locator('[data-behind="0"]')).toContainText('sum = 1')
})

test('--open serves the recording, also after a reload @release', async ({ page }) => {
  let interrupt = (): void => {}
  let address = ''
  const options = ['-w', 'echo', '--node-count', '1', '--time-limit', '0.2', '--open', '--out', scratch().folder]
  const program = ['--bin', process.execPath, '--', join(ROOT, 'examples/maelstrom/node.mjs'), 'echo', 'wrong']
  const finished = netsplitWith(
    {
      onInterrupt: (listener) => ((interrupt = listener), () => {}),
      err: (text) => (address = /http:\S+/.exec(text)?.[0] ?? ''),
    },
    'maelstrom',
    ...options,
    ...program,
  )
  try {
    await expect.poll(() => address).not.toBe('')
    for (const open of [
      () => page.goto(address),
      () => page.reload(),
      () => page.goto(new URL('open', address).href),
    ]) {
      await open()
      await expect(page.getByText(/n0 was asked to echo/).first()).toBeVisible()
    }
  } finally {
    await page.goto('about:blank')
    interrupt()
  }
  expect((await finished).status).toBe(1)
})

for (const [id, server] of Object.entries({ maelstrom: 'n1', workbench: 'n0' }))
  test(`${id}: Why? lists the questions if the caption only tells an action or its refusal @release`, async ({
    lab,
    page,
  }) => {
    const expectList = async (caption: string) => {
      await expect(lab.caption).toContainText(caption)
      await lab.caption.getByRole('button', { name: 'Why?' }).click()
      await expect(page.getByRole('dialog')).toContainText('Why …?')
      await page.keyboard.press('Escape')
    }
    await lab.open(`?lab=${id}&experiment`)
    await lab.dispatch({ type: 'crash', process: 'c1' })
    await expectList('You crashed')
    await lab.dispatch({ type: 'pause', process: server })
    await expectList('You paused')
    await expect(lab.dispatch({ type: 'crash', process: 'c1' })).rejects.toThrow()
    await expectList('Not done')
  })
