import { plural } from '../../kit/text.ts'
import {
  averageOf,
  hasWeights,
  type Marks,
  marksCsv,
  remarksOf,
  type Row,
  seedsOfRow,
  seedsText,
  totalText,
  unmarkedIn,
  warningsOf,
  weightOf,
} from '../../assignments/marks.ts'
import type { Seeds } from '../../files/exercise/exercise.ts'
import type { Given } from '../command-list.ts'
import { writeOutput } from '../files.ts'
import { print, printJson, printTable } from '../print.ts'

export type MarksOptions = Given<'csv', 'json'>

/** What a shard of `grade` stores in its report: its own rows, and their places in the whole table. */
export type GradePart = Marks & { places: readonly number[] }

/** Reports the shards of one class as one table. */
export async function tellMarks(parts: readonly GradePart[], options: MarksOptions): Promise<number> {
  const { seeds, tasks, skipped } = parts[0] as GradePart
  const placed = parts.flatMap(({ students, places }) => students.map((row, i) => ({ row, place: places[i] ?? 0 })))
  const students = placed.toSorted((a, b) => a.place - b.place).map(({ row }) => row)
  const averaged = tasks.map((task, i) => ({ ...task, average: averageOf(students, (row) => row.tasks[i]?.mark) }))
  const marks = { seeds, tasks: averaged, students, skipped }
  const counted = students.map((row) => ({ ...row, unmarked: unmarkedIn([row]) }))
  if (options.json === true)
    printJson({ ...marks, students: counted, seeds: seeds ?? spanOf(students), areSeedsDerived: seeds === null })
  else printMarks(marks)
  if (options.csv !== undefined) await writeOutput(options.csv, '--csv', marksCsv(marks))
  return 0
}

/** From the lowest seed of any program to the highest. */
function spanOf(students: readonly Row[]): Seeds {
  const [one = { first: 0, last: 0 }, ...others] = students.flatMap(seedsOfRow)
  return others.reduce((a, b) => ({ first: Math.min(a.first, b.first), last: Math.max(a.last, b.last) }), one)
}

interface Column {
  head: string
  cell(row: Row): string
  isHidden?: boolean
}

function printMarks({ seeds, tasks, students, skipped }: Marks): void {
  const cellOfTask = (i: number) => (row: Row) => String(row.tasks[i]?.mark ?? 'not marked yet')
  const ifRead = (cell: (row: Row) => string) => (row: Row) => (row.isUnreadable ? '' : cell(row))
  const all: Column[] = [
    { head: 'name', cell: (row) => row.name },
    { head: 'id', cell: (row) => row.id, isHidden: students.every(({ id }) => id === '') },
    { head: 'mark', cell: (row) => (row.isUnreadable ? 'not marked' : totalText(row, 'mark')) },
    { head: 'weighted', cell: ifRead((row) => totalText(row, 'weighted')), isHidden: !hasWeights(tasks) },
    ...tasks.map((_, i) => ({ head: `task ${i + 1}`, cell: ifRead(cellOfTask(i)), isHidden: tasks.length === 1 })),
    { head: 'first problem', cell: (row) => remarksOf(row, tasks)[row.isUnreadable ? 0 : row.notes.length] ?? '' },
  ]
  const columns = all.filter(({ isHidden }) => !isHidden)
  const weight = (task: Marks['tasks'][number]) => (hasWeights(tasks) ? `, weight ${weightOf(task)}` : '')
  const average = (i: number) => averageOf(students, (row) => row.tasks[i]?.mark) ?? 'none'
  for (const [i, task] of tasks.entries())
    print(`task ${i + 1}: ${task.title}, ${plural(task.points, 'point')}${weight(task)}, average ${average(i)}`)
  print('')
  printTable(
    columns.map(({ head }) => head),
    students.map((row) => columns.map(({ cell }) => cell(row))),
  )
  for (const row of students) print(...writtenLines(row, tasks))
  const warnings = students.flatMap((row) =>
    warningsOf(row)
      .slice(row.isUnreadable ? 1 : 0)
      .map((warning) => `${row.name}: ${warning}`),
  )
  print('', ...warnings, ...skipped.map(({ file, why }) => `skipped ${file}: ${why}`))
  const marked = students.filter(({ isUnreadable }) => !isUnreadable)
  const full = marked.filter(({ mark, of }) => of > 0 && mark === of).length
  const unread = marked.length < students.length ? `; ${students.length - marked.length} not marked` : ''
  const used = new Set((seeds === null ? students.flatMap(seedsOfRow) : [seeds]).map(seedsText))
  const which = used.size > 1 ? '; each program has its own seeds' : [...used].map((text) => `; seeds ${text}`).join('')
  print(`${plural(marked.length, 'student')}, ${full} with full marks${which}${unread}`)
  const unmarked = unmarkedIn(students)
  if (unmarked > 0)
    print(`${plural(unmarked, 'written answer')} not marked yet; give the points on the page, under For teachers, Mark`)
}

const quoted = (text: string, sign: string): string[] => text.split(/\r?\n/).map((line) => `  ${sign} ${line}`)

/** Each line of an answer is quoted, so that none can pass for a line of the report. */
function writtenLines(row: Row, tasks: Marks['tasks']): string[] {
  return row.tasks.flatMap(({ written }, i) => {
    if (written === undefined) return []
    const { title, modelAnswer = '' } = tasks[i] ?? {}
    return [
      '',
      `Answer of ${row.name}${row.id && ` (${row.id})`} to “${title}”:`,
      ...quoted(written.answer, '>'),
      ...(modelAnswer.trim() === '' ? [] : ['Model answer:', ...quoted(modelAnswer.trim(), '|')]),
    ]
  })
}
