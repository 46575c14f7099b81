import type { Locator } from '@playwright/test'
import { givenRaftLink } from '../support/given-raft.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { legibilityFindings, MOST_CONTROLS_IN_FREE_PLAY } from '../support/legibility.ts'

test('the opening story shows two leaders and their logs, and healing overwrites the minority’s write', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=raft/intro')
  await lab.playStory()
  const entry = page.locator('[data-entry="n1:3"]')
  await expect(entry).toHaveAccessibleName(/x = 5, term 1, not committed/)
  await expect(lab.server('n1').getByText('old leader', { exact: true })).toBeVisible()
  await expect(page.getByText('no majority: stuck')).toBeVisible()
  await expect(page.locator('[data-speaker="c1"]')).toHaveAttribute('data-verdict', 'unknown')
  await expect(page.locator('[data-speaker="c4"]')).toContainText('Saved: x = 7')
  await page.getByRole('button', { name: /^Heal the cut between n1, n2 and/ }).press('Enter')
  await lab.until('key x is 7 everywhere')
  await expect(entry).toHaveAccessibleName(/no-op, term 2, committed/)
  expect((await lab.state()).stories.map(({ text }) => text).join()).toContain('erases entry 3 (x = 5)')
  await expect(page.locator('.raft-dropped')).toHaveText(Array(2).fill(/^Ada’s x ?= ?5 ?erased from index 3$/))
  await expect(page.locator('[data-entry$=":4"]')).toContainText(Array(5).fill('x = 7'))
})

test('a first visit on a phone has the timers below the servers, and no bubble on the heartbeats’ paths @release', async ({
  lab,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('/')
  const bubble = page.locator('.raft-stage .bubble')
  await expect(bubble).toHaveText('I’m here!')
  const servers = await lab.server('n1').boundingBox()
  for (const mark of [bubble, page.locator('.raft-stopwatch').first()])
    expect((await mark.boundingBox())?.y).toBeGreaterThan((servers?.y ?? Infinity) + (servers?.height ?? 0) / 2)
})

test('an invalid key is named in the dock and nothing is sent; a valid one is written', async ({ lab, page }) => {
  await lab.open('?lab=raft')
  await lab.seek(1_000)
  await expect(page.getByRole('button', { name: /, follower of term 1, election timer at \d+ ms$/ })).toHaveCount(4)
  const key = page.getByRole('textbox', { name: 'Key' })
  await key.fill('a b')
  await key.press('Enter')
  await expect(page.getByRole('alert').filter({ hasText: 'key' })).toContainText('A key is 1 to 24 letters')
  expect((await lab.advance(300)).view.lastIndex).toBe(1)
  await key.fill('y')
  await key.press('Enter')
  await lab.until('key y is 1 everywhere')
  await expect(page.locator('[data-entry="n5:2"]')).toHaveAttribute('data-committed', 'true')
})

/** Takes a suggestion, and lets its effect play out. */
async function press(lab: LabPage, name: string, ms = 200): Promise<void> {
  await lab.suggested(name)
  await lab.advance(ms)
}

test('the suggestions lead to a stale read, which looks wrong, and to the read mode that prevents it', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=raft&experiment')
  await lab.until('n1 is leader')
  const ada = page.locator('[data-speaker="c1"]')
  await press(lab, 'Write x = 1', 300)
  await expect(ada).toHaveAttribute('data-verdict', 'right')
  await expect(ada).toContainText(/in \d+ ms/)
  await press(lab, 'Cut the leader off', 900)
  await expect(ada).not.toHaveAttribute('data-verdict')
  await press(lab, 'Write at the new leader')
  await press(lab, 'Read at the old leader', 400)
  await expect(ada).toHaveAttribute('data-verdict', 'unknown')
  await press(lab, 'Read again, unchecked')
  await expect(ada).toHaveAttribute('data-verdict', 'stale')
  await expect(page.getByRole('button', { name: /^Read mode/ })).toContainText('unchecked')
  await press(lab, 'Read again with ReadIndex', 400)
  await expect(ada).toHaveAttribute('data-verdict', 'unknown')
  await expect(page.locator('.raft-logs')).toContainText('1 of 5 confirm')
})

