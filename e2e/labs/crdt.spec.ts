import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import type { CrdtView } from '../../src/labs/crdt/view-model/view-types.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const fieldOf = (page: Page, name: string) =>
  page.getByRole('textbox', { name: `Text on ${name}’s laptop`, exact: true })
const selectionOf = (page: Page) =>
  fieldOf(page, 'Ada').evaluate((field: HTMLTextAreaElement) => [field.selectionStart, field.selectionEnd])
const select = (page: Page, start: number, end = start) =>
  fieldOf(page, 'Ada').evaluate(
    (field: HTMLTextAreaElement, [from = 0, to = 0]) => {
      field.focus()
      field.setSelectionRange(from, to)
    },
    [start, end],
  )

/** The texts in the engine, which are not those in the fields while an edit is unconfirmed. */
const stored = async (lab: LabPage) =>
  ((await lab.state()).view as unknown as CrdtView).devices.slice(0, 2).map(({ value }) => value)

const benTypes = (lab: LabPage, insert: string) =>
  lab.dispatch({ type: 'act', process: 'n2', action: { type: 'edit', at: 0, remove: 0, insert } })

/** Paused, with “Hello!” on every laptop. */
async function openText(lab: LabPage): Promise<void> {
  await lab.open('?lab=crdt&seed=1')
  await lab.seek(200)
  await expect(fieldOf(lab.page, 'Ada')).toHaveValue('Hello!')
}

test('the reader takes a laptop offline, types on both sides and sees the texts merge @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=crdt/intro')
  await page.getByRole('button', { name: 'Take Ada offline' }).first().click()
  await expect(lab.caption).toContainText('type something')
  await select(page, 0, 6)
  // These letters are also the page's shortcuts.
  await page.keyboard.type('Chess, grapes [12]?')
  await fieldOf(page, 'Ben').press('End')
  await page.keyboard.type(' at six')
  await expect(lab.caption).toContainText('Each laptop has its own edits')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.getByRole('button', { name: 'Merge the texts' }).click()
  await expect(lab.caption).toContainText('Both laptops show the same text')
  for (const name of ['Ada', 'Ben'])
    await expect(fieldOf(page, name)).toHaveValue('Chess, grapes [12]? on Sunday at six')
  const bens = page.locator('[data-text="n1"] [data-author="n2"]')
  await expect(bens).toHaveText(' at six')
  await expect(bens).toHaveCSS('border-bottom-style', 'dashed')
})

test('the caret, a selection and a composition stay in place when another laptop’s edit arrives @release', async ({
  lab,
  page,
}) => {
  await openText(lab)
  await select(page, 1, 5)
  await benTypes(lab, '👩‍👩‍👧 ')
  await lab.advance(300)
  expect(await selectionOf(page)).toEqual([10, 14])
  await page.keyboard.insertText('e\u0301')
  await benTypes(lab, '>')
  await lab.advance(300)
  expect(await selectionOf(page)).toEqual([13, 13])

  const browser = await page.context().newCDPSession(page)
  await browser.send('Input.imeSetComposition', { text: 'にほ', selectionStart: 2, selectionEnd: 2 })
  await benTypes(lab, '>')
  await lab.advance(300)
  expect(await stored(lab)).toEqual(['>>👩‍👩‍👧 He\u0301!', '>>👩‍👩‍👧 He\u0301!'])
  await expect(page.locator('[data-text="n1"] [data-author="n1"]')).toHaveText('e\u0301にほ')
  await browser.send('Input.insertText', { text: '日本' })
  await expect(fieldOf(page, 'Ada')).toHaveValue('>>👩‍👩‍👧 He\u0301日本!')
  await page.keyboard.type('.')
  await expect.poll(async () => (await stored(lab))[0]).toBe('>>👩‍👩‍👧 He\u0301日本.!')
  await lab.advance(300)
  await expect(fieldOf(page, 'Ben')).toHaveValue('>>👩‍👩‍👧 He\u0301日本.!')
})

test('a paste works, and one that is too long is refused without losing either text @release', async ({
  lab,
  page,
}) => {
  await openText(lab)
  await select(page, 0, 5)
  await page.keyboard.press('ControlOrMeta+c')
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.keyboard.press('ControlOrMeta+v')
  await expect.poll(async () => (await stored(lab))[0]).toBe('Hello!\nHello')
  await select(page, 0, 5)
  await page.keyboard.insertText('🎉'.repeat(495))
  await expect(page.getByRole('main').getByRole('alert')).toContainText(
    'may have 500 characters, and this is 2 too many',
  )
  await expect(fieldOf(page, 'Ada')).toHaveValue('Hello!\nHello')
  await expect(page.getByRole('textbox', { name: 'The text that was not inserted' })).toHaveValue('🎉'.repeat(495))
  expect(await selectionOf(page)).toEqual([0, 5])
  await page.keyboard.insertText('🎉'.repeat(493))
  await expect.poll(async () => (await stored(lab))[0]).toBe(`${'🎉'.repeat(493)}!\nHello`)
})

test('the map’s fields write, refuse a long value, and settle a conflict for its winner @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=crdt&topic=map&experiment')
  await lab.seek(1000)
  const timeOn = (name: string) => page.getByRole('textbox', { name: `Time on ${name}’s laptop`, exact: true })
  const entries = async () => (await stored(lab)).map((entry) => entry.split(', ')[0])
  await timeOn('Ada').fill('x'.repeat(31))
  await timeOn('Ada').press('Enter')
  await expect(page.getByRole('main').getByRole('alert')).toContainText('may have 30 characters')
  await expect(timeOn('Ada')).toHaveValue('x'.repeat(31))
  await timeOn('Ada').fill('5 pm')
  // Leaving a field sends it, as Enter does.
  await timeOn('Ben').fill('6 pm')
  await timeOn('Ben').press('Enter')
  await lab.advance(400)
  expect(await entries()).toEqual(['time = 6 pm / 5 pm', 'time = 6 pm / 5 pm'])
  await expect(timeOn('Ada')).toHaveValue('6 pm')
  await timeOn('Ada').press('Enter')
  await lab.advance(400)
  expect(await entries()).toEqual(['time = 6 pm', 'time = 6 pm'])
})

