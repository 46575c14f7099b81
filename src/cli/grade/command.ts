import { join, resolve } from 'node:path'
import {
  type Assignment,
  type Catalogue,
  problemText,
  readAssignmentText,
  type Task,
  taskIn,
} from '../../assignments/assignment.ts'
import { feedbackHtml, feedbackNames } from '../../assignments/feedback.ts'
import type { Check } from '../../assignments/job.ts'
import { NEEDS_SECRET } from '../../assignments/mark-practice.ts'
import { MAX_SEEDS, type MarkPlan, planMarking, startMarking } from '../../assignments/marking.ts'
import type { Row } from '../../assignments/marks.ts'
import { matchAssignment, statedOrigins } from '../../assignments/match-assignment.ts'
import { NO_EXERCISE } from '../../assignments/students.ts'
import type { ReadFile } from '../../assignments/unpack.ts'
import type { Seeds } from '../../files/exercise/exercise.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { readTeachersText, warnOfText, expectOutput, makeFolder, readJobs, readSeeds, writeOutput } from '../files.ts'
import { INTERRUPTED, interruptible } from '../io.ts'
import { complain } from '../print.ts'
import { exerciseOf, exercisePath } from '../program/read.ts'
import { StatusLine, timeText } from '../progress.ts'
import { digestOf, writeShardReport } from '../shards/report.ts'
import { isInShard, readShard } from '../shards/shard.ts'
import { catalogueOnDisk } from './catalogue.ts'
import { classFiles } from './class-files.ts'
import { courseAt } from './course-on-disk.ts'
import { processMarker } from './marker.ts'
import { type GradePart, type MarksOptions, tellMarks } from './report.ts'

type Options = MarksOptions & Given<'assignment' | 'exercise' | 'seeds' | 'jobs' | 'shard' | 'report' | 'feedback'>

/** `grade FOLDER`: 0 if the table was written, whatever the marks; 2 if there is none; 130 after Ctrl-C. */
export async function gradeCommand(given: readonly string[], options: Options): Promise<number> {
  if (given.length === 0) throw new BadInput('grade: expected a FOLDER or a zip with hand-ins')
  const shard = readShard(options.shard)
  const jobs = readJobs(options.jobs)
  const catalogue = catalogueOnDisk()
  const { assignment, plan } = await planOf(given, options, catalogue)
  if (options.feedback !== undefined) await makeFolder(options.feedback, '--feedback')
  await expectOutput(options.csv, '--csv')
  await expectOutput(options.report, '--report')
  const mine = [...plan.students.keys()].filter((place) => isInShard(place, shard))
  const rows = await markAll(plan, mine, jobs, catalogue)
  const places = mine.filter((place) => rows.has(place))
  const data: GradePart = {
    seeds: plan.seeds,
    tasks: plan.tasks.map((task) => {
      const { key, title, points, weight } = task
      return { key, title, points, weight, modelAnswer: task.type === 'written' ? task.modelAnswer : undefined }
    }),
    students: places.map((place) => rows.get(place) as Row),
    skipped: plan.skipped,
    places,
  }
  const isFinished = places.length === mine.length
  if (options.report !== undefined) {
    const job = digestOf([plan.tasks, plan.students, plan.seeds])
    await writeShardReport(options.report, { command: 'grade', job, shard, isFinished, data })
  }
  if (isFinished && options.feedback !== undefined)
    await writeFeedback(options.feedback, assignment?.file.title ?? '', plan, rows)
  if (isFinished) return await tellMarks([data], options)
  await tellMarks([data], { json: options.json })
  complain(`interrupted after ${places.length} of ${mine.length} students${options.csv ? '; no CSV was written' : ''}`)
  return INTERRUPTED
}

async function writeFeedback(folder: string, title: string, plan: MarkPlan, rows: ReadonlyMap<number, Row>) {
  const names = feedbackNames(plan.students)
  for (const [place, row] of rows)
    if (!row.isUnreadable)
      await writeOutput(join(folder, names[place] as string), '--feedback', await feedbackHtml(title, plan.tasks, row))
}