test('the sides of a cut stand together under their banners, and Ada and Ben stay where they are', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=raft&sandbox')
  await lab.advance(100)
  const [ada, ben] = ['Ada', 'Ben'].map((name) => page.getByRole('button', { name: `Write or read as ${name}` })) as [
    Locator,
    Locator,
  ]
  const places = () => Promise.all([ada, ben].map((one) => one.boundingBox()))
  const before = await places()
  await expect(page.locator('[data-client="c4"]')).toHaveAttribute('data-asks', 'n5')
  await lab.choose('n2', /^Cut it off/)
  await expect(page.getByRole('img', { name: 'n2: 1 of 5, no majority: nothing commits' })).toBeVisible()
  await expect(page.getByRole('img', { name: 'n1, n3, n4, n5: 4 of 5, a majority: writes commit' })).toBeVisible()
  await expect.poll(async () => (await lab.place('n2')).x + 100 < (await lab.place('n1')).x).toBe(true)
  expect(await places()).toEqual(before)
  await lab.write('7', 'y')
  await lab.advance(400)
  await expect(page.locator('[data-data="n1"]')).toHaveAccessibleName('n1’s data: y = 7')
  await expect(page.locator('[data-data="n2"]')).toHaveAccessibleName('n2’s data: none, behind')
  await expect(page.locator('.raft-logs')).not.toContainText('copies')
})

test('a refused vote carries its reason', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox')
  await lab.advance(100)
  await lab.dispatch({ type: 'crash', process: 'n5' })
  await lab.write()
  await lab.advance(300)
  await lab.dispatch({ type: 'restart', process: 'n5' })
  await lab.dispatch({ type: 'fire', process: 'n5', timer: 'election' })
  await lab.advance(48)
  await expect(page.locator('[data-message][data-type="RequestVoteReply"]').first()).toHaveText('no: log behind')
  await expect(lab.caption).toContainText('n5’s log is behind')
})

test('the repair of diverged logs shows the refusal, the step back and the deleted tail', async ({ lab, page }) => {
  const ofLeader = [1, 1, 1, 3, 3, 4]
  const logs = { n1: ofLeader, n2: ofLeader, n3: ofLeader, n4: [1, 1, 1, 3], n5: [1, 1, 2, 2, 2, 2, 2] }
  await lab.open(`#${givenRaftLink(logs, 2)}`)
  const row = page.locator('[data-row="n5"]')
  await expect(row).toBeVisible()
  await lab.seek(0)
  await lab.until('n5 refuses prevLogIndex 6')
  await expect(row).toContainText('my entry 6 has term 2, not 4')
  await lab.until('the nextIndex of n5 is 6')
  await expect(row).toContainText('prevLogIndex 5, prevLogTerm 3')
  await lab.until('all logs agree')
  await expect(row.locator('[data-deleted]')).toHaveCount(5)
  await page.getByRole('button', { name: 'Circle' }).click()
  await expect(page.locator('.raft-circle [data-row="n5"] [data-deleted]')).toHaveCount(5)
  await lab.seek(40)
  await expect(row).toContainText('My entry 6 has term 2, not 4')
  await lab.dispatch({ type: 'slow', process: 'n2', factor: 20 })
  await expect(lab.server('n2').locator('[data-fault="slow"]')).toBeVisible()
  await page.setViewportSize({ width: 390, height: 664 })
  await expect(page.locator('.raft-circle [data-row]')).toHaveCount(2)
  await expect(page.locator('.raft-circle')).toContainText('My entry 6 has term 2, not 4')
})

for (const servers of [1, 3, 9])
  for (const size of [
    { width: 1280, height: 720 },
    { width: 390, height: 664 },
  ])
    test(`${servers} servers stay legible through a cut and a crash, ${size.width} wide @release`, async ({
      lab,
      page,
    }) => {
      // A new entry drops past the line of its term.
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await page.setViewportSize(size)
      await lab.open(`?lab=raft&servers=${servers}`)
      await lab.until('there is a leader')
      const check = async () =>
        expect((await legibilityFindings(page, 13)).filter((one) => !one.includes('controls outside'))).toEqual([])
      const old = await lab.leader()
      await lab.write()
      await lab.advance(300)
      await check()
      if (servers > 1) await lab.choose(old, 'Cut it off')
      await lab.choose(old, /^Write/)
      await lab.advance(1_000)
      await check()
      if (servers > 1) await lab.tool('heal').click()
      await lab.advance(300)
      await check()
      await lab.choose(old, /^Crash/)
      await lab.advance(400)
      await check()
    })

