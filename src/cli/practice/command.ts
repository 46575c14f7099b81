import { extname, resolve } from 'node:path'
import { parseWhole } from '../../base/typed/amounts.ts'
import { DIFFICULTIES } from '../../files/scenario/course.ts'
import { plural } from '../../kit/text.ts'
import { promptOf, rightResponses, workedAnswer } from '../../practice/answer.ts'
import { type BankOrder, bankOf, countProblem, MAX_TEXT, versionsProblem } from '../../practice/export/bank.ts'
import { FORMATS } from '../../practice/export/formats.ts'
import { drawLetters, type Letterer } from '../../practice/export/lettering.ts'
import {
  type Kind,
  type Question,
  scenarioOf,
  unknownKindText,
  versionProblem,
  withoutKey,
} from '../../practice/question.ts'
import { BadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { expectOutput, readSeed, writeOutput } from '../files.ts'
import { practiceKinds } from '../loaders.ts'
import { print, printJson, printTable } from '../print.ts'
import { browsers } from '../render/browsers.ts'

type Valued =
  'seed' | 'difficulty' | 'questionVersion' | 'count' | 'format' | 'out' | 'key' | 'versions' | 'title' | 'note'
type Options = Given<Valued, 'list' | 'json'>

/** `netsplit practice`: lists the kinds, prints questions, or exports them. */
export async function practiceCommand(names: readonly string[], options: Options): Promise<number> {
  const kinds = await practiceKinds()
  if (options.list) listKinds(kinds, names, options)
  else if ((options.format ?? options.out) === undefined) await printQuestions(orderOf(names, kinds, options), options)
  else await exportQuestions(orderOf(names, kinds, options), options)
  return 0
}

function listKinds(kinds: readonly Kind[], names: readonly string[], { json, ...others }: Options): void {
  if (names.length + Object.keys(others).length > 1)
    throw new BadInput('--list: expected no KIND, and no other option but --json')
  if (json) printJson(kinds.map(({ id, title }) => ({ id, title })))
  else
    printTable(
      ['kind', 'question', 'lesson'],
      kinds.map(({ id, title, lessons }) => [id, title, lessons[0] ?? '']),
    )
}

function refuse(option: string, problem: string | null | false): void {
  if (problem) throw new BadInput(`${option}: ${problem}`)
}

function orderOf(names: readonly string[], all: readonly Kind[], options: Options): BankOrder {
  const { seed = '1', count = '1', versions = '1', questionVersion, title, note } = options
  refuse('practice', names.length === 0 && 'expected a KIND, such as raft-election; --list shows all')
  const kinds = names.map((name) => {
    const kind = all.find(({ id }) => id === name.toLowerCase())
    if (kind === undefined) throw new BadInput(`practice: ${unknownKindText(name, all)}`)
    refuse('--question-version', versionProblem(kind, questionVersion ?? 1))
    return kind
  })
  refuse('practice', new Set(kinds).size < kinds.length && 'expected each kind once; --count gives more of it')
  const difficulty = DIFFICULTIES.find((one) => one === (options.difficulty?.toLowerCase() ?? 'medium'))
  if (difficulty === undefined)
    throw new BadInput(`--difficulty: expected easy, medium or hard, found “${options.difficulty}”`)
  refuse('--versions', versionsProblem(versions))
  refuse('--count', countProblem(count, kinds.length * Number(versions)))
  for (const field of ['title', 'note'] as const) {
    const { length } = options[field] ?? ''
    refuse(`--${field}`, length > MAX_TEXT[field] && `expected at most ${MAX_TEXT[field]} characters, found ${length}`)
  }
  // Without the option, a script gets the same questions from every release.
  const each = { difficulty, questionVersion: Number(questionVersion ?? 1), count: parseWhole(count) ?? 1 }
  return {
    choices: kinds.map((kind) => ({ kind, ...each })),
    seed: readSeed(seed, '--seed'),
    versions: Number(versions),
    title,
    note,
  }
}

async function printQuestions(order: BankOrder, options: Options): Promise<void> {
  for (const field of ['title', 'note', 'key', 'versions'] as const)
    refuse(`--${field}`, field in options && 'this is for an export; add --out FILE')
  const questions = (await bankOf(order)).groups.flatMap((group) => group.questions)
  if (!options.json) return questions.forEach(printQuestion)
  const all = questions.map((question) => ({
    question: withoutKey(question),
    answer: { parts: rightResponses(question), worked: workedAnswer(question) },
    scenario: scenarioOf(question),
  }))
  printJson(options.count === undefined && all.length === 1 ? all[0] : all)
}

function printQuestion(question: Question): void {
  const { title, difficulty, questionVersion, seed, text, alt, assumptions, parts } = withoutKey(question)
  print(`${title} (${difficulty}, question version ${questionVersion}, seed ${seed})`, '', text, '')
  print(...alt.split('\n').map((line) => `  ${line}`), '', assumptions, '')
  print(
    ...parts.map((part) => promptOf(part) + ('options' in part ? ` (${part.options.join(' | ')})` : '')),
    '',
    'Answer',
  )
  print(...workedAnswer(question).flatMap(({ answer, reasons }) => [answer, ...reasons.map((line) => `  ${line}`)]), '')
}

async function exportQuestions(
  order: BankOrder,
  { format: name, out = '', key: keyName, versions, json }: Options,
): Promise<void> {
  const ending = extname(out)
  const [, format] =
    Object.entries(FORMATS).find(([id, { extension }]) =>
      name === undefined ? `.${extension}` === ending.toLowerCase() : id === name.toLowerCase(),
    ) ?? []
  if (format === undefined)
    throw new BadInput(`--format: expected moodle, qti or pdf, found ${name ? `“${name}”` : 'none'}`)
  refuse('--out', out === '' && `expected a file to write, such as questions.${format.extension}`)
  const keyPath = keyName ?? `${out.slice(0, out.length - ending.length)}-key${ending}`
  refuse(
    '--key',
    keyName !== undefined &&
      format !== FORMATS.pdf &&
      `only a PDF has a separate key; ${format.label} holds the answers`,
  )
  refuse('--versions', versions !== undefined && format !== FORMATS.pdf && 'only a PDF has versions; use --count')
  refuse('--key', resolve(keyPath) === resolve(out) && 'expected another file than --out')
  await expectOutput(out, '--out')
  if (format === FORMATS.pdf) await expectOutput(keyPath, '--key')
  const { file, key } = await format.write(await bankOf(order), letterInBrowser)
  await writeOutput(out, '--out', file)
  if (key) await writeOutput(keyPath, '--key', key)
  const questions = order.choices.reduce((sum, { count }) => sum + count, 0) * (order.versions ?? 1)
  if (json) printJson({ file: out, questions, ...(key && { key: keyPath }) })
  else print(`${out}: ${plural(questions, 'question')}`, ...(key ? [`${keyPath}: the key`] : []))
}

const letterInBrowser: Letterer = async (line) => {
  const subject = `the PDF’s font lacks a character in “${line.text.trim()}”, so this line`
  for await (const browser of browsers(subject)) return await (await browser.newPage()).evaluate(drawLetters, line)
  throw new BadInput(`${subject} needs a browser: install Chrome, set CHROMIUM_PATH, or export on the page`)
}
