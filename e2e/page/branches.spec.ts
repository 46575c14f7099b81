import { expect, test } from '../support/lab-page.ts'

test('acting in the past keeps the future as a branch: switched to, named, deleted; undo and redo', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=raft&tools=all')
  await lab.seek(700)
  await lab.dispatch({ type: 'crash', process: 'n1' })
  await lab.seek(2_000)
  const main = await lab.fingerprint()
  await lab.seek(1_000)
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await expect(page.getByRole('button', { name: /Branch 2/ })).toBeVisible()
  await lab.seek(2_000)
  const other = await lab.fingerprint()
  expect(other).not.toBe(main)

  await page.keyboard.press('b')
  const dialog = page.getByRole('dialog', { name: 'Branches' })
  await expect(dialog).toContainText('Parts at 1.000 s; then nothing was done')
  await dialog.getByRole('textbox', { name: 'Name of Main' }).fill('n2 stays up')
  await page.keyboard.press('Enter')
  await dialog.getByRole('button', { name: 'Go to n2 stays up' }).click()
  await expect(page.getByRole('button', { name: /n2 stays up/ })).toBeVisible()
  await expect.poll(() => lab.fingerprint()).toBe(main)
  expect((await lab.state()).commands).toHaveLength(1)

  // The rail on the scrubber goes back.
  await page.locator('.scrubber-rail').click()
  await expect.poll(() => lab.fingerprint()).toBe(other)
  await page.keyboard.press('b')
  await expect(dialog).toContainText('Parts at 1.000 s')
  await dialog.getByRole('button', { name: 'Delete n2 stays up' }).click()
  await expect(dialog).toContainText('There is one future so far')
  await page.keyboard.press('Escape')

  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(async () => (await lab.state()).commands).toHaveLength(1)
  await page.getByRole('button', { name: 'redo' }).click()
  await expect.poll(async () => (await lab.state()).commands).toHaveLength(2)
  expect((await lab.seek(2_000)).atMs).toBe(2_000)
  expect(await lab.fingerprint()).toBe(other)
})

test('acting in the past says who won before and who wins now', async ({ lab, page }) => {
  await lab.open('?lab=raft')
  const winner = async () =>
    (await lab.state()).stories.findLast(({ text }) => / wins term/.test(text))?.text.slice(0, 2)
  await lab.seek(700)
  await lab.dispatch({ type: 'crash', process: (await winner()) as string })
  await lab.seek(2_500)
  const futures = page.getByRole('region', { name: 'Before and now' })
  await expect(futures).toHaveCount(0)
  const before = await winner()
  const old = await lab.fingerprint()

  await lab.seek(710)
  await lab.dispatch({ type: 'crash', process: before as string })
  await expect(futures).toHaveCount(0)
  await page.keyboard.press('b')
  await expect(futures).toContainText(`Before: ${before} wins`)
  await expect(futures).toContainText('Now: No result yet')
  await lab.seek(2_500)
  const now = await winner()
  expect(now).not.toBe(before)
  await expect(futures.locator('[aria-current]')).toContainText(`Now: ${now} wins`)

  await futures.getByRole('button', { name: 'Switch' }).click()
  await expect.poll(() => lab.fingerprint()).toBe(old)
  await page.keyboard.press('b')
  await expect(futures.locator('[aria-current]')).toContainText(`Before: ${before} wins`)
  await expect(futures).toContainText(`Now: ${now} wins`)
  const branches = page.getByRole('dialog', { name: 'Branches' }).getByRole('listitem')
  await expect(branches).toContainText([`${before} wins`, `${now} wins`])
  await futures.getByRole('button', { name: 'Compare' }).click()
  await expect(page.getByRole('main', { name: 'What if…' })).toContainText('Branch 2')
})
