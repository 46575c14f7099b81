import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

test('a paused holder and its successor both believe in the lock, and the store refuses the first', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=zookeeper')
  await lab.seek(2500)
  await page.getByRole('button', { name: 'Pause c1' }).click()
  await lab.advance(10_000)
  await expect(page.locator('[data-activity="holding"]')).toHaveCount(2)
  await expect(page.locator('[data-deleted]')).toHaveAttribute('data-znode', 'lock-0000000000')
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByText('Can two clients hold the lock at once?').first()).toBeVisible()
  await page.getByRole('button', { name: 'Resume c1' }).click()
  await lab.advance(300)
  await expect(lab.caption).toContainText('The store refuses c1’s write')
})

test('a pasted zkCli session runs in the console and shows in every tree', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await lab.open('?scenario=zookeeper/intro-znodes')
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

test('a dropped zoo.cfg starts its ensemble, and Zab elects a successor for a killed leader', async ({ lab, page }) => {
  await lab.open('?scenario=zookeeper/intro-zab')
  await lab.seek(1500)
  await page.getByRole('button', { name: 'Kill leader' }).click()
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
