import type { Page } from '@playwright/test'
import { expect, type LabPage, test } from '../support/lab-page.ts'

test('shows a newcomer a running cluster with a leader, and says what to try', async ({ lab }) => {
  await lab.openPlaying()
  const { view, playing, lab: name } = await lab.state()
  expect(name).toBe('raft')
  expect(playing).toBe(true)
  await expect(lab.server(view.leader as string)).toHaveAttribute('data-role', 'leader')
  await expect(lab.caption).toContainText(`${view.leader} `)
  await expect(lab.caption.getByRole('button', { name: 'Write x = 1' })).toBeVisible()
})

test('lets the leader be crashed by mouse, and elects another', async ({ lab }) => {
  await lab.open()
  const old = await lab.leader()
  await lab.choose(old, /^Crash/)
  await expect(lab.server(old)).toHaveAttribute('data-status', 'down')
  const { view } = await lab.until('there is a leader')
  expect(view.leader).not.toBe(old)
  await expect(lab.server(view.leader as string)).toHaveAttribute('data-leader', 'true')
})

test('a menu offers what can be done, fits the window, and stays under the pointer', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open()
  await lab.menu(await lab.leader())
  await expect(page.getByRole('menuitemcheckbox').last()).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.menu-item:hover')).toHaveText('More …')
  await expect(page.getByRole('menuitem').first()).toHaveText(/^Crash/)
  await expect(page.getByRole('menuitem', { disabled: true })).toHaveCount(0)
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'More to try' }).click()
  await expect(page.getByRole('menuitem').last()).toBeInViewport({ ratio: 1 })
})

test('cuts by a stroke, keeps both sides apart, heals, and explains the write that was lost', async ({ lab, page }) => {
  await lab.open()
  await lab.advance(100)
  const old = await lab.leader()
  await stroke(lab, page, old)
  const { world } = await lab.state()
  const { cuts } = world as { cuts: { from: string; to: string }[] }
  expect(cuts.filter(({ from }) => from === old).length).toBeGreaterThanOrEqual(3)

  await writeAt(lab, old, 'Ada', '6')
  await lab.until('there is a stale leader')
  const { view } = await lab.until('there is a leader')
  expect(view.leader).not.toBe(old)
  await expect(lab.server(old)).toContainText(/stale|old leader/)
  await writeAt(lab, view.leader as string, 'Ben', '7')
  await lab.until('key x is 7 on a majority')
  await lab.until('c1#1 is unknown')
  await lab.tool('heal').click()
  await lab.until('key x is 7 everywhere')
  const { stories, violations } = await lab.state()
  expect(stories.map(({ text }) => text).join('\n')).toMatch(
    new RegExp(`${old} erases entry \\d+ \\(x [←=] 6\\): it is not in the log of `),
  )
  expect(violations).toEqual([])
})

test('the number of servers is that of the stage, and a fresh run has as many', async ({ lab, page }) => {
  await lab.open()
  const servers = async () => (await lab.settings()).getByRole('spinbutton', { name: 'Number of servers' })
  await expect(await servers()).toHaveValue('5')
  await lab.inspect('Server')
  await page.getByRole('button', { name: 'Servers: one more' }).click()
  await expect(lab.server('n6')).toBeVisible()
  await expect(await servers()).toHaveValue('6')
})

test('the answer to a read stays in the caption', async ({ lab }) => {
  await lab.open()
  await lab.advance(100)
  await lab.write('5')
  await lab.until('key x is 5 everywhere')
  await lab.read()
  await lab.advance(500)
  await expect(lab.caption.getByRole('heading')).toHaveText(/^Ada read x = 5\./)
  await lab.advance(3_000)
  await expect(lab.caption.getByRole('heading')).toHaveText(/^Ada read x = 5\./)
})

test('says that nobody leads while a write waits for a leader', async ({ lab }) => {
  await lab.open()
  const { atMs } = await lab.dispatch({ type: 'crash', process: await lab.leader() })
  await lab.write()
  await lab.seek(atMs + 50)
  await expect(lab.caption).toContainText(/n\d is down, so Ada’s x = 1 depends on a new leader/)
  await lab.until('there is a leader')
  await expect(lab.caption).toContainText(/n\d wins term/)
})

