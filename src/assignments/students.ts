import { getOrInsert, groupBy } from '../base/collections/maps.ts'
import { OWN, type Task } from './assignment.ts'
import { type Answer, type Author, type HandIn, NOBODY } from './hand-in.ts'
import { baseName, type ReadFile } from './unpack.ts'
import { plainId } from './practice-task.ts'

/** One row of the marks, before marking. */
export interface Student extends Author {
  /** The same for two attempts of one student. */
  person: string
  files: string[]
  answers: Answer[]
  /** Problems that belong to no task, such as a damaged file. */
  notes: string[]
  /** Each file is damaged or for another assignment, so there is nothing to mark. */
  isUnreadable: boolean
  /** The hand-ins that this one replaces, the latest first. */
  earlier: readonly Student[]
}

/** A file that is no hand-in and belongs to no student. */
export interface Skipped {
  file: string
  why: string
}

type Program = Extract<HandIn, { type: 'program' }>

/** Joins the files of each student. `tasks` are those of the assignment, if there is one. */
export function studentsOf(
  files: readonly ReadFile[],
  tasks: readonly Task[],
  /** The key of the exercise that programs without a hand-in are for. */
  exercise: string | null,
): { students: Student[]; skipped: Skipped[] } {
  const rows = new Map<string, Student>()
  const named = new Set<Student>()
  const originals = new Map<string, Student>()
  const skipped: Skipped[] = []
  for (const { path, content } of files) {
    const handIn: HandIn = content.ok ? content.value : { type: 'damaged', author: NOBODY, why: content.error }
    const account = accountIn(path)
    if (handIn.type === 'other' && account === null) {
      skipped.push({ file: path, why: handIn.what })
      continue
    }
    const task = handIn.type === 'program' ? taskOfProgram(handIn, path, tasks, exercise) : null
    const answers = answersOf(handIn, task)
    const { name, id, saved } = 'author' in handIn ? handIn.author : NOBODY
    const owner = account?.key ?? (name === '' ? ownerOf(path, answers) : path)
    const author = `${id === '' ? name : plainId(name)}\0${plainId(id)}`
    const person = account === null && name !== '' ? author : owner
    const work = JSON.stringify([person, answers.length > 0 ? answers.map((one) => ({ ...one, origin: null })) : path])
    const original = originals.get(work)
    if (original !== undefined) {
      addCopy(original, path, saved)
      continue
    }
    // A second attempt at a task is kept apart from the first.
    const isRepeated = rows.get(owner)?.answers.some((known) => answers.some((one) => one.task === known.task))
    const key = isRepeated === true ? `${owner}\0${path}` : owner
    const row = getOrInsert(rows, key, () => emptyRow(person))
    originals.set(work, row)
    row.files.push(path)
    row.answers.push(...answers)
    row.notes.push(...notesOn(handIn, path, task))
    row.id ||= id
    row.saved ||= saved
    row.isUnreadable &&= handIn.type === 'damaged' || handIn.type === 'other'
    if (!named.has(row)) row.name = name || (account?.name ?? (row.files.length > 1 ? owner : path))
    if (name !== '') named.add(row)
  }
  return { students: withNamesakes(latestOf([...rows.values()])), skipped }
}

const emptyRow = (person: string): Student => ({
  ...NOBODY,
  person,
  files: [],
  answers: [],
  notes: [],
  isUnreadable: true,
  earlier: [],
})

/**
 * Keeps each student's latest hand-in. Files without a time stay apart, and so do the hand-ins of two assignments and
 * those of two people who may only share a name.
 */
function latestOf(rows: readonly Student[]): Student[] {
  const assignmentOf = ({ answers }: Student) => {
    const { title = '', secretHash = '' } = answers.find(({ origin }) => origin)?.origin ?? {}
    return `${plainId(title)} ${secretHash}`
  }
  return [...groupsOf(rows, ({ person }) => person).values()].flatMap((own) => {
    const [latest, ...others] = own.toSorted((a, b) => +a.isUnreadable - +b.isUnreadable || compare(b.saved, a.saved))
    if (latest === undefined || (latest.id === '' && accountIn(latest.files[0] ?? '') === null)) return own
    const replaced = others.filter(
      (one) => one.isUnreadable || (one.saved !== '' && assignmentOf(one) === assignmentOf(latest)),
    )
    const all = [latest, ...replaced]
    const joined = {
      ...latest,
      files: all.flatMap(({ files }) => files),
      notes: [...new Set(all.flatMap(({ notes }) => notes))],
      earlier: replaced.filter(({ isUnreadable }) => !isUnreadable),
    }
    return [joined, ...others.filter((one) => !replaced.includes(one))]
  })
}

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b)

