import { expect, test } from '../support/lab-page.ts'

test('by keyboard alone: crash the leader, see the next, cut the network, write, heal', async ({ lab, page }) => {
  await lab.open()
  const old = await lab.leader()
  await lab.server(old).focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('menuitem', { name: /^Crash/ })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(lab.server(old)).toHaveAttribute('data-status', 'down')
  const { view } = await lab.until('there is a leader')
  const leader = view.leader as string

  await page.keyboard.press('x')
  await page.getByRole('button', { name: 'Cut one off' }).press('Enter')
  await page
    .getByRole('group', { name: 'Where to cut' })
    .getByRole('button', { name: `Cut ${leader} off` })
    .press('Enter')
  await expect.poll(async () => ((await lab.state()).world as { cuts: unknown[] }).cuts.length).toBeGreaterThan(0)

  await page.keyboard.press('w')
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await lab.state()).operations.length).toBe(1)
  await page.keyboard.press('Escape')
  await page.locator('body').press('h')
  await expect.poll(async () => ((await lab.state()).world as { cuts: unknown[] }).cuts.length).toBe(0)
})

test('moves between servers by arrow keys, and returns to the server from its menu', async ({ lab, page }) => {
  await lab.open()
  await lab.server('n1').focus()
  await page.keyboard.press('ArrowRight')
  await expect(lab.server('n2')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('menuitem').first()).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(lab.server('n2')).toBeFocused()
})

test('Space plays and pauses after a button was clicked, and presses one that Tab has reached', async ({
  lab,
  page,
}) => {
  await lab.openPlaying()
  await lab.read()
  await page.keyboard.press('Space')
  await expect.poll(async () => (await lab.state()).playing).toBe(false)
  await expect.poll(async () => (await lab.state()).operations.length).toBe(1)
  await lab.dock.locator('[data-control="read"]').press('Shift+Tab')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Space')
  await expect.poll(async () => (await lab.state()).operations.length).toBe(2)
  expect((await lab.state()).playing).toBe(false)
})

test('neither the caption nor a screen reader tells a refused action as done @release', async ({ lab, page }) => {
  const spoken = (hasText: string) => page.locator('.visually-hidden > [aria-live]', { hasText })
  await lab.open('?lab=raft&sandbox')
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await expect(spoken('You crashed n2')).toHaveCount(1)
  await expect(lab.dispatch({ type: 'message', id: 'n1>n3#999', do: 'drop' })).rejects.toThrow('not in flight')
  await expect(lab.caption).toContainText('Not done')
  await expect(lab.caption).not.toContainText('You dropped')
  await expect(spoken('Not done')).toHaveCount(1)
  await expect(spoken('You dropped')).toHaveCount(0)
})

test('a dialog gives the focus back', async ({ lab, page }) => {
  await lab.open()
  await lab.server('n2').focus()
  await page.keyboard.press('?')
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(lab.server('n2')).toBeFocused()
})

test('says in words what happens', async ({ lab, page }) => {
  await lab.open()
  const old = await lab.leader()
  await lab.dispatch({ type: 'crash', process: old })
  const { view } = await lab.until('there is a leader')
  const spoken = page.locator('[aria-live="polite"]')
  await expect(spoken.filter({ hasText: `You crashed ${old}` })).toBeAttached()
  await expect(spoken.filter({ hasText: `${view.leader} leads term 2 without ${old}` })).toBeAttached()
})

test('in a narrow window Inspect lies over the stage, which keeps its size @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await lab.open()
  await lab.seek(900)
  // A server's own box changes while its marks still glide.
  const stage = page.getByRole('main', { name: 'Stage' })
  const before = await stage.boundingBox()
  await lab.inspect()
  expect(await stage.boundingBox()).toEqual(before)
  await expect(lab.caption).toBeInViewport({ ratio: 1 })
  await lab.server('n2').click()
  await expect(page.getByRole('menuitem', { name: /^Crash/ })).toBeVisible()
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Inspect' }).press('Enter')
  await expect(page.getByRole('complementary', { name: 'Inspect' })).toBeHidden()
})

test('on a phone nothing in the top bar covers another, and each lab can be opened @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open()
  await expect(page.getByRole('button', { name: 'Lab: Raft' })).toBeVisible()
  const controls = page.getByRole('banner').locator('button:visible, select:visible')
  const boxes = await Promise.all((await controls.all()).map((control) => control.boundingBox()))
  const edges = boxes.map((box) => ({ from: box?.x ?? 0, to: (box?.x ?? 0) + (box?.width ?? 0) }))
  for (const [i, { from, to }] of edges.entries()) {
    expect(to - from).toBeGreaterThan(28)
    expect(from).toBeGreaterThanOrEqual(edges[i - 1]?.to ?? 0)
  }
  expect(edges.at(-1)?.to).toBeLessThanOrEqual(390)
  await page.getByRole('button', { name: 'Lab: Raft' }).click()
  await page.getByRole('menuitemradio', { name: /^Ping/ }).click()
  await expect.poll(async () => (await lab.state()).lab).toBe('ping')
})
