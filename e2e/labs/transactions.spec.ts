import { fileURLToPath } from 'node:url'
import type { Page } from '@playwright/test'
import type { TransactionsView } from '../../src/labs/transactions/view-model/view-types.ts'
import { axeOf } from '../support/axe.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const database = async (lab: LabPage) =>
  ((await lab.state()).view as unknown as TransactionsView).database as NonNullable<TransactionsView['database']>

test('a user loses an update by keyboard, and sees which level would have prevented it @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=transactions')
  const run = async (session: string, statement: string): Promise<void> => {
    await page.getByRole('button', { name: `${session}, run next: ${statement}`, exact: true }).press('Enter')
    const { atMs } = await lab.state()
    await lab.seek(atMs + 30)
  }
  for (const session of ['T1', 'T2']) {
    await run(session, 'begin')
    await run(session, 'read x')
  }
  await run('T1', 'write x = read + 30')
  await run('T2', 'write x = read + 20')
  await expect(page.getByRole('img', { name: 'T2: write x = 120. waits for T1' })).toBeVisible()
  await run('T1', 'commit')
  await run('T2', 'commit')
  expect((await database(lab)).graph.anomaly).toMatchObject({ name: 'lost update', final: true })
  await expect(page.locator('.tx-edge[data-closes]')).toContainText('T1 wrote x before T2')
  await expect(page.getByRole('banner').getByTitle(/lost update/i)).toContainText('⚠')
  await page.getByRole('button', { name: /^Isolation level/ }).click()
  await expect(page.getByRole('menuitemradio', { name: /^Repeatable read/ })).toContainText('prevents this lost update')
  await page.keyboard.press('Escape')
  await lab.inspect('Levels')
  await expect(page.getByRole('row', { name: /^read committed \(now\) ✕ lost update/ })).toBeVisible()
  await page
    .getByRole('row', { name: /^repeatable read ✓ none; T2 aborted/ })
    .first()
    .getByRole('button')
    .click()
  await expect(page.getByText('T2: write x = 120 → aborted')).toBeVisible()
  await page.getByRole('button', { name: 'Start over at this level' }).click()
  await expect.poll(async () => (await database(lab)).level).toBe('repeatable read')
})

const DOCTORS = fileURLToPath(new URL('../../examples/sql/doctors.sql', import.meta.url))

async function runNext(lab: LabPage, page: Page, times: number): Promise<void> {
  for (let i = 1; i <= times; i++) {
    await page.getByRole('button', { name: 'Run next', exact: true }).click()
    await expect.poll(async () => (await database(lab)).lines.length).toBe(i)
    await lab.seek((await lab.state()).atMs + 30)
  }
}

test('pasted SQL has its problems beside their lines, and the boxes take turns @release', async ({ lab, page }) => {
  await lab.open('?lab=transactions')
  await page.getByRole('button', { name: 'Edit SQL' }).click()
  const one = page.getByLabel('SQL of T1')
  await one.fill('begin; -- T1\nselect * from a join b;')
  await page.getByRole('button', { name: 'Load into the sessions' }).click()
  await expect(page.getByRole('alert').filter({ hasText: 'line 2: joins are not supported' })).toBeVisible()
  await expect(page.locator('.tx-gutter [data-kind="problem"]')).toHaveText('✕ 2')
  await one.fill('')
  await page.getByRole('button', { name: 'Fill in an example' }).click()
  await page.getByRole('button', { name: 'Load into the sessions' }).click()
  await expect.poll(async () => (await database(lab)).rows.map(({ id }) => id)).toEqual(['Alice', 'Bob'])
  // The old picture stays until the new run is drawn.
  await expect(page.getByRole('button', { name: /^T1, run next: BEGIN ISOLATION LEVEL/ })).toBeVisible()
  await expect(page.locator('[data-control="run-next"]')).toHaveAttribute('title', /^T1: BEGIN ISOLATION LEVEL/)
  await expect(page.getByRole('img', { name: /^T1: UPDATE doctors/ })).not.toContainText('…')
  await runNext(lab, page, 8)
  const { lines, graph } = await database(lab)
  expect(lines.map(({ session }) => session).join('')).toBe('T1T2'.repeat(4))
  expect(graph.anomaly?.name).toBe('write skew')
  await expect(
    page.getByRole('img', { name: 'T1: SELECT count(*) FROM doctors WHERE on_call = true. count = 2' }),
  ).toBeVisible()
  await lab.caption.getByRole('button', { name: 'What if…' }).first().click()
  await expect(page.getByRole('button', { name: /^With serializable/ })).toContainText('is refused')
})