test('each entry has its term in print @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/figure-7')
  await lab.seek(0)
  await expect(page.locator('[data-row="n7"] text').filter({ hasText: /^\d$/ })).toHaveText(
    '1 1 1 2 2 2 3 3 3 3 3'.split(' '),
  )
  const logs = await lab.inspect('Logs')
  await expect(logs.locator('[data-entry="n7:11"]')).toContainText('term 3')
  await expect(logs.locator('[data-entry="n5:11"]')).toContainText('term 7')
})

test('paused replies that arrive together can each be clicked @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/replaced-leader-commits')
  await lab.seek(143)
  const replies = page.locator('[data-message*=">n1#"]')
  await expect(replies).toHaveCount(4)
  for (const reply of await replies.all()) await reply.click({ trial: true })
})

test('a scenario shows the clients that speak, clear of the banners, and its own picture @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=raft/stale-read-dirty')
  await lab.until('read returned 5')
  await expect(page.locator('[data-speaker]')).toContainText([/Cleo.*Saved: x = 7/, /Eve.*Cleo had saved 7/])
  await lab.settled()
  expect(await legibilityFindings(page, 13, MOST_CONTROLS_IN_FREE_PLAY)).toEqual([])
  await lab.switchTo('?scenario=raft/crashed-or-removed')
  await lab.until('second succeeded')
  await expect(page.locator('[data-voters]')).toContainText(/(not a member.*){2}needs 2 of 3, has 2/)
})

test('the panels call clients by their names @release', async ({ lab }) => {
  await lab.open('?scenario=raft/empty-disk')
  await lab.until('write succeeded')
  const server = await lab.inspect('Server')
  await expect(server).toContainText('Ada')
  await expect(server).not.toContainText(/\bc\d\b|left by itself/)
  await lab.until('violation of "Kept Promises"')
  const checks = await lab.inspect('Checks')
  await expect(checks).toContainText('Ada')
  await expect(checks).not.toContainText(/\bc\d\b/)
})

test('an old leader stays old when its successor crashes @release', async ({ lab }) => {
  await lab.open('?scenario=raft/intro')
  await lab.playStory()
  await lab.dispatch({ type: 'crash', process: 'n4' })
  await expect(lab.server('n4')).toContainText('crashed')
  await expect(lab.server('n1')).toContainText('old leader')
})

test('a removed server leaves, the read mode appears when it matters, and the size control stays put @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=raft&sandbox')
  await lab.advance(100)
  const button = (name: string) => page.getByRole('button', { name })
  const place = await button('Servers: one less').boundingBox()
  await button('Servers: one less').click()
  await expect(lab.server('n5')).toBeHidden()
  await expect(page.locator('[data-client="c4"]')).toHaveAttribute('data-asks', 'n4')
  await expect(button('Read mode')).toBeHidden()
  await lab.settled()
  // The logs take their room only when the mouse has left the stage.
  expect(await button('Servers: one less').boundingBox()).toEqual(place)
  await lab.read()
  await expect(button('Read mode')).toBeVisible()
  await lab.advance(400)
  await button('Cut between n1, n2 and n3, n4').click()
  await lab.advance(100)
  await expect(lab.caption).toContainText('No side has a majority')
  await button('Heal the cut between n1, n2 and n3, n4').click()
  await expect.poll(async () => (await lab.state()).world).toMatchObject({ cuts: [] })
})

test('a joining server’s entries keep clear of their terms @release', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox')
  await page.getByRole('button', { name: 'Servers: one more' }).click()
  await lab.advance(900)
  const labels = page.locator('[data-entry^="n1:"]', { hasText: 'learner' }).locator('text')
  for (const width of [1180, 1280, 1440]) {
    await page.setViewportSize({ width, height: 720 })
    await lab.settled()
    const [text, term] = await labels.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()))
    expect(text.left - term.right, `${width} wide`).toBeGreaterThan(4)
  }
})
