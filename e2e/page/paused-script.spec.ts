import { expect, type LabPage, test } from '../support/lab-page.ts'
import { fileAt, linkTo } from '../teaching/lesson-card.ts'

const GENERALS = fileAt('generals-with-pauses.yaml')

const story = {
  format: 1,
  lab: 'ping',
  title: 'Two stops',
  question: 'Who notices a crash?',
  seed: 1,
  script: [
    { at: '100ms', title: 'All are up.', pause: true, next: 'Now crash a2', why: 'Every ping is answered.' },
    { at: '110ms', do: { crash: 'a2' } },
    { at: '200ms', title: 'a2 is down.', do: { cut: 'a1 | others' }, pause: true, button: 'Heal', why: 'It crashed.' },
  ],
  answers: [{ after: { heal: 'all' }, when: 'a2 is down', delay: '50ms', title: 'a2 is still down.' }],
  until: '1s',
}

async function toFirstStop(lab: LabPage): Promise<void> {
  await lab.open('?lab=ping')
  await lab.page.evaluate(async (file) => void (await window.netsplit.open(file)), story)
  await lab.page.evaluate(async () => void (await window.netsplit.play(1)))
  await expect(lab.page.getByRole('button', { name: 'Now crash a2' })).toBeVisible()
}

test('a story leads from stop to stop, highlights one action, answers it and offers the way on', async ({
  lab,
  page,
}) => {
  await toFirstStop(lab)
  await expect(page.getByRole('heading', { name: 'Who notices a crash?' })).toBeVisible()
  await expect(lab.caption).toContainText('All are up.')
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  const why = page.getByRole('dialog', { name: 'Why?' })
  await expect(why).toContainText('Every ping is answered.')
  await page.getByRole('button', { name: 'Now crash a2' }).press('Enter')
  await expect(why).toBeHidden()
  const heal = page.getByRole('button', { name: 'Heal', exact: true })
  await expect(heal).toHaveAttribute('data-suggested')
  await expect(page.getByRole('slider', { name: 'Moment' })).toHaveAttribute('aria-valuetext', /Part 2 of 3$/)
  await expect(heal).toBeFocused()
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(why).toBeVisible()
  await why.getByText('The events').click()
  await expect(why.getByRole('listitem').first()).toBeVisible()
  await heal.click()
  await expect(lab.caption).toContainText('a2 is still down.')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'See the lessons' }).click()
  await expect(page.getByRole('searchbox')).toBeVisible()
})

test('Back returns to the stop before, and Why? neither covers nor moves the stage', async ({ lab, page }) => {
  await toFirstStop(lab)
  await page.getByRole('button', { name: 'Now crash a2' }).click()
  await expect(lab.caption).toContainText('a2 is down.')
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(lab.caption).toContainText('All are up.')
  await expect(lab.server('a2')).toHaveAttribute('data-status', 'up')
  await page.getByRole('button', { name: 'Now crash a2' }).click()
  await expect(page.getByRole('button', { name: 'Heal', exact: true })).toBeVisible()
  const stage = page.getByRole('main', { name: 'Stage' })
  const before = await stage.boundingBox()
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  const why = page.getByRole('dialog', { name: 'Why?' })
  await expect(why).toBeVisible()
  expect(await stage.boundingBox()).toEqual(before)
  expect((await why.boundingBox())?.y).toBeGreaterThanOrEqual((before?.y ?? NaN) + (before?.height ?? NaN))
  await why.getByText('The events').click()
  await expect(why).not.toHaveAttribute('data-at-caption')
  const right = await stage.evaluate((one) => one.getBoundingClientRect().right)
  expect((await why.boundingBox())?.x).toBeGreaterThanOrEqual(right)
})

test('Back takes back the suggested action, which can then be done again', async ({ lab, page }) => {
  await toFirstStop(lab)
  await page.getByRole('button', { name: 'Now crash a2' }).click()
  for (let time = 0; time < 2; time++) {
    await page.locator('[data-suggested]').click()
    await expect(lab.caption).toContainText('a2 is still down.')
    await page.getByRole('button', { name: 'Back', exact: true }).click()
    await expect(lab.caption).toContainText('a2 is down.')
  }
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(lab.caption).toContainText('All are up.')
})

test('acting before the key moment drops the rest of the story, and leads back to it', async ({ lab, page }) => {
  await toFirstStop(lab)
  await lab.choose('a3', /^Crash/)
  const back = page.getByRole('button', { name: 'Back to the intro' })
  await expect(back).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Who notices a crash?' })).toBeVisible()
  await lab.seek(500)
  await expect(lab.server('a3')).toHaveAttribute('data-status', 'down')
  await expect(lab.server('a2')).toHaveAttribute('data-status', 'up')
  await back.click()
  await expect(page.getByRole('button', { name: 'Now crash a2' })).toBeVisible()
  await expect(lab.server('a3')).toHaveAttribute('data-status', 'up')
})

test('a control that begins the run again during the story also leads back to it @release', async ({ lab, page }) => {
  await lab.openPlaying(linkTo(GENERALS))
  const stop = page.getByRole('button', { name: 'Let them compare orders' })
  await expect(stop).toBeAttached()
  const before = await lab.fingerprint()
  await page.getByRole('button', { name: 'Let L2 lie instead' }).click()
  await page.getByRole('button', { name: 'Back to the intro' }).click()
  await expect(stop).toBeAttached()
  expect(await lab.fingerprint()).toBe(before)
})

