import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

test('servers are taken in, made learners, removed and promoted by click and by keyboard; a refusal says why @release', async ({
  lab,
  page,
}) => {
  test.slow()
  await lab.open()
  await lab.seek(1_000)
  const leader = await lab.leader()
  await lab.inspect('Server')
  const form = page.getByRole('group', { name: 'Change who takes part' })
  const set = (name: string) =>
    page.getByRole('region', { name: 'Configuration' }).locator(`dt:text-is("${name}") + dd`)

  // A sixth server starts, asks, learns, and is promoted when it holds what is committed.
  await page.getByRole('button', { name: 'Servers: one more' }).click()
  await lab.advance(150)
  await expect(set('learners')).toContainText('n6')
  await expect(form.getByRole('button', { name: 'Change one server' })).toHaveAttribute('aria-disabled', 'true')
  await lab.advance(400)
  await expect(set('voters')).toContainText('n6')
  await expect(lab.server('n6')).toHaveAccessibleName(/^n6, follower of term/)

  // A joint change takes two at once, and shows both sets until it is left.
  const [one, other] = ['n2', 'n3', 'n4'].filter((id) => id !== leader) as [string, string]
  await form.getByLabel(`${one} is to be`).selectOption('learner')
  await form.getByLabel(`${other} is to be`).selectOption('left out')
  await expect(form.getByRole('status')).toContainText('more than one server changes')
  await form.getByLabel('End it automatically').uncheck()
  await form.getByRole('button', { name: 'Joint change' }).click()
  await lab.advance(300)
  await expect(set('old voters')).toHaveText(/^n\d(, n\d){5}$/)
  await expect(set('new voters')).toHaveText(/^n\d(, n\d){3}$/)
  expect((await axeOf(page).analyze()).violations).toEqual([])

  // While it is joint, the menu offers no single change.
  await lab.menu(one)
  const promote = page.getByRole('menuitem', { name: /^Promote to a voter/ })
  await expect(page.getByRole('group', { name: 'More', exact: true })).toBeVisible()
  await expect(promote).toHaveCount(0)
  await page.keyboard.press('Escape')
  await form.getByRole('button', { name: 'Leave the joint configuration' }).click()
  await lab.advance(100)
  await expect(set('voters')).toHaveText(/^n\d(, n\d){3}$/)
  await expect(lab.server(one)).toHaveAccessibleName(/learner/)
  await expect(form.getByLabel(`${other} is to be`)).toHaveValue('outside')
  // Nobody tells a server that it is removed: it would campaign before long.
  await lab.dispatch({ type: 'crash', process: other })

  // By keyboard alone: the learner becomes a voter again.
  await lab.server(one).press('Enter')
  await expect(page.getByRole('menuitem', { disabled: false }).first()).toBeFocused()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  while (!(await promote.evaluate((item) => item === document.activeElement))) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await lab.advance(300)
  await expect(set('voters')).toContainText(one)

  // The leader hands over.
  await lab.choose(one, `Hand the leadership to ${one}`)
  const { view } = await lab.advance(400)
  expect(view.leader).toBe(one)
})

test('a read is asked for in the way that was chosen, and its answer says where it comes from @release', async ({
  lab,
  page,
}) => {
  await lab.open()
  await lab.seek(1_000)
  const leader = await lab.leader()
  await lab.write()
  await lab.advance(400)
  await lab.read()
  await lab.advance(300)
  await page.getByRole('button', { name: /^Read mode/ }).click()
  await page.getByRole('menuitemradio', { name: /^by ReadIndex/ }).click()
  await lab.read()
  await lab.advance(300)
  await expect(lab.caption).toContainText(new RegExp(`Ada read x = 1\\..*${leader}`))
  await expect(await lab.inspect()).toContainText(`${leader} answers Ada: 1 (by ReadIndex, as of entry 3, in term 1)`)
  await lab.inspect('Server')
  const answers = page.getByRole('region', { name: 'Answers that it gave' })
  await expect(answers).toContainText('read x: 1 (by ReadIndex, as of entry 3, in term 1)')
  await expect(page.locator('[data-session]')).toContainText('no. 2')
})
