import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'
import { linkOf } from '../support/sandbox.ts'

test('tries every order, can be cancelled, and tells a counterexample step by step @paxos @release', async ({
  lab,
  page,
}) => {
  await page.goto('./?lab=paxos&topic=value&experiment')
  await page.getByRole('button', { name: 'Propose purple', exact: true }).first().waitFor()
  await lab.suggested('Try every order')
  const search = page.getByRole('dialog', { name: 'Try every order' })
  const verdict = search.getByRole('region', { name: 'Verdict' })
  await expect(search.getByLabel('Start from')).toHaveValue('small')
  await search.getByRole('button', { name: 'Crashes: one more' }).click()
  await expect(verdict).toContainText('Every order of up to')
  await verdict.getByRole('button', { name: 'Cancel' }).click()
  await expect(verdict).toContainText('It was cancelled.')

  await search.getByLabel('Start from').selectOption('mistake promiseWithoutVote')
  await expect(verdict.getByRole('heading')).toHaveText(/^Broken in \d+ steps\.$/)
  const { violations } = await axeOf(page).include('.tool-page').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
  const steps = Number(/\d+/.exec(await verdict.getByRole('heading').innerText()))
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await verdict.getByRole('button', { name: 'Watch it step by step' }).click()
  const caption = page.getByRole('region', { name: 'Caption' })
  for (let step = 1; step <= steps; step++) {
    await caption.getByRole('button', { name: 'Next step' }).click()
    await expect(caption).toContainText(`step ${step} of ${steps}`)
  }
  await expect(caption.getByRole('heading')).toContainText('(Vote Is Safe)')
  await caption.getByRole('button', { name: 'Let it run on' }).click()
  await expect(caption).not.toContainText('Counterexample')
})

test('tries every order of a program inside a sandbox', async ({ lab, page }) => {
  const { link } = await linkOf('echo', 'server({ on: { echo: (self, m) => reply(m, { echo: "wrong" }) } })')
  await lab.open(`#${link}`)
  await expect(page.locator('iframe')).toHaveCount(1)
  const sandbox = page.waitForEvent('frameattached')
  await lab.suggested('Try every order')
  await sandbox
  const verdict = page.getByRole('region', { name: 'Verdict' })
  await expect(verdict.getByRole('heading')).toHaveText(/^Broken in \d+ steps?\.$/)
  await verdict.getByRole('button', { name: 'Watch it step by step' }).click()
  await expect(lab.caption).toContainText('The search starts here.')
})

test('a beat is reached, and states its result, only when its search is drawn @paxos @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=paxos/every-order&step=3')
  const finished = page.getByRole('group', { name: '1000 random runs, of which 0 broke a property' })
  const signs = [
    page.evaluate('window.netsplit.beat()'),
    page.getByRole('region', { name: 'Caption' }).getByText('none breaks the invariant').first().waitFor(),
  ]
  expect(await Promise.all(signs.map((sign) => sign.then(() => finished.count())))).toEqual([1, 1])
})

test('random runs whose worker dies show the error, and no count @paxos @release', async ({ page }) => {
  await page.addInitScript(`{
    const post = Worker.prototype.postMessage
    Worker.prototype.postMessage = function (message) {
      if (message.type !== 'survey') post.call(this, message)
      else setTimeout(() => this.dispatchEvent(new ErrorEvent('error', { message: 'out of memory' })))
    }
  }`)
  await page.goto('/?scenario=paxos/every-order&step=3')
  await page.getByRole('region', { name: 'Caption' }).waitFor()
  await page.evaluate('window.netsplit.beat()')
  await expect(page.getByText('The runs stopped: out of memory.')).toBeVisible()
  await expect(page.getByText('broke a property')).toBeHidden()
})

test('searches a program in stages, goes on from a goal, and shows changed fields @release', async ({ lab, page }) => {
  const code = 'server({ on: { generate: (self, m) => reply(m, { id: me + (self.n = (self.n ?? 0) + 1) }) } })'
  await lab.open(`#${(await linkOf('unique-ids', code)).link}`)
  await lab.suggested('Try every order')
  const verdict = page.getByRole('region', { name: 'Verdict' })
  await expect(page.getByRole('list', { name: 'Stages' }).getByRole('img', { name: 'broken' })).toBeVisible()
  const { violations } = await axeOf(page).include('.tool-page').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
  await page.getByRole('button', { name: 'Choose your own bounds' }).click()
  await page.getByRole('button', { name: 'c0#1 was answered' }).click()
  await verdict.getByRole('button', { name: 'Search on from there' }).click()
  await expect(verdict.getByRole('heading')).toHaveText('Broken in 5 steps.')
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await verdict.getByRole('button', { name: 'Watch it step by step' }).click()
  for (const step of [1, 2]) {
    await lab.caption.getByRole('button', { name: 'Next step' }).click()
    await expect(lab.caption).toContainText(`step ${step} of 5`)
  }
  await expect(page.getByRole('list', { name: 'Changed fields' })).toHaveText('n0.n: 1 → none')
})
