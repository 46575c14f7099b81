import * as v from 'valibot'
import { list, mapping } from '../files/shape/list.ts'
import { withoutFences } from '../base/code-fence.ts'
import { roughText } from '../base/decode-text.ts'
import { fail, ok, type Result } from '../base/result.ts'
import { PROGRAM_LAB } from '../files/exercise/exercise.ts'
import { text } from '../files/scenario/schema/values.ts'
import { checkWith, fields, type ShapeProblem } from '../files/shape/shape.ts'
import { readScenarioText } from '../files/scenario/scenario-text.ts'
import { isCutOff, parseJson } from '../files/scenario/json-text.ts'
import { pathText } from '../files/shape/path.ts'
import { MAX_RESPONSE } from '../practice/answer.ts'
import { MAX_TASKS, problemText } from './assignment.ts'
import { FORMAT, type HandedQuestion, MAX_QUESTIONS, type Origin, VARIANT } from './practice-task.ts'
import { HEX, originOf, SECRET_FORMAT, type Secured } from './secret.ts'
import { MAX_WRITTEN_ANSWER, WRITTEN_FORMAT } from './written-task.ts'

/** A student's work on one task: a program, a run as `writeHandIn` stores it, practice questions, a text, or nothing. */
export interface Answer {
  task: string
  code?: string
  run?: unknown
  questions?: readonly HandedQuestion[]
  text?: string
  /** In an answer that was read: the assignment that its hand-in states. */
  origin?: Origin
}

/** What a student says about themselves. Each is empty if the file does not have it. */
export interface Author {
  name: string
  /** A student number or an e-mail address. */
  id: string
  /** The time of saving by the student's own clock, in ISO 8601. */
  saved: string
}

export const NOBODY: Author = { name: '', id: '', saved: '' }

/** What a file of a student holds. A program that came alone has no task yet. */
export type HandIn =
  | { type: 'answers'; author: Author; answers: readonly Answer[] }
  | { type: 'damaged'; author: Author; why: string }
  | { type: 'program'; code: string; exercise: string | null }
  | { type: 'other'; what: string }

export const MAX_NAME = 100

const short = v.nullish(v.pipe(v.string(), v.maxLength(MAX_NAME, `expected at most ${MAX_NAME} characters`)), '')

const response = v.pipe(v.string(), v.maxLength(MAX_RESPONSE, `expected at most ${MAX_RESPONSE} characters`))

const written = v.pipe(v.string(), v.maxLength(MAX_WRITTEN_ANSWER, `expected at most ${MAX_WRITTEN_ANSWER} characters`))

const { seed, ...asked } = { ...VARIANT, responses: mapping(v.string(), response) }

function schemaWith(question: v.GenericSchema<unknown, HandedQuestion>) {
  const answer = fields({
    task: text,
    code: v.optional(v.string()),
    run: v.optional(v.unknown()),
    questions: v.optional(list(question, MAX_QUESTIONS, 'questions')),
    text: v.optional(written),
  })
  return fields({
    netsplit: v.literal('hand-in'),
    format: FORMAT,
    name: short,
    id: short,
    saved: short,
    assignment: v.optional(text),
    secretHash: v.optional(HEX),
    answers: list(answer, MAX_TASKS, 'answers'),
  })
}

const FORMAT_1 = schemaWith(fields({ ...asked, seed }))
const LATER_FORMATS = schemaWith(fields({ ...asked, digest: short }))

export function writeAnswers(author: Partial<Author>, assignment: Secured, answers: readonly Answer[]): string {
  const { title, format, secretHash } = originOf(assignment)
  const file = { netsplit: 'hand-in', format, ...author, assignment: title, secretHash, answers }
  return `${JSON.stringify(file, null, 1)}\n`
}

/** Notepad adds `.txt` to the name of every file. */
export const isProgramName = (name: string): boolean => /\.m?js(\.txt)?$/i.test(name)

