import { button, ECHO } from '../sharing/kept-kinds.ts'
import { expect, test } from '../support/lab-page.ts'

const TITLE = 'Größe'
const ASSIGNMENT = { netsplit: 'assignment', format: 3, title: TITLE, tasks: [{ exercise: 'echo' }] }
const COURSE = {
  netsplit: 'course',
  format: 2,
  title: TITLE,
  weeks: [{ title: 'One', items: [{ assignment: { title: 'Echo', tasks: ASSIGNMENT.tasks } }] }],
}

const inLatin1 = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text, 'latin1') })

const warningOf = (name: string) => new RegExp(`${name} is not UTF-8, so it was read as Windows-1252: “${TITLE}”`)

test('wherever a teacher’s file in Latin-1 opens, the page shows how it was read', async ({ lab, page }) => {
  for (const [address, field, content] of [
    ['?lab=ping', 'Scenario file', ASSIGNMENT],
    ['?lab=ping', 'Scenario file', COURSE],
    ['?assignments=set', 'Add your own exercise file', ASSIGNMENT],
    ['?assignments=mark', 'Choose a zip or files', ASSIGNMENT],
    ['?assignments=mark', 'Choose a zip or files', COURSE],
    ['?assignments=course', 'Open a course file', COURSE],
  ] as const) {
    await lab.open(address)
    await page.getByLabel(field).setInputFiles(inLatin1('a.json', JSON.stringify(content, null, 1)))
    await expect(page.getByRole('alert').filter({ hasText: warningOf('a.json') }), address).toBeVisible()
  }
})

test('a week of a course shows how a file in Latin-1 was read', async ({ lab, page }) => {
  await lab.open('?assignments=course')
  for (const name of ['Start an empty course', 'Add to week 1', 'Your own']) await button(page, name).click()
  await page
    .getByLabel('Add a lesson, exercise or assignment file')
    .setInputFiles(inLatin1('a.json', JSON.stringify(ASSIGNMENT)))
  await expect(page.getByRole('alert').filter({ hasText: warningOf('a.json') })).toBeVisible()
})

test('the table of marks shows how a program in Latin-1 was read', async ({ lab, page }) => {
  await lab.open('?assignments=mark')
  await page
    .getByLabel('Choose a zip or files')
    .setInputFiles([inLatin1('a.json', JSON.stringify(ASSIGNMENT)), inLatin1('echo.js', `// ${TITLE}\n${ECHO}`)])
  await expect(page.getByRole('table')).toContainText(warningOf('echo.js'))
  await expect(page.getByRole('alert').filter({ hasText: warningOf('a.json') })).toBeVisible()
})
