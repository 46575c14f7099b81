import { expect, test } from '../support/lab-page.ts'

/** Client c4 writes a key and a value that look like ids. */
const WRITE = { write: 'c2 = c1', via: 'n1', client: 'c4' }
const RUN = { format: 1, seed: 1, lab: 'raft', title: 'A write', until: '2s' }

test('a client has one name on the page, and its id in the API', async ({ lab, page }) => {
  await lab.open('?lab=raft&tools=all')
  await page.evaluate((file) => window.netsplit.open(file), { ...RUN, script: [{ at: '1s', do: WRITE }] })
  const { stories } = await lab.seek(1_500)
  expect(stories.map(({ text }) => text)).toContain('Client c4 asks n1: c2 = c1')

  await page.getByRole('tab', { name: 'Events' }).click()
  await expect(page.getByRole('region', { name: 'What just happened' })).toContainText('Ben asks n1: c2 = c1')
  await expect(page.locator('.lane-name[title="c4"]')).toHaveText('Ben')
  await page.getByRole('tab', { name: 'Client' }).click()
  const clients = page.getByRole('region', { name: 'What clients were told' })
  await expect(clients.locator('.operation', { hasText: /^Ben/ })).toContainText('c2 = c1')
  await expect(clients.getByRole('region', { name: 'Requests' })).not.toContainText(/c4|←/)

  await clients.getByRole('button', { name: /^Why did Ben/ }).click()
  await expect(page.locator('.why-diagram')).toContainText('Ben')
  await expect(page.locator('.why-diagram')).not.toContainText(/c4|←/)
})

test('a teacher’s lesson in steps keeps the ids in the panels @release', async ({ lab, page }) => {
  await lab.open('?lab=raft&tools=all')
  const steps = [
    { delay: '1s', title: 'Write', words: 'c4 writes.', do: WRITE },
    { delay: '500ms', title: 'Look', words: 'Find c4 under Events.' },
  ]
  await page.evaluate((file) => window.netsplit.open(file), { ...RUN, steps })
  await lab.seek(1_400)
  await page.getByRole('tab', { name: 'Events' }).click()
  await expect(page.getByRole('region', { name: 'What just happened' })).toContainText('Client c4 asks n1')
})