/** Reads a hand-in, a saved run or a program. Nothing is executed. */
export function readHandIn(bytes: Uint8Array, name: string): Result<HandIn> {
  // An odd byte in a comment or a name must not cost the mark.
  const said = withoutFences(roughText(bytes))
  if (!isProgramName(name) && !/\.json$/i.test(name) && !said.includes('"netsplit'))
    return ok({ type: 'other', what: NOT_A_HAND_IN })
  const isOwnFile = /^\s*\{[^]*"netsplit(Report)?"\s*:/.test(said)
  if (isProgramName(name) && !isOwnFile)
    return ok({ type: 'program', code: said.replaceAll(/\r\n?/g, '\n'), exercise: null })
  const file = readScenarioText(said, name)
  if (!file.ok) return damaged(fieldsAtStart(said), isCutOff(said) ? `${name} is cut off. ${AGAIN}` : file.error)
  const data = Object(file.value.value) as Record<string, unknown>
  if ('netsplitReport' in data) return ok({ type: 'other', what: 'a report of a shard' })
  if (data['netsplit'] === 'assignment') return ok({ type: 'other', what: 'an assignment file' })
  if (data['netsplit'] === 'run') return savedRun(data, name)
  if (data['netsplit'] !== 'hand-in') return fail(`${name}: expected a hand-in, found other JSON`)
  const shape = checkWith(data['format'] === 1 ? FORMAT_1 : LATER_FORMATS, data, 'a hand-in')
  if (!shape.ok) return damaged(data, changedText(name, shape.problem))
  const { assignment: title = '', format, secretHash } = shape.value
  if (secretHash !== undefined && format < SECRET_FORMAT)
    return damaged(data, changedText(name, { path: ['secretHash'], why: '', isUnknownField: true }))
  const withText = format < WRITTEN_FORMAT ? shape.value.answers.findIndex((one) => 'text' in one) : -1
  if (withText !== -1)
    return damaged(data, changedText(name, { path: ['answers', withText, 'text'], why: '', isUnknownField: true }))
  const origin = { title, format, ...(secretHash !== undefined && { secretHash }) }
  const answers = (shape.value.answers as Answer[]).map((one) => ({ ...one, origin }))
  const twice = answers.find(({ task }, i) => answers.findIndex((other) => other.task === task) < i)
  if (twice !== undefined) return damaged(data, `${name} has two answers for “${twice.task.slice(0, 100)}”. ${AGAIN}`)
  return ok({ type: 'answers', author: authorOf(data), answers })
}

const AGAIN = 'Ask for it again'

const damaged = (data: Record<string, unknown>, why: string): Result<HandIn> =>
  ok({ type: 'damaged', author: authorOf(data), why })

function changedText(name: string, problem: ShapeProblem): string {
  if (problem.path[0] === 'format') return `${name}: ${problemText(problem)}`
  const what = problem.isUnknownField ? `it has the extra field ${pathText(problem.path)}` : problemText(problem)
  return `${name} was changed after it was saved: ${what}. ${AGAIN}`
}

/** The author's fields come first in a hand-in, so they survive a cut. */
function fieldsAtStart(said: string): Record<string, unknown> {
  const [head = ''] = said.slice(0, 2_000).split('"answers"')
  const found = head.includes('"hand-in"') ? [...head.matchAll(/"(name|id|saved)"\s*:\s*("(?:[^"\\\n]|\\.)*")/g)] : []
  return Object.fromEntries(found.map(([, field, value = '']) => [field, parseJson(value)]))
}

const authorOf = ({ name, id, saved }: Record<string, unknown>): Author => ({
  name: tidy(name),
  id: tidy(id),
  saved: tidy(saved),
})

const tidy = (value: unknown): string =>
  (typeof value === 'string' ? value : '')
    .slice(0, MAX_NAME)
    .normalize('NFC')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()

export const NOT_A_HAND_IN = 'neither a hand-in (.json) nor a program (.js)'

interface RunFile {
  lab?: unknown
  scenario?: { id?: unknown }
  setup?: { config?: { code?: unknown; exercise?: unknown } }
}

/** *Save to hand in* writes a run that names its challenge. A run of the workbench holds its program. */
function savedRun(run: RunFile, name: string): Result<HandIn> {
  const { code, exercise } = run.setup?.config ?? {}
  if (run.lab === PROGRAM_LAB && typeof code === 'string')
    return ok({ type: 'program', code, exercise: typeof exercise === 'string' ? exercise : null })
  const task = run.scenario?.id
  if (typeof task === 'string')
    return ok({ type: 'answers', author: NOBODY, answers: [{ task: task.slice(0, 100), run }] })
  return fail(`${name}: this run names no challenge; save a solved one with “Save to hand in”`)
}