test('an opened SQL file runs again in the same order at another level @release', async ({ lab, page }) => {
  await lab.open('?lab=raft')
  await page.getByLabel('Scenario file').setInputFiles(DOCTORS)
  await expect(page.getByRole('button', { name: /^T1, run next: BEGIN ISOLATION LEVEL/ })).toBeVisible()
  await runNext(lab, page, 8)
  await page.getByRole('button', { name: /^Isolation level/ }).click()
  await page.getByRole('menuitemradio', { name: 'Serializable' }).click()
  await expect.poll(async () => (await database(lab)).lines.at(-1)?.answer).toMatch(/^ERROR 40001/)
  expect((await database(lab)).lines).toHaveLength(8)
  await expect(page.locator('[data-session="T2"][data-state="aborted"]')).toBeVisible()
  await expect(page.locator('.tx-edge[data-in-cycle]')).toHaveCount(2)
  await page.getByRole('button', { name: 'Edit SQL' }).click()
  await expect(page.getByLabel('SQL of T1')).toHaveValue(/^CREATE TABLE doctors[^]*'Alice'\s+AND .* >= 2;\nCOMMIT;\n$/)
  await page.getByRole('textbox', { name: 'Statement' }).fill('SELECT count(*) FROM doctors WHERE on_call')
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect.poll(async () => (await database(lab)).lines.at(-1)?.answer).toBe('count = 1')
})

test('two doctors both go home, and the replay at serializable refuses one and stops @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=transactions/intro')
  await lab.playStory()
  await expect(page.getByText('Nobody is on call!')).toBeVisible()
  await expect(page.getByRole('img', { name: 'Alice’s snapshot: Alice false, Bob true' })).toBeVisible()
  await expect(page.getByRole('img', { name: 'Bob’s snapshot: Alice true, Bob false' })).toBeVisible()
  await page.getByRole('button', { name: 'Serializable', exact: true }).click()
  await expect(lab.caption).toContainText('How many transactions must it abort?')
  await lab.readOnTo('The database refuses Bob’s commit')
  await expect(page.getByRole('button', { name: 'Go on with the lesson' })).toBeVisible()
  expect((await lab.state()).playing).toBe(false)
  expect((await axeOf(page).analyze()).violations).toEqual([])
})

test('the coffee shop blocks when its coordinator crashes after the votes @release', async ({ lab, page }) => {
  await lab.open('?scenario=transactions/intro-two-phase')
  await lab.readOnTo('all four are blocked')
  await expect(page.getByRole('img', { name: /^Dev’s order.*Blocked$/ })).toContainText('all blocked')
  await lab.playStory()
  await expect(lab.caption).toContainText('all four abort')
  await expect(page.getByRole('img', { name: /^Dev’s order. till: voted yes, aborted/ })).toBeVisible()
  expect((await axeOf(page).analyze()).violations).toEqual([])
})

test('a service’s no is on the counter before the desk decides @release', async ({ lab, page }) => {
  await lab.open('?scenario=transactions/intro-two-phase')
  await lab.until('stock has aborted')
  await lab.advance(10)
  await expect(page.getByRole('img', { name: /^Dev’s order.*stock: voted no/ })).toBeVisible()
  await expect(lab.server('desk')).toContainText('no decision')
})

test('the caption calls a customer by the name on the stage @release', async ({ lab }) => {
  await lab.open('?scenario=transactions/intro-sagas')
  await lab.seek(10)
  await lab.dispatch({ type: 'crash', process: 'c1' })
  await expect(lab.caption).toContainText('You crashed Ada')
})