test('says that a client has given up', async ({ lab }) => {
  await lab.open()
  const leader = await lab.leader()
  const others = ['n1', 'n2', 'n3'].filter((id) => id !== leader).slice(0, 2)
  for (const process of [leader, ...others]) await lab.dispatch({ type: 'crash', process })
  const { atMs } = await lab.advance(0)
  await lab.write()
  // A write starts playback, so each instant is set and not added to.
  await lab.seek(atMs + 50)
  await expect(lab.caption).toContainText('Ada’s x = 1 waits. Only 2 of 5 servers are up')
  await lab.seek(atMs + 700)
  await expect(lab.caption).toContainText('Ada’s x = 1 got no answer')
  await expect(await lab.inspect()).toContainText(/[A-Z][a-z]+ gives up waiting/)
})

test('offers the same next value in the menu and in the bar', async ({ lab, page }) => {
  await lab.open()
  await lab.advance(20)
  await lab.choose(await lab.leader(), 'Write x = 1 here')
  await expect(lab.dock.getByRole('textbox', { name: 'Value' })).toHaveValue('2')
  await lab.menu('n2')
  await expect(page.getByRole('menuitem', { name: 'Write x = 2 here' })).toBeVisible()
})

test('reads back what was written', async ({ lab }) => {
  await lab.open()
  await lab.write('42', 'y')
  await lab.until('key y is 42 everywhere')
  await lab.read()
  await lab.until('c1#2 returned 42')
})

test('winds back to before the crash and takes another way from there', async ({ lab }) => {
  await lab.open()
  await lab.seek(600)
  const old = await lab.leader()
  await lab.dispatch({ type: 'crash', process: old })
  await lab.until('there is a leader')
  await lab.seek(599)
  await expect(lab.server(old)).toHaveAttribute('data-role', 'leader')
  await lab.dispatch({ type: 'pause', process: old })
  const { commands } = await lab.state()
  expect(commands).toHaveLength(1)
  await expect(lab.server(old)).toHaveAttribute('data-status', 'paused')
})

async function writeAt(lab: LabPage, server: string, client: string, value: string): Promise<void> {
  await lab.page.getByRole('button', { name: new RegExp(`^${client} asks`) }).click()
  await lab.page.getByRole('menuitemradio', { name: server }).click()
  await lab.chooseClient(client)
  await lab.write(value)
}

/** A stroke between the server and all others: around its mark, on the side of the middle of the ring. */
async function stroke(lab: LabPage, page: Page, id: string): Promise<void> {
  const places = await Promise.all(['n1', 'n2', 'n3', 'n4', 'n5'].map((n) => lab.place(n)))
  const middle = { x: places.reduce((s, p) => s + p.x, 0) / 5, y: places.reduce((s, p) => s + p.y, 0) / 5 }
  const at = await lab.place(id)
  const toMiddle = { x: (middle.x - at.x) * 0.45, y: (middle.y - at.y) * 0.45 }
  const across = { x: -toMiddle.y * 3.2, y: toMiddle.x * 3.2 }
  const from = { x: at.x + toMiddle.x + across.x, y: at.y + toMiddle.y + across.y }
  const to = { x: at.x + toMiddle.x - across.x, y: at.y + toMiddle.y - across.y }
  const { x = 0, y = 0, height = 0 } = (await page.locator('.stage-slot').boundingBox()) ?? {}
  const clamp = (p: { x: number; y: number }) => ({
    x: Math.max(x + 8, p.x),
    y: Math.max(y + 8, Math.min(y + height - 8, p.y)),
  })
  const a = clamp(from)
  const b = clamp(to)
  await page.mouse.move(a.x, a.y)
  await page.mouse.down()
  await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2, { steps: 6 })
  await page.mouse.move(b.x, b.y, { steps: 6 })
  await page.mouse.up()
  await lab.advance(1)
}

test('does both of two things that are asked before the first has been drawn', async ({ lab, page }) => {
  await lab.open()
  await lab.advance(100)
  await page.evaluate(async () => {
    const both = [
      window.netsplit.dispatch({ type: 'crash', process: 'n2' }),
      window.netsplit.dispatch({ type: 'crash', process: 'n3' }),
    ]
    await Promise.all(both)
  })
  await expect(lab.server('n2')).toHaveAttribute('data-status', 'down')
  await expect(lab.server('n3')).toHaveAttribute('data-status', 'down')
})
