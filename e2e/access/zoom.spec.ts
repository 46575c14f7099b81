import { expect, test } from '../support/lab-page.ts'

/** Laptops of 1366 × 768 and 1440 × 900 at 200 %, the latter with a browser's own bars, and what WCAG 1.4.10 asks for. */
const WINDOWS = [
  { width: 683, height: 384 },
  { width: 720, height: 450 },
  { width: 683, height: 328 },
  { width: 320, height: 256 },
]

for (const viewport of WINDOWS) {
  test(`in a window of ${viewport.width} × ${viewport.height} every server and every tool can be reached @release`, async ({
    lab,
    page,
  }) => {
    await page.setViewportSize(viewport)
    await lab.open()
    await lab.seek(700)
    for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
      await lab.server(id).scrollIntoViewIfNeeded()
      await expect(lab.server(id)).toBeInViewport({ ratio: 0.9 })
    }
    await lab.choose('n4', /^Crash/)
    await expect(lab.server('n4')).toHaveAttribute('data-status', 'down')
    await lab.write()
    await (await lab.settings()).getByRole('switch', { name: 'Workload' }).click()
    await page.getByRole('button', { name: 'Play', exact: true }).click()
    await expect.poll(async () => (await lab.state()).operations.length).toBeGreaterThan(0)
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
  })
}

test('at 200 % a lesson’s servers, words and Next can be reached', async ({ lab, page }) => {
  await page.setViewportSize({ width: 720, height: 450 })
  await lab.open('?scenario=raft/elections&step=3')
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) await expect(lab.server(id)).toBeInViewport({ ratio: 0.9 })
  const lesson = page.getByRole('region', { name: 'Lesson' })
  await expect(lesson.getByRole('heading')).toBeInViewport()
  await lesson.getByRole('button', { name: /^Next/ }).click()
  await expect.poll(async () => (await lab.state()).atMs).toBeGreaterThan(0)
})
