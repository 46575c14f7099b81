import type { GeneralsView } from '../../src/labs/generals/view-model/view-types.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const viewOf = async (lab: LabPage): Promise<GeneralsView> => (await lab.state()).view as unknown as GeneralsView
const standing = async (lab: LabPage, id: string) => (await viewOf(lab)).people.find((one) => one.id === id)?.standing

async function chooseTraitor({ page }: LabPage, id: string): Promise<void> {
  await page.getByRole('button', { name: /^Traitor: / }).click()
  await page.getByRole('combobox', { name: 'Traitor' }).selectOption(id)
  await page.keyboard.press('Escape')
}

test('one more acknowledgement leaves an army alone as well @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro')
  await lab.playStory()
  expect([await standing(lab, 'A1'), await standing(lab, 'A2')]).toEqual(['stays', 'attacks'])
  await lab.doTask('Add a third message')
  await expect.poll(async () => (await viewOf(lab)).armies?.words).toBe(3)
  await lab.playStory()
  expect([await standing(lab, 'A1'), await standing(lab, 'A2')]).toEqual(['attacks', 'stays'])
  await expect(lab.caption).toContainText('More messages only move the risk: now Blue attacks alone')
  await lab.inspect('Who knows what')
  await expect(page.locator('.strip-row[data-alone]')).toHaveText(/Blue attacks alone/)
  await expect(page.getByText(/up to 16 messengers.*8 patterns.*alone in 1 of them/)).toBeVisible()
})

test('a user plays the traitor by keyboard: what it says to whom, and a message on its way @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=generals/intro-byzantine')
  await lab.playStory()
  const toL2 = page.getByRole('button', { name: /^C tells L2: retreat/ })
  await toL2.focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: /^C tells L2: attack/ })).toBeVisible()
  await lab.seek(110)
  await page.locator('[data-message="C>L1#1"]').focus()
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Say “retreat” instead' }).press('Enter')
  await expect.poll(async () => (await lab.state()).commands.length).toBe(1)
  await lab.seek(179)
  expect((await viewOf(lab)).council?.told).toContainEqual({ from: 'C', to: 'L1', value: 'retreat' })
  await lab.inspect('Who knows what')
  await expect(page.getByRole('row', { name: 'C differs retreat attack attack' })).toBeVisible()
})

test('among three generals, one lying lieutenant overrules a loyal commander @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-byzantine')
  await lab.playStory()
  await lab.doTask('Let L2 lie instead')
  await lab.readOnTo('two true messages outvote')
  await lab.playStory()
  await lab.doTask('Remove L3')
  await lab.readOnTo('Three generals are too few')
  await expect(page.getByRole('img', { name: 'Goal: a loyal commander is obeyed: broken' })).toBeVisible()
  await expect(page.locator('[data-server="C"]')).toContainText('not obeyed')
})

test('Checks marks the property that three generals break, and the win of four @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-byzantine')
  await lab.playStory()
  await lab.doTask('Let L2 lie instead')
  await lab.readOnTo('two true messages outvote')
  await lab.playStory()
  await lab.inspect('Checks')
  const rule = page.locator('.check', { hasText: 'A Loyal Commander Is Obeyed' })
  const tab = page.getByRole('tab', { name: /^Checks/ })
  await expect(rule).toContainText(/holds.*4 generals have withstood the traitor L2/)
  await expect(tab).toContainText('2 held')
  await lab.doTask('Remove L3')
  await lab.playStory()
  await expect(rule).toContainText(/broken.*C orders to attack, and L1 decides to retreat.*3 generals are too few/)
  await expect(tab).toContainText(/\d to look at/)
  await page.getByRole('button', { name: /^L2 tells L1/ }).press('Enter')
  await expect(lab.caption).toContainText('Three generals cannot guarantee this')
  await expect(rule).toHaveAttribute('data-state', 'open')
})

test('on a phone, a traitor’s switches are as large as a finger @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open('?scenario=generals/intro-byzantine')
  await lab.playStory()
  const heightOf = async (name: RegExp) => (await page.getByRole('button', { name }).boundingBox())?.height
  expect(await heightOf(/^C tells L2/)).toBeGreaterThanOrEqual(44)
  await lab.doTask('Let L2 lie instead')
  await lab.playStory()
  expect(await heightOf(/^L2 tells L1/)).toBeGreaterThanOrEqual(44)
})

test('a second traitor splits four generals @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-byzantine')
  await lab.readOnTo('Every board shows the same messages')
  await lab.allControls()
  await page.getByRole('button', { name: /^Traitor: / }).click()
  await page.getByRole('button', { name: 'Add a second traitor' }).click()
  await expect(lab.caption).toContainText('The traitors win: L1 attacks, while L2 retreats')
})

test('the words of a loyal general cannot be changed, and the card says why @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-byzantine')
  await lab.allControls()
  await chooseTraitor(lab, '')
  await expect(page.getByRole('button', { name: 'Traitor: none' })).toBeVisible()
  await lab.seek(110)
  await page.locator('[data-message="C>L1#1"]').focus()
  await page.keyboard.press('Enter')
  const edit = page.getByRole('button', { name: /^Edit$/ })
  await expect(edit).toHaveAttribute('aria-disabled', 'true')
  await expect(page.locator('.message-card')).toContainText('C is loyal')
})

