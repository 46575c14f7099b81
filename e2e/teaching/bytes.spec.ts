import { expect, test } from '../support/lab-page.ts'
import { illegible } from '../support/legibility.ts'

const stepWith = (highlight: string[]) => ({
  format: 1,
  lab: 'raft',
  title: 'A teacher’s lesson',
  seed: 1,
  servers: 3,
  steps: [
    { title: 'Start', words: 'n1 stands.', do: { campaign: 'n1' } },
    { when: 'n1 is candidate', delay: '15ms', title: 'Look', words: 'Its request.', highlight },
  ],
  until: '1s',
})

test('a teacher’s step opens a message as bytes, and a field lights up in all three formats @release', async ({
  lab,
  page,
}) => {
  await lab.open()
  await page.evaluate((file) => window.netsplit.open(file), stepWith(['panel bytes', 'message RequestVote']))
  await page.evaluate(() => window.netsplit.nextBeat())
  const sheet = page.getByRole('region', { name: 'Bytes' })
  await expect(sheet.getByRole('heading', { name: /^RequestVote from n1/ })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible()
  for (const name of ['JSON: 100 bytes', 'TLV: 24 bytes', 'Protocol Buffers: 8 bytes'])
    await expect(sheet.getByRole('img', { name })).toBeVisible()
  await sheet.getByRole('button', { name: 'candidateId n1' }).hover()
  for (const format of ['json', 'tlv', 'protobuf'])
    await expect(sheet.locator(`[data-format="${format}"] [data-chosen]:has([data-value])`)).toContainText('n1')
  await expect(sheet).toContainText('Tag = field 2 × 8 + wire type 2 = 18')
  await sheet.getByRole('button', { name: 'transfer false' }).click()
  await expect(sheet.getByRole('group', { name: 'Protocol Buffers' })).toContainText('not sent')
  await sheet.getByRole('button', { name: 'Close' }).click()
  await page.locator('[data-message^="n1>n3"]').last().press('Enter')
  await page.getByRole('button', { name: /^Bytes/ }).click()
  await expect(sheet.getByRole('heading', { name: 'RequestVote from n1 to n3' })).toBeVisible()
})

test('the lab menu opens the story, whose message can be edited @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/intro')
  await page.getByRole('button', { name: /^Lab:/ }).click()
  await page.getByRole('menuitem', { name: /^Messages as bytes/ }).click()
  const tool = page.getByRole('region', { name: 'Bytes' })
  await expect(page.getByRole('region', { name: 'Caption' })).toHaveText(/^As JSON, this message takes 23\sbytes/)
  await lab.settled()
  for (let beat = 1; beat < 5; beat++) await page.keyboard.press('ArrowRight')
  await expect(tool.getByRole('img', { name: 'Protocol Buffers: 7 bytes' })).toBeVisible()
  await tool.getByRole('textbox').fill('{"name": "Ada", "age": 300}')
  await expect(tool.getByRole('img', { name: 'Protocol Buffers: 8 bytes' })).toBeVisible()
  await tool.getByRole('textbox').fill('{name: "Ada"}')
  await expect(tool).toContainText('The JSON goes wrong where it says “name: "Ada"}”')
  await tool.getByRole('button', { name: 'Undo the mistake' }).click()
  await expect(tool.getByRole('textbox')).toHaveValue('{"name": "Ada", "age": 300}')
  await page.getByRole('button', { name: 'Bytes', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Consensus', exact: true }).click()
  await expect(tool).toBeHidden()
})

test('a renamed field misses an old reader in JSON, and a renumbered one in protobuf @release', async ({
  lab,
  page,
}) => {
  await lab.open('?bytes')
  await page.getByRole('button', { name: 'Renaming' }).click()
  const tool = page.getByRole('region', { name: 'Bytes' })
  const lost = tool.locator('[data-fate="lost"]')
  await tool.getByRole('textbox', { name: 'Name of the second field' }).fill('years')
  await expect(lost).toHaveText('#2age0')
  await expect(tool.locator('[data-fallen]')).toHaveText('"years":36')
  await tool.getByRole('button', { name: 'Protocol Buffers' }).click()
  await expect(lost).toHaveCount(0)
  const number = tool.getByRole('textbox', { name: 'Number of the second field' })
  await number.fill('1')
  await expect(tool).toContainText('Two fields cannot share a name or a number.')
  await number.fill('3')
  await expect(tool).toContainText('The old reader thinks that age is 0')
})

test('each beat of the story is legible, and the last leads to the lesson @release', async ({ lab, page }) => {
  test.slow()
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await lab.open('?bytes')
  const next = page.getByRole('region', { name: 'Bytes' }).locator('.beat-next')
  const findings: string[] = []
  for (let isLast = false; !isLast; await next.click()) {
    const label = await next.innerText()
    findings.push(...(await illegible(page, label)))
    isLast = label.includes('lesson')
  }
  expect(findings).toEqual([])
  await expect(page).toHaveURL(/\?scenario=raft\/changing-messages$/)
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible()
})

test('the reader of the lesson orders an upgrade wrongly, and then rightly @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/changing-messages&step=14')
  const lesson = page.getByRole('region', { name: 'Lesson' })
  await lesson.getByRole('button', { name: 'n1, then n3' }).click()
  await expect(page.locator('[data-fate="lost"]')).toHaveText('#1term0')
  await lesson.getByRole('button', { name: 'Try again' }).click()
  await lesson.getByRole('button', { name: 'n3, then n1' }).click()
  await expect(lesson).toHaveAttribute('data-kind', 'tell')
  await expect(page.locator('[data-fate="kept"]')).toHaveCount(2)
})

