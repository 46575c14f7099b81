import { expect, test } from '../../src/playwright/index.ts'

// oxlint-disable-next-line no-empty-pattern -- A plain undefined would mean the project’s own address.
test.use({ baseURL: async ({}, provide) => await provide(undefined) })

test('visit takes a query, and every lab with a leader names it @release', async ({ lab }) => {
  test.slow()
  await lab.visit('?lab=election&seed=7')
  await lab.runUntil('everyone follows n5')
  expect(await lab.leader()).toBe('n5')
  await expect(lab).toHaveLeader()
  for (const id of ['kafka', 'discovery', 'zookeeper']) {
    await lab.visit(`?lab=${id}`)
    await expect(lab).toHaveLeader(null, { withinMs: 10_000 })
    await expect(lab).toHaveLeader((await lab.leader()) ?? 'nobody')
  }
  await lab.visit('?lab=crdt')
  expect(await lab.leader()).toBeNull()
})

test('a page that is not Netsplit fails with the cause and the fix @release', async ({ lab, page }) => {
  await page.route('**/shop', (route) => route.fulfill({ contentType: 'text/html', body: '<h1>Shop</h1>' }))
  await expect(lab.visit('/shop')).rejects.toThrow(/shop: expected Netsplit, found another page\. If baseURL/)
})