test('a challenge does not show which letter is fatal @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/one-messenger')
  await expect(page.locator('.generals-armies')).toContainText('Attack')
  await expect(page.locator('.generals-armies')).not.toContainText('alone')
})

test('in a challenge the run stays its own: a traitor lies by command, and only allowed settings begin anew @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=generals/be-the-traitor')
  const task = page.getByRole('region', { name: 'Exercise' })
  await chooseTraitor(lab, 'C')
  await page.getByRole('button', { name: /^C tells L2: retreat/ }).press('Enter')
  await expect.poll(async () => (await lab.state()).commands.length).toBe(2)
  await expect(page.getByRole('group', { name: /^Generals: / })).toHaveCount(0)
  await lab.seek(400)
  expect((await viewOf(lab)).council?.outcome).toEqual({ says: 'All loyal lieutenants attack', good: true })
  await expect(task.getByText('Not solved yet')).toBeVisible()

  await lab.open('?scenario=generals/together-for-certain')
  await page.getByRole('button', { name: 'Add a third message' }).click()
  await expect.poll(async () => (await viewOf(lab)).armies?.words).toBe(3)
  await expect(task.getByText('Both armies attack, and the enemy knows the plan')).toBeVisible()
})

test('the monitors disagree across a cut, and agree again when it is healed @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-monitors')
  await lab.playStory()
  await expect(lab.caption).toContainText('Nothing has crashed')
  await expect(page.locator('.generals-tile[data-verdict="down"]')).toHaveCount(2)
  await page.getByRole('button', { name: /^Heal the cut/ }).press('Enter')
  await lab.advance(500)
  await expect(lab.caption).toContainText('The monitors agree: every server is up')
})

test('a crash of the East looks to m1 exactly like the cut @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-monitors')
  await lab.playStory()
  await expect(lab.caption).toContainText('Nothing has crashed')
  const beliefs = page.locator('[data-beliefs="m1"] .generals-tile')
  await expect(beliefs).toHaveText([/s1\s*up/, /s2\s*down/])
  await lab.crash('Crash East instead')
  await lab.advance(500)
  await expect(page.locator('[data-server="s2"]')).toContainText('crashed')
  await expect(beliefs).toHaveText([/s1\s*up/, /s2\s*down/])
})

test('PBFT survives one lying replica, and a second one splits the loyal ones @release', async ({ lab, page }) => {
  await lab.open('?scenario=generals/intro-pbft')
  await lab.playStory()
  const tray = (id: string) => page.getByRole('img', { name: `${id} has counted` })
  await expect(tray('r1')).toHaveAccessibleName(/votes for Ada: r0, r1, r3. confirms for Ada: r0, r1, r3/)
  await expect(tray('r2')).toHaveAccessibleName(/votes for Ben: r0, r2. answers: sold to Ada: r0, r1, r3/)
  await expect(page.getByRole('img', { name: /^r2 was told ticket = Ben/ })).toContainText('copied the sale')
  expect((await viewOf(lab)).log?.split).toBeNull()
  await lab.doTask('Take over r1')
  await lab.readOnTo('the ticket is sold twice')
  expect((await viewOf(lab)).log?.split).toMatchObject({ number: 1, sides: [{ id: 'r2' }, { id: 'r3' }] })
})

test('the suggestion to try three generals shows the failure @release', async ({ lab, page }) => {
  await lab.open('?lab=generals&experiment')
  await lab.chooseTopic('Byzantine generals')
  await lab.suggested('Try only 3 generals')
  await expect(page.locator('[data-server]')).toHaveCount(3)
  await lab.advance(1_000)
  await lab.suggested('Sign the orders')
  await expect(page.getByRole('switch', { name: 'Signatures' })).toBeChecked()
})

test('a cut through PBFT is a wall, behind which too few vote for the next view @release', async ({ lab, page }) => {
  await lab.open('?lab=generals&topic=pbft&sandbox')
  for (const command of [{ cut: 'r0 r1 | others' }, { write: 'x = 1' }])
    await page.evaluate((verb) => window.netsplit.dispatch(verb), command)
  await lab.advance(900)
  await expect(page.locator('.cut-wall')).toHaveCount(1)
  await expect(page.locator('.generals-office')).toContainText('View 0')
  await expect(page.getByRole('img', { name: 'Prepare: x = 1 from r0, r1' })).toContainText('cannot reach r0')
  await expect(page.getByRole('img', { name: 'Votes for view 1 from r0, r1: r1 has 2 of 3' })).toBeVisible()
})

test('a restarted primary of an old view has no crown, and a liar can be stopped @release', async ({ lab, page }) => {
  await lab.open('?lab=generals&topic=pbft&sandbox')
  await page.evaluate(async () => {
    await window.netsplit.dispatch({ crash: 'r0' })
    await window.netsplit.write('x = 1')
    await window.netsplit.dispatch({ restart: 'r0' })
  })
  await expect(page.locator('[data-role="primary"]')).toHaveAttribute('data-server', 'r1')
  await expect(lab.server('r0')).toContainText('old primary')
  await page.getByRole('button', { name: 'Let r1 lie', exact: true }).click()
  await expect(lab.server('r1')).toHaveAccessibleName(/a traitor/)
  await page.getByRole('button', { name: 'Stop r1 lying' }).click()
  await expect(lab.server('r1')).not.toHaveAccessibleName(/a traitor/)
})
