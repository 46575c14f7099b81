import { expect, test } from '../support/lab-page.ts'

const SETTLES_MS = 2000

for (const seed of [1, 2, 3])
  test(`with seed ${seed}, the headline’s Why? shows who stood in, after the run has settled @release`, async ({
    lab,
    page,
  }) => {
    await lab.open(`?lab=ring&topic=copies&sandbox&seed=${seed}`)
    for (let added = 0; added < 2; added++) {
      await page.locator('.ring-tools').getByRole('button', { name: 'Add a server' }).click()
      await lab.advance(500)
    }
    await page.getByRole('switch', { name: 'Sloppy quorum' }).click()
    await lab.dispatch({ cut: 'n2 n5 | n1 n3 n4' })
    await lab.dispatch({ type: 'invoke', client: 'c1', operation: { type: 'put', key: 'alice', value: 'Oslo' } })
    await lab.advance(300)
    await lab.dispatch({ type: 'invoke', client: 'c2', operation: { type: 'get', key: 'alice' } })
    await lab.advance(SETTLES_MS)
    await lab.caption.getByRole('button', { name: 'Why?' }).click()
    const figure = page.getByRole('figure', { name: 'Why does Ben read the stale value Rome?' })
    await expect(figure.getByRole('listitem')).toContainText([/You cut/, /stands in/, /Oslo is saved/, /n2 and n5/])
    await expect(figure.locator('svg.cause-drawing')).toContainText('hint: Oslo')
  })

test('an old value and a client’s bubble can be asked @release', async ({ lab, page }) => {
  await lab.open('?lab=ring&topic=copies&sandbox')
  await lab.dispatch({ type: 'crash', process: 'n3' })
  await lab.write('Oslo')
  await lab.advance(300)
  await page.locator('[data-says="c1"] .ring-speech').click()
  await expect(page.getByRole('figure', { name: 'Why is alice = Oslo saved without n3?' })).toBeVisible()
  for (const value of ['[data-cards="n3"] [data-kind="old"]', '[data-row="alice"] [data-cell="n3"]']) {
    await page.keyboard.press('Escape')
    await page.locator(value).click()
    await expect(page.getByRole('figure', { name: 'Why does n3 not have alice = Oslo?' })).toBeVisible()
  }
})

test('a cut’s line stays out of the label of a quorum', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 600 })
  await lab.open('?lab=ring&topic=copies&sandbox')
  await lab.dispatch({ type: 'configure', config: { r: 1, w: 1 } })
  await lab.dispatch({ cut: 'n2 | others' })
  await lab.write('Oslo')
  await lab.advance(300)
  await lab.dispatch({ type: 'invoke', client: 'c2', operation: { type: 'get', key: 'alice' } })
  await lab.advance(SETTLES_MS)
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  const isClear = await page.locator('.cause-words', { hasText: 'answered (R = 1)' }).evaluate((label) => {
    const line = document.querySelector('.cause-wall path')?.getBoundingClientRect() ?? new DOMRect()
    const { top, bottom } = label.getBoundingClientRect()
    return line.bottom < top || line.top > bottom || label.previousElementSibling?.matches('.cause-ground')
  })
  expect(isClear).toBe(true)
})
