import { utf8ToBytes } from '@noble/hashes/utils.js'
import { toBase64Url } from '../../base/base64url.ts'
import { escaped } from '../../base/formats/xml.ts'
import type { Part, PartKey } from '../../features/practice/kind.ts'
import { upTo } from '../../features/practice/dice.ts'
import { instructionOf } from '../answer.ts'
import { type Question, variantText } from '../question.ts'
import type { Bank, Essay } from './bank.ts'
import { answerHtml, essayHtml, figureFile, paragraph, questionHtml, svgOf, XML } from './markup.ts'
import { LIST_ADVICE, numberSpellings, unitOf } from './spellings.ts'

/** Cloze questions, with a category for each kind, from which a quiz can draw at random. */
export function moodleXml({ title, note, groups, essays }: Bank): string {
  // A brace would begin a field.
  const lead = note === '' ? '' : paragraph(note).replaceAll(/[{}@]/g, (sign) => `&#${sign.charCodeAt(0)};`)
  const category = (name: string) =>
    `<question type="category"><category>${text(`$course$/top/${categoryName(title)}/${categoryName(name)}`)}</category></question>`
  const items = groups.flatMap((group) => [
    category(group.title),
    ...group.questions.map((question) => cloze(question, lead)),
  ])
  if (essays.length > 0) items.push(category('Written questions'), ...essays.map((one) => essayXml(one, lead)))
  return `${XML}<quiz>\n${items.join('\n')}\n</quiz>\n`
}

/** Moodle's importer drops a space that stands alone between two entities, but keeps CDATA whole. */
const text = (content: string): string => `<text><![CDATA[${content.replaceAll(']]>', ']]]]><![CDATA[>')}]]></text>`

/** Moodle strips tags from a name, and splits the path at each slash that has no other beside it. */
const categoryName = (name: string): string =>
  name.replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('/', '//').replace(/^\//, ' /').replace(/\/$/, '/ ')

function cloze(question: Question, lead: string): string {
  // Marks are whole numbers, and the fields of a list share those of their part.
  const lengths = question.parts.map((part) => (part.type === 'list' && part.length) || 1)
  const scale = [...new Set(lengths)].reduce((a, b) => a * b)
  const html = questionHtml(question, '@@PLUGINFILE@@/picture.svg', (part) => {
    const fields = fieldsOf(part, unitOf(question))
    const advice = part.type !== 'list' ? instructionOf(part) : part.length ? '' : LIST_ADVICE
    return `${advice} ${fields.map((field) => `{${((part.weight ?? 1) * scale) / fields.length}:${field}}`).join(', ')}`
  })
  return `<question type="cloze">
<name>${text(`${question.title} (${variantText(question.variant)})`)}</name>
<questiontext format="html">${text(lead + html)}
<file name="picture.svg" path="/" encoding="base64">${base64(svgOf(question))}</file>
</questiontext>
<generalfeedback format="html">${text(answerHtml(question))}</generalfeedback>
</question>`
}

function essayXml(essay: Essay, lead: string): string {
  const file = figureFile(essay)
  return `<question type="essay">
<name>${text(essay.title)}</name>
<questiontext format="html">${text(lead + essayHtml(essay, `@@PLUGINFILE@@/${file?.name}`))}
${file === null ? '' : `<file name="${file.name}" path="/" encoding="base64">${file.base64}</file>`}
</questiontext>
<defaultgrade>${essay.points}</defaultgrade>
<responseformat>editor</responseformat>
</question>`
}

function fieldsOf(part: Part & PartKey, unit: string | undefined): string[] {
  if ('options' in part) return [optionsField(part)]
  if (part.type === 'list' && part.length === undefined) return [listField(part.right)]
  // A numerical field reads no typographic minus.
  return part.right.map((value) =>
    Number(value) < 0 || unit ? `SHORTANSWER:=${numberSpellings(value, unit).join('~=')}` : `NUMERICAL:=${value}:0`,
  )
}

/**
 * The first pattern that matches decides, and `*` stands for any text. So the last one takes the numbers with anything
 * between them, after the others have refused a further digit and two numbers that are written as one.
 */
function listField(right: PartKey['right']): string {
  const pattern = (values: PartKey['right']) => `*${values.join('*')}*`
  const longer = upTo(right.length + 1).flatMap((place) =>
    upTo(10).map((digit) => right.toSpliced(place - 1, 0, digit - 1)),
  )
  const joined = right.slice(1).map((value, i) => right.toSpliced(i, 2, `${right[i]}${value}`))
  const wrong = new Set([...longer, ...joined].map((values) => `%0%${pattern(values)}`))
  return `SHORTANSWER:${[`=${right.join(', ')}`, ...wrong, `=${pattern(right)}`].join('~')}`
}

function optionsField(part: Extract<Part, { options: unknown }> & PartKey): string {
  const right = part.right.map(String)
  // Older releases read only whole percentages.
  const wrong = part.type === 'set' ? `%-${Math.ceil(100 / (part.options.length - right.length))}%` : ''
  const options = part.options.map(
    (option) => (right.includes(option) ? '=' : wrong) + escaped(option).replaceAll('#', '\\#'),
  )
  return `${part.type === 'set' ? 'MULTIRESPONSE_H' : 'MULTICHOICE'}:${options.join('~')}`
}

function base64(content: string): string {
  const letters = toBase64Url(utf8ToBytes(content)).replaceAll('-', '+').replaceAll('_', '/')
  return letters.padEnd(Math.ceil(letters.length / 4) * 4, '=')
}
