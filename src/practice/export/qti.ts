import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { fromBase64Url } from '../../base/base64url.ts'
import { escaped } from '../../base/formats/xml.ts'
import type { Part, PartKey } from '../../features/practice/kind.ts'
import { instructionOf } from '../answer.ts'
import { type Question, variantText } from '../question.ts'
import type { Bank, Essay } from './bank.ts'
import { answerHtml, essayHtml, figureFile, paragraph, questionHtml, svgOf, XML } from './markup.ts'
import {
  letterOf,
  LIST_ADVICE,
  listSpellings,
  MAX_UNORDERED,
  numberSpellings,
  optionSpellings,
  setSpellings,
  unitOf,
} from './spellings.ts'
import { zipOf } from '../../base/formats/zip.ts'

/** A QTI 1.2 package in the form that Canvas exports: a quiz that draws from the variants of each kind. */
export async function qtiPackage(bank: Bank): Promise<Uint8Array> {
  const questions = bank.groups.flatMap((group) => group.questions)
  const contents = [...questions.map(({ variant }) => variantText(variant)), ...bank.essays.map(({ html }) => html)]
  const id = idOf(bank.title, bank.note, ...contents)
  const pictures = {
    ...Object.fromEntries(questions.map((question) => [pictureOf(question), svgOf(question)])),
    ...Object.fromEntries(bank.essays.flatMap(figureEntries)),
  }
  return await zipOf({
    'imsmanifest.xml': manifest(id, Object.keys(pictures)),
    'quiz.xml': assessment(id, bank),
    ...pictures,
  })
}

/** Students can read file names, so these do not give the seed away. */
const idOf = (...texts: string[]): string => `i${bytesToHex(sha256(utf8ToBytes(texts.join('\n')))).slice(0, 24)}`
const pictureOf = ({ variant }: Question): string => `pictures/${idOf(variantText(variant))}.svg`

/** The path and the bytes of a written question's figure, if it has one. */
function figureEntries(essay: Essay): [string, Uint8Array][] {
  const file = figureFile(essay)
  const bytes = file && fromBase64Url(file.base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''))
  return bytes ? [[`pictures/${idOf(file.base64)}-${file.name}`, bytes]] : []
}

const essayItem = (id: string, essay: Essay): string =>
  `<item ident="${id}" title="${escaped(essay.title)}">${metadata('essay_question', essay.points)}
<presentation>${material(essayHtml(essay, figureEntries(essay)[0]?.[0] ?? ''), 'html')}
<response_str ident="response1" rcardinality="Single"><render_fib><response_label ident="answer1" rshuffle="No"/></render_fib></response_str>
</presentation>
</item>`

const manifest = (
  id: string,
  pictures: readonly string[],
): string => `${XML}<manifest identifier="${id}_manifest" xmlns="http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1">
<metadata><schema>IMS Content</schema><schemaversion>1.1.3</schemaversion></metadata>
<organizations/>
<resources>
<resource identifier="${id}" type="imsqti_xmlv1p2" href="quiz.xml"><file href="quiz.xml"/></resource>
${pictures.map((path) => `<resource identifier="${idOf(path)}" type="webcontent" href="${path}"><file href="${path}"/></resource>`).join('\n')}
</resources>
</manifest>
`

function assessment(id: string, { title, note, groups, essays }: Bank): string {
  // In an item of its own, no bracket of the note can be taken for a field.
  const lead = `<item ident="${id}_note" title="Note">${metadata('text_only_question', 0)}<presentation>${material(paragraph(note), 'html')}</presentation></item>`
  const sections = groups.map(
    (group, g) => `<section ident="${id}_${g}" title="${escaped(group.title)}">
<selection_ordering><selection><selection_number>${group.drawn}</selection_number><selection_extension><points_per_item>1</points_per_item></selection_extension></selection></selection_ordering>
${group.questions.map((question, i) => item(`${id}_${g}_${i}`, question)).join('\n')}
</section>`,
  )
  return `${XML}<questestinterop xmlns="http://www.imsglobal.org/xsd/ims_qtiasiv1p2">
<assessment ident="${id}" title="${escaped(title)}"><section ident="root_section">${note === '' ? '' : lead}
${[...sections, ...essays.map((essay, i) => essayItem(`${id}_essay_${i}`, essay))].join('\n')}
</section></assessment>
</questestinterop>
`
}

const material = (text: string, type = 'plain'): string =>
  `<material><mattext texttype="text/${type}">${escaped(text)}</mattext></material>`

function metadata(type: string, points: number): string {
  const fields = Object.entries({ question_type: type, points_possible: points }).map(
    ([label, entry]) =>
      `<qtimetadatafield><fieldlabel>${label}</fieldlabel><fieldentry>${entry}</fieldentry></qtimetadatafield>`,
  )
  return `<itemmetadata><qtimetadata>${fields.join('')}</qtimetadata></itemmetadata>`
}

/** One of Canvas's types of question. It has none that mixes them. */
interface Form {
  type: string
  fieldOf(part: Part & PartKey): string
  responses: string[]
  conditions: string[]
}