function addCopy(row: Student, path: string, saved: string): void {
  if (saved > row.saved) row.saved = saved
  row.files.push(path)
  if (!row.notes.includes(COPIES)) row.notes.push(COPIES)
}

const COPIES = 'Handed in more than once with the same answers, and counted once'

function notesOn(handIn: HandIn, path: string, task: string | null): string[] {
  if (handIn.type === 'damaged') return [handIn.why]
  if (handIn.type === 'other') return [`${baseName(path)} is ${handIn.what}`]
  return handIn.type === 'program' && task === null ? [NO_EXERCISE] : []
}

export const NO_EXERCISE = 'This program does not say which exercise it is for'

function answersOf(handIn: HandIn, task: string | null): readonly Answer[] {
  if (handIn.type === 'answers') return handIn.answers
  return handIn.type === 'program' && task !== null ? [{ task, code: handIn.code }] : []
}

/** The chosen exercise, the assignment's only one, or the one that the file or its name mentions. */
function taskOfProgram(program: Program, path: string, tasks: readonly Task[], chosen: string | null): string | null {
  const exercises = tasks.flatMap((task) => (task.type === 'exercise' ? [task] : []))
  if (program.exercise !== null)
    return exercises.find(({ exercise }) => exercise.exercise === program.exercise)?.key ?? program.exercise
  if (chosen !== null || exercises.length === 1) return chosen ?? exercises[0]?.key ?? null
  const name = baseName(path).toLowerCase()
  const named = exercises.filter(({ exercise }) => name.includes(exercise.exercise))
  return named.toSorted((a, b) => b.exercise.exercise.length - a.exercise.exercise.length)[0]?.key ?? null
}

/** Moodle: `Ada Lovelace_123_assignsubmission_file_/x.json`. Canvas: `lovelaceada_LATE_123_456_x.json`. */
function accountIn(path: string): { key: string; name: string } | null {
  const [, name, id] =
    /(?:^|\/)([^/]+?)_(\d+)_assignsubmission_/.exec(path) ??
    /(?:^|\/)([^/_]+)_(?:LATE_|late_)?(\d{3,})_\d{3,}_/.exec(path) ??
    []
  return name === undefined ? null : { key: `${name}_${id}`, name }
}

/** The path without the task's name: `ada/echo.js` and `ada-raft-lose-a-write-hand-in.json` belong to `ada`. */
function ownerOf(path: string, [answer]: readonly Answer[]): string {
  if (answer === undefined || answer.task.startsWith(OWN)) return path
  const stem = path.replace(/(-hand-in)?( \(\d+\))?\.\w+(\.txt)?$/, '')
  const task = answer.task.replace('/', '-')
  return (stem.endsWith(task) && stem.slice(0, -task.length).replace(/[-_/ ]+$/, '')) || path
}

/** Sorts by name. Two students of one name need no note if their IDs tell them apart. */
function withNamesakes(students: readonly Student[]): Student[] {
  const byName = groupsOf(students, ({ name }) => sortKey(name))
  const byId = groupsOf(students, ({ id }) => (id === '' ? null : plainId(id)))
  const notesOf = (one: Student): string[] => {
    const others = byId.get(plainId(one.id))?.filter((other) => other !== one) ?? []
    const label = ({ name, files }: Student) => (sortKey(name) === sortKey(one.name) ? `${name} (${files[0]})` : name)
    if (others.length > 0) return [`Same ID as ${listed(others, label)}`]
    const isUnclear = byName
      .get(sortKey(one.name))
      ?.some((other) => other !== one && (one.id === '' || other.id === ''))
    return isUnclear === true ? ['Another row has the same name'] : []
  }
  return students
    .map((one) => ({ ...one, notes: [...one.notes, ...notesOf(one)] }))
    .toSorted((a, b) => compare(sortKey(a.name), sortKey(b.name)))
}

const NAMED = 3

export function listed(students: readonly Student[], label: (one: Student) => string): string {
  const names = students.slice(0, NAMED).map(label).join(', ')
  return students.length > NAMED ? `${names} and ${students.length - NAMED} more` : names
}

/** Leaves out the students whose key is null. */
export function groupsOf(students: readonly Student[], keyOf: (one: Student) => string | null): Map<string, Student[]> {
  const groups = groupBy(students, keyOf)
  groups.delete(null)
  return groups as Map<string, Student[]>
}

/** The same order on every machine, which shards rely on. */
const sortKey = (name: string): string => name.normalize('NFD').replaceAll(/\p{M}/gu, '').toLowerCase()
