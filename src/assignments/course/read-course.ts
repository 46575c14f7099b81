import { closest, distance } from 'fastest-levenshtein'
import { didYouMean } from '../../base/did-you-mean.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { same } from '../../check/plain.ts'
import { hasSides, readSides } from '../../files/comparison/sides.ts'
import type { LessonFile } from '../../files/saved-runs/lesson-link.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { notesOf } from '../../files/scenario/scenario-file.ts'
import { placeText, readScenarioText } from '../../files/scenario/scenario-text.ts'
import { type Path, pathText } from '../../files/shape/path.ts'
import { checkWith } from '../../files/shape/shape.ts'
import { ROLES } from '../../practice/roles.ts'
import { type Assignment, assignmentIn, type Catalogue, type Problem, problemText, taskIn } from '../assignment.ts'
import { SECRET_FORMAT } from '../secret.ts'
import {
  type CourseFile,
  courseSchema,
  type FileKind,
  isFileKind,
  ITEM_KINDS,
  type ItemFile,
  type ItemKind,
  keyOfItem,
  MAX_CHARACTERS,
  MAX_OWN,
  partsOf,
  type WeekFile,
} from './course-file.ts'

/** A valid course, and its assignments with their tasks by title. */
export interface Course {
  file: CourseFile
  assignments: ReadonlyMap<string, Assignment>
  /** About the text of its files. */
  warnings?: readonly string[]
  /** What the reader has assumed about given states, each with its file or title. */
  notes?: readonly string[]
}

export interface CourseSources extends Catalogue {
  /** The names of the built-in ones. */
  builtIn: Readonly<Record<'lesson' | 'challenge' | 'chapter', readonly string[]>>
  /** The text of a file that the course names. */
  textOf?: (name: string) => Promise<Result<string>>
  /** Whether to leave out the item that names this file. */
  leavesOut?: (name: string, kind: ItemKind) => boolean
}

/** Reads the text of a course file. The error names the file, the line and the field. */
export async function readCourseText(said: string, name: string, from: CourseSources): Promise<Result<Course>> {
  const file = readScenarioText(said, name)
  if (!file.ok) return file
  const read = await courseIn(file.value.value, from)
  if ('why' in read) return fail(`${name}${placeText(file.value.where(read.path))} ${problemText(read)}`)
  return ok({ ...read, warnings: [...(file.value.warnings ?? []), ...(read.warnings ?? [])] })
}

/** Validates parsed data, and puts the content of each file that it names in the name's place. */
export async function courseIn(value: unknown, from: CourseSources): Promise<Course | Problem> {
  const shape = checkWith(courseSchema, value, 'a course')
  if (!shape.ok) return shape.problem
  const reader = new ItemReader(from, shape.value.format)
  const weeks: WeekFile[] = []
  for (const [w, week] of shape.value.weeks.entries()) {
    const items: ItemFile[] = []
    for (const [i, said] of week.items.entries()) {
      if (ITEM_KINDS.some((kind) => isFileKind(kind) && isFileName(said[kind]) && from.leavesOut?.(said[kind], kind)))
        continue
      const item = await reader.read(said, items)
      if ('why' in item) return within(['weeks', w, 'items', i], item)
      items.push(item)
    }
    weeks.push({ ...week, items })
  }
  const file = { ...shape.value, weeks }
  const why = sizeProblem(JSON.stringify(file).length)
  const { assignments, warnings, notes } = reader
  return why === null ? { file, assignments, warnings, notes: [...notes] } : { path: [], why }
}

/** Reads the file of a lesson, a challenge or an assignment. */
export async function readItemText(said: string, name: string, from: CourseSources): Promise<Result<ItemFile>> {
  const file = readScenarioText(said, name)
  if (!file.ok) return file
  const { value, where } = file.value
  const kind = 'tasks' in Object(value) ? 'assignment' : 'challenge' in Object(value) ? 'challenge' : 'lesson'
  const item = await new ItemReader(from, 1).check(kind, value)
  return 'why' in item ? fail(`${name}${placeText(where(item.path))} ${problemText(item)}`) : ok(item)
}

const FILE_NAME = /\.(ya?ml|json)$/i
const isFileName = (said: unknown): said is string => typeof said === 'string' && FILE_NAME.test(said)

const within = (path: Path, problem: Problem): Problem => ({ path: [...path, ...problem.path], why: problem.why })
const here = (why: string): Problem => ({ path: [], why })

const sizeProblem = (characters: number): string | null =>
  characters > MAX_CHARACTERS
    ? 'expected at most 1,000,000 characters in a course and its files, found more; split it in two'
    : null

class ItemReader {
  readonly assignments = new Map<string, Assignment>()
  readonly warnings: string[] = []
  readonly notes = new Set<string>()
  readonly #own = new Map<string, ItemFile>()
  readonly #from: CourseSources
  /** The format of an assignment that states none. */
  readonly #assignmentFormat: number
  #characters = 0

  constructor(from: CourseSources, courseFormat: CourseFile['format']) {
    this.#from = from
    this.#assignmentFormat = courseFormat === 1 ? 1 : SECRET_FORMAT
  }

