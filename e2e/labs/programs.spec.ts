import type { Frame, Locator } from '@playwright/test'
import { solutionOf } from '../../scripts/check/exercises.ts'
import { expect, test } from '../support/lab-page.ts'
import { answerTo, ENDLESS, ENDS, linkOf, LOCKED, PLACES, reach, serve } from '../support/sandbox.ts'

test('a link brings a program, which runs to the fingerprint that it has in Node @firefox', async ({ lab, page }) => {
  const { link, fingerprint } = await linkOf('raft', solutionOf('raft'))
  await lab.open(`#${link}`)
  await expect(page.getByText('This is the moment that was shared')).toBeVisible()
  expect(await lab.fingerprint()).toBe(fingerprint)
  await expect(page.locator('iframe')).toHaveAttribute('sandbox', 'allow-scripts')
  await lab.seek(1_000)
  await lab.seek(3_000)
  expect(await lab.fingerprint()).toBe(fingerprint)
  lab.expectOnlyRefusedEval()
})

async function rewrite(program: Locator, text: string): Promise<void> {
  await program.press('ControlOrMeta+a')
  await program.page().keyboard.insertText(text)
}

test('a program is written on the page and tested, and a failed test opens the run that shows why @workbench', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=workbench')
  const program = page.getByRole('textbox', { name: 'Program' })
  await expect(program).toContainText('news(self, m)')
  await rewrite(program, 'server({ on: { read: () => Date.now() } })')
  await expect(page.getByText('Line 1: Date: clock() is')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Run tests' })).toHaveAttribute('aria-disabled', 'true')
  await rewrite(program, solutionOf('broadcast').replace('save(self.seen)', ''))
  await program.press('ControlOrMeta+Enter')
  const tests = page.getByRole('region', { name: 'Tests' })
  await expect(tests).toContainText('2 of 5 tests fail')
  // The shortest failing run plays by itself, and waits at the crash.
  await expect(lab.caption).toContainText(/n\d acknowledged the value \d+, then crashed\..*A later read from n\d/)
  // The verdict waits for the read that shows the loss.
  await expect(lab.caption).toContainText('So far, so good')
  await expect(page.getByRole('img', { name: /^Memory of n\d: erased by the crash/ })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await expect(program.locator('[data-note]')).toContainText('broadcast(self, m)')
  // The same run again with a program that saves.
  await rewrite(program, solutionOf('broadcast'))
  await program.press('ControlOrMeta+Enter')
  await expect(lab.caption).toContainText('This run now passes.')
  await expect(program).toBeFocused()
  await program.press('ControlOrMeta+z')
  await expect(program).not.toContainText('save(self.seen)')
})

test('the opening story’s instruction, followed literally, passes the tests @workbench @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=workbench/intro')
  await page.getByRole('textbox', { name: 'Program' }).locator('.cm-line').nth(3).click()
  await page.keyboard.type('reply(m, { echo: m.echo })')
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(lab.caption).toContainText('Solved! Your program passes all 30 test runs')
})

test('the first failure is one request to one server, and one click mends it @workbench @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=workbench/intro')
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(page.getByRole('img', { name: 'Client: No answer! Where is my 7?' })).toBeVisible()
  await expect(page.locator('[data-server]')).toHaveCount(1)
  await page.getByRole('button', { name: 'Fill in the reply' }).click()
  await expect(page.getByRole('textbox', { name: 'Program' })).toContainText('reply(m, { echo: m.echo })')
  await page.setViewportSize({ width: 1280, height: 800 })
  const onward = page.getByRole('button').filter({ hasText: 'Next exercise' })
  await expect(onward.first()).toBeVisible()
  for (const one of await onward.all())
    expect(await one.evaluate((b) => b.scrollHeight <= b.clientHeight && b.scrollWidth <= b.clientWidth)).toBe(true)
  await onward.first().click()
  await expect(page.getByText('2 of 11')).toBeVisible()
  await page.getByRole('button', { name: 'Crash it' }).click()
  await page.getByRole('button', { name: 'Restart it' }).click()
  await expect(lab.caption).toContainText('gives out id 1 twice')
  await expect(page.getByRole('img', { name: 'Ids given out: 1, 1' })).toBeVisible()
  await page.getByRole('button', { name: 'Save the count' }).first().click()
  await expect(page.getByRole('img', { name: 'Client: I got id 2.' })).toBeVisible()
  await expect(lab.caption).toContainText('Save before you reply')
  await page.getByRole('button', { name: 'Run tests' }).first().click()
  await expect(page.getByRole('img', { name: /^Client \d got from n\d: 1$/ })).toHaveCount(2)
  await expect(lab.caption).toContainText('put the server’s name')
  await lab.caption.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByRole('group', { name: 'The reason' }).locator('p').first()).toContainText(
    /^n\d and n\d both gave out the id 1/,
  )
})