test('any lab’s messages can be shown, and what is pasted is compared, decoded or refused @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ring')
  await lab.more('Messages as bytes…')
  const sheet = page.getByRole('region', { name: 'Bytes' })
  await page.getByRole('button', { name: 'Paste bytes' }).click()
  await sheet.getByRole('textbox').fill('{"name":"Ada","age":36}')
  for (const name of ['JSON: 23 bytes', 'TLV: 10 bytes', 'Protocol Buffers: 7 bytes'])
    await expect(sheet.getByRole('img', { name })).toBeVisible()
  await sheet.getByRole('textbox').fill(JSON.stringify({ text: 'x'.repeat(100_000) }))
  await expect(sheet).toContainText('At most 100,000 characters of JSON are compared, and this has 100,011.')
  await sheet.getByRole('textbox').fill('CJYB')
  await expect(sheet.getByRole('cell', { name: '150, or 75 as zigzag' })).toBeVisible()
  await sheet.getByRole('textbox').fill('00000000: 0000 0000 0308 9601  ........')
  await expect(sheet.getByRole('status')).toContainText('written as a hex dump. It is a gRPC body with 1 message.')
  await sheet.getByRole('textbox').fill('08 96')
  await expect(sheet.getByRole('status')).toContainText('offset 1: the bytes end inside a varint')
  await page.keyboard.press('Escape')
  await expect(sheet).toBeHidden()
  await lab.open('?lab=zookeeper&bytes')
  await page.getByRole('button', { name: 'From this run' }).click()
  await sheet.getByRole('button', { name: 'Next message' }).click()
  await expect(sheet.getByRole('img', { name: /: \d+ bytes$/ })).toHaveCount(3)
})

test('the Upgrade panel changes the schema, upgrades a server and measures the change @release', async ({
  lab,
  page,
}) => {
  await lab.openPlaying('?lab=raft')
  await lab.inspect('Upgrade')
  await page.getByRole('textbox', { name: 'Schema change' }).fill('rename AppendEntries.trem to epoch')
  await page.getByRole('button', { name: 'Use this change' }).click()
  await expect(page.getByText('found “trem”')).toBeVisible()
  await page.getByRole('combobox', { name: 'Ready-made change' }).selectOption('Rename a field')
  await page.getByRole('button', { name: 'Use this change' }).click()
  await page.getByRole('button', { name: 'Upgrade n2' }).click()
  await expect(page.getByRole('listitem').filter({ hasText: 'n2 version 2' })).toBeVisible()
  await page.getByRole('button', { name: 'Measure: Rename a field' }).click()
  const cells = page.getByRole('row', { name: /^Rename a field/ }).getByRole('cell')
  await expect(cells).toHaveText([/✕/, /✕/, /^\d+%/, /^\d+%/])
})
