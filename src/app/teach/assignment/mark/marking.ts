import { create } from 'zustand'
import { type Assignment, readAssignmentText, taskIn } from '../../../../assignments/assignment.ts'
import type { Check } from '../../../../assignments/job.ts'
import { type Marking, type MarkPlan, planMarking, startMarking } from '../../../../assignments/marking.ts'
import { marksCsv, type Row } from '../../../../assignments/marks.ts'
import { type ReadFile, readClassFiles } from '../../../../assignments/unpack.ts'
import type { Seeds } from '../../../../files/exercise/exercise.ts'
import { readShared } from '../../../../files/saved-runs/read.ts'
import { useAssigned } from '../../../../ui/assigned.ts'
import { actions } from '../../../core/actions.ts'
import { tools } from '../../../play/program/program-tools.ts'
import { openRead } from '../../../core/open/open-shared.ts'
import { fileName, save } from '../../../frame/controls/save.ts'
import { catalogue } from '../../../learn/assignment/catalogue.ts'
import { kindOf, textOf } from '../../../core/open/file-kind.ts'
import { loadedDraft } from '../set/draft.ts'
import { pageMarker } from './marker.ts'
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
}))

const { getState: get, setState: set } = useMarking
let marking: Marking | null = null
/** Goes up with each new marking, so that a slower earlier one gives way. */
let turn = 0

/** Reads hand-ins and marks them. An assignment file counts only if it came by itself, not in a student's folder. */
export async function markFiles(files: readonly File[], folders: readonly FileSystemEntry[] = []): Promise<void> {
  const handIns: File[] = []
  for (const file of files) {
    const isAlone = files.length <= 2 && file.webkitRelativePath === ''
    if (!isAlone || (await kindOf(file)) !== 'assignment') handIns.push(file)
    else if (!(await openAssignmentFile(file))) return
  }
  if (handIns.length + folders.length === 0) return await markAgain({})
  stopMarking()
  const mine = ++turn
  set({ state: 'reading', problem: null })
  const read = await readClassFiles(await sourceFiles(handIns, folders))
  if (mine !== turn) return
  if (!read.ok) return set({ state: 'idle', problem: read.error })
  if (read.value.every(({ content }) => !content.ok || content.value.type === 'other')) {
    const [error] = read.value.flatMap(({ content }) => (content.ok ? [] : content.error))
    return set({ state: 'idle', problem: `Found no hand-ins (.json) or programs (.js)${error ? `. ${error}` : ''}` })
  }
  set({ files: read.value })
  await markAgain({})
}

async function openAssignmentFile(file: File): Promise<boolean> {
  const read = await readAssignmentText(await textOf(file), file.name, catalogue)
  set(read.ok ? { source: 'file', opened: read.value, exercise: '', problem: null } : { problem: read.error })
  return read.ok
}

/** Changes the choices, and marks the same files with them. */
export async function markAgain(choices: Partial<MarkChoices>): Promise<void> {
  set(choices)
  const { files, source, opened, seeds, exercise: key } = get()
  if (files.length === 0) return
  stopMarking()
  const mine = ++turn
  const assignment = source === 'draft' ? await loadedDraft() : source === 'file' ? opened : null
  const tasks = assignment?.tasks ?? null
  const chosen = tasks === null ? await taskIn({ exercise: key }, catalogue) : tasks.find((task) => task.key === key)
  const exercise = chosen === undefined || 'why' in chosen ? null : chosen
  const plan = await planMarking(files, { tasks, exercise, seeds }, catalogue)
  if (mine !== turn) return
  set({ plan, title: assignment?.file.title ?? '', rows: new Map(), seconds: 0, problem: null })
  useAssigned.setState({ hasMarks: true })
  await markTheRest()
}

/** Marks the students who have no row yet. */
export async function markTheRest(): Promise<void> {
  const { plan, rows, seconds } = get()
  if (plan === null) return
  const places = [...plan.students.keys()].filter((place) => !rows.has(place))
  const begun = performance.now() - seconds * 1000
  const host = { catalogue, jobs: navigator.hardwareConcurrency || 2, openMarker: pageMarker, after }
  set({ state: 'marking' })
  const mine = startMarking(plan, places, host, (place, row) =>
    set((state) => ({ rows: new Map(state.rows).set(place, row), seconds: (performance.now() - begun) / 1000 })),
  )
  marking = mine
  await mine.done.finally(() => marking === mine && set({ state: 'idle' }))
}

/** Counts single seconds, so that a laptop's sleep does not use up a student's time. */
function after(ms: number, callback: () => void): () => void {
  let left = ms
  const timer = setInterval(() => (left -= 1000) <= 0 && callback(), 1000)
  return () => clearInterval(timer)
}

export function stopMarking(): void {
  marking?.stop()
  marking = null
  set({ state: 'idle' })
}

/** The rows that the last CSV holds. */
let savedRows: MarkState['rows'] | null = null

// The table lives only in this tab.
addEventListener('beforeunload', (event) => {
  const { rows } = get()
  if (rows.size > 0 && rows !== savedRows) event.preventDefault()
})

export function saveCsv(): void {
  const { plan, rows, title } = get()
  if (plan === null) return
  savedRows = rows
  const students = plan.students.flatMap((_, place) => rows.get(place) ?? [])
  save(fileName([title, 'marks'], 'csv'), new Blob([marksCsv({ ...plan, students })], { type: 'text/csv' }))
}

/** Saves the feedback page of one student, or a zip with those of all. */
export async function saveFeedback(only?: number): Promise<void> {
  const { plan, rows, title } = get()
  if (plan === null) return
  const { feedbackHtml, feedbackNames } = await import('../../../../assignments/feedback.ts')
  const names = feedbackNames(plan.students)
  const pages = {} as Record<string, string>
  for (const [place, name] of names.entries()) {
    const row = rows.get(place)
    if (row === undefined || row.isUnreadable || place !== (only ?? place)) continue
    pages[name] = await feedbackHtml(title, plan.tasks, row)
    if (place === only) return save(name, new Blob([pages[name]], { type: 'text/html' }))
    // A large class must not freeze the page.
    await new Promise((resolve) => setTimeout(resolve))
  }
  const { zipOf } = await import('../../../../practice/export/zip.ts')
  save(fileName([title, 'feedback'], 'zip'), new Blob([(await zipOf(pages)).slice()], { type: 'application/zip' }))
}

/** Opens the run of a failed test, the student's run of a challenge, or a question with its answer. */
export async function openRun(place: number, key: string, { run, question }: Check): Promise<void> {
  const student = get().plan?.students[place]
  if (question !== undefined) {
    const { show } = await import('../../../learn/practice/session.ts')
    return await show(question, { responses: question.responses, isChecked: true, student: student?.name ?? '' })
  }
  const answer = student?.answers.find(({ task }) => task === key)
  actions.openDialog(null)
  if (run !== undefined) await tools.open({ ...run, title: `${student?.name} · ${run.title}` })
  else await openRead(await readShared(catalogue.labs, answer?.run, catalogue.findScenario, 'This run'))
}
