import { create } from 'zustand'
import { type Assignment, assignmentIn, problemText, taskIn, withCopy } from '../../../../assignments/assignment.ts'
import { withHandMarks } from '../../../../assignments/mark-written.ts'
import { type Marking, type MarkPlan, planMarking, startMarking } from '../../../../assignments/marking.ts'
import type { Row } from '../../../../assignments/marks.ts'
import { withoutSecret } from '../../../../assignments/secret.ts'
import { type ReadFile, readClassFiles } from '../../../../assignments/unpack.ts'
import { same } from '../../../../check/plain.ts'
import type { Seeds } from '../../../../files/exercise/exercise.ts'
import { useAssigned } from '../../../../ui/assigned.ts'
import { newId } from '../../../../ui/keep/new-id.ts'
import { isSameJson } from '../../../../ui/keep/shapes.ts'
import { catalogue } from '../../../learn/assignment/catalogue.ts'
import { kindOf } from '../../../core/open/file-kind.ts'
import { readAssignmentFile } from '../../../learn/assignment/assignment-file.ts'
import { readCourseHomework } from '../course-homework.ts'
import { assignmentsIn, hasSecretOf } from '../saved-copies.ts'
import { hashIn, hasOwnSecret, noteMarked, noteSecrets, revealed } from '../secrets.ts'
import { loadedDraft, useDraft } from '../set/draft.ts'
import { keptHandMarks, keptRows, keptTable, lastTableOf, type Table, withFiles } from './kept-table.ts'
import { pageMarker } from './marker.ts'
import { assignmentFor, assignmentInCourse, mismatchOf, statesOtherTitle } from './right-assignment.ts'
import { sourceFiles } from './source-files.ts'

export interface MarkChoices {
  /** The tasks: those of the draft, of an opened file, or the built-in ones that the hand-ins name. */
  source: 'draft' | 'file' | 'named'
  opened: Assignment | null
  /** The key of the exercise for programs without a hand-in, or empty. */
  exercise: string
  /** Null if each program's seeds are derived from its text. */
  seeds: Seeds | null
}

interface MarkState extends MarkChoices {
  files: readonly ReadFile[]
  plan: MarkPlan | null
  title: string
  /** By the student's place in the plan. */
  rows: ReadonlyMap<number, Row>
  state: 'idle' | 'reading' | 'marking'
  /** The real time that the rows so far have taken. */
  seconds: number
  problem: string | null
  /** What was left unused of the last files. */
  note: string | null
}

export const useMarking = create<MarkState>()(() => ({
  source: 'draft',
  opened: null,
  exercise: '',
  seeds: null,
  files: [],
  plan: null,
  title: '',
  rows: new Map(),
  state: 'idle',
  seconds: 0,
  problem: null,
  note: null,
}))

const { getState: get, setState: set } = useMarking
let marking: Marking | null = null
/** Goes up with each new marking, so that a slower earlier one gives way. */
let turn = 0

/** The assignment of the table on screen. */
let marked: Assignment | null = null
/** The kept table that is on screen. */
let shown = keptTable.value
/** Files are added in the order in which they were chosen, and after a kept table is back. */
let adding: Promise<unknown> = showTable(shown)

/**
 * Adds hand-ins to the table and marks them. Among several hand-ins, an assignment or a course may be a student's. It
 * then counts only if it has the title and the secret of most hand-ins.
 */
export async function markFiles(files: readonly File[], folders: readonly FileSystemEntry[] = []): Promise<void> {
  const added = adding.then(() => addFiles(files, folders))
  adding = added.catch(() => undefined)
  if (await added) await markTheRest()
}

