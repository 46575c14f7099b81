import { resolve } from 'node:path'
import { BadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { expectOutput, readJobs, readSeed, readSeeds, readWhole, STDIN, writeOutput } from '../files.ts'
import { interruptible } from '../io.ts'
import { complain } from '../print.ts'
import { checkProgram } from '../program/check.ts'
import { exercisePath, isProgram, readSubmission } from '../program/read.ts'
import { digestOf, writeShardReport } from '../shards/report.ts'
import { readShard } from '../shards/shard.ts'
import { checkFiles } from './check-files.ts'
import type { CheckPlan, CheckResult } from './checked.ts'
import { junitXml } from './junit.ts'
import type { CheckPart } from './merge.ts'
import { type ReportOptions, tellCheck } from './report.ts'
import { scenarioFiles } from './scenario-files.ts'
import { watch } from './watch.ts'

type Options = ReportOptions &
  Given<'seeds' | 'seed' | 'exercise' | 'jobs' | 'maxFailures' | 'shard' | 'report', 'strict' | 'watch'>

/** `check FOLDER...` or `check PROGRAM`: 0 if all passed, 1 if one failed, 2 if one cannot be read, 130 after Ctrl-C. */
export async function checkCommand(given: readonly string[], options: Options): Promise<number> {
  if (given.length === 0) throw new BadInput('check: expected a FOLDER or FILE')
  if (!isProgram(given[0]) && options.exercise !== undefined)
    throw new BadInput(`--exercise: expected a program (.js), found “${given[0]}”`)
  if (options.watch === true && given.includes(STDIN))
    throw new BadInput('--watch: expected files or folders, found standard input')
  return await interruptible(async (signal) => {
    const plan = planOf(options, signal)
    await expectOutput(options.junit, '--junit')
    await expectOutput(options.report, '--report')
    const check = (): Promise<number> => checkOnce(given, plan, options)
    if (options.watch !== true) return await check()
    if (isProgram(given[0]))
      return await watch(async () => [...given, exercisePath(options.exercise ?? '')], check, signal)
    return await watch(async () => (await filesOf(given, options)).files, check, signal)
  })
}

function planOf({ seed, seeds, jobs, shard, maxFailures, strict = false }: Options, signal: AbortSignal): CheckPlan {
  if (seed !== undefined && seeds !== undefined) throw new BadInput('--seed: expected either it or --seeds, found both')
  const one = seed === undefined ? null : readSeed(seed, '--seed')
  return {
    seeds: one !== null ? { first: one, last: one } : seeds === undefined ? null : readSeeds(seeds),
    jobs: readJobs(jobs),
    shard: readShard(shard),
    maxFailures: maxFailures === undefined ? Infinity : readWhole(maxFailures, '--max-failures', 1),
    strict,
    signal,
  }
}

async function checkOnce(given: readonly string[], plan: CheckPlan, options: Options): Promise<number> {
  const result = await (isProgram(given[0]) ? checkSubmission : checkScenarios)(given, plan, options)
  if (options.report !== undefined) {
    const data: CheckPart = { ...result, maxFailures: options.maxFailures === undefined ? null : plan.maxFailures }
    const job = digestOf([
      result.subjects.map(({ digest }) => digest),
      data.maxFailures,
      ...(plan.strict ? ['strict'] : []),
    ])
    const isFinished = result.stopped === null
    await writeShardReport(options.report, { command: 'check', job, shard: plan.shard, isFinished, data })
  }
  return await tellCheck(result, plan.maxFailures, options)
}

/** The check's own report may be in the checked folder. */
async function filesOf(given: readonly string[], { report }: Options): ReturnType<typeof scenarioFiles> {
  const { files, missing } = await scenarioFiles(given)
  return { files: files.filter((file) => report === undefined || resolve(file) !== resolve(report)), missing }
}

async function checkScenarios(given: readonly string[], plan: CheckPlan, options: Options): Promise<CheckResult> {
  const { files, missing } = await filesOf(given, options)
  if (files.length === 0) throw new BadInput(missing.map(({ problem }) => problem).join('\n'))
  for (const { problem } of missing) complain(problem)
  const result = await checkFiles(files, plan)
  return { ...result, unreadable: [...missing, ...result.unreadable] }
}

/** A program that cannot be read gets a JUnit file too, so that a grader never reads the previous student's. */
async function checkSubmission(given: readonly string[], plan: CheckPlan, options: Options): Promise<CheckResult> {
  try {
    return await checkProgram(await readSubmission('check', given, options.exercise), options.exercise ?? '', plan)
  } catch (error) {
    if (error instanceof BadInput && options.junit !== undefined)
      await writeOutput(options.junit, '--junit', junitXml([], [{ file: given[0] ?? '', problem: error.message }]))
    throw error
  }
}
