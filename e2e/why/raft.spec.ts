import { expect, test } from '../support/lab-page.ts'

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']

const linksAround = (side: readonly string[]) =>
  side.flatMap((id) =>
    SERVERS.flatMap((other) =>
      side.includes(other)
        ? []
        : [
            { from: id, to: other },
            { from: other, to: id },
          ],
    ),
  )

const request = (via: string, command: object, more = {}) =>
  ({ type: 'invoke', client: via.replace('n', 'c'), operation: { command, via, ...more } }) as const

const write = (via: string, value: string) => request(via, { type: 'put', key: 'x', value })

for (const seed of [1, 2, 3])
  test(`the headline’s Why? draws the erased write after the run has settled, with seed ${seed} @release`, async ({
    lab,
    page,
  }) => {
    await lab.open(`?lab=raft&sandbox&seed=${seed}`)
    await lab.seek(1_200)
    const old = await lab.leader()
    const links = linksAround([old, SERVERS.find((id) => id !== old) ?? ''])
    await lab.dispatch({ type: 'cut', links })
    await lab.advance(900)
    await lab.dispatch(write(old, '1'))
    await lab.advance(900)
    await lab.dispatch({ type: 'mend', links })
    await lab.advance(3_000)
    await expect(lab.caption).toContainText('x = 1 is erased')
    await lab.caption.getByRole('button', { name: 'Why?' }).click()
    const figure = page.getByRole('figure', { name: 'Why is x = 1 erased?' })
    await expect(figure.getByRole('listitem')).toContainText([/You cut/, /2 of 5 copies/, /erase x = 1/])
    await expect(figure.locator('svg.cause-drawing')).toContainText('only 2 of 5')
    await page.keyboard.press('Escape')
    await page.locator(`[data-erased^="${old}:"]`).click()
    await expect(figure).toBeVisible()
  })

test('a client’s bubble with an old value asks why', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox')
  await lab.seek(1_200)
  const leader = await lab.leader()
  await lab.dispatch(write(leader, '1'))
  await lab.advance(300)
  await lab.dispatch({ type: 'cut', links: linksAround(['n4']) })
  await lab.dispatch(write(leader, '2'))
  await lab.advance(300)
  await lab.dispatch(request('n4', { type: 'get', key: 'x' }, { read: 'dirty' }))
  await lab.advance(100)
  const bubble = page.locator('[data-verdict="stale"] .bubble')
  await expect(bubble).toBeVisible()
  await bubble.click()
  await expect(page.getByRole('figure', { name: 'Why does Ben read the old 1?' })).toContainText('does not check')
})
