import { nameIds } from '../base/names.ts'
import { inReport } from '../features/narration/namer.ts'
import { decodeText } from '../base/decode-text.ts'
import { formatInstant } from '../base/units.ts'
import { runSides } from '../engine/compare/run-sides.ts'
import { EVENT_LIMIT, runTest } from '../engine/search/exercise.ts'
import { runToEnd, type ScenarioRun } from '../engine/script/run-scenario.ts'
import { configFileLines } from '../features/definition/config-file.ts'
import type { AnyLab } from '../features/definition/definition.ts'
import type { OpenedFile } from '../files/scenario/opened-file.ts'
import { readScenarioOf, type Scenario } from '../files/scenario/scenario.ts'
import type { Sided } from '../files/comparison/sides.ts'
import { BadInput, badInputText, orBadInput } from './bad-input.ts'
import type { Given } from './command-list.ts'
import { stoppedText, wordsOfFailed } from './scenario/failed.ts'
import { expectationText } from './scenario/expectation-text.ts'
import { bytesOf, fileOf, nameOf, openFile, readSeed, scenarioIn, sidesIn } from './files.ts'
import { print, printJson, complain } from './print.ts'
import { withRunProgress } from './progress.ts'
import { attemptOf, isProgram, readSubmission } from './program/read.ts'
import { configFor } from './scenario/config-file.ts'
import { decisionsOf, printDecisions, type Stretch } from './scenario/explain.ts'
import { runScript } from './run-script.ts'
import { failedSides, tellSides } from './scenario/sides-table.ts'
import { warnOfUnusedSettings, withoutUnusedSettings } from './scenario/unused-settings.ts'
import { replayRecording } from './maelstrom/show-recording.ts'
import { readSaved, verifiedLines, verify } from './verify.ts'
import { gapIn } from '../features/run/kept.ts'
import { badNewsLines } from './scenario/bad-news.ts'
import { captionLine } from './scenario/caption-line.ts'

type Options = Given<'seed' | 'config' | 'input' | 'exercise' | 'only' | 'level', 'json' | 'strict' | 'explain'>

/**
 * `run FILE... [--json] [--seed S] [--config FILE]`: 0 if every scenario passed, 1 if one failed, 2 if a file cannot be
 * read (the others still run). A saved run passes if it reproduces its fingerprint and meets its challenge, if any.
 */
export async function runCommand(files: readonly string[], options: Options): Promise<number> {
  if (files.length === 0) throw new BadInput('run: expected a FILE, or - for standard input')
  if (isProgram(files[0])) return await runProgram(files, options)
  for (const name of ['exercise', 'only'] as const)
    if (options[name] !== undefined) throw new BadInput(`--${name}: expected a program (.js), found “${files[0]}”`)
  let worst = 0
  for (const [i, file] of files.entries()) {
    if (i > 0 && options.json !== true) print('', '')
    try {
      if (!(await runFile(fileOf(file), options))) worst = Math.max(worst, 1)
    } catch (error) {
      complain(badInputText(error))
      worst = 2
    }
  }
  return worst
}

/**
 * `run PROGRAM --exercise NAME [--only TEST] [--seed S]`: runs one test, by default the first, and prints its story.
 */
async function runProgram(files: readonly string[], options: Options): Promise<number> {
  refuseOptions(options, ['config', 'level', 'input'], `${files[0]}: a program takes its settings from the exercise`)
  refuseOptions(options, ['explain'], `${files[0]}: a program lists no rules`)
  const submission = await readSubmission('run', files, options.exercise)
  const attempt = await attemptOf(submission)
  const { tests } = submission.exercise
  const test = options.only === undefined ? tests[0] : tests.find(({ title }) => title === options.only)
  if (test === undefined)
    throw new BadInput(`--only: expected one of ${tests.map(({ title }) => title).join(', ')}, found “${options.only}”`)
  const seed = options.seed === undefined ? test.seeds.first : readSeed(options.seed, '--seed')
  const { file, broken } = runTest(attempt, test, seed)
  if (broken?.monitor === EVENT_LIMIT) {
    if (options.json === true) printJson({ lab: attempt.lab.id, seed, outcome: 'failed', error: broken.text })
    else complain(`${submission.name}: ${broken.text}`)
    return 1
  }
  // A test heals everything at its end, even where nothing is broken.
  const script = (file.script ?? []).map((part) => ({ ...part, optional: true }))
  const read = readScenarioOf(attempt.lab, { ...file, script, title: test.title, expect: ['always no violation'] })
  const { lab, scenario } = orBadInput(read)
  const done = await runToEnd(lab, scenario, { hasResults: true })
  if (options.json === true) printJson(done.result)
  else tell(lab, scenario, done)
  return done.result.violations.length === 0 ? 0 : 1
}

