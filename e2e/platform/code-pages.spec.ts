import { button } from '../support/page-helpers.ts'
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

const REFUSAL = /a\.json:\d+: this line is not UTF-8; save the file with the encoding UTF-8/

test('wherever a teacher’s file opens, one in Latin-1 is refused @release', async ({ lab, page }) => {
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
    await expect(page.getByRole('alert').filter({ hasText: REFUSAL }), address).toBeVisible()
  }
})

test('a week of a course refuses a file in Latin-1', async ({ lab, page }) => {
  await lab.open('?assignments=course')
  for (const name of ['Start an empty course', 'Add to week 1', 'Your own']) await button(page, name).click()
  await page
    .getByLabel('Add a lesson, exercise or assignment file')
    .setInputFiles(inLatin1('a.json', JSON.stringify(ASSIGNMENT)))
  await expect(page.getByRole('alert').filter({ hasText: REFUSAL })).toBeVisible()
})
