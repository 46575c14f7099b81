import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { lessonOf } from '../teaching/lesson-card.ts'

test('a paused holder and its successor both believe in the lock, and only fencing keeps the first out @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=zookeeper&topic=locks&experiment')
  await lab.seek(2500)
  const dock = (name: string) => page.getByRole('button', { name, exact: true }).last()
  await dock('Pause Ada').click()
  await lab.advance(10_000)
  await expect(page.locator('[data-activity="holding"]')).toHaveCount(2)
  await expect(page.locator('[data-deleted]')).toHaveAttribute('data-znode', 'lock-0000000000')
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByText('Ada does not know').first()).toBeVisible()
  await expect(page.getByRole('figure', { name: 'Why do both Ada and Ben hold the lock?' })).toBeVisible()
  await page.keyboard.press('Escape')
  await dock('Resume Ada').click()
  await lab.advance(40)
  await expect(lab.caption).toContainText('The file refuses Ada’s write')
  await expect(page.locator('[data-lane="refused"]')).toBeAttached()
  await page.getByRole('switch', { name: 'Fencing' }).click()
  await expect(page.locator('[data-version="lost"]')).toHaveText('Ben’s work: overwritten')
})

test('the scissors cut a holder’s line, and its session expires @release', async ({ lab, page }) => {
  await lab.open('?lab=zookeeper&topic=locks&experiment')
  await lab.seek(2500)
  await page.getByRole('button', { name: 'Cut Ada’s line' }).click()
  await lab.advance(9000)
  await expect(page.locator('[data-activity="holding"]')).toHaveAttribute('data-server', 'c2')
  await page.getByRole('button', { name: 'Heal Ada’s line' }).click()
  await lab.until('c1 waits for /lock')
})

test('a read at a delayed server is judged stale, and a sync waits behind the write @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=zookeeper&topic=znodes&experiment')
  await lab.seek(3000)
  for (const name of ['Delay n2', 'Write a new value', 'Read at the slow server']) {
    await page.getByRole('button', { name }).first().click()
    await lab.advance(250)
  }
  await expect(page.locator('.stage')).toContainText('Old value: 3')
  await lab.suggested('Sync, then read')
  await lab.advance(250)
  await expect(page.locator('[data-type="SYNC"][data-to="n2"]')).toBeVisible()
  await page.getByRole('button', { name: 'End the delay' }).first().click()
  await lab.advance(250)
  await expect(page.locator('.stage')).toContainText('/shop/price is 4')
  await expect(lab.caption).not.toContainText('old')
})

test('ballots are drawn only during an election, and the caption tells of it @release', async ({ lab, page }) => {
  await lab.open('?lab=zookeeper&topic=zab&experiment')
  await lab.seek(2500)
  await expect(page.locator('[data-ballot]')).toHaveCount(0)
  await lab.crash('Crash leader’s process')
  await lab.until('n1 votes for n2')
  await expect(page.locator('[data-ballot="n2"]')).toHaveCount(2)
  await expect(lab.caption).toContainText('n1 and n2 are choosing a leader')
  await lab.until('n1 serves')
  await expect(page.locator('[data-ballot]')).toHaveCount(0)
})

test('a line that heals in time keeps its session @release', async ({ lab, page }) => {
  await lab.open('?scenario=zookeeper/coordination&step=6')
  const { lesson, at } = lessonOf(page)
  await at(6)
  await page.getByRole('button', { name: 'Heal her line' }).click()
  await at(7)
  await expect(lesson).toContainText('healed in time')
  await expect(page.locator('.stage')).not.toContainText('new session')
})