function refuseOptions(options: Options, names: readonly (keyof Options)[], where: string): void {
  const given = names.find((name) => options[name] !== undefined)
  if (given !== undefined) throw new BadInput(`--${given} does not apply to ${where}`)
}

/** Why these kinds of file take no seed and no settings. */
const OWN_SETTINGS: Partial<Record<OpenedFile['type'], string>> = {
  run: 'a saved run has its own seed and settings',
  trace: 'a trace has its own seed and settings',
  recording: 'a recording has its own seed and settings',
  script: 'SQL runs in its written order',
}

/** Returns whether the file passed. */
async function runFile(file: string, options: Options): Promise<boolean> {
  const opened = await openFile(file)
  const fixed = OWN_SETTINGS[opened.type]
  if (fixed !== undefined) refuseOptions(options, ['seed', 'config', 'input'], `${nameOf(file)}: ${fixed}`)
  if (opened.type !== 'script')
    refuseOptions(options, ['level'], `${nameOf(file)}: it sets the isolation level of an SQL file`)
  if (opened.type === 'script' || opened.type === 'recording')
    refuseOptions(options, ['explain'], `${nameOf(file)}: its servers list no rules`)
  switch (opened.type) {
    case 'script':
      return await runScript(opened, nameOf(file), options)
    case 'run':
      return await runSaved(opened.data, nameOf(file), options)
    case 'recording':
      return await replayRecording(opened.bytes, nameOf(file), options.json === true)
    case 'trace':
      return await runSaved(opened.trace.run, nameOf(file), options, opened.trace.lines)
    case 'history':
      throw new BadInput(`${nameOf(file)}: expected a scenario, found a history; netsplit history judges it`)
    case 'config':
      throw new BadInput(
        `${nameOf(file)}: expected a scenario, found a list of settings; netsplit run SCENARIO --config ${file} takes it`,
      )
    case 'scenario':
      return await runScenario(file, opened.text, options)
  }
}

/** Prints the decisions if they are asked for. Returns them as a field of the JSON output. */
async function explained({ explain, json }: Options, lab: AnyLab, runs: readonly Stretch[]): Promise<object> {
  if (explain !== true) return {}
  const decisions = await decisionsOf(lab, runs, json !== true)
  if (json !== true) printDecisions(decisions, runs)
  return { decisions }
}

async function runSaved(data: unknown, name: string, options: Options, events?: readonly string[]): Promise<boolean> {
  const verified = await verify(data, name, events)
  if (verified.beside !== null) refuseOptions(options, ['explain'], `${name}: it compares two runs`)
  const saved = options.explain === true ? await readSaved(data, name) : null
  const more = saved && (await explained(options, saved.lab, [{ run: saved.shared.run, end: saved.shared.moment }]))
  if (options.json === true) printJson({ ...verified, ...more })
  else print(...verifiedLines(verified))
  return verified.outcome === 'passed'
}

async function runScenario(file: string, text: string, options: Options): Promise<boolean> {
  const change = options.seed === undefined ? {} : { seed: readSeed(options.seed, '--seed') }
  const sided = await sidesIn(text, file, change)
  if (sided !== null && options.config !== undefined)
    throw new BadInput('--config: expected a scenario of one lab, found two sides')
  if (sided !== null) {
    refuseOptions(options, ['input', 'explain'], `${nameOf(file)}: it compares two labs`)
    warnOfUnusedSettings(nameOf(file), text, sided)
    return await runBoth(file, sided, options)
  }
  const input = options.input === undefined ? {} : { input: await readInput(options.input) }
  const given = options.config === undefined ? null : await configFor(options.config, text, file)
  const { lab, scenario } = await scenarioIn(text, file, { ...change, ...input, ...(given && { configFile: given }) })
  warnOfUnusedSettings(nameOf(file), text, { lab, scenario })
  const configFile = given && withoutUnusedSettings(given, { lab, scenario })
  const done = await withRunProgress((onProgress) =>
    runToEnd(lab, scenario, { strict: options.strict, showsNames: !options.json, hasResults: true, onProgress }),
  ).catch((error: unknown) => stoppedText(error))
  if (typeof done === 'string') {
    if (options.json === true) printJson({ lab: lab.id, seed: scenario.run.setup.seed, outcome: 'failed', error: done })
    else complain(`${nameOf(file)}: ${done}`)
    return false
  }
  warn(file, done.result.warnings)
  const runs = (done.runs ?? [{ scenario, done }]).map((one) => ({
    run: one.done.run,
    end: { at: one.scenario.until },
  }))
  const more = await explained(options, lab, runs)
  if (options.json === true) printJson({ ...done.result, ...(configFile && { configFile }), ...more })
  else {
    if (configFile !== null) print(...configFileLines(configFile), '')
    tellRuns(lab, withTrueWords(scenario, options), done)
  }
  if (done.result.outcome === 'passed') return true
  if (options.json === true) return false
  const { lines } = await wordsOfFailed(file, lab, scenario, done, options)
  print('', ...lines)
  return false
}

