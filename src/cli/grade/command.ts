import { join, resolve } from 'node:path'
import { decodeTextOrAnsi } from '../../base/decode-text.ts'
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
import { MAX_SEEDS, type MarkPlan, planMarking, startMarking } from '../../assignments/marking.ts'
import type { Row } from '../../assignments/marks.ts'
import { NO_EXERCISE } from '../../assignments/students.ts'
import type { Seeds } from '../../files/exercise/exercise.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import { BadInput } from '../bad-input.ts'
import { bytesOf, warnOfText, expectOutput, makeFolder, readJobs, readSeeds, writeOutput } from '../files.ts'
import { INTERRUPTED, interruptible } from '../io.ts'
import { complain } from '../print.ts'
import { exerciseOf, exercisePath } from '../program/read.ts'
import { StatusLine, timeText } from '../progress.ts'
import { digestOf, writeShardReport } from '../shards/report.ts'
import { isInShard, readShard } from '../shards/shard.ts'
import { catalogueOnDisk } from './catalogue.ts'
import { classFiles } from './class-files.ts'
import { processMarker } from './marker.ts'
import { type GradePart, type MarksOptions, tellMarks } from './report.ts'

type Options = MarksOptions &
  Partial<Record<'assignment' | 'exercise' | 'seeds' | 'jobs' | 'shard' | 'report' | 'feedback', string>>

/** `grade FOLDER`: 0 if the table was written, whatever the marks; 2 if there is none; 130 after Ctrl-C. */
export async function gradeCommand(given: readonly string[], options: Options): Promise<number> {
  if (given.length === 0) throw new BadInput('grade: expected a FOLDER or a zip with hand-ins')
  const shard = readShard(options.shard)
  const jobs = readJobs(options.jobs)
  const catalogue = catalogueOnDisk()
  const assignment = options.assignment === undefined ? null : await assignmentAt(options.assignment, catalogue)
  const plan = await planOf(given, assignment?.tasks ?? null, options, catalogue)
  if (options.feedback !== undefined) await makeFolder(options.feedback, '--feedback')
  await expectOutput(options.csv, '--csv')
  await expectOutput(options.report, '--report')
  const mine = [...plan.students.keys()].filter((place) => isInShard(place, shard))
  const rows = await markAll(plan, mine, jobs, catalogue)
  const places = mine.filter((place) => rows.has(place))
  const data: GradePart = {
    seeds: plan.seeds,
    tasks: plan.tasks.map(({ key, title, points, weight }) => ({ key, title, points, weight })),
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
  tasks: readonly Task[] | null,
  options: Options,
  catalogue: Catalogue,
): Promise<MarkPlan> {
  const seeds = seedsOf(options)
  const exercise = options.exercise === undefined ? null : await exerciseTask(options.exercise, tasks, catalogue)
  const feedback = given.some((one) => resolve(one) === resolve(options.feedback ?? '')) ? undefined : options.feedback
  const files = await classFiles(given, [options.assignment, options.exercise, options.csv, options.report, feedback])
  const plan = await planMarking(files, { tasks, exercise, seeds }, catalogue)
  if (plan.students.length === 0)
    throw new BadInput(`${given.join(', ')}: expected hand-ins (.json or .js), found none`)
  if (plan.students.some(({ notes }) => notes.includes(NO_EXERCISE))) {
    const advice = 'grade: --exercise NAME says which exercise the programs (.js) are for'
    if (plan.tasks.length === 0) throw new BadInput(advice)
    complain(advice)
  }
  // A sandbox that cannot start must not look like a class of failed programs.
  if (plan.tasks.some(({ type }) => type === 'exercise')) await (await import('../program/sandbox.ts')).sandbox()
  return plan
}

function seedsOf({ seeds }: Options): Seeds | null {
  if (seeds === undefined) return null
  const read = readSeeds(seeds)
  if (read.last - read.first >= MAX_SEEDS) throw new BadInput(`--seeds: expected at most ${MAX_SEEDS}, found ${seeds}`)
  return read
}

async function textOf(file: string, expected: string): Promise<string> {
  const text = decodeTextOrAnsi(await bytesOf(file, expected))
  warnOfText(text, file)
  return text
}

async function assignmentAt(file: string, catalogue: Catalogue): Promise<Assignment> {
  const read = await readAssignmentText(await textOf(file, 'an assignment file'), file, catalogue)
  if (!read.ok) throw new BadInput(read.error)
  return read.value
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