/** Returns whether there is a new plan. */
async function addFiles(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<boolean> {
  const handIns: File[] = []
  const doubtful: [File, 'assignment' | 'course'][] = []
  let hasAssignmentFile = false
  const kinds: Awaited<ReturnType<typeof kindOf>>[] = []
  for (const file of files) kinds.push(file.webkitRelativePath === '' ? await kindOf(file) : null)
  const partsOf = await partsOfCourses(
    files.filter((_, i) => kinds[i] === 'course'),
    files,
  )
  const parts = new Set([...partsOf.values()].flat())
  const isHandIn = (file: File, i: number) => kinds[i] !== 'assignment' && kinds[i] !== 'course' && !parts.has(file)
  const isMixed = files.length > 2 && (folders.length > 0 || files.some(isHandIn))
  /** Returns false if the file cannot be read. */
  const open = async (file: File, kind: 'assignment' | 'course'): Promise<boolean> => {
    if (await takeAskedSecret(file, files)) return true
    const isOpen = await openAssignmentFile(file, kind, files)
    hasAssignmentFile ||= isOpen && kind === 'assignment'
    return isOpen
  }
  set({ note: null })
  for (const [i, file] of files.entries()) {
    const kind = kinds[i]
    if (!isMixed && parts.has(file)) continue
    if (kind !== 'assignment' && kind !== 'course') {
      handIns.push(file)
    } else if (isMixed) {
      handIns.push(file)
      doubtful.push([file, kind])
    } else if (!(await open(file, kind))) {
      return false
    }
  }
  if (handIns.length + folders.length === 0) return await planAgain()
  stopMarking()
  set({ state: 'reading', problem: null })
  const read = await readClassFiles(await sourceFiles(handIns, folders))
  let added = read.ok ? read.value : []
  for (const [file, kind] of doubtful) {
    if (!hasSecretOf(await assignmentsIn(file, files), added, get().files) || !(await open(file, kind))) continue
    const names = new Set([file, ...(partsOf.get(file) ?? [])].map(({ name }) => name.normalize('NFC')))
    added = added.filter(({ path }) => !names.has(path))
  }
  const problem = read.ok ? await takeHandIns(added, hasAssignmentFile) : read.error
  set({ state: 'idle', problem })
  return problem === null && (await planAgain())
}

/** For each course, those of the chosen files that it names. */
async function partsOfCourses(courses: readonly File[], chosen: readonly File[]): Promise<Map<File, readonly File[]>> {
  const parts = new Map<File, readonly File[]>()
  for (const course of courses) {
    const read = await readCourseHomework(course, chosen)
    if (read.ok) parts.set(course, read.value.parts)
  }
  return parts
}

/**
 * If the page has the teacher's assignment and asks only for its secret, any copy will do, however old. Returns whether
 * this file is such a copy.
 */
async function takeAskedSecret(file: File, chosen: readonly File[]): Promise<boolean> {
  const asked = get().plan?.withheld.length ? marked?.file : undefined
  if (asked === undefined || !hasOwnSecret(asked)) return false
  const found = await assignmentsIn(file, chosen)
  const copies = found.filter((one) => one.secret !== undefined && hashIn(one) === hashIn(asked))
  if (copies.length === 0) return false
  noteSecrets(found)
  if (!copies.some(({ tasks }) => same(tasks, asked.tasks)))
    set({ note: `Took only the secret from ${file.name}, whose exercises differ. To mark with those, open it again` })
  return true
}

/** Hand-ins of another of the teacher's assignments go to its table. Returns a problem, or null. */
async function takeHandIns(added: readonly ReadFile[], hasAssignmentFile: boolean): Promise<string | null> {
  if (added.every(({ content }) => !content.ok || content.value.type === 'other')) {
    const [error] = added.flatMap(({ content }) => (content.ok ? [] : content.error))
    return `Found no hand-ins (.json) or programs (.js)${error ? `. ${error}` : ''}`
  }
  const chosen = await chosenAssignment()
  const known = [chosen, marked, get().opened]
  const isFixed = hasAssignmentFile || get().source === 'named'
  const match = await assignmentFor(added, known)
  const isMarked = get().plan !== null && isSameAssignment(marked, match)
  if (match !== null && !isMarked && get().source !== 'named' && statesOtherTitle(get().files, match))
    switchTable(match)
  const mismatch = match === null && marked !== null && !isFixed ? mismatchOf(added, marked, false) : null
  if (mismatch !== null) return `${mismatch}. Start a new table for them`
  const files = withFiles(get().files, added)
  // An assignment that the teacher has opened stays with its table, but the draft may have become another one.
  const best = isFixed || (get().plan !== null && get().source === 'file') ? null : await assignmentFor(files, known)
  if (best !== null && best !== chosen)
    set({ exercise: '', ...(best === (await loadedDraft()) ? { source: 'draft' } : { source: 'file', opened: best }) })
  set({ files })
  return null
}

/** Empties the table. It stays among the earlier versions. */
export function startNewTable(): void {
  stopMarking()
  turn++
  marked = null
  const table = keptTable.value
  keep(undefined)
  if (table !== undefined) keptTable.setAside([], table)
  set({ files: [], plan: null, title: '', rows: new Map(), seconds: 0, problem: null, note: null })
  if (get().source === 'named') set({ source: 'draft' })
  useAssigned.setState({ hasMarks: false })
}

/** Sets the table aside, and goes on with the files that this tab has last marked with another assignment. */
function switchTable({ file }: Assignment): void {
  const table = lastTableOf(file)
  startNewTable()
  if (table !== undefined) set({ files: table.files, seeds: table.seeds })
}

export async function restoreTable(table: Table): Promise<void> {
  startNewTable()
  keep(table)
  await showTable(table)
}

function keep(table: Table | undefined): void {
  shown = table
  keptRows.set(undefined)
  keptTable.set(table)
}

// A backup file may bring a table.
keptTable.use.subscribe(({ value }) => {
  if (value?.id !== shown?.id) adding = showTable((shown = value))
})

keptHandMarks.use.subscribe(() => {
  const { plan, rows } = get()
  if (plan === null) return
  const next = handMarkedRows(plan, rows)
  if ([...next].some(([place, row]) => row !== rows.get(place))) set({ rows: next })
})

function handMarked({ students, tasks }: MarkPlan, place: number, row: Row): Row {
  const student = students[place]
  return student === undefined ? row : withHandMarks(row, student, tasks, keptHandMarks.value)
}

function handMarkedRows(plan: MarkPlan, rows: MarkState['rows']): Map<number, Row> {
  return new Map([...rows].map(([place, row]) => [place, handMarked(plan, place, row)]))
}

// A table stays with the assignment that it was marked with, whatever becomes of the draft.
useDraft.subscribe(({ loaded }) => {
  const { source, plan } = get()
  if (source === 'draft' && plan !== null && !isSameAssignment(loaded, marked))
    set({ source: marked === null ? 'named' : 'file', opened: marked ?? get().opened })
})

/** Shows a kept table with the assignment as it was then, and marks what has no row yet. */
async function showTable(table: Table | undefined): Promise<void> {
  if (table === undefined) return
  const { files, exercise, seeds } = table
  const read = table.assignment && (await assignmentIn(table.assignment, catalogue))
  if (read !== null && 'why' in read) return set({ problem: `The table cannot be opened. ${problemText(read)}` })
  const isDraft = read !== null && isSameAssignment(read, await loadedDraft())
  stopMarking()
  set({ files, exercise, seeds, source: read === null ? 'named' : isDraft ? 'draft' : 'file' })
  if (read !== null && !isDraft) set({ opened: read })
  const plan = await planOf(read)
  const kept = keptRows.value?.table === table.id ? keptRows.value : undefined
  const rows = new Map(kept?.rows)
  // The secret may have been known when the rows were marked and not now, or the other way round.
  const markedKeys = new Set([...rows.values()].flatMap(({ tasks }) => tasks.map(({ task }) => task)))
  const fits = (one: MarkPlan) =>
    same(
      [...markedKeys],
      one.tasks.map(({ key }) => key),
    )
  // A complete table needs no secret, because nothing is left to mark.
  const isComplete = read !== null && rows.size === plan.students.length
  const shownPlan = isComplete && !fits(plan) ? await planOf(withQuestions(read)) : plan
  const isKept = kept !== undefined && (rows.size === 0 || fits(shownPlan))
  if (isKept) show(read, shownPlan, rows, kept.seconds)
  else show(read, plan, new Map(), 0)
  if (!isKept || kept.isMarking) void markTheRest()
}

const withQuestions = ({ file, tasks }: Assignment): Assignment => ({
  file,
  tasks: tasks.map((task) => (task.type === 'practice' ? { ...task, hasSecret: true } : task)),
})

/** The teacher's copy is the same assignment as the stored one, which has only the hash of its secret. */
function isSameAssignment(a: Assignment | null, b: Assignment | null): boolean {
  return same(a && withoutSecret(a.file), b && withoutSecret(b.file))
}

/** Marks with this assignment from now on. The hand-ins of another one are set aside. */
export async function markWith(assignment: Assignment): Promise<void> {
  await adding
  if (statesOtherTitle(get().files, assignment)) switchTable(assignment)
  await markAgain({ source: 'file', opened: assignment, exercise: '' })
}

async function openAssignmentFile(
  file: File,
  kind: 'assignment' | 'course',
  chosen: readonly File[],
): Promise<boolean> {
  const read = kind === 'course' ? await assignmentInCourse(file, chosen, get().files) : await readAssignmentFile(file)
  if (read.ok) noteMarked([read.value.file])
  if (read.ok && get().plan !== null && mismatchOf(get().files, read.value, true) !== null) switchTable(read.value)
  set(read.ok ? { source: 'file', opened: read.value, exercise: '', problem: null } : { problem: read.error })
  return read.ok
}

/** Changes the choices, and marks the same files with them. */
export async function markAgain(choices: Partial<MarkChoices>): Promise<void> {
  set({ ...choices, note: null })
  if (await planAgain()) await markTheRest()
}

async function chosenAssignment(): Promise<Assignment | null> {
  const { source, opened } = get()
  return source === 'draft' ? await loadedDraft() : source === 'file' ? opened : null
}

/** The teacher's copy, if the page has seen its secret. */
function withKnownSecret(assignment: Assignment): Assignment {
  const file = revealed(assignment.file)
  return file === assignment.file ? assignment : withCopy(assignment, file)
}

async function planOf(copy: Assignment | null): Promise<MarkPlan> {
  const assignment = copy && withKnownSecret(copy)
  const { files, seeds, exercise: key } = get()
  const tasks = assignment?.tasks ?? null
  const chosen = tasks === null ? await taskIn({ exercise: key }, catalogue) : tasks.find((task) => task.key === key)
  const exercise = chosen === undefined || 'why' in chosen ? null : chosen
  return await planMarking(files, { assignment, exercise, seeds }, catalogue)
}

/** Returns false if there is nothing to mark. */
async function planAgain(): Promise<boolean> {
  const { files, source, exercise, seeds } = get()
  if (files.length === 0) return false
  stopMarking()
  const mine = ++turn
  const assignment = await chosenAssignment()
  const mismatch = assignment && mismatchOf(files, assignment, source === 'file')
  const plan = await planOf(assignment)
  if (mine !== turn) return false
  if (mismatch !== null) {
    set({ plan: null, rows: new Map(), problem: `${mismatch}. Open their assignment file, or choose it below` })
    return false
  }
  keep({ id: newId(), files, assignment: assignment?.file ?? null, exercise, seeds })
  const rows = unchangedRows(assignment, plan)
  show(assignment, plan, rows, rows.size === 0 ? 0 : get().seconds)
  return true
}

/** The rows that a new plan shares with the one on screen, so that a late hand-in does not mark the class again. */
function unchangedRows(assignment: Assignment | null, next: MarkPlan): Map<number, Row> {
  const { plan, rows } = get()
  const basis = ({ tasks, withheld, seeds }: MarkPlan) => [
    tasks.map(({ key, title, points }) => [key, title, points]),
    withheld,
    seeds,
  ]
  if (plan === null || !isSameAssignment(marked, assignment) || !isSameJson(basis(plan), basis(next))) return new Map()
  const before = new Map(plan.students.map((student, place) => [JSON.stringify(student), rows.get(place)]))
  return new Map(
    next.students.flatMap((student, place) => {
      const row = before.get(JSON.stringify(student))
      return row === undefined ? [] : [[place, { ...row, same: next.same[place] ?? [] }] as const]
    }),
  )
}

function show(assignment: Assignment | null, plan: MarkPlan, rows: MarkState['rows'], seconds: number): void {
  marked = assignment
  set({ plan, title: assignment?.file.title ?? '', rows: handMarkedRows(plan, rows), seconds, problem: null })
  useAssigned.setState({ hasMarks: true })
}

function keepRows(): void {
  const { plan, rows, seconds, state } = get()
  if (plan !== null && shown !== undefined)
    keptRows.set({ table: shown.id, rows: [...rows], seconds, isMarking: state === 'marking' })
}

addEventListener('pagehide', keepRows)

/** Marks the students who have no row yet. */
export async function markTheRest(): Promise<void> {
  const { plan, rows, seconds } = get()
  if (plan === null) return
  const places = [...plan.students.keys()].filter((place) => !rows.has(place))
  marking?.stop()
  const begun = performance.now() - seconds * 1000
  const host = { catalogue, jobs: navigator.hardwareConcurrency || 2, openMarker: pageMarker, after }
  set({ state: 'marking' })
  const mine = startMarking(plan, places, host, (place, row) =>
    set((state) => ({
      rows: new Map(state.rows).set(place, handMarked(plan, place, row)),
      seconds: (performance.now() - begun) / 1000,
    })),
  )
  marking = mine
  await mine.done.finally(() => marking === mine && stopMarking())
}

/** Counts single seconds, so that a laptop's sleep does not use up a student's time. */
function after(ms: number, callback: () => void): () => void {
  let left = ms
  const timer = setInterval(() => (left -= 1000) <= 0 && callback(), 1000)
  return () => clearInterval(timer)
}

export function stopMarking(): void {
  const wasMarking = marking !== null
  marking?.stop()
  marking = null
  set({ state: 'idle' })
  if (wasMarking) keepRows()
}