  /** `before` are the earlier items of its week. */
  async read(said: Partial<Record<ItemKind, unknown>>, before: readonly ItemFile[]): Promise<ItemFile | Problem> {
    const [kind, other] = ITEM_KINDS.filter((one) => one in said)
    if (kind === undefined) return here(`expected one of the fields ${ITEM_KINDS.join(', ')}, found none`)
    if (other !== undefined)
      return { path: [other], why: `expected one item, found ${kind} and ${other}; begin each with “- ”` }
    const item = await (isFileKind(kind) ? this.#load(kind, said[kind]) : namedItem(kind, said[kind], this.#from))
    if ('why' in item) return within([kind], item)
    const key = keyOfItem(item)
    const { content } = partsOf(item)
    const name = `“${(typeof content === 'string' ? content : content.title).slice(0, 100)}”`
    if (before.some((one) => keyOfItem(one) === key))
      return here(`expected each item once in a week, found ${name} twice`)
    if (!same(this.#own.get(key) ?? item, item))
      return here(`expected a title of its own, found a second ${name}; students’ progress is kept by title`)
    if (typeof content !== 'string') this.#own.set(key, item)
    this.#characters += JSON.stringify(item).length
    const why =
      this.#own.size > MAX_OWN
        ? `expected at most ${MAX_OWN} items of your own, found more`
        : sizeProblem(this.#characters)
    return why === null ? item : here(why)
  }

  async #load(kind: FileKind, content: unknown): Promise<ItemFile | Problem> {
    if (typeof content !== 'string') return await this.check(kind, content)
    if (!FILE_NAME.test(content)) return builtInItem(kind, content, this.#from)
    const text =
      (await this.#from.textOf?.(content)) ??
      fail(`expected the content of “${content.slice(0, 100)}”, found only its name`)
    const file = text.ok ? readScenarioText(text.value, content) : text
    if (!file.ok) return here(file.error)
    this.warnings.push(...(file.value.warnings ?? []))
    const item = await this.check(kind, file.value.value, content)
    return 'why' in item ? here(`${content}${placeText(file.value.where(item.path))} ${problemText(item)}`) : item
  }

  async check(kind: FileKind, content: unknown, fileName?: string): Promise<ItemFile | Problem> {
    if (typeof content !== 'object' || content === null || Array.isArray(content))
      return here(`expected a name, a file or the ${kind}’s fields, found ${valueText(content)}`)
    if (kind !== 'assignment') {
      const read = await (hasSides(content) ? readSides : readScenario)(this.#from.labs, content)
      if (!read.ok) return { path: read.path, why: read.error.replace(`${pathText(read.path) || 'the file'}: `, '') }
      const name = fileName ?? `“${(content as LessonFile).title}”`
      for (const note of notesOf(read.value)) this.notes.add(`${name} ${note}`)
      return kindProblem(kind, content as LessonFile) ?? ({ [kind]: content } as ItemFile)
    }
    const read = await assignmentIn({ netsplit: 'assignment', format: this.#assignmentFormat, ...content }, this.#from)
    if ('why' in read) return read
    if (read.file.title.trim() === '')
      return { path: ['title'], why: 'expected a title, found none; students’ work is kept by title' }
    this.assignments.set(read.file.title, read)
    return { assignment: read.file }
  }
}

function builtInItem(kind: FileKind, name: string, { builtIn }: CourseSources): ItemFile | Problem {
  const found = `found “${name.slice(0, 60)}”`
  if (kind === 'assignment') return here(`expected a .yaml or .json file, or the assignment’s fields, ${found}`)
  if (builtIn[kind].includes(name)) return { [kind]: name } as ItemFile
  const other = kind === 'lesson' ? 'challenge' : 'lesson'
  if (builtIn[other].includes(name)) return here(`expected a ${kind}, found a ${other}; write “${other}: ${name}”`)
  const near = builtIn[kind].find((one) => one.endsWith(`/${name}`)) ?? closest(name.slice(0, 80), [...builtIn[kind]])
  const isNear = near.endsWith(`/${name}`) || distance(name.slice(0, 80), near) <= 3
  const example = kind === 'lesson' ? 'raft/elections' : 'raft/lose-a-write'
  return here(
    `expected a built-in ${kind} such as ${example}, or a .yaml or .json file, ${found}${isNear ? `; did you mean ${near}?` : ''}`,
  )
}

const NAMED = { chapter: 'a chapter', practice: 'a kind of question', role: 'a role', exercise: 'a built-in exercise' }

async function namedItem(kind: keyof typeof NAMED, name: unknown, from: CourseSources): Promise<ItemFile | Problem> {
  if (typeof name !== 'string') return here(`expected the name of ${NAMED[kind]}, found ${valueText(name)}`)
  if (kind === 'chapter') return chapterItem(name, from)
  if (kind === 'role') return roleItem(name)
  const item = kind === 'practice' ? { practice: name } : { exercise: name }
  const task = await taskIn(item, from)
  return 'why' in task ? here(task.why) : item
}

function roleItem(name: string): ItemFile | Problem {
  const names: string[] = ROLES.map(({ value }) => value)
  if (names.includes(name)) return { role: name }
  const said = name.slice(0, 60)
  return here(`expected one of the roles ${names.join(', ')}, found “${said}”${didYouMean(said, names)}`)
}

function chapterItem(name: string, { builtIn: { chapter: names } }: CourseSources): ItemFile | Problem {
  if (names.includes(name)) return { chapter: name }
  const said = name.slice(0, 60)
  if (names.length === 0) return here(`found “${said}”, but this copy of Netsplit has no chapters`)
  return here(`expected one of the chapters ${names.join(', ')}, found “${said}”${didYouMean(said, names)}`)
}

function valueText(value: unknown): string {
  if (value === null || value === undefined) return 'nothing'
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'fields'
  return JSON.stringify(value)
}

function kindProblem(kind: 'lesson' | 'challenge', { steps = [], beats = [], challenge }: LessonFile): Problem | null {
  if (kind === 'challenge')
    return challenge === undefined ? here('expected a challenge, found a scenario without the field “challenge”') : null
  return steps.length + beats.length === 0 ? here('expected a lesson, found a scenario without steps or beats') : null
}
