import type { Page } from '@playwright/test'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

test('with a dropped server.properties, the page says what a crash loses, and is right @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=kafka')
  const text = 'node.id=1\r\ngroup.initial.rebalance.delay.ms=0\r\nacks=1\r\nnum.partitions=1\r\n'
  const dataTransfer = await page.evaluateHandle((content) => {
    const data = new DataTransfer()
    data.items.add(new File([content], 'server.properties'))
    return data
  }, text)
  await page.dispatchEvent('body', 'drop', { dataTransfer })
  await expect(page.locator('.config-file')).toContainText(/uses 3 settings.*Not modelled \(1\)node\.id/)
  await page.keyboard.press('Escape')
  await lab.seek(990)
  await lab.inspect('Logs')
  const answer = page.getByRole('region', { name: 'Answer' })
  await expect(answer).toContainText('No acknowledged record is lost. b2 takes over p0 within 9 s')
  await lab.dispatch({ type: 'cut', links: [{ from: 'b1', to: 'b2' }] })
  await lab.advance(150)
  await expect(answer).toContainText('Yes: “5. Beside the lake')
  await lab.choose('b1', /^Crash/)
  await lab.until('a record with acks 1 is lost')
  await expect(answer).toContainText(/Yes: “5. Beside the lake.*The current leader of p0 has no copy/)
})

test('a word that acks=1 lost survives the same crash with acks=all @release', async ({ lab }) => {
  await lab.open('?scenario=kafka/intro')
  await lab.readOnTo('holds the ack back')
  await expect(lab.server('w1')).toContainText(/foxacks=1: lost.*foxwaiting/)
  await lab.playStory()
  await expect(lab.caption).toContainText('This time it arrives')

  await expect(lab.server('c1')).toContainText('Thequickbrownfox')
})

test('the opening story names its processes plainly, and lists its first writes @release', async ({ lab }) => {
  await lab.open('?scenario=kafka/intro')
  await lab.until('c1 has read brown')
  await expect(lab.server('w1')).toContainText('Producer')
  await expect(await lab.inspect('Events')).toContainText('writes brown')
})

test('a lost record stays on the stage after its last copy is gone @release', async ({ lab, page }) => {
  await lab.open('?scenario=kafka/intro')
  await lab.until('a record with acks 1 is lost')
  const copy = page.getByRole('button', { name: /^3: fox.*lost/ })
  await expect(copy).toBeVisible()
  await lab.until('not fox is on b1')
  await expect(copy).toBeHidden()
  await expect(lab.server('w1')).toContainText('but lost')
})

test('the lesson on acks leads to the same crash side by side @release', async ({ lab, page }) => {
  await lab.open('?scenario=kafka/committed&step=99')
  await page.evaluate('netsplit.nextBeat()')
  await page.getByRole('link', { name: /acks=1 and acks=all under the same crash/ }).click()
  for (const name of ['acks=1', 'acks=all'])
    await expect(page.getByRole('region', { name, exact: true })).toContainText('Broker 1')
})

test('suggestions lead to a lost record, and the picture says which settings allowed it @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=kafka&topic=replication&experiment')
  await lab.until('c1 has read quick')
  const steps = { 'Stop copying': 100, 'Send a word that nobody copies': 300, 'Crash the leader now': 900 }
  for (const [name, ms] of Object.entries(steps)) {
    await lab.suggested(name)
    await lab.advance(ms)
  }
  await expect(page.locator('.kafka-plaque')).toHaveText([
    'acks=1',
    'In sync: 2 of 3',
    /“brown”: acknowledged, then lost/,
  ])
  await expect(page.locator('.kafka-plaque').last()).toHaveAttribute('data-tone', 'allowed')
})

test('each record shows who has processed it, also after that consumer has crashed @release', async ({ lab, page }) => {
  await lab.open('?scenario=kafka/saved-after-the-work')
  await lab.until('2 records were processed twice')
  await expect(page.locator('[data-verdict="twice"]')).toHaveText([/^m1A(da)?A/, /^m2A(da)?A/])
  await lab.open('?scenario=kafka/saved-before-the-work')
  await lab.until('3 records were skipped')
  await expect(page.locator('[data-verdict="never"]')).toHaveText(['m3never', 'm4never', 'm5never'])
})

test('the stage offers acks=0 @release', async ({ lab, page }) => {
  await lab.open('?lab=kafka')
  await page.getByRole('combobox', { name: 'The producer waits for' }).selectOption('acks=0')
  await lab.dock.getByRole('button', { name: /^Send/ }).click()
  await lab.advance(500)
  await expect(lab.server('w1')).toContainText('no ack')
})

test('consumers take over one partition each, and a third needs a new one @release', async ({ lab, page }) => {
  await lab.open('?scenario=kafka/intro-groups')
  await lab.readOnTo('gets no partition')
  await expect(page.getByRole('button', { name: /^p1, read by c2/ })).toBeVisible()
  await expect(page.getByText(/^No belt is/)).toBeVisible()
  await lab.playStory()
  await expect(lab.caption).toContainText('gives Cleo work')
  await expect(page.getByRole('button', { name: /^p2, read by c3/ })).toBeVisible()
  await expect(page.locator('.kafka-lag[data-long]')).toHaveCount(0)
  // The brokers are drawn with the replicas of a partition.
  await expect(lab.server('k1')).toHaveCount(0)
  await page.getByRole('button', { name: /^p0, read by/ }).press('Enter')
  await expect(lab.server('k1')).toBeVisible()
})