test('an echo that is right only for 7 gets the run of a failed test @workbench @release', async ({ lab, page }) => {
  await lab.open('?scenario=workbench/intro')
  await rewrite(
    page.getByRole('textbox', { name: 'Program' }),
    'server({ on: { echo: (_, m) => reply(m, { echo: 7 }) } })',
  )
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(lab.caption).toContainText(/sends .* but gets 7/)
  await expect(page.getByText('This run fails the')).toBeVisible()
})

test('hints come one at a time, and the reference opens beside the code @workbench @release', async ({ lab, page }) => {
  await lab.open('?lab=workbench')
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click()
  await expect(page.getByText('A message on a cut link is lost.')).toBeVisible()
  await expect(page.getByText('A crash erases the state.')).toBeHidden()
  await page.getByRole('button', { name: 'Hint 2 of 3' }).click()
  await expect(page.getByText('A crash erases the state.')).toBeVisible()
  await page.getByRole('button', { name: 'Reference' }).click()
  await expect(page.getByRole('region', { name: 'Reference' })).toContainText("after('tick', 200)")
  await expect(page.getByRole('textbox', { name: 'Program' })).toBeVisible()
})

test('a teacher’s file opens as an exercise, and opening it again keeps the student’s program @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=workbench')
  const program = page.getByRole('textbox', { name: 'Program' })
  await expect(program).toBeVisible()
  const drop = async (task: string): Promise<void> => {
    const dataTransfer = await page.evaluateHandle((text) => {
      const data = new DataTransfer()
      data.items.add(new File([text], 'week1.yaml'))
      return data
    }, `exercise: echo\ntitle: Echo\ntask: ${task}\ntests: [{ title: One, faults: quiet }]`)
    await page.dispatchEvent('body', 'drop', { dataTransfer })
    await expect(page.getByText(task)).toBeVisible()
  }
  await drop('Send it <b>back</b>.')
  await expect(page.getByRole('combobox', { name: 'Exercise' })).toHaveValue('Echo (from a file)')
  await rewrite(program, solutionOf('echo'))
  await drop('Send it back unchanged.')
  await lab.inspect('Program')
  await page.getByRole('button', { name: 'Reset to the starter' }).click()
  await expect(program).not.toContainText('m.echo')
  await page.getByRole('button', { name: 'Restore previous program' }).click()
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(page.getByRole('heading', { name: 'The test passes', exact: true })).toBeVisible()
  await expect(page.getByRole('combobox', { name: 'Exercise' })).toContainText('Echo (from a file) ✓')
})

for (const [place, open] of Object.entries(PLACES))
  test(`a program stays in its sandbox ${place}, and what never ends is ended as in Node @firefox`, async ({
    page,
    baseURL,
  }) => {
    const { link, fingerprint } = await linkOf('echo', ENDLESS)
    const { address, framed, close } = await open(link, baseURL ?? '')
    await page.goto(address)
    const frame = framed ? ((await (await page.waitForSelector('iframe')).contentFrame()) as Frame) : page.mainFrame()
    await expect(frame.getByRole('button', { name: 'n1, down' })).toBeVisible()
    close()
    expect(await frame.evaluate(() => window.netsplit.fingerprint())).toBe(fingerprint)
    const { violations } = await frame.evaluate(() => window.netsplit.state())
    expect((violations as { text: string }[]).map(({ text }) => text)).toEqual(expect.arrayContaining(ENDS))

    const heard: string[] = []
    const own = await serve('1', (url) => heard.push(url))
    expect(await frame.evaluate(answerTo(reach(own.address)))).toEqual([])
    expect(await frame.evaluate(answerTo(LOCKED))).toEqual([])
    expect(heard).toEqual([])
    // The server would have heard it.
    await fetch(own.address)
    expect(heard).toEqual(['/'])
    own.server.close()
  })

test('a list that grows without bound fails the tests, and the page names the line and the field @workbench', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=workbench')
  const program = page.getByRole('textbox', { name: 'Program' })
  await expect(program).toContainText('news(self, m)')
  await rewrite(program, solutionOf('broadcast').replace(/const fresh = .*/, 'const fresh = values'))
  await program.press('ControlOrMeta+Enter')
  await expect(page.getByRole('heading', { name: '5 of 5 tests fail', exact: true })).toBeVisible()
  await expect(page.getByText(/^Line 17: Message too large in n\d’s gossip: .* field “seen”/)).toBeVisible()
})