/** A scenario's words are about its own text, and its conclusion is about its own settings. */
function withTrueWords(scenario: Scenario, { input, config, seed }: Options): Scenario {
  const { question, conclusion: _, ...rest } = scenario
  if (input !== undefined) return { ...rest, title: nameOf(input), about: '', script: [] }
  const isChanged = config !== undefined || (seed !== undefined && scenario.fixedSeed)
  return isChanged ? { ...rest, ...(question !== undefined && { question }) } : scenario
}

function warn(file: string, warnings: readonly string[] = []): void {
  for (const warning of warnings) complain(`warning: ${nameOf(file)}: ${warning}`)
}

async function readInput(file: string): Promise<string> {
  const text = orBadInput(decodeText(await bytesOf(file, 'a text file'), nameOf(file)))
  if (text === '') throw new BadInput(`--input: expected a text, but ${nameOf(file)} is empty`)
  return text
}

/** Two labs under one script: every request with both answers. */
async function runBoth(file: string, sided: Sided, { json, strict }: Options): Promise<boolean> {
  const seed = sided.sides[0].scenario.run.setup.seed
  const done = await withRunProgress((onProgress) =>
    runSides(sided, { strict, showsNames: !json, hasResults: true, onProgress }),
  ).catch((error: unknown) => stoppedText(error))
  if (typeof done === 'string') {
    if (json === true) printJson({ sides: sided.sides.map(({ lab }) => lab.id), seed, outcome: 'failed', error: done })
    else complain(`${nameOf(file)}: ${done}`)
    return false
  }
  warn(file, done.warnings)
  if (json === true) printJson(done)
  else print(...tellSides(sided, done), ...(done.outcome === 'passed' ? [] : ['', ...failedSides(file, seed, strict)]))
  return done.outcome === 'passed'
}

function tellRuns(lab: AnyLab, scenario: Scenario, done: ScenarioRun): void {
  const { runs, result } = done
  if (runs === undefined) return tell(lab, scenario, done)
  for (const [i, one] of runs.entries()) {
    const title = `${scenario.title}, run ${i + 1} of ${runs.length}`
    tell(one.lab, { ...one.scenario, title, about: i === 0 ? scenario.about : '' }, one.done)
    print('')
  }
  print(
    `${result.outcome}: ${runs.filter((one) => one.done.result.outcome === 'passed').length} of ${runs.length} runs passed`,
  )
}

/** Prints narration and stories in chronological order, then the result. */
function tell(
  lab: AnyLab,
  { title, about, question, conclusion, script }: Scenario,
  { result, stories, fired, run }: ScenarioRun,
): void {
  print(`${title} · ${result.lab}, seed ${result.seed}`, ...(about === '' ? [] : about.split('\n')), '')
  if (question !== undefined) print(`Question: ${question}`, '')
  const lines = stories.map(({ at, seq, text }) => ({ at, seq, text: `  ${text}` }))
  const gap = gapIn(stories)
  if (gap)
    lines.push({
      ...gap.from,
      text: `… From here to ${formatInstant(gap.to.at)}, lines are left out, except ${gap.kept}.`,
    })
  for (const part of fired) {
    const words = inReport(run, () => nameIds(captionLine(script[part.index])))
    if (words !== '') lines.push({ at: part.at, seq: 0, text: `— ${words}` })
  }
  for (const line of lines.toSorted((x, y) => x.at - y.at || x.seq - y.seq))
    print(`${formatInstant(line.at).padStart(9)} ${line.text}`)
  print('')
  for (const { monitor, atMs, text } of result.violations) print(`violated  ${monitor} at ${atMs} ms: ${text}`)
  for (const one of result.expectations)
    print(
      `${one.ok ? 'held     ' : 'failed   '} ${expectationText(one)}${one.atMs === null ? '' : ` (${one.atMs} ms)`}`,
    )
  for (const { text } of result.undone.filter(({ optional }) => optional)) print(`optional  ${text}`)
  const { outcome, events, simulatedMs, fingerprint } = result
  if (outcome === 'passed' && conclusion !== undefined) print('', `Answer: ${conclusion}`)
  print(...badNewsLines(result, 'this run', { lab, run }))
  print('', `${outcome}: ${events} events in ${simulatedMs} simulated ms, fingerprint ${fingerprint}`)
}