test('a partition that isolates Ada leaves Ben’s line whole @release', async ({ lab, page }) => {
  await lab.open('?scenario=zookeeper/coordination&step=4')
  await expect(page.getByRole('button', { name: 'Heal Ada’s line' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Heal Ben’s line' })).toHaveCount(0)
})

test('in the lesson on Zab, the later epoch wins against the higher number @release', async ({ lab, page }) => {
  await lab.open('?scenario=zookeeper/zab&step=11')
  await lessonOf(page).at(11)
  await expect(page.locator('[data-role="leader"]')).toHaveAttribute('data-server', 'n1')
})

test('the story of the lock goes on in a second run when the reader chooses fencing @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=zookeeper/intro&step=6')
  await expect(page.locator('[data-version="lost"]')).toBeAttached()
  await page.getByRole('button', { name: 'File checks the numbers', exact: true }).click()
  await expect(page.locator('.stage')).toContainText('accepts token 1 or higher')
  await expect(page.locator('[data-version="lost"]')).toHaveCount(0)
})

test('a pasted zkCli session runs in the console and shows in every tree @release', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await lab.open('?lab=zookeeper&topic=znodes&experiment')
  await lab.seek(3000)
  await page.getByRole('button', { name: 'Console' }).click()
  await page.getByRole('textbox', { name: 'Command' }).evaluate((input) => {
    const clipboardData = new DataTransfer()
    const prompt = '[zk: localhost:2181(CONNECTED) 0] '
    clipboardData.setData('text', `${prompt}create /b <i>x</i>\nCreated /b\n${prompt}get -w /b\n${prompt}set /b y\n`)
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  })
  await lab.advance(1000)
  await expect(page.getByRole('log', { name: 'Output' })).toContainText(
    /Created \/b.*<i>x<\/i>.*NodeDataChanged path:\/b/s,
  )
  await expect(page.getByRole('button', { name: '/b = y' })).toHaveCount(3)
  expect((await axeOf(page).analyze()).violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([])
})

test('the console’s examples work and stay, and a typo gets a suggestion @release', async ({ lab, page }) => {
  await lab.open('?lab=zookeeper&topic=znodes&experiment')
  await lab.seek(3000)
  await page.getByRole('button', { name: 'Console' }).click()
  const output = page.getByRole('log', { name: 'Output' })
  for (const [name, answer] of [
    [/^create/, /Created \/note-\d+$/],
    [/^create/, /Created \/note-\d+$/],
    [/^get/, /hello$/],
    [/^set/, /NodeDataChanged/],
    [/^help/, /This console has/],
  ] as const) {
    await page.getByRole('group', { name: 'Examples' }).getByRole('button', { name }).click()
    await lab.advance(500)
    await expect(output).toContainText(answer)
  }
  await page.getByRole('textbox', { name: 'Command' }).fill('creat /x')
  await page.keyboard.press('Enter')
  await lab.advance(100)
  await expect(output).toContainText('Did you mean create?')
})

test('a dropped zoo.cfg starts its ensemble, and Zab elects a successor for a killed leader @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=zookeeper&topic=zab&experiment')
  await lab.seek(2500)
  await lab.crash('Crash leader’s process')
  await lab.advance(1000)
  await expect(page.locator('[data-role="leader"]')).toHaveAttribute('data-server', 'n2')
  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer()
    const servers = [1, 2, 3, 4, 5].map((i) => `server.${i}=zoo${i}:2888:3888\n`)
    data.items.add(new File(['tickTime=500\n', ...servers], 'zoo.cfg'))
    return data
  })
  await page.dispatchEvent('body', 'drop', { dataTransfer })
  await expect(page.locator('.config-file')).toContainText('uses 6 settings')
  await expect(page.locator('[data-server="n5"]')).toBeAttached()
})

test('the holder of the lock is explained by both faults @release', async ({ lab, page }) => {
  await lab.open('?lab=zookeeper&topic=locks&experiment')
  await lab.seek(2500)
  await lab.dispatch({ type: 'crash', process: 'n3' })
  await lab.advance(1500)
  await lab.cut('Cut Ada off')
  await lab.advance(25_000)
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  const figure = page.getByRole('figure', { name: 'Why does Ben get the lock only now?' })
  for (const words of ['You crashed n3.', 'You cut Ada', 'Ada’s silent session', 'Cleo’s session expires too'])
    await expect(figure).toContainText(words)
})