test('the eager protocol repeats the run, and pauses every partition @release', async ({ lab, page }) => {
  await lab.open('?lab=kafka&topic=groups&experiment')
  await page.getByRole('combobox', { name: 'Rebalance protocol' }).selectOption('Eager')
  await expect(page.getByText('Eager rebalance')).toBeVisible()
  await lab.seek(3_000)
  await page.getByRole('button', { name: 'Add a consumer' }).first().click()
  await lab.until('2 partitions have no reader')
  await expect(page.getByRole('button', { name: /^p\d, read by nobody/ })).toHaveCount(2)
})

const presser = (lab: { page: Page; advance(ms: number): Promise<unknown> }) => async (name: string | RegExp) => {
  await lab.page.locator('.dock').getByRole('button', { name, exact: true }).press('Enter')
  await lab.advance(700)
}

test('a transaction is hidden until it commits, and an aborted one for ever @release', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await lab.open('?scenario=kafka/intro-transactions')
  await lab.readOnTo('Both pink boots are stored')
  await lab.allControls()
  const press = presser(lab)
  const consumer = page.locator('[data-server="c1"]')
  await expect(page.locator('.kafka-cage')).toHaveCount(2)
  await expect(consumer).toContainText('yellow right is missing')
  for (const name of ['Abort', 'Begin', /^Send/, /^Send/, 'Commit']) await press(name)
  await expect(consumer).toContainText(/pink right is missingneither.*green leftgreen rightboth/)
  await page.getByRole('button', { name: /^0: pink right.*aborted/ }).press('Enter')
  await expect(lab.caption).toContainText('A read_committed consumer never gets “pink right”.')
  await lab.inspect('Logs')
  const { violations } = await axeOf(page).include('.kafka').include('.kafka-panel').analyze()
  expect(violations).toEqual([])
})

test('a producer whose transaction timed out is fenced until it restarts @release', async ({ lab, page }) => {
  await lab.open('?scenario=kafka/intro-transactions')
  await lab.readOnTo('Both pink boots are stored')
  // Any other action leaves the story, which would commit.
  await lab.dispatch({ type: 'workload', workload: null })
  await expect(page.getByRole('button', { name: 'Back to the intro' })).toBeVisible()
  await lab.seek(8_500)
  for (const name of ['Commit', 'Restart producer', 'Begin', /^Send/, 'Commit']) await presser(lab)(name)
  await expect(page.locator('[data-server="c1"]')).toContainText('green leftgreen right is missing')
})

test('the controller’s menu elects the preferred leaders @release', async ({ lab }) => {
  await lab.open('?lab=kafka')
  await lab.choose('b2', /^Let b2 lead p0/)
  await lab.until('b2 leads p0')
  await lab.choose('k1', /^Elect preferred leaders/)
  await lab.advance(1)
  await lab.inspect('Events')
  await expect(
    lab.page.getByText('Broker 1 leads Partition 0 in epoch 2: it is the preferred replica').first(),
  ).toBeAttached()
})

test('a crash between work and commit shows what the next reader repeats @release', async ({ lab, page }) => {
  await lab.open('?lab=kafka&topic=groups&sandbox')
  const stage = page.getByRole('group', { name: 'The consumer group and its partitions' })
  for (const name of [/^Add a consumer/, /^Send/]) await presser(lab)(name)
  await expect(stage).toContainText(/a crash now repeats m3.*coordinator.*Cleoidle/)
  await lab.suggested('Crash Ben halfway')
  await lab.advance(50)
  await expect(stage).toContainText(/Ben got to \dthe next reader repeats m3.*session/)
  await lab.advance(3_000)
  await expect(page.locator('[data-verdict="twice"]').first()).toHaveText('m3BenCleo')
})

test('records that reach no broker stay with the producer, on its side of the cut @release', async ({ lab, page }) => {
  await lab.open('?lab=kafka&topic=groups&sandbox')
  await lab.advance(1_000)
  await lab.dispatch({ type: 'crash', process: 'b1' })
  await lab.dispatch({ type: 'crash', process: 'b2' })
  await lab.cut('In halves')
  await presser(lab)(/^Send/)
  await expect(page.locator('[data-unsent]')).toHaveCount(5)
  await expect(page.locator('.kafka-handled')).toHaveCount(2)
  await expect(page.getByRole('img', { name: 'Producer is on side A' })).toBeVisible()
  await expect(page.getByRole('button', { name: /^Heal the cut/ })).toHaveCount(1)
})

test('a deposed leader keeps a faded crown and its clients behind one wall @release', async ({ lab, page }) => {
  await lab.open('?lab=kafka&topic=replication&sandbox')
  await lab.advance(1_000)
  await page.evaluate("netsplit.dispatch({ cut: 'b1 | others' })")
  await presser(lab)(/^Send “/)
  await lab.settled()
  await expect(lab.server('b1').locator('[data-deposed]')).toBeVisible()
  const marks = [lab.server('c1'), page.locator('.cut-wall'), lab.server('k1')]
  const places = await Promise.all(marks.map((mark) => mark.evaluate((one) => one.getBoundingClientRect().x)))
  expect(places).toEqual(places.toSorted((a, b) => a - b))

  await lab.tool('heal').click()
  await page.getByRole('combobox', { name: 'The producer waits for' }).selectOption('all')
  await presser(lab)(/^Send “/)
  await lab.settled()
  const gap = await page
    .locator('.kafka-line[data-state="void"] text')
    .evaluateAll(
      ([word, note]) => (note?.getBoundingClientRect().left ?? 0) - (word?.getBoundingClientRect().right ?? 0),
    )
  expect(gap, 'between a lost word and its note').toBeGreaterThan(3)
})