async function planOf(
  given: readonly string[],
  options: Options,
  catalogue: Catalogue,
): Promise<{ assignment: Assignment | null; plan: MarkPlan }> {
  const choose = options.assignment === undefined ? null : await assignmentAt(options.assignment, catalogue)
  const seeds = seedsOf(options)
  const feedback = given.some((one) => resolve(one) === resolve(options.feedback ?? '')) ? undefined : options.feedback
  const files = await classFiles(given, [options.assignment, options.exercise, options.csv, options.report, feedback])
  const assignment = choose?.(files) ?? null
  const tasks = assignment?.tasks ?? null
  const exercise = options.exercise === undefined ? null : await exerciseTask(options.exercise, tasks, catalogue)
  const plan = await planMarking(files, { assignment, exercise, seeds }, catalogue)
  if (plan.students.length === 0)
    throw new BadInput(`${given.join(', ')}: expected hand-ins (.json or .js), found none`)
  const advise = (advice: string): void => {
    if (plan.tasks.length === 0) throw new BadInput(advice)
    complain(advice)
  }
  if (plan.withheld.length > 0)
    advise(`grade: ${NEEDS_SECRET}, which holds its secret. Give that file, or the course’s, as --assignment`)
  for (const task of plan.tasks)
    if (task.type === 'written' && task.modelAnswerHash !== undefined)
      complain(`note: the model answer of “${task.title}” is only in an earlier copy of this assignment`)
  if (plan.students.some(({ notes }) => notes.includes(NO_EXERCISE)))
    advise('grade: --exercise NAME says which exercise the programs (.js) are for')
  // A sandbox that cannot start must not look like a class of failed programs.
  if (plan.tasks.some(({ type }) => type === 'exercise')) await (await import('../program/sandbox.ts')).sandbox()
  return { assignment, plan }
}

function seedsOf({ seeds }: Options): Seeds | null {
  if (seeds === undefined) return null
  const read = readSeeds(seeds)
  if (read.last - read.first >= MAX_SEEDS) throw new BadInput(`--seeds: expected at most ${MAX_SEEDS}, found ${seeds}`)
  return read
}

async function textOf(file: string, expected: string): Promise<string> {
  const text = await readTeachersText(file, expected)
  warnOfText(text, file)
  return text
}

/** Reads an assignment or a course. The result gives the assignment for some hand-ins. */
async function assignmentAt(file: string, catalogue: Catalogue): Promise<(handIns: readonly ReadFile[]) => Assignment> {
  const text = await textOf(file, 'an assignment file')
  const parsed = readScenarioText(text, file)
  if (parsed.ok && 'weeks' in Object(parsed.value.value)) {
    const { assignments } = await courseAt(file, new Map([[file, text]]))
    return (handIns) => assignmentOfCourse(file, [...assignments.values()], handIns)
  }
  const read = orBadInput(await readAssignmentText(text, file, catalogue))
  return () => read
}

function assignmentOfCourse(name: string, all: readonly Assignment[], handIns: readonly ReadFile[]): Assignment {
  const stated = statedOrigins(handIns)
  const match = matchAssignment(
    all.map(({ file }) => file),
    stated,
  )
  const assignment = all.find(({ file }) => file === match)
  if (assignment !== undefined) return assignment
  const titles = all.map(({ file }) => `“${file.title}”`).join(', ') || 'it has none'
  const found =
    stated[0] === undefined ? 'none that names its assignment' : `some for “${stated[0].title.slice(0, 100)}”`
  throw new BadInput(`--assignment: expected hand-ins for an assignment of ${name} (${titles}), found ${found}`)
}

/** With an assignment, the name must be one of its exercises. */
async function exerciseTask(name: string, tasks: readonly Task[] | null, catalogue: Catalogue): Promise<Task> {
  if (tasks !== null) {
    const exercises = tasks.filter((task) => task.type === 'exercise')
    const task =
      exercises.find(({ key, title }) => key === name || title === name) ??
      exercises.find(({ exercise }) => exercise.exercise === name)
    if (task !== undefined) return task
    const names = exercises.map(({ title }) => title).join(', ') || 'none'
    throw new BadInput(`--exercise: expected an exercise of the assignment (${names}), found “${name}”`)
  }
  // This names the line of an error.
  await exerciseOf(name)
  const file = exercisePath(name) === name ? readScenarioText(await textOf(name, 'an exercise'), name) : null
  const task = await taskIn({ exercise: file?.ok === true ? (file.value.value as object) : name }, catalogue)
  if ('why' in task) throw new BadInput(`${name}: ${problemText(task)}`)
  return task
}

/** A failing run is for the page. It holds the whole program. */
function withoutRun(check: Check): Check {
  const { run: _, ...rest } = check
  return rest
}

async function markAll(plan: MarkPlan, places: readonly number[], jobs: number, catalogue: Catalogue) {
  const rows = new Map<number, Row>()
  const status = new StatusLine()
  const begun = performance.now()
  const after = (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms)
    return () => clearTimeout(timer)
  }
  status.show(`0 of ${places.length} students marked`)
  await interruptible(async (signal) => {
    const marking = startMarking(plan, places, { catalogue, jobs, openMarker: processMarker, after }, (place, row) => {
      const tasks = row.tasks.map((task) => ({ ...task, checks: task.checks.map(withoutRun) }))
      rows.set(place, { ...row, tasks })
      const left = ((performance.now() - begun) / rows.size / 1000) * (places.length - rows.size)
      if (left > 0) status.show(`${rows.size} of ${places.length} students marked, about ${timeText(left)} left`)
    })
    signal.addEventListener('abort', marking.stop)
    await marking.done
  })
  status.clear()
  return rows
}