function item(id: string, question: Question): string {
  const [first, second] = question.parts
  const form = first && 'options' in first && second === undefined ? boxesForm(first) : blanksForm(question)
  return `<item ident="${id}" title="${escaped(`${question.title} (${variantText(question.variant)})`)}">${metadata(form.type, 1)}
<presentation>${material(questionHtml(question, pictureOf(question), form.fieldOf), 'html')}
${form.responses.join('\n')}
</presentation>
<resprocessing><outcomes><decvar maxvalue="100" minvalue="0" varname="SCORE" vartype="Decimal"/></outcomes>
<respcondition continue="Yes"><conditionvar><other/></conditionvar><displayfeedback feedbacktype="Response" linkrefid="general_fb"/></respcondition>
${form.conditions.join('\n')}
</resprocessing>
<itemfeedback ident="general_fb"><flow_mat>${material(answerHtml(question), 'html')}</flow_mat></itemfeedback>
</item>`
}

const labels = (texts: readonly string[], firstId: number): string =>
  `<render_choice>${texts.map((text, i) => `<response_label ident="${firstId + i}">${material(text)}</response_label>`).join('')}</render_choice>`

const equal = (response: string, id: number): string => `<varequal respident="${response}">${id}</varequal>`

const condition = (test: string, action: 'Set' | 'Add', score: string): string =>
  `<respcondition continue="${action === 'Add' ? 'Yes' : 'No'}"><conditionvar>${test}</conditionvar><setvar varname="SCORE" action="${action}">${score}</setvar></respcondition>`

function boxesForm({ type, options, right }: Extract<Part, { options: unknown }> & PartKey): Form {
  const isSet = type === 'set'
  const tests = options.map((option, i) => {
    const test = equal('response1', i + 1)
    return right.map(String).includes(option) ? test : isSet ? `<not>${test}</not>` : ''
  })
  return {
    type: isSet ? 'multiple_answers_question' : 'multiple_choice_question',
    fieldOf: instructionOf,
    responses: [
      `<response_lid ident="response1" rcardinality="${isSet ? 'Multiple' : 'Single'}">${labels(options, 1)}</response_lid>`,
    ],
    conditions: [condition(isSet ? `<and>${tests.join('')}</and>` : tests.join(''), 'Set', '100')],
  }
}

/** Menus if all parts are choices, and otherwise typed blanks, whose labels are the accepted spellings. */
function blanksForm(question: Question): Form {
  const hasMenus = question.parts.every(({ type }) => type === 'choice')
  const blanks = question.parts
    .flatMap((part) =>
      (hasMenus && 'options' in part ? [part.options] : spellingsOf(part, unitOf(question))).map((texts) => ({
        part,
        texts,
      })),
    )
    .map((blank, i) => ({ ...blank, name: `part${i + 1}`, firstId: 1000 * (i + 1) }))
  const namesOf = (part: Part) => blanks.flatMap((blank) => (blank.part === part ? `[${blank.name}]` : []))
  return {
    type: hasMenus ? 'multiple_dropdowns_question' : 'fill_in_multiple_blanks_question',
    fieldOf: (part) => `${hasMenus ? '' : escaped(howToType(part))} ${namesOf(part).join(', ')}`,
    responses: blanks.map(
      ({ name, texts, firstId }) =>
        `<response_lid ident="response_${name}">${material(name)}${labels(texts, firstId)}</response_lid>`,
    ),
    conditions: blanks.map(({ part, texts, name, firstId }) => {
      const rightId = firstId + (hasMenus ? texts.indexOf(String(part.right[0])) : 0)
      return condition(equal(`response_${name}`, rightId), 'Add', (100 / blanks.length).toFixed(2))
    }),
  }
}

/** Options that are phrases get letters, because a comma inside one would look like the end of it. */
const hasLetters = (options: readonly string[]): boolean => options.some((option) => /[,:]/.test(option))

/** The right spellings of each blank of a part. A list of known length has a blank for each entry. */
function spellingsOf(part: Part & PartKey, unit: string | undefined): (readonly string[])[] {
  if (part.type === 'list' && part.length === undefined) return [listSpellings(part.right)]
  if (!('options' in part)) return part.right.map((value) => numberSpellings(value, unit))
  const right = part.options.filter((option) => part.right.map(String).includes(option))
  if (part.type === 'set') return [setSpellings(right)]
  const [option = ''] = right
  const letter = letterOf(part.options.indexOf(option))
  const lettered = [letter, `(${letter})`, `${letter})`, `${letter}.`, `(${letter}) ${option}`]
  return [[...(hasLetters(part.options) ? lettered : []), ...optionSpellings(option)]]
}

function howToType(part: Part): string {
  if (!('options' in part)) return part.type === 'list' && part.length === undefined ? LIST_ADVICE : ''
  const { type, options } = part
  const order = options.length - 1 > MAX_UNORDERED ? ' and in this order' : ''
  if (type === 'set') return `Type all that apply, with commas${order}: ${options.join(', ')}.`
  return hasLetters(options)
    ? `Type the letter: ${options.map((option, i) => `(${letterOf(i)}) ${option}`).join('; ')}.`
    : `Type one of: ${options.join(', ')}.`
}
