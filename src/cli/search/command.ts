import { existsSync, statSync } from 'node:fs'
import { must } from '../../base/assert.ts'
import type { Result } from '../../base/result.ts'
import { MAX_BOUND, MAX_SERVERS } from '../../search/start.ts'
import { PROGRAM_LAB } from '../../files/exercise/exercise.ts'
import { BadInput } from '../bad-input.ts'
import { didYouMean } from '../../base/did-you-mean.ts'
import type { Given } from '../command-list.ts'
import {
  expectOutput,
  fileOf,
  nameOf,
  readText,
  readTime,
  readWhole,
  scenarioIn,
  STDIN,
  tellNotes,
  writeOutput,
} from '../files.ts'
import { INTERRUPTED, interruptible } from '../io.ts'
import { labsOnDisk } from '../loaders.ts'
import { complain, print, printJson } from '../print.ts'
import { attemptOf, expectRewinds, isProgram, readSubmission, textOf } from '../program/read.ts'
import { StatusLine } from '../progress.ts'
import { withInvariant } from './invariant.ts'
import { progressText, reportLines } from './report.ts'
import { BOUND_NAMES, runSearch, type SearchLimits } from './run-search.ts'
import { programStart, scenarioStart, smallStart, type Start } from './start.ts'

type Limit = (typeof BOUND_NAMES)[number] | 'goal' | 'from' | 'maxStates' | 'time'
type Options = Given<Limit | 'exercise' | 'mistake' | 'servers' | 'invariant' | 'out', 'json' | 'trust' | 'stuck'>

const EXIT_CODES = { safe: 0, reached: 0, broken: 1, unreachable: 1, unfinished: 3 } as const

/** `search LAB|SCENARIO|PROGRAM`: tries every order of events within the bounds. */
export async function searchCommand(rest: readonly string[], options: Options): Promise<number> {
  const { out, json } = options
  const limits = readLimits(options)
  const start = await readStart(rest, options)
  if (out !== undefined && !/\.json$/i.test(out))
    throw new BadInput(`--out: expected a file ending in .json, found “${out}”`)
  await expectOutput(out, '--out')
  const line = new StatusLine()
  const begun = performance.now()
  const seconds = (): number => (performance.now() - begun) / 1000
  const report = orBadOption(
    await interruptible((signal) =>
      runSearch(start, { ...limits, signal, onProgress: (progress) => line.show(progressText(progress, seconds())) }),
    ),
  )
  line.clear()
  const { verdict, scenario } = report
  if (json === true) printJson(report)
  else print(...reportLines(report, { start, mistake: options.mistake, from: options.from, seconds: seconds(), out }))
  if (out !== undefined && scenario !== null) await writeOutput(out, '--out', `${JSON.stringify(scenario, null, 2)}\n`)
  else if (out !== undefined)
    complain(
      `--out: nothing was written, because ${'trace' in verdict ? 'no scenario can hold this setup' : 'no run was found'}`,
    )
  if (report.unknownFields && (verdict.type === 'reached' || verdict.type === 'unreachable'))
    throw new BadInput(`--goal: no state had the field “${report.unknownFields.join('” or “')}”; check its spelling`)
  // With a goal, 1 would say that it is unreachable, but a failed assertion has ended the search early.
  if (verdict.type === 'broken' && report.goal !== null) return EXIT_CODES.unfinished
  return verdict.type === 'unfinished' && verdict.reason === 'cancelled' ? INTERRUPTED : EXIT_CODES[verdict.type]
}

/** An error about a field of the library is about the option of that name. */
function orBadOption<T>(result: Result<T>): T {
  if (result.ok) return result.value
  throw new BadInput(result.about ? `--${result.error}` : `search: ${result.error}`)
}

function readLimits(options: Options): SearchLimits {
  const { maxStates, time, stuck = false } = options
  const limits: SearchLimits = { timeMs: readTime(time), stuck }
  for (const name of ['goal', 'from'] as const) {
    if (options[name]?.trim() === '')
      throw new BadInput(`--${name}: expected a condition, such as "n1 is down", found nothing`)
    if (options[name] !== undefined) limits[name] = options[name]
  }
  for (const name of BOUND_NAMES)
    if (options[name] !== undefined) limits[name] = readWhole(options[name], `--${name}`, 0, MAX_BOUND)
  if (maxStates !== undefined) limits.maxStates = readWhole(maxStates, '--max-states', 1, 1e9)
  return limits
}

async function readStart(rest: readonly string[], options: Options): Promise<Start> {
  const { exercise, mistake, invariant } = options
  const servers = options.servers === undefined ? undefined : [readWhole(options.servers, '--servers', 1, MAX_SERVERS)]
  const labs = labsOnDisk()
  const [target, ...more] = rest
  if (target === undefined || more.length > 0)
    throw new BadInput(
      `search: expected one lab, scenario or program, such as paxos; found ${rest.length === 0 ? 'none' : `“${rest.join(' ')}”`}`,
    )
  if (isProgram(rest[0])) {
    if (mistake !== undefined) throw new BadInput('--mistake: a program has its own')
    const submission = await readSubmission('search', rest, exercise)
    const attempt = await attemptOf(submission)
    expectRewinds(attempt, submission)
    const text = isProgram(invariant) ? await textOf(invariant, 'a file with an invariant') : invariant
    const code = text === undefined ? attempt.code : orBadOption(withInvariant(attempt.code, text))
    return orBadOption(await programStart({ ...attempt, code }, servers))
  }
  const misplaced = (['trust', 'exercise', 'invariant'] as const).find((name) => (options[name] ?? false) !== false)
  if (misplaced !== undefined) throw new BadInput(`--${misplaced}: expected a program (.js), found “${target}”`)
  if (target === PROGRAM_LAB)
    throw new BadInput(`search: ${target} runs your program; give it as PROGRAM.js --exercise NAME`)
  const isFile = target === STDIN || (existsSync(target) && !statSync(target).isDirectory())
  if (!isFile && /^[\w-]+$/.test(target)) {
    const names = Object.keys(labs)
    if (names.includes(target))
      return orBadOption(await smallStart(await must(labs[target], 'the lab')(), mistake, { servers }))
    throw new BadInput(
      `search: expected a lab, a scenario or a program, found “${nameOf(target)}”${didYouMean(target, names)}`,
    )
  }
  if (servers !== undefined) throw new BadInput('--servers: a scenario has its own, in its field “servers”')
  const file = fileOf(target)
  const { lab, scenario } = await scenarioIn(await readText(file), file)
  tellNotes(file, { scenario })
  return orBadOption(await scenarioStart(lab, scenario, mistake))
}
