import type { Part } from '../../features/practice/kind.ts'
import { instructionOf, promptOf, rightText, workedAnswer } from '../answer.ts'
import { blanksIn } from '../picture/draw.ts'
import { type Question, variantText } from '../question.ts'
import type { Bank, Essay, EssayPicture } from './bank.ts'
import type { Letterer } from './lettering.ts'
import { Paper, ROOM } from './paper.ts'
import { letterOf } from './spellings.ts'

/** One version of the sheet. An only one has no name. */
interface Version {
  name: string
  questions: readonly Question[]
  essays: readonly (Essay & { pictures: readonly EssayPicture[] })[]
}

type Pause = (() => Promise<void>) | undefined

/** Two PDFs: the versions of a sheet, and their key. Only the key names the seeds. */
export async function sheetAndKey(bank: Bank, letterer: Letterer, pause?: Pause) {
  const essays = await Promise.all(bank.essays.map(async (essay) => ({ ...essay, pictures: await essay.draw(ROOM) })))
  const versions = Array.from({ length: bank.versions }, (_, place) => ({
    name: bank.versions > 1 ? `Version ${letterOf(place)}` : '',
    questions: bank.groups.flatMap(({ questions }) => {
      const count = questions.length / bank.versions
      return questions.slice(place * count, (place + 1) * count)
    }),
    essays,
  }))
  const sheet = await Paper.create(bank.title, letterer)
  const key = await Paper.create(`${bank.title}: key`, letterer)
  for (const version of versions) await writeSheet(sheet, bank, version, pause)
  await key.begin(`${bank.title}: key`)
  for (const version of versions) await writeShortKey(key, version)
  for (const version of versions) if (version.questions.length > 0) await writeWorked(key, version, pause)
  return { file: await sheet.save(), key: await key.save() }
}

function pointsText(parts: readonly Pick<Part, 'weight'>[]): string {
  const points = parts.reduce((sum, { weight = 1 }) => sum + weight, 0)
  return `${points} point${points === 1 ? '' : 's'}`
}

const asPart = ({ points }: Essay) => ({ weight: points })

const totalText = ({ name, questions, essays }: Version): string =>
  `${name && `${name}, `}${pointsText([...questions.flatMap(({ parts }) => parts), ...essays.map(asPart)])}`

const headingOf = ({ title, parts }: Question, place: number): string => `${place + 1}. ${title} (${pointsText(parts)})`

/** The parts that are answered below the picture. */
const askedBelow = ({ figure, parts }: Question): Part[] => parts.filter(({ id }) => !blanksIn(figure).includes(id))

/** The letter before a part that is answered below the picture, such as `a) `. If it is the only one, it has none. */
const bulletOf = (part: Part, below: readonly Part[]): string =>
  below.length > 1 && below.includes(part) ? `${letterOf(below.indexOf(part)).toLowerCase()}) ` : ''

const rule = (length: number): string => '_'.repeat(length)

async function writeSheet(sheet: Paper, { title, note }: Bank, version: Version, pause: Pause): Promise<void> {
  await sheet.begin(title, `Name: ${rule(30)}    Student ID: ${rule(16)}    ${version.name && `${version.name}    `}`)
  await sheet.add([
    sheet.text(totalText(version), { isBold: true }),
    sheet.text(note),
    sheet.text(`Name: ${rule(36)}   Student ID: ${rule(20)}`, { before: 12 }),
  ])
  for (const [i, question] of version.questions.entries()) {
    if (i % 10 === 0) await pause?.()
    const head = [sheet.heading(headingOf(question, i)), sheet.text(question.text), sheet.text(question.assumptions)]
    const below = askedBelow(question)
    const fields = below.flatMap((part) => {
      const points = question.parts.length > 1 ? `(${pointsText([part])})` : ''
      const prompt = [bulletOf(part, below) + promptOf(part), instructionOf(part), points].filter(Boolean).join(' ')
      return 'options' in part
        ? [sheet.text(prompt, { isBold: true }), sheet.options(part.options, part.type === 'choice')]
        : [sheet.text(`${prompt} ${rule(part.type === 'list' ? 24 : 8)}`, { isBold: true, before: 10 })]
    })
    await sheet.add([...head, sheet.figure(question.figure, [...head, ...fields]), ...fields])
  }
  await writeEssays(sheet, version)
}

/** A question with more points gets more lines for its answer. */
async function writeEssays(sheet: Paper, { questions, essays }: Version): Promise<void> {
  for (const [i, essay] of essays.entries()) {
    const heading = sheet.heading(`${questions.length + i + 1}. ${essay.title} (${pointsText([asPart(essay)])})`)
    const pictures = essay.pictures.map((picture) => sheet.picture(picture))
    const lines = Array.from({ length: Math.min(20, 3 + essay.points) }, () => sheet.ruledLine())
    const blocks = [heading, ...pictures, ...lines]
    // Two pictures and the first lines always fit on one page.
    const together = pictures.length <= 2 ? 4 + pictures.length : 2
    await sheet.add(blocks.slice(0, together))
    for (const block of blocks.slice(together)) await sheet.add([block])
  }
}

/** A line for each question. Where the picture has boxes, a part is named by its id, such as an event's name. */
async function writeShortKey(key: Paper, version: Version): Promise<void> {
  const lines = version.questions.map((question, i) => {
    const below = askedBelow(question)
    const answers = question.parts.map((part) =>
      `${below.length === question.parts.length ? bulletOf(part, below) : `${part.id}: `}${rightText(part)}`.replaceAll(
        ' ',
        '\u00A0',
      ),
    )
    return key.text(`${i + 1}. (${pointsText(question.parts)})   ${answers.join('  |  ')}`, { before: 3 })
  })
  for (const essay of version.essays)
    lines.push(key.text(`${lines.length + 1}. (${pointsText([asPart(essay)])})   Marked by hand`, { before: 3 }))
  await key.add([key.heading(totalText(version)), ...lines.slice(0, 1)])
  for (const line of lines.slice(1)) await key.add([line])
}

async function writeWorked(key: Paper, { name, questions }: Version, pause: Pause): Promise<void> {
  await key.begin(`${name && `${name}: `}Worked answers`, name && `${name}    `)
  for (const [i, question] of questions.entries()) {
    if (i % 10 === 0) await pause?.()
    const below = askedBelow(question)
    const worked = workedAnswer(question)
    const head = [
      key.heading(headingOf(question, i)),
      key.text(variantText(question.variant), { color: 'dim', before: 0 }),
    ]
    for (const [place, part] of question.parts.entries())
      await key.add([
        ...(place === 0 ? head : []),
        key.text(bulletOf(part, below) + promptOf(part), { before: 7 }),
        key.text(rightText(part), { isBold: true, before: 1 }),
        ...(worked[place]?.reasons ?? []).map((reason) => key.text(reason, { color: 'dim', size: 9, before: 1 })),
      ])
  }
}
