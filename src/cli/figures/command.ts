import { judge, MOST_DEVIATION } from '../../files/scenario/judge.ts'
import { BadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { readJobs, readSeed } from '../files.ts'
import { home } from '../home.ts'
import { figureChecksOnDisk, type LabFigureCheck } from '../loaders.ts'
import { Pool } from '../pool.ts'
import { asData, type Outcome, table } from './report.ts'
import { columnCount, type Task } from './trials.ts'
import { printJson, printText } from '../print.ts'
import { figuresOf } from '../../features/definition/figures.ts'

type Options = Given<'lab' | 'only' | 'seed' | 'jobs', 'short' | 'json'>

/**
 * `figures [--lab LAB] [--only ID] [--short] [--json] [--seed S] [--jobs N]`: runs the labs' figure checks on all cores
 * and compares measured with published values. Returns 0 if all judged figures agree, otherwise 1. The results do not
 * depend on `--jobs`.
 */
export async function figuresCommand(rest: readonly string[], options: Options): Promise<number> {
  if (rest.length > 0) throw new BadInput(`figures: expected options alone, found “${rest[0]}”`)
  const seed = options.seed === undefined ? 1 : readSeed(options.seed, '--seed')
  const figureChecks = chosen(await figureChecksOnDisk(), options)
  const pool: FigurePool = new Pool(home.programs.figures, readJobs(options.jobs))
  const outcomes: Outcome[] = []
  for (const each of figureChecks) {
    const outcome = await run(pool, each, seed, options.short === true)
    outcomes.push(outcome)
    if (options.json !== true) printText(table(outcome))
  }
  pool.close()
  return tell(outcomes, seed, options)
}

function chosen(all: readonly LabFigureCheck[], { lab, only }: Options): readonly LabFigureCheck[] {
  const labs = [...new Set(all.map((each) => each.lab))]
  if (lab !== undefined && !labs.includes(lab)) {
    throw new BadInput(`--lab: expected one with figures (${labs.join(', ')}), found “${lab}”`)
  }
  const ofLab = all.filter((each) => lab === undefined || each.lab === lab)
  const found = ofLab.filter(({ figureCheck }) => only === undefined || figureCheck.id === only)
  if (found.length > 0) return found
  throw new BadInput(`--only: expected one of ${ofLab.map((e) => e.figureCheck.id).join(', ')}, found “${only}”`)
}

type FigurePool = Pool<Task, Float64Array[]>

async function run(
  pool: FigurePool,
  { lab, figureCheck }: LabFigureCheck,
  seed: number,
  short: boolean,
): Promise<Outcome> {
  const trials = short ? figureCheck.trials.short : figureCheck.trials.long
  const columns = Array.from({ length: columnCount(figureCheck) }, () => new Float64Array(trials))
  const size = Math.min(10_000, Math.max(1, Math.ceil(trials / 16)))
  const parts = Array.from({ length: Math.ceil(trials / size) }, (_, i) => i * size)
  await Promise.all(
    parts.map(async (from) => {
      const task = { lab, figureCheck: figureCheck.id, seed, from, to: Math.min(trials, from + size) }
      for (const [column, numbers] of (await pool.run(task)).entries()) columns[column]?.set(numbers, from)
    }),
  )
  const judgements = figuresOf(figureCheck).map((figure) => judge(figure, columns[figure.column] as Float64Array))
  return { lab, figureCheck, trials, judgements }
}

function tell(outcomes: readonly Outcome[], seed: number, options: Options): number {
  const judged = outcomes.flatMap(({ judgements }) => judgements).filter((j) => j.judged !== 'report')
  const failed = judged.filter(({ ok }) => !ok).length
  const outcome = failed === 0 ? 'passed' : 'failed'
  if (options.json === true) {
    printJson({ seed, short: options.short === true, experiments: outcomes.map(asData), outcome })
  } else {
    printText(
      `${outcome}: ${judged.length - failed} of ${judged.length} figures within ${MOST_DEVIATION} standard errors, seed ${seed}`,
    )
  }
  return failed === 0 ? 0 : 1
}