test('a saga refunds once, although its orchestrator crashes on the way @release', async ({ lab, page }) => {
  await lab.open('?scenario=transactions/intro-sagas')
  await lab.readOnTo('the refund is on its way')
  await expect(
    page.getByRole('img', { name: /till: paid, refunding; stock: beans taken, beans returned/ }),
  ).toBeVisible()
  await lab.readOnTo('The till refunds Ada, but the desk crashed')
  await expect(page.getByText('The reply is lost.')).toBeVisible()
  await lab.playStory()
  await expect(page.getByRole('button', { name: /^Ada \(c1\), a customer, orders nothing, 40 coins/ })).toBeVisible()
  await expect(page.getByText('refunded!', { exact: true })).toBeVisible()
  await lab.allControls()
  await page.getByRole('button', { name: 'Repair machines' }).click()
  await expect((await lab.inspect('Events')).getByText('You repaired both machines')).toHaveCount(1)
})

test('in a presentation, Run next plays until the answer arrives @release', async ({ lab, page }) => {
  await lab.openPlaying('?lab=transactions&tools=all')
  await page.getByRole('button', { name: 'Edit SQL' }).click()
  await page.getByRole('button', { name: 'Fill in an example' }).click()
  await page.getByRole('button', { name: 'Load into the sessions' }).click()
  await expect.poll(async () => (await database(lab)).rows.map(({ id }) => id)).toEqual(['Alice', 'Bob'])
  await page.keyboard.press('f')
  await expect(page.locator('.shell[data-presenting]')).toBeVisible()
  await expect.poll(async () => (await lab.state()).playing).toBe(false)
  for (let i = 1; i <= 3; i++) {
    await page.getByRole('button', { name: 'Run next', exact: true }).click()
    await expect.poll(async () => (await database(lab)).lines.length).toBe(i)
    await expect.poll(async () => (await database(lab)).sessions.some(({ busy }) => busy)).toBe(false)
  }
})

const WIDE = new URL('../../src/labs/transactions/tests/database/scripts/wide-table-skew.sql', import.meta.url)

test('a presented wide table shows the column that changes, and statements in full @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open('?lab=transactions&tools=all')
  await page.getByLabel('Scenario file').setInputFiles(fileURLToPath(WIDE))
  await expect(page.getByRole('button', { name: /^T1, run next: BEGIN ISOLATION LEVEL/ })).toBeVisible()
  await page.keyboard.press('f')
  await expect(page.locator('.shell[data-presenting]')).toBeVisible()
  await runNext(lab, page, 8)
  await expect(page.locator('[data-row="1"]')).toHaveText(/^1Zoë.*70.*-30/)
  await expect(page.getByRole('img', { name: 'T2’s snapshot: 1 70, 2 -20' })).toBeVisible()
  await expect(
    page
      .getByRole('img', { name: /^T2: UPDATE accounts/ })
      .locator('text')
      .last(),
  ).toContainText("'savings'")
  await expect(page.getByText('Repeatable read allows it')).toBeVisible()
})

test('a service that is cut from the desk waits, and shows the rule that binds it @release', async ({ lab, page }) => {
  await lab.open('?lab=transactions&topic=two-phase&sandbox')
  await lab.dock.getByRole('button', { name: 'Order a latte' }).click()
  await lab.until('everything is locked')
  await lab.advance(50)
  await page.getByRole('button', { name: 'Cut between desk and till' }).click()
  await lab.advance(300)
  await expect(lab.caption).toContainText('is committed, but the till has not heard that')
  await expect(page.locator('[data-timer^="doubt"]')).toHaveCount(1)
  await lab.server('till').press('Enter')
  await page.getByRole('menuitem', { name: 'Rules' }).click()
  await expect(page.locator('[data-variable="prepared"]')).toContainText('Ada #1')
  await page.getByRole('button', { name: 'Heal the cut between desk and till' }).click()
  await lab.advance(600)
  await expect(lab.caption).toContainText('committed in all four databases')
})

test('a doctor who counts one stays, and his sign-off is struck out @release', async ({ lab, page }) => {
  await lab.open('?lab=transactions&topic=isolation&sandbox')
  for (const session of ['T1', 'T1', 'T1', 'T1', 'T2', 'T2', 'T2', 'T2']) {
    await page.getByRole('button', { name: `${session}, run next` }).click()
    await lab.advance(100)
  }
  await expect(page.locator('[text-decoration="line-through"]')).toHaveText('sign off')
  await expect(page.getByText('I stay on call.')).toBeVisible()
})