test('a link to a story’s key moment keeps its question and its answer', async ({ lab, page }) => {
  await lab.open('?scenario=ping/intro')
  await lab.playStory()
  const link = await page.evaluate(() => window.netsplit.link())
  await page.goto('about:blank')
  await lab.open(link.slice(link.indexOf('#')))
  await expect(page.getByRole('heading', { name: /^How does one server know/ })).toBeVisible()
  await lab.choose('a2', /^Crash/)
  await expect(lab.caption).toContainText('Nobody tells a1.')
})

test('a story goes on in the runs that its controls begin, and Back returns through them @release', async ({
  lab,
  page,
}) => {
  await lab.openPlaying(linkTo(GENERALS))
  await lab.playStory()
  const first = await lab.fingerprint()
  const slider = page.getByRole('slider', { name: 'Moment' })
  await page.locator('[data-suggested][data-control="lieutenant-lies"]').click()
  await expect(lab.caption).toContainText('The lie fails again')
  await page.locator('[data-suggested][data-control="remove-lieutenant"]').click()
  await expect(lab.caption).toContainText('Three generals are too few')
  await expect(slider).toHaveAttribute('aria-valuetext', /Part (\d) of \1$/)
  await expect(page.getByRole('button', { name: 'Go on with the lesson' })).toBeVisible()
  const last = await lab.fingerprint()
  const link = await page.evaluate(() => window.netsplit.link())
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(lab.caption).toContainText('The lie fails again')
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(lab.caption).toContainText('the traitor has not split them')
  expect(await lab.fingerprint()).toBe(first)
  await page.goto('about:blank')
  await lab.open(link.slice(link.indexOf('#')))
  expect(await lab.fingerprint()).toBe(last)
  await expect(lab.caption).toContainText('Three generals are too few')
})

test('a script with pauses keeps its step numbers, its later parts and its other answers @release', async ({
  lab,
  page,
}) => {
  const script = [
    { at: '50ms', title: 'On the way.' },
    { at: '100ms', title: 'Crash one.', say: '1. a_b * 2 <i> “term”', pause: true },
    { at: '120ms', do: { crash: 'a1' } },
  ]
  const answers = ['a2', 'a3'].map((id) => ({ after: { crash: id }, when: 'a1 is down', title: `${id} and a1.` }))
  await lab.open(linkTo({ ...story, script, answers }, 'step=3'))
  await expect(lab.caption).toContainText('1. a_b * 2 <i> “term”')
  await lab.choose('a3', /^Crash/)
  await expect(lab.caption).toContainText('a3 and a1.')
  expect(await lab.state()).toMatchObject({ atMs: 120, playing: false })
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(lab.server('a3')).toHaveAttribute('data-status', 'up')
  await lab.dispatch({ type: 'pause', process: 'a2' })
  await expect(lab.caption).not.toContainText('Crash one.')
  await expect(lab.server('a1')).toHaveAttribute('data-status', 'down')
})

for (const id of ['raft/stale-read-lease', 'election/two-leaders', 'cap/one-cut'])
  test(`${id} stops on its answer, and goes on in free play @release`, async ({ lab, page }) => {
    const named = (name: string) => page.getByRole('button', { name, exact: true })
    const dots = page.getByRole('slider', { name: 'Step' })
    await lab.open(`?scenario=${id}`)
    await expect(page.locator('.stage-question')).toContainText('?')
    await named('Next').click()
    await expect(dots).toHaveAttribute('aria-valuenow', '2')
    await dots.press('End')
    await lab.settled()
    const answer = await lab.caption.textContent()
    const print = await lab.fingerprint()
    await expect(page.getByRole('button', { name: /^(Property “.*”|\d+ properties) broken/ })).toHaveCount(
      Number(id === 'raft/stale-read-lease'),
    )
    await named('Back').click()
    await expect(lab.caption).not.toHaveText(answer ?? '')
    await named('Play').click()
    await expect(lab.caption).toHaveText(answer ?? '')
    await expect(named('Play')).toBeVisible()
    expect(await lab.fingerprint()).toBe(print)
    const { atMs } = await lab.state()
    const link = await page.evaluate(() => window.netsplit.link())

    // A program has all controls, and plays past the answer.
    await lab.seek(atMs - 10)
    await expect(page.getByRole('button', { name: /^Speed/ })).toBeVisible()
    await page.evaluate(() => window.netsplit.play())
    await expect.poll(async () => (await lab.state()).atMs).toBeGreaterThan(atMs + 10)

    await page.emulateMedia({ reducedMotion: 'reduce' })
    await lab.open(new URL(link).hash)
    await expect(lab.caption).toHaveText(answer ?? '')
    await named('Try it yourself').click()
    await expect(lab.caption).not.toHaveText(answer ?? '')
    await expect(named('Play')).toBeFocused()
    expect(await lab.fingerprint()).toBe(print)
  })

test('to a program, a closing pause is the only beat @release', async ({ lab, page }) => {
  await lab.open('?scenario=crdt/likes')
  expect(await page.evaluate(() => window.netsplit.beat())).toMatchObject({ step: 1, steps: 1 })
  await expect(lab.caption).toContainText('Both show 5.')
  expect(await page.evaluate(() => window.netsplit.nextBeat())).toBeNull()
})
