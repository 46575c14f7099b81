import { plural } from '../../kit/text.ts'
import { print } from '../print.ts'
import type { Checked, CheckResult, Failure } from './checked.ts'
import { firstOfEachKind } from './count.ts'

/** Failures per file that are reported in full. The summary lists the seeds of the others. */
const TOLD = 3
/** Seeds that the summary names for each file. */
const NAMED = 10

type Ending = Omit<CheckResult, 'subjects'>

/** Prints a row per file, details of some failures, and a summary. */
export function tellChecked(checked: readonly Checked[], result: Ending): void {
  const { what } = result
  const width = Math.max(what.length, ...checked.map(({ name }) => name.length))
  const row = (name: string, ...cells: (string | number)[]): string =>
    name.padEnd(width) + cells.map((cell) => String(cell).padStart(8)).join('')
  print(row(what, 'runs', 'passed', 'failed'))
  for (const { name, runs, passed, failed } of checked) print(row(name, runs, passed, failed.length))
  for (const { name, failed } of checked) for (const each of unlike(failed)) tellFailure(name, each)
  print('', ...summary(checked, result))
}

/** The first failure of each kind, up to TOLD. Times and values differ from seed to seed. */
const unlike = (failed: readonly Failure[]): Failure[] =>
  firstOfEachKind(failed, ({ why }) => why.join('\n').replaceAll(/\d+/g, '')).slice(0, TOLD)

function tellFailure(name: string, { seed, told }: Failure): void {
  print('', `${name}, seed ${seed}`, ...told.map((line) => (line === '' ? '' : `  ${line}`)))
}

/** One line for the verdict, and one for each file that failed. */
function summary(checked: readonly Checked[], { what, unreadable, stopped }: Ending): string[] {
  const bad = checked.filter(({ failed }) => failed.length > 0)
  const runs = plural(
    checked.reduce((sum, each) => sum + each.runs, 0),
    'run',
  )
  const files = plural(checked.length, what)
  const broken = bad.reduce((sum, { failed }) => sum + failed.length, 0)
  const lines = [
    ...bad.map(({ name, failed }) => `  ${name}: ${seedsText(failed.map(({ seed }) => seed))}`),
    ...unreadable.map(({ file }) => `  ${file}: could not be read`),
  ]
  const unread = unreadable.length === 0 ? '' : `; ${plural(unreadable.length, 'file')} could not be read`
  if (stopped !== null) return [`${stopped}: ${runs} of ${files} done, ${broken} failed${unread}`, ...lines]
  if (lines.length === 0) return [`passed: ${runs} of ${files}`]
  if (bad.length === 0) return [`failed: ${unread.slice(2)}; ${runs} of ${files} had no failure`, ...lines]
  return [`failed: ${broken} of ${runs}, in ${bad.length} of ${files}${unread}`, ...lines]
}

function seedsText(seeds: readonly number[]): string {
  const more = seeds.length > NAMED ? ` and ${seeds.length - NAMED} more` : ''
  return `seed${seeds.length === 1 ? '' : 's'} ${seeds.slice(0, NAMED).join(', ')}${more}`
}