test('the set’s field adds items, and three laptops on a phone show four of them @release', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open('?lab=crdt')
  const file = {
    format: 1,
    lab: 'crdt',
    title: 'Mine',
    seed: 1,
    servers: 3,
    setup: { config: { data: 'set' } },
    until: '1min',
  }
  await page.evaluate((scenario) => window.netsplit.open(scenario), file)
  await lab.seek(200)
  const field = page.getByRole('textbox', { name: 'Add an item on Ada’s laptop', exact: true })
  for (const item of ['milk', ' tea ', '<b>', '米']) {
    await field.fill(item)
    await field.press('Enter')
    await expect(field).toHaveValue('')
  }
  await lab.advance(3000)
  expect(await stored(lab)).toEqual(['<b>, milk, tea, 米', '<b>, milk, tea, 米'])
  await expect(page.locator('[data-device="n3"] [data-item]')).toHaveCount(4)
})

test('a crash says that it has lost the latest typing, and the laptop restarts from its screen @release', async ({
  lab,
  page,
}) => {
  await openText(lab)
  await benTypes(lab, 'x')
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await expect(lab.caption).toContainText('Ben’s update (type “x”) is lost')
  await page.getByRole('button', { name: 'Restart the laptop of Ben', exact: true }).click()
  await expect(fieldOf(page, 'Ben')).toHaveValue('Hello!')
})

test('an exported picture has the texts, as text @release', async ({ lab, page }) => {
  await openText(lab)
  const typed = '<b>&e\u0301👩‍👩‍👧'
  await benTypes(lab, typed)
  await lab.advance(300)
  await page.keyboard.press('s')
  const coming = page.waitForEvent('download')
  await page.getByRole('dialog', { name: 'Share' }).getByRole('button', { name: 'SVG', exact: true }).click()
  const svg = await readFile(await (await coming).path(), 'utf8')
  // The lab’s own page would refuse the picture’s style sheet.
  const viewer = await page.context().newPage()
  const texts = await viewer.evaluate(
    (file) =>
      [...new DOMParser().parseFromString(file, 'image/svg+xml').querySelectorAll('text')].map(
        (one) => one.textContent,
      ),
    svg,
  )
  expect(texts.filter((text) => text === typed)).toHaveLength(3)
  await expect(page.locator('.stage b')).toHaveCount(0)
})

test('slides and videos show the texts @release', async ({ lab, page }) => {
  test.slow()
  // Both paint their pictures from SVG. A video has several in one.
  const painted: string[] = []
  await page.exposeFunction('notePicture', (svg: string) => painted.push(...svg.split('<svg ')))
  await page.addInitScript(() => {
    const create = URL.createObjectURL.bind(URL)
    URL.createObjectURL = (blob) => {
      if (blob instanceof Blob && blob.type === 'image/svg+xml')
        void blob.text().then(Reflect.get(window, 'notePicture'))
      return create(blob)
    }
  })
  const lesson = {
    format: 1,
    lab: 'crdt',
    title: 'Mine',
    seed: 1,
    beats: [
      { before: { insert: '<i>mine' }, at: '0ms', tell: 'Typed.' },
      { at: '300ms', tell: 'Merged.' },
    ],
    until: '1s',
  }
  await lab.open('?lab=crdt')
  await page.evaluate((file) => window.netsplit.open(file), lesson)
  await lab.seek(300)
  await page.keyboard.press('s')
  await page.getByRole('region', { name: 'Video of a stretch', exact: true }).getByLabel('Speed').fill('1')
  for (const name of ['PDF', 'GIF']) {
    painted.length = 0
    const coming = page.waitForEvent('download')
    await page.getByRole('dialog', { name: 'Share' }).getByRole('button', { name, exact: true }).click()
    await coming
    await expect.poll(() => Math.max(...painted.map((svg) => svg.split('>&lt;i&gt;mine<').length - 1)), name).toBe(3)
  }
})

test('emptying a field of the map deletes its key on every laptop @release', async ({ lab, page }) => {
  await lab.open('?scenario=crdt/early-and-twice')
  await lab.advance(1000)
  const timeOf = (name: string) => page.getByRole('textbox', { name: `Time on ${name}’s laptop` })
  await expect(timeOf('Ben')).toHaveValue('2 pm')
  await timeOf('Ada').fill('')
  await timeOf('Ada').press('Enter')
  await lab.advance(500)
  await expect(timeOf('Ben')).toHaveValue('')
})

test('the reader merges three counters by hand, one message at a time @release', async ({ lab, page }) => {
  await lab.open('?scenario=crdt/merge-laws&step=9')
  const laptop = (name: string) => page.getByRole('button', { name: new RegExp(`^${name}’s laptop, online`) })
  for (const [from, to, sum] of [
    ['Ada', 'Ben', 5],
    ['Ben', 'Cleo', 9],
    ['Cleo', 'Ada', 9],
    ['Ada', 'Ben', 9],
  ] as const) {
    await laptop(from).click()
    await page.getByRole('menuitem', { name: 'More …' }).click()
    await page.getByRole('menuitem', { name: `Send the state to ${to}` }).click()
    await expect(laptop(to)).toHaveAccessibleName(new RegExp(`“${sum}”`))
  }
  await expect(lab.caption).toContainText('Every order ends with the same rows')
})
